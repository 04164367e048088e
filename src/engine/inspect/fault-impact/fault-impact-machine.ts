/**
 * The impact of a full disk or a skewed clock: what the trial run observed, and which components on that
 * machine read its clock.
 */
import { readyCondition } from '../../../kube/api/ready-condition.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { clusterOf, localName } from '../../../protocol/cluster-id.ts';
import type { FaultImpactRow } from '../../../protocol/fault.ts';
import type { PartKind } from '../../../protocol/ids.ts';
import type { Simulator } from '../../sim/simulator.ts';
import { hasFullDisk, skewInSeconds } from '../../sim/machine-faults.ts';
import { isProbe, type Trial } from './fault-impact-trial.ts';
import { summarizeNames } from './name-summary.ts';

/** Whose work is another with a wrong clock. */
const READS_CLOCK: readonly (readonly [PartKind, string])[] = [
  ['kubelet', 'blast.clock.kubelet'],
  ['kube-apiserver', 'blast.clock.apiserver'],
  ['kube-controller-manager', 'blast.clock.controllers'],
];

const inMsOf = (atUs: number, { nowUs }: Simulator): number => Math.round((atUs - nowUs) / 1000);

function diskRows(
  simulator: Simulator,
  machines: readonly string[],
  trial: Trial,
): readonly FaultImpactRow[] {
  const isFull = (machine: string) => hasFullDisk(simulator.faults, machine);
  const nodes = machines.filter((one) => isFull(one) && runsOn(simulator, one, 'kubelet')).map(localName);
  const rows: FaultImpactRow[] = [];
  const tell = (code: string, atUs: number, params: FaultImpactRow['params']) =>
    rows.push({ effect: 'will-happen', code, params: { ...params, inMs: inMsOf(atUs, simulator) } });
  const notes = (code: string) =>
    trial.events.flatMap((event) => (event.kind === 'note' && event.code === code ? [event] : []));
  const ends = notes('etcd.no-space');
  // Where a kubelet starts it again it ends more than once.
  for (const end of ends)
    if (ends.find(({ part }) => part === end.part) === end)
      tell('blast.no-space', end.atUs, { part: end.part });
  const pressed = notes('kubelet.disk-pressure');
  const names = pressed.map(({ params }) => String(params['node']));
  if (pressed[0] !== undefined) tell('blast.disk-pressure', pressed[0].atUs, summarizeNames('nodes', names));
  if (nodes.length === 0) return rows;
  const evicted = trial.written.filter(({ object }) => {
    const { kind, metadata, spec, status } = object as Pod;
    const isThere = kind === 'Pod' && nodes.includes(spec.nodeName ?? '');
    // Those that are made in their place and refused at once have never run.
    const hasRun = status?.reason === 'Evicted' && status.containerStatuses !== undefined;
    return isThere && hasRun && !isProbe(metadata.name ?? '');
  });
  const pods = [...new Set(evicted.map(({ object }) => object.metadata.name ?? ''))];
  if (evicted[0] !== undefined) tell('blast.evicted', evicted[0].atUs, summarizeNames('pods', pods));
  return [{ effect: 'stopped', code: 'blast.pull', params: summarizeNames('nodes', nodes) }, ...rows];
}

const runsOn = (simulator: Simulator, machine: string, kind: PartKind): boolean =>
  simulator.partsOn(machine).some((part) => simulator.kindOf(part) === kind);

function clockRows(
  simulator: Simulator,
  machines: readonly string[],
  trial: Trial,
): readonly FaultImpactRow[] {
  const wrong = machines.filter((machine) => skewInSeconds(simulator.faults, machine, simulator.nowUs) !== 0);
  if (wrong.length === 0) return [];
  const rows = wrong.flatMap((machine) => {
    const skew = skewInSeconds(simulator.faults, machine, simulator.nowUs);
    const params = { machine: localName(machine), by: Math.abs(skew) * 1_000_000, isAhead: skew > 0 ? 1 : 0 };
    const codes = READS_CLOCK.flatMap(([kind, code]) => (runsOn(simulator, machine, kind) ? [code] : []));
    return ['blast.clock', ...codes].map((code): FaultImpactRow => ({ effect: 'will-happen', code, params }));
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
    const params = { ...summarizeNames('nodes', [node]), inMs: inMsOf(lost.atUs, simulator) };
    rows.push({ effect: 'will-happen', code: 'blast.clock-back', params });
  }
  return rows;
}

/** Of the machines of one cluster. */
export function machineImpactRows(
  simulator: Simulator,
  cluster: string,
  trial: Trial,
): readonly FaultImpactRow[] {
  const named = simulator.faults.active.flatMap(({ fault }) => ('machine' in fault ? [fault.machine] : []));
  const machines = [...new Set(named)].filter((machine) => clusterOf(machine) === cluster);
  return [...diskRows(simulator, machines, trial), ...clockRows(simulator, machines, trial)];
}
