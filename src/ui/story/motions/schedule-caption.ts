/** The captions of a scheduling decision. */

import type { Decision } from '../../../protocol/view-state.ts';
import { nodesInOrder, passesFilters, scoringNameOf } from '../../narration/decision/checks.ts';
import type { DecisionStage } from '../../shapes/poses/close-up-pose.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { decidingPluginOf, hasPluginText, rankedRowsOf } from '../poses/scores.ts';
import type { Attempt } from '../poses/motion.ts';
import { type DecisionFacts, decisionFactsOf } from './decision-facts.ts';
import { pluginWordingOf } from './plugin-caption.ts';
import { worded, type Wording } from './pod-motion.ts';

const namesOf = (nodes: Decision['nodes']): readonly string[] => nodes.map(({ name }) => name);

function filterWording(decision: Decision, facts: DecisionFacts): Wording {
  const rejected = nodesInOrder(decision).filter((node) => !passesFilters(node));
  const count = decision.nodes.length;
  const params = {
    count: facts.count('nodes', namesOf(decision.nodes)),
    rejected: facts.count('nodes', namesOf(rejected)),
    node: facts.recorded(rejected[0]?.name ?? ''),
  };
  const message = facts.recorded(decision.fitError);
  if (count === 0) return ['schedule.filter.early', 'schedule.message', { message }];
  const isAboutResources = rejected.some(({ filters }) => filters.at(-1)?.lacks !== undefined);
  const why = isAboutResources ? 'schedule.filter.requests' : 'schedule.filter.why';
  if (count < decision.nodesInAll && rejected.length === 0) return ['schedule.filter.subset', why, params];
  if (rejected.length === 0) return ['schedule.filter.all', why, params];
  if (rejected.length === count) return ['schedule.filter.none', why, params];
  return [rejected.length === 1 ? 'schedule.filter.one' : 'schedule.filter.some', why, params];
}

const DEFAULT_REQUEST_TEXTS: ReadonlyMap<string, string> = new Map([
  ['NodeResourcesFit', 'schedule.choose.defaults'],
  ['MostAllocated', 'schedule.choose.defaults.packed'],
]);

function chooseWording(decision: Decision, facts: DecisionFacts): Wording {
  const params = { node: facts.recorded(decision.chosen), count: facts.count('nodes', decision.tied) };
  if (decision.tied.length > 1) return worded('schedule.tie', params);
  const plugin = decidingPluginOf(decision);
  if (plugin === undefined) return worded('schedule.only', params);
  const [winner, runnerUp] = rankedRowsOf(decision)
    .slice(0, 2)
    .map(({ node }) => decision.nodes.find(({ name }) => name === node));
  const looksEqual =
    winner?.freeMilliCpu === runnerUp?.freeMilliCpu &&
    winner?.freeMemoryInBytes === runnerUp?.freeMemoryInBytes;
  const hasRequests = decision.asks.milliCpu + decision.asks.memoryInBytes > 0;
  const name = scoringNameOf(decision, plugin);
  const defaults = DEFAULT_REQUEST_TEXTS.get(name);
  if (defaults !== undefined && (looksEqual || !hasRequests)) return ['schedule.choose', defaults, params];
  return [
    'schedule.choose',
    `schedule.choose.${hasPluginText(plugin) ? name : 'other'}`,
    { ...params, plugin: facts.recorded(plugin) },
  ];
}

function preemptWording({ preemption }: Decision, facts: DecisionFacts): Wording {
  return worded('schedule.preempt', {
    node: facts.recorded(preemption?.chosen?.node ?? ''),
    count: facts.count('pods', preemption?.chosen?.pods ?? []),
  });
}

function usualWording(
  stage: DecisionStage,
  { decision, isNominated }: Attempt,
  facts: DecisionFacts,
): Wording {
  switch (stage) {
    case 'filter':
      return isNominated
        ? worded('schedule.filter.nominated', { node: facts.recorded(decision.chosen) })
        : filterWording(decision, facts);
    case 'score':
      return [
        'schedule.score',
        `schedule.score.${decision.strategy ?? 'why'}`,
        { count: facts.count('nodes', namesOf(decision.nodes.filter(passesFilters))) },
      ];
    case 'choose':
      return chooseWording(decision, facts);
    case 'preempt':
      return preemptWording(decision, facts);
    case 'unschedulable':
      return worded('schedule.pending');
  }
}

export function decisionWording(trace: TraceWindow, stage: DecisionStage, attempt: Attempt): Wording {
  const facts = decisionFactsOf(trace, attempt);
  const [usualWhat, usualWhy, usual] = usualWording(stage, attempt, facts);
  const { what = usualWhat, why = usualWhy, params } = pluginWordingOf(stage, attempt.decision, facts) ?? {};
  return [what, why, { ...usual, ...params }];
}
