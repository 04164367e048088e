import type { Decision, FilterVerdict } from '../../../protocol/view-state.ts';
import type { TranslatableText, Translate } from '../../kit/i18n.ts';
import {
  type DecisionCheck,
  type CheckKind,
  type DecidedNode,
  passesFilters,
} from '../../narration/decision/checks.ts';
import { type SchedulingCycle, schedulingCyclesOf } from '../../narration/decision/cycles.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { milliCpuToCores, formatMemory } from '../../narration/decision/captions.ts';

/** How far the playhead is with one cell of the table: what is later is drawn as an outline and never told. */
export type CheckProgress = 'done' | 'now' | 'later';

/** A decision at the playhead: `at` is the place of the current check. All that is drawn follows from these two. */
export interface DecisionProgress {
  readonly cycle: SchedulingCycle;
  readonly at: number;
}

export const cycleStartUs = ({ checks, decision }: SchedulingCycle): number =>
  checks[0]?.atUs ?? decision.startedAtUs;

/** The newest decision for a Pod that has begun at an instant, and how far it is. */
export function decisionProgressAt(
  trace: TraceWindow,
  pod: string,
  us: number,
): DecisionProgress | undefined {
  const cycle = schedulingCyclesOf(trace, pod).findLast((one) => cycleStartUs(one) <= us);
  return cycle && { cycle, at: countUpTo(cycle.checks, us, (check) => check.atUs) - 1 };
}

const placesOf = new WeakMap<SchedulingCycle, ReadonlyMap<string, number>>();

function places(cycle: SchedulingCycle): ReadonlyMap<string, number> {
  const known = placesOf.get(cycle);
  if (known !== undefined) return known;
  const made = new Map(cycle.checks.map(({ kind, plugin, node }, i) => [`${kind} ${plugin} ${node}`, i]));
  placesOf.set(cycle, made);
  return made;
}

/** Where a check stands; one that was made for all nodes at once counts for each of them. */
export function checkProgressOf(
  { cycle, at }: DecisionProgress,
  kind: CheckKind,
  plugin = '',
  node = '',
): CheckProgress {
  const known = places(cycle);
  const place = known.get(`${kind} ${plugin} ${node}`) ?? known.get(`${kind} ${plugin} `);
  return place === undefined || place > at ? 'later' : place === at ? 'now' : 'done';
}

export function checkOf({ cycle, at }: DecisionProgress): DecisionCheck | undefined {
  return cycle.checks[at];
}

/** The refusal of a node, once it was told. */
export function filterRejectionAt(shown: DecisionProgress, node: DecidedNode): FilterVerdict | undefined {
  const refused = node.filters.find((verdict) => !verdict.fits);
  return refused && checkProgressOf(shown, 'filter', refused.plugin, node.name) !== 'later'
    ? refused
    : undefined;
}

const SCORING: ReadonlySet<CheckKind> = new Set<CheckKind>([
  'left',
  'score',
  'normalize',
  'weigh',
  'sum',
  'lot',
  'winner',
  'bind',
  'bound',
  'refused',
]);

/** Which half of the decision the table opens up; the other is told in a column. */
export function isScoring(shown: DecisionProgress): boolean {
  const check = checkOf(shown);
  return check !== undefined && SCORING.has(check.kind);
}

const soFar = new WeakMap<SchedulingCycle, { readonly at: number; readonly decision: Decision }>();

/** The decision with only what was told of it up to here, for those who show it as a table. */
export function decisionSoFar(shown: DecisionProgress): Decision {
  const known = soFar.get(shown.cycle);
  if (known?.at === shown.at) return known.decision;
  const { decision } = shown.cycle;
  const isTold = (kind: CheckKind, plugin = '', node = '') =>
    checkProgressOf(shown, kind, plugin, node) !== 'later';
  const summed = isTold('sum');
  const evicted = isTold('evict', '', decision.preemption?.chosen?.node);
  const won = isTold('winner', '', decision.chosen);
  const told = {
    ...decision,
    nodes: decision.nodes.map((node) => ({
      ...node,
      filters: node.filters.filter(({ plugin }) => isTold('filter', plugin, node.name)),
      scores: node.scores
        .filter(({ plugin }) => isTold('score', plugin, node.name))
        .map((score) => ({
          ...score,
          normalized: isTold('normalize', score.plugin) ? score.normalized : score.raw,
          weight: isTold('weigh') ? score.weight : 1,
        })),
      total: summed ? node.total : 0,
    })),
    tied: summed || won ? decision.tied : [],
    chosen: won ? decision.chosen : '',
    message: isTold('waits') || evicted ? decision.message : '',
  };
  soFar.set(shown.cycle, { at: shown.at, decision: told });
  return told;
}

/** One or two words for a refusal, as the table has room for. NodeResourcesFit keeps Kubernetes' own: they stand in the Pod's Event, too. */
export function rejectionLabel(t: Translate, { plugin, reasons, taint }: FilterVerdict): string {
  const code = `decision.cell.out.${plugin}`;
  return t.has(code) ? t.say({ code, params: { taint: taint ?? '' } }) : reasons.join(', ');
}

/** `1.5 free, 2 asked`, of the resource that was lacking or that the Pod asks for; null where there is nothing to count. */
export function resourceFiguresOf(
  { asks }: Decision,
  node: DecidedNode,
  told: 'cpu' | 'memory',
): TranslatableText | null {
  const lack = node.filters
    .at(-1)
    ?.lacks?.find(({ resource }) => resource === 'cpu' || resource === 'memory');
  const resource = lack?.resource ?? told;
  if (resource === 'cpu' && asks.milliCpu > 0)
    return {
      code: 'decision.cell.cpu',
      params: { free: milliCpuToCores(node.freeMilliCpu), asked: milliCpuToCores(asks.milliCpu) },
    };
  if (resource === 'memory' && asks.memoryInBytes > 0) {
    const params = { free: formatMemory(node.freeMemoryInBytes), asked: formatMemory(asks.memoryInBytes) };
    return { code: 'decision.cell.cpu', params };
  }
  return null;
}

/** What is said of the reader's guess when the winner is known. */
export function guessFeedback({ nodes, chosen, tied }: Decision, guess: string): TranslatableText | null {
  const guessed = nodes.find(({ name }) => name === guess);
  if (guessed === undefined) return null;
  if (chosen === '') return { code: 'decision.guess.none' };
  if (guess === chosen) return { code: 'decision.guess.right' };
  const params = { guess, node: chosen };
  if (tied.includes(guess)) return { code: 'decision.guess.lot', params };
  if (!passesFilters(guessed)) {
    const plugin = guessed.filters.find((verdict) => !verdict.fits)?.plugin ?? '';
    return { code: 'decision.guess.out', params: { ...params, plugin } };
  }
  const by = (nodes.find(({ name }) => name === chosen)?.total ?? 0) - guessed.total;
  return { code: 'decision.guess.less', params: { ...params, by } };
}
