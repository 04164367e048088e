/** Computes the impact of the active faults by experiment, on a copy of the world. */
import { clusterOf, localName } from '../../../protocol/cluster-id.ts';
import { ANYONE, type FaultImpactRow, endsOfFault, type Fault } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Simulator } from '../../sim/simulator.ts';
import { hasFullDisk } from '../../sim/machine-faults.ts';
import type { RuntimeState } from '../../node/runtime/types.ts';
import { forecastRows, silentConnectionRows, unreachableNodeRows } from './fault-impact-forecast.ts';
import { machineImpactRows } from './fault-impact-machine.ts';
import { networkImpactRows } from './fault-impact-network.ts';
import { type Trial, runTrial } from './fault-impact-trial.ts';
import { summarizeNames } from './name-summary.ts';

/** So many nodes get a trial Pod of their own. */
const NODES_MAX = 100;

/**
 * What the faults that are on do, found by experiment and not by rule: a copy of the world gets trial Pods, one on each node that a fault concerns and
 * one on a node that none does, and its trace says how far each came and what else happened on the way.
 */
export function faultImpactOf(simulator: Simulator): readonly FaultImpactRow[] {
  if (simulator.faults.active.length === 0) return [];
  const machines = simulator.faults.active.flatMap(({ fault }) => machinesOf(fault, simulator));
  // Of several clusters the one is tried that was hit last.
  const cluster = clusterOf(machines.findLast((machine) => clusterOf(machine) !== '') ?? '');
  const isHere = (name: string) => clusterOf(name) === cluster;
  const all = simulator
    .present()
    .flatMap(([, part]) =>
      part.kind === 'kubelet' && isHere(part.machine) ? [localName(part.machine)] : [],
    );
  const touched = new Set(machines.filter(isHere).map(localName));
  const concerned = all.filter((node) => touched.has(node)).slice(0, NODES_MAX);
  const other = all.find((node) => !touched.has(node));
  const trial = runTrial(simulator, cluster, other === undefined ? concerned : [...concerned, other]);
  return [
    ...journey(trial),
    ...starts(trial, concerned, other),
    ...networkImpactRows(trial.pinged),
    ...containers(simulator, cluster),
    ...(trial.madeAtUs < 0 ? [] : unreachableNodeRows(simulator, cluster, concerned, trial)),
    ...machineImpactRows(simulator, cluster, trial),
    ...forecastRows(trial, simulator.nowUs),
    ...silentConnectionRows(simulator),
    ...shortness(trial, simulator.nowUs),
  ];
}

function machinesOf(fault: Fault, simulator: Simulator): readonly string[] {
  const machineOf = (part: PartId) => simulator.partAt(simulator.indexOf(part)).machine;
  if ('machine' in fault) return [fault.machine];
  const ends = endsOfFault(fault);
  const parts = 'part' in fault ? [fault.part] : ends === null ? [] : [ends.a, ends.b];
  return parts.flatMap((part) => (part === ANYONE ? [] : [machineOf(part)]));
}

/** What has not come to pass in a short time may still do so: that is said. */
function shortness(trial: Trial, nowUs: number): readonly FaultImpactRow[] {
  if (!trial.isCutShort) return [];
  return [{ effect: 'will-happen', code: 'blast.crowded', params: inMs(trial.untilUs, nowUs) }];
}

const inMs = (atUs: number, nowUs: number) => ({ inMs: Math.round((atUs - nowUs) / 1000) });

/** How far a Pod comes that anyone may run: stored, made by a controller, bound to a node. */
function journey(trial: Trial): readonly FaultImpactRow[] {
  if (trial.storedAtUs < 0) {
    // Others still write: only the way of this kubectl is barred.
    const code = trial.events.some(({ kind, atUs }) => kind === 'object' && atUs >= trial.askedAtUs)
      ? 'blast.reach'
      : 'blast.write';
    return [{ effect: 'stopped', code, params: {} }];
  }
  const steps = [
    ['blast.write', trial.storedAtUs],
    ['blast.make', trial.madeAtUs],
    ['blast.schedule', trial.boundAtUs],
  ] as const;
  return steps.map(([code, atUs]) =>
    atUs < 0
      ? { effect: 'stopped', code, params: {} }
      : { effect: 'works', code, params: inMs(atUs, trial.askedAtUs) },
  );
}

/** Where a Pod that has its node starts. */
function starts(
  trial: Trial,
  concerned: readonly string[],
  other: string | undefined,
): readonly FaultImpactRow[] {
  if (trial.storedAtUs < 0) return [];
  const startsOn = (node: string) => trial.startedAtUs.has(node);
  const latest = (nodes: readonly string[]) =>
    inMs(Math.max(...nodes.map((node) => trial.startedAtUs.get(node) ?? 0)), trial.askedAtUs);
  const well = concerned.filter(startsOn);
  const ill = concerned.filter((node) => !startsOn(node));
  const othersStart = other !== undefined && startsOn(other);
  if (well.length === 0 && !othersStart) return [{ effect: 'stopped', code: 'blast.start', params: {} }];
  const rows: FaultImpactRow[] = [];
  if (ill.length > 0)
    rows.push({ effect: 'stopped', code: 'blast.start-on', params: summarizeNames('nodes', ill) });
  if (well.length > 0)
    rows.push({
      effect: 'works',
      code: 'blast.start-on',
      params: { ...summarizeNames('nodes', well), ...latest(well) },
    });
  if (othersStart)
    rows.push({
      effect: 'works',
      code: concerned.length > 0 ? 'blast.start-elsewhere' : 'blast.start',
      params: latest([other]),
    });
  return rows;
}

interface PodsThere {
  readonly running: readonly string[];
  /** They died with their machine, and nobody has found them yet. */
  readonly lost: readonly string[];
}

/** Pods by what became of their containers, whatever became of the processes around them. */
function podsThere(simulator: Simulator, cluster: string): PodsThere {
  const running = new Set<string>();
  const lost = new Set<string>();
  simulator.present().forEach(([i, part]) => {
    if (part.kind !== 'runtime' || clusterOf(part.id) !== cluster) return;
    const state = (simulator.states[i] ?? simulator.runningOf(i).disk) as RuntimeState | undefined;
    const isEvicting = hasFullDisk(simulator.faults, part.machine);
    for (const { info, value } of state?.containers.values() ?? []) {
      const name = state?.sandboxes.get(info.sandbox)?.name ?? '';
      if (value === 'Running' && !isEvicting) running.add(name);
      else if (value === 'Exited' && info.finishedAtUs === 0) lost.add(name);
    }
  });
  return { running: [...running], lost: [...lost] };
}

function containers(simulator: Simulator, cluster: string): readonly FaultImpactRow[] {
  const { running, lost } = podsThere(simulator, cluster);
  const row = (effect: FaultImpactRow['effect'], pods: readonly string[]): readonly FaultImpactRow[] =>
    pods.length === 0 ? [] : [{ effect, code: 'blast.pods', params: summarizeNames('pods', pods) }];
  return [...row('works', running), ...row('stopped', lost)];
}
