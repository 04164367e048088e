/** What can go wrong with a whole machine: its power, its disk, its clock. */
import { type FaultGroup, type FaultOption, type FaultContext, faultOption } from './fault-option.ts';
import { clockSkewParams } from '../../narration/fault-labels.ts';
import { healOptions } from './link-targets.ts';

/** Longer than any Lease lasts, and than the pause between two runs of a CronJob for every minute. */
const SKEW_IN_SECONDS = 300;

/** True for a machine that runs Pods: its name is that of a Node. */
export const isNode = (machine: string, scene: FaultContext): boolean =>
  scene.roster.some((entry) => entry.kind === 'kubelet' && entry.machine === machine);

const faultsOf = (machine: string, { trace, us }: FaultContext) =>
  trace.faultsAt(us).filter(({ fault }) => 'machine' in fault && fault.machine === machine);

/** Fills the disk where a kubelet or a member of etcd would mind, or makes room on it. */
export function diskOptions(machine: string, scene: FaultContext): readonly FaultOption[] {
  const active = faultsOf(machine, scene);
  const full = active.filter(({ fault }) => fault.kind === 'disk-full');
  if (full.length > 0) return healOptions(full, scene);
  if (active.some(({ fault }) => fault.kind === 'power-off')) return [];
  const fault = { kind: 'disk-full', machine } as const;
  const member = scene.roster.find((entry) => entry.kind === 'etcd' && entry.machine === machine);
  if (member !== undefined)
    return [
      faultOption(fault, { part: machine, member: scene.nameOf(member.id) }, fault.kind, 'disk-full.etcd'),
    ];
  return isNode(machine, scene) ? [faultOption(fault, { part: machine })] : [];
}

function clockOptions(machine: string, scene: FaultContext): readonly FaultOption[] {
  const wrong = faultsOf(machine, scene).filter(({ fault }) => fault.kind === 'clock-skew');
  if (wrong.length > 0) return healOptions(wrong, scene);
  return [SKEW_IN_SECONDS, -SKEW_IN_SECONDS].map((offsetInSeconds) =>
    faultOption(
      { kind: 'clock-skew', machine, offsetInSeconds },
      { part: machine, ...clockSkewParams(offsetInSeconds) },
      `clock-skew ${offsetInSeconds}`,
    ),
  );
}

function optionsOf(machine: string, scene: FaultContext): readonly FaultOption[] {
  const active = faultsOf(machine, scene);
  const off = active.filter(({ fault }) => fault.kind === 'power-off');
  if (off.length > 0) return healOptions([...off, ...active.filter((one) => !off.includes(one))], scene);
  const own = scene.roster.filter((entry) => entry.machine === machine);
  const params = { part: machine, parts: own.map((entry) => entry.title).join(', ') };
  // Without the control plane, nothing would mark the node NotReady or evict its Pods.
  const isWorker = isNode(machine, scene) && own.every(({ kind }) => kind !== 'kube-apiserver');
  const hint = {
    code: isWorker ? 'fault.hint.power-off.node' : 'fault.hint.power-off',
    params,
  };
  return [
    { ...faultOption({ kind: 'power-off', machine }, params), hint },
    ...diskOptions(machine, scene),
    ...clockOptions(machine, scene),
  ];
}

export function machineGroup(machine: string, scene: FaultContext): FaultGroup {
  const title = { code: 'fault.group.machine', params: { part: machine } };
  return { id: `machine ${machine}`, title, options: optionsOf(machine, scene) };
}
