/** What a full disk and a wrong clock do: what the trial met of it, and who on that machine reads its clock. */
import { readyCondition } from '../../kube/ready-condition.ts';
import type { Node } from '../../kube/types/node.ts';
import type { Pod } from '../../kube/types/pod.ts';
import { clusterOf, localName } from '../../protocol/cluster-id.ts';
import type { BlastRow } from '../../protocol/fault.ts';
import type { PartKind } from '../../protocol/ids.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { hasFullDisk, skewInSeconds } from '../kernel/machine-faults.ts';
import { isProbe, type Trial } from './blast-trial.ts';
import { someOf } from './some-of.ts';

/** Whose work is another with a wrong clock. */
const READS_CLOCK: readonly (readonly [PartKind, string])[] = [
  ['kubelet', 'blast.clock.kubelet'],
  ['kube-apiserver', 'blast.clock.apiserver'],
  ['kube-controller-manager', 'blast.clock.controllers'],
];

const inMsOf = (atUs: number, { nowUs }: Kernel): number => Math.round((atUs - nowUs) / 1000);

function diskRows(kernel: Kernel, machines: readonly string[], trial: Trial): readonly BlastRow[] {
  const isFull = (machine: string) => hasFullDisk(kernel.faults, machine);
  const nodes = machines.filter((one) => isFull(one) && runsOn(kernel, one, 'kubelet')).map(localName);
  const rows: BlastRow[] = [];
  const tell = (code: string, atUs: number, params: BlastRow['params']) =>
    rows.push({ effect: 'will-happen', code, params: { ...params, inMs: inMsOf(atUs, kernel) } });
  const notes = (code: string) =>
    trial.events.flatMap((event) => (event.kind === 'note' && event.code === code ? [event] : []));
  const ends = notes('etcd.no-space');
  // Where a kubelet starts it again it ends more than once.
  for (const end of ends)
    if (ends.find(({ part }) => part === end.part) === end)
      tell('blast.no-space', end.atUs, { part: end.part });
  const pressed = notes('kubelet.disk-pressure');
  const names = pressed.map(({ params }) => String(params['node']));
  if (pressed[0] !== undefined) tell('blast.disk-pressure', pressed[0].atUs, someOf('nodes', names));
  if (nodes.length === 0) return rows;
  const evicted = trial.written.filter(({ object }) => {
    const { kind, metadata, spec, status } = object as Pod;
    const isThere = kind === 'Pod' && nodes.includes(spec.nodeName ?? '');
    // Those that are made in their place and refused at once have never run.
    const hasRun = status?.reason === 'Evicted' && status.containerStatuses !== undefined;
    return isThere && hasRun && !isProbe(metadata.name ?? '');
  });
  const pods = [...new Set(evicted.map(({ object }) => object.metadata.name ?? ''))];
  if (evicted[0] !== undefined) tell('blast.evicted', evicted[0].atUs, someOf('pods', pods));
  return [{ effect: 'stopped', code: 'blast.pull', params: someOf('nodes', nodes) }, ...rows];
}

const runsOn = (kernel: Kernel, machine: string, kind: PartKind): boolean =>
  kernel.partsOn(machine).some((part) => kernel.kindOf(part) === kind);

function clockRows(kernel: Kernel, machines: readonly string[], trial: Trial): readonly BlastRow[] {
  const wrong = machines.filter((machine) => skewInSeconds(kernel.faults, machine, kernel.nowUs) !== 0);
  if (wrong.length === 0) return [];
  const rows = wrong.flatMap((machine) => {
    const skew = skewInSeconds(kernel.faults, machine, kernel.nowUs);
    const params = { machine: localName(machine), by: Math.abs(skew) * 1_000_000, isAhead: skew > 0 ? 1 : 0 };
    const codes = READS_CLOCK.flatMap(([kind, code]) => (runsOn(kernel, machine, kind) ? [code] : []));
    return ['blast.clock', ...codes].map((code): BlastRow => ({ effect: 'will-happen', code, params }));
  });
  const isLost = trial.events.some((event) => event.kind === 'note' && event.code === 'leader.lost');
  if (!isLost) rows.push({ effect: 'works', code: 'blast.leases', params: {} });
  for (const node of wrong.map(localName).filter((name) => trial.heard.has(name))) {
    const lost = trial.written.find(
      ({ object }) =>
        object.kind === 'Node' &&
        object.metadata.name === node &&
        readyCondition(object as Node)?.status === 'Unknown',
    );
    if (lost === undefined) continue;
    const params = { ...someOf('nodes', [node]), inMs: inMsOf(lost.atUs, kernel) };
    rows.push({ effect: 'will-happen', code: 'blast.clock-back', params });
  }
  return rows;
}

/** Of the machines of one cluster. */
export function machineRows(kernel: Kernel, cluster: string, trial: Trial): readonly BlastRow[] {
  const named = kernel.faults.active.flatMap(({ fault }) => ('machine' in fault ? [fault.machine] : []));
  const machines = [...new Set(named)].filter((machine) => clusterOf(machine) === cluster);
  return [...diskRows(kernel, machines, trial), ...clockRows(kernel, machines, trial)];
}
