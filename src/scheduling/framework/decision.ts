/** A decision unfolded for people: the whole table, node × plugin. */
import { memoizeRecent } from '../../base/collections/memo.ts';
import type { Decision, FilterVerdict, PreemptionResult } from '../../protocol/view-state.ts';
import type { DecisionRecord } from './cycle.ts';
import type { Refusal } from './filtering.ts';
import type { Snapshot } from './framework.ts';
import type { NodeInfo } from './node-info.ts';
import type { PodInfo } from './pod-info.ts';
import type { Victims } from './preemption.ts';
import { fitsRequest } from './plugins/node-resources-fit.ts';
import { untoleratedTaint } from './plugins/taint-toleration.ts';
import { argsOf } from './plugin-args.ts';
import { profileOf } from './profile.ts';

/** The whole table, node × plugin, for the page, which asks for the same one many times. */
export const decisionOf = memoizeRecent(4, unfold);

function unfold(record: DecisionRecord): Decision {
  const { snapshot, looked, refusals, feasible, columns, totals, user } = record;
  const runs = user?.runs ?? [];
  const profile = profileOf(record.profile);
  const filters = [...profile.filters, ...runs.filter(({ points }) => points.includes('filter'))];
  const scorers = [...profile.scorers, ...runs.filter(({ points }) => points.includes('score'))];
  const positionOf = new Map(feasible.map((at, position) => [at, position]));
  const ran = filters.filter(({ name }) => !record.skippedFilters.includes(name));
  const nodes = looked.map((index, at) => {
    const info = snapshot.nodes[index] as Snapshot['nodes'][number];
    const refusal = refusals[at] ?? null;
    const refuser = refusal === null ? undefined : filters[refusal.plugin];
    const until = refuser ? ran.indexOf(refuser) + 1 : ran.length;
    const position = positionOf.get(at);
    return {
      name: info.name,
      filters: ran
        .slice(0, until)
        .map(({ name }) =>
          refusal !== null && name === refuser?.name
            ? verdictOf(record.pod, info, name, refusal)
            : { plugin: name, fits: true, reasons: [] },
        ),
      scores:
        position === undefined
          ? []
          : columns.map((column) => {
              const plugin = scorers[column.plugin] as (typeof scorers)[number];
              return {
                plugin: plugin.name,
                raw: column.raw[position] ?? 0,
                normalized: column.normalized[position] ?? 0,
                weight: plugin.weight,
              };
            }),
      total: position === undefined ? 0 : (totals[position] ?? 0),
      capacity: { milliCpu: info.allocatable.milliCpu, memoryInBytes: info.allocatable.memory },
      freeMilliCpu: info.allocatable.milliCpu - info.requested.milliCpu,
      freeMemoryInBytes: info.allocatable.memory - info.requested.memory,
    };
  });
  const { attempt, startedAtUs, skippedFilters, skippedScores, chosen, tied, message, fitError } = record;
  const { key, requests } = record.pod;
  return {
    pod: key,
    attempt,
    startedAtUs,
    asks: { milliCpu: requests.milliCpu, memoryInBytes: requests.memory },
    nodesInAll: snapshot.nodes.length,
    nodes,
    skippedFilters,
    skippedScores,
    chosen,
    tied,
    message,
    fitError,
    preemption: preemptionOf(record),
    ...strategyOf(record),
    ...(user && { user: { runs, defaultWinners: user.defaultWinners } }),
  };
}

function strategyOf({ profile }: DecisionRecord): Pick<Decision, 'strategy'> {
  const strategy = argsOf(profile.pluginConfig ?? []).NodeResourcesFit?.scoringStrategy?.type;
  return strategy === 'MostAllocated' || strategy === 'RequestedToCapacityRatio' ? { strategy } : {};
}

const CANDIDATES_MAX = 12;

function preemptionOf({ preemption }: DecisionRecord): PreemptionResult | null {
  if (preemption === null) return null;
  const told = ({ node, pods }: Victims) => ({ node, pods: pods.map(({ key }) => key) });
  const { candidates, chosen } = preemption;
  return { candidates: candidates.slice(0, CANDIDATES_MAX).map(told), chosen: chosen && told(chosen) };
}

/** A refusal with what a sentence about it needs; the plugins are asked again, so that the decision itself keeps no more than it must. */
function verdictOf(pod: PodInfo, node: NodeInfo, plugin: string, { reasons, own }: Refusal): FilterVerdict {
  const verdict = { plugin, fits: false, reasons, ...own };
  if (plugin === 'NodeResourcesFit') {
    const lacks = fitsRequest(pod, node).map(({ resource, requested, used, capacity }) => ({
      resource,
      asked: requested,
      free: capacity - used,
    }));
    return { ...verdict, lacks };
  }
  const taint = plugin === 'TaintToleration' ? untoleratedTaint(pod, node.node) : undefined;
  if (taint === undefined) return verdict;
  const { key, value, effect } = taint;
  return { ...verdict, taint: `${key}${value ? `=${value}` : ''}:${effect}` };
}
