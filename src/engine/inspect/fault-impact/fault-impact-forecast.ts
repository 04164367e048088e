/**
 * What the active faults will cause next: unreachable nodes, connections that will time out, and upcoming
 * events in the trace of the world's copy.
 */
import { nameIn } from '../../../protocol/cluster-id.ts';
import type { FaultImpactRow } from '../../../protocol/fault.ts';
import type { Simulator } from '../../sim/simulator.ts';
import { evictionLimitsOf } from './eviction-limits.ts';
import { LEASES, type Trial } from './fault-impact-trial.ts';
import { summarizeNames } from './name-summary.ts';

const ROWS_MAX = 5;
/** From the last sign of life on (--node-monitor-grace-period of v1.32 and later). */
const GRACE_IN_US = 50_000_000;
/** The controller counts from when it saw that sign, at its next look (--node-monitor-period, 5 s): half of that is never far off. */
const NOTICED_IN_US = 2_500_000;
const SILENCE_IN_US = GRACE_IN_US + NOTICED_IN_US;

/**
 * Unreachable nodes become NotReady after the grace period, and their Pods are evicted five minutes later unless
 * their zone limits evictions. The trial does not run that long. If every node is unreachable, nothing is evicted.
 */
export function unreachableNodeRows(
  simulator: Simulator,
  cluster: string,
  nodes: readonly string[],
  trial: Trial,
): readonly FaultImpactRow[] {
  const mute = nodes.filter((node) => !trial.heard.has(node));
  if (mute.length === 0 || trial.heard.size === 0 || trial.isCutShort) return [];
  const heardAtUs = Math.min(
    ...mute.map((node) => lastHeardUs(simulator, nameIn(cluster, `${LEASES}${node}`))),
  );
  const inMs = Math.round((heardAtUs + SILENCE_IN_US - simulator.nowUs) / 1000);
  const row = (code: string, names: readonly string[]): readonly FaultImpactRow[] => {
    const params = { ...summarizeNames('nodes', names), ...(inMs > 0 && { inMs }) };
    return names.length === 0 ? [] : [{ effect: 'will-happen', code, params }];
  };
  const { none, slowed, stopped } = evictionLimitsOf(simulator, cluster, mute);
  return [
    ...row(inMs > 0 ? 'blast.not-ready' : 'blast.not-ready-by-now', none),
    ...row('blast.not-ready-only', inMs > 0 ? [...slowed, ...stopped] : []),
    ...row('blast.eviction-slowed', slowed),
    ...row('blast.eviction-stopped', stopped),
  ];
}

/** When a node's Lease was renewed last; looks back no further than what matters. */
function lastHeardUs(simulator: Simulator, lease: string): number {
  const { trace, nowUs } = simulator;
  return Math.max(nowUs - SILENCE_IN_US, trace.objectBefore(lease, trace.length)?.atUs ?? -Infinity);
}

/** Connections on which nothing comes any more, and when both ends will have had enough of it. */
export function silentConnectionRows(simulator: Simulator): readonly FaultImpactRow[] {
  const on = new Set(simulator.faults.active.map(({ id }) => id));
  const due = simulator
    .queued()
    .flatMap((item) => (item.kind === 'give-up' && on.has(item.fault) ? [item.dueUs] : []));
  if (due.length === 0) return [];
  const inMs = Math.round((Math.min(...due) - simulator.nowUs) / 1000);
  return [{ effect: 'will-happen', code: 'blast.gave-up', params: { n: due.length, inMs } }];
}

/** The first few things that the copy's trace says will come: elections, leases lost, kubectl's error. */
export function forecastRows(trial: Trial, nowUs: number): readonly FaultImpactRow[] {
  const rows: FaultImpactRow[] = [];
  const told = new Set<string>();
  const tell = (code: string, atUs: number, params: FaultImpactRow['params'], once = '') => {
    if (told.has(`${code} ${once}`)) return;
    told.add(`${code} ${once}`);
    const inMs = Math.round((atUs - nowUs) / 1000);
    rows.push({ effect: 'will-happen', code, params: { ...params, inMs } });
  };
  for (const event of trial.events) {
    if (rows.length >= ROWS_MAX) break;
    const { atUs } = event;
    if (event.kind === 'phase' && event.chart === 'raft-role') {
      if (event.to === 'Leader') tell('blast.leader', atUs, { part: event.part }, event.part);
      else if (event.to === 'PreCandidate') tell('blast.election', atUs, { part: event.part }, event.part);
    } else if (event.kind === 'log' && event.stream === 'stderr') {
      tell('blast.kubectl', atUs, { text: event.text.slice(0, 120) });
    } else if (event.kind === 'note') {
      if (event.code === 'apiserver.etcd-silent') tell('blast.other-member', atUs, { part: event.part });
      else if (event.code === 'leader.lost') tell('blast.lease-lost', atUs, { part: event.part }, event.part);
    }
  }
  return rows;
}
