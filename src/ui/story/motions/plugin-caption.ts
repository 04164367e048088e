/** The captions of a decision in which the user's plugins took part. Each is undefined where the usual one applies. */
import type { Variables } from '../../../protocol/cited-text.ts';
import { fileNameOf } from '../../../protocol/addons/extensions.ts';
import { isUserPlugin, type PluginPoint } from '../../../protocol/addons/scheduler-plugins.ts';
import type { Decision } from '../../../protocol/view-state.ts';
import { compareNames, passesFilters } from '../../narration/decision/checks.ts';
import { failedRunOf } from '../../narration/decision/user-plugins.ts';
import type { DecisionStage } from '../../shapes/poses/close-up-pose.ts';
import type { DecisionFacts } from './decision-facts.ts';

/** Replaces some of the usual sentences and parameters. */
export interface PluginWording {
  readonly what?: string;
  readonly why: string;
  readonly params: Variables;
}

const runsAt = ({ user }: Decision, point: PluginPoint) =>
  user?.runs.filter(({ points }) => points.includes(point)) ?? [];

const filesOf = (runs: readonly { readonly name: string }[]): string =>
  runs.map(({ name }) => fileNameOf(name)).join(', ');

function filterWording(decision: Decision, facts: DecisionFacts): PluginWording | undefined {
  const verdicts = decision.nodes.flatMap(({ name, filters }) =>
    filters.filter(({ plugin }) => isUserPlugin(plugin)).map((verdict) => ({ ...verdict, node: name })),
  );
  if (verdicts.length === 0) return undefined;
  const rejections = verdicts.filter(({ fits }) => !fits);
  const named = rejections.length > 0 ? rejections : verdicts;
  const file = filesOf(
    runsAt(decision, 'filter').filter(({ name }) => named.some(({ plugin }) => plugin === name)),
  );
  const rejected = rejections.map(({ node }) => node);
  return {
    why: 'schedule.own.filter',
    params: { file: facts.recorded(file), own: facts.count('nodes', rejected) },
  };
}

function chooseWording(decision: Decision, facts: DecisionFacts): PluginWording | undefined {
  const { user, chosen, tied, nodes } = decision;
  if (user === undefined) return undefined;
  const { runs, defaultWinners } = user;
  const params = {
    file: facts.recorded(filesOf(runs)),
    other: facts.recorded(defaultWinners.toSorted(compareNames)[0] ?? ''),
    others: defaultWinners.length > 1,
  };
  if (nodes.filter(passesFilters).length === 1 && runsAt(decision, 'score').length > 0)
    return { why: 'schedule.own.only', params };
  if (!defaultWinners.includes(chosen))
    return { ...(tied.length === 1 && { what: 'schedule.own.wins' }), why: 'schedule.own.changed', params };
  if (tied.length > 1) return undefined;
  return { why: defaultWinners.length > 1 ? 'schedule.own.tie' : 'schedule.own.same', params };
}

export function pluginWordingOf(
  kind: DecisionStage,
  decision: Decision,
  facts: DecisionFacts,
): PluginWording | undefined {
  const failed = failedRunOf(decision);
  if (failed && (kind === 'unschedulable' || (kind === 'filter' && failed.failure.point === 'filter'))) {
    const what = kind === 'filter' ? 'schedule.own.throws' : 'schedule.own.failed';
    const params = { file: facts.recorded(filesOf([failed])), point: facts.recorded(failed.failure.point) };
    return { what, why: `${what}.why`, params };
  }
  if (kind === 'filter') return filterWording(decision, facts);
  if (kind === 'choose') return chooseWording(decision, facts);
  const [scorer] = kind === 'score' ? runsAt(decision, 'score') : [];
  if (scorer === undefined) return undefined;
  const params = { file: facts.recorded(filesOf([scorer])), weight: facts.recorded(scorer.weight) };
  return { why: 'schedule.own.score', params };
}
