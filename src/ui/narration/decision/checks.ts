import type { Decision } from '../../../protocol/view-state.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { ExtensionPointSpan } from './extension-point-span.ts';

/**
 * What happens in a decision, one thing a step. `filter` and `score` are one plugin's word on one node; the others concern all nodes.
 * `none`, `waits`: no node fits. `victims`: who would have to leave a node; `evict`, `room`: they do, and the Pod waits for their room. `refused`: the binding failed.
 */
export type CheckKind =
  | 'ask'
  | 'skip'
  | 'filter'
  | 'left'
  | 'score'
  | 'normalize'
  | 'weigh'
  | 'sum'
  | 'lot'
  | 'winner'
  | 'bind'
  | 'bound'
  | 'refused'
  | 'none'
  | 'victims'
  | 'evict'
  | 'room'
  | 'waits';

export interface DecisionCheck {
  readonly kind: CheckKind;
  /** An instant that no other check has, inside the extension point it belongs to. */
  readonly atUs: number;
  /** The phase in the trace that it belongs to. */
  readonly event: EventId;
  /** Empty where it is about no plugin. */
  readonly plugin: string;
  /** Empty where it is about all nodes at once. */
  readonly node: string;
}

type Planned = Pick<DecisionCheck, 'kind' | 'plugin' | 'node'>;
export type DecidedNode = Decision['nodes'][number];

/** More steps than this at one extension point nobody wants to walk: a step is a plugin then, with all its nodes. */
const STEPS_MAX = 24;

/** Sorts `node-2` before `node-10`. */
export const compareNames = new Intl.Collator('en', { numeric: true }).compare;

/** Nodes in the order in which people look for them; the scheduler's own begins elsewhere each time. */
export function nodesInOrder(decision: Decision): readonly DecidedNode[] {
  return [...decision.nodes].sort((a, b) => compareNames(a.name, b.name));
}

/** Filters that were asked, in the profile's order: each node's list is a beginning of this one. */
export function filtersOf(decision: Decision): readonly string[] {
  let longest: DecidedNode['filters'] = [];
  for (const { filters } of decision.nodes) if (filters.length > longest.length) longest = filters;
  return longest.map(({ plugin }) => plugin);
}

export function scoresOf(decision: Decision): DecidedNode['scores'] {
  return decision.nodes.find(({ scores }) => scores.length > 0)?.scores ?? [];
}

export const passesFilters = (node: DecidedNode): boolean => node.filters.every((verdict) => verdict.fits);

const one = (kind: CheckKind, plugin = '', node = ''): Planned => ({ kind, plugin, node });

/** One check a node and plugin, plugin by plugin; or one a plugin, where these would be too many to walk or for the time there is. */
function table(
  kind: 'filter' | 'score',
  plugins: readonly string[],
  nodesOf: (plugin: string) => readonly DecidedNode[],
  spanInUs: number,
): readonly Planned[] {
  const each = plugins.flatMap((plugin) => nodesOf(plugin).map(({ name }) => one(kind, plugin, name)));
  return each.length <= Math.min(STEPS_MAX, spanInUs) ? each : plugins.map((plugin) => one(kind, plugin));
}

function plan(decision: Decision, point: string, spanInUs: number): readonly Planned[] {
  const nodes = nodesInOrder(decision);
  switch (point) {
    case 'PreFilter':
      return decision.skippedFilters.length > 0 && nodes.length > 0
        ? [one('ask'), one('skip')]
        : [one('ask')];
    case 'Filter': {
      const asked = (plugin: string) => nodes.filter((node) => node.filters.some((v) => v.plugin === plugin));
      return table('filter', filtersOf(decision), asked, spanInUs);
    }
    case 'PreScore':
      return [one('left')];
    case 'Score': {
      const plugins = scoresOf(decision).map(({ plugin }) => plugin);
      return table('score', plugins, () => nodes.filter(passesFilters), spanInUs);
    }
    case 'NormalizeScore':
      return planOfSum(decision);
    case 'Reserve':
      return [one('winner', '', decision.chosen)];
    case 'Bind':
      return [one('bind', '', decision.chosen)];
    case 'PostBind':
      return [one('bound', '', decision.chosen)];
    case 'Unreserve':
      return [one('refused', '', decision.chosen)];
    case 'PostFilter':
      return planOfPreemption(decision, spanInUs);
    case 'preempting':
      return [one('evict', '', decision.preemption?.chosen?.node)];
    case 'nominated':
      return [one('room', '', decision.preemption?.chosen?.node)];
    case 'unschedulable':
    case 'error':
      return [one('waits')];
    default:
      return [];
  }
}

/** One node a step, as long as these are few: who would have to leave it. */
function planOfPreemption({ preemption }: Decision, spanInUs: number): readonly Planned[] {
  const candidates = [...(preemption?.candidates ?? [])].sort((a, b) => compareNames(a.node, b.node));
  if (candidates.length === 0) return [one('none')];
  return candidates.length < Math.min(STEPS_MAX, spanInUs)
    ? [one('none'), ...candidates.map(({ node }) => one('victims', '', node))]
    : [one('none')];
}

/** From scores to a place: only what changes a number is a step. */
function planOfSum(decision: Decision): readonly Planned[] {
  const scores = scoresOf(decision);
  const changed = scores.filter(({ plugin }) =>
    decision.nodes.some((node) => node.scores.some((s) => s.plugin === plugin && s.raw !== s.normalized)),
  );
  return [
    ...changed.map(({ plugin }) => one('normalize', plugin)),
    ...(scores.some(({ weight }) => weight !== 1) ? [one('weigh')] : []),
    one('sum'),
    ...(decision.tied.length > 1 ? [one('lot')] : []),
  ];
}

/** Every check of a cycle, by time: those of an extension point are spread over its length. */
export function checksOf(decision: Decision, marks: readonly ExtensionPointSpan[]): readonly DecisionCheck[] {
  return marks.flatMap(({ point, atUs, untilUs, event }) => {
    const spanInUs = Math.max(1, untilUs - atUs);
    const planned = plan(decision, point, spanInUs);
    return planned.map((check, i) => ({
      ...check,
      atUs: atUs + Math.floor((i * spanInUs) / planned.length),
      event,
    }));
  });
}

/** The name under which a score is explained. What NodeResourcesFit rewards depends on the profile. */
export const scoringNameOf = ({ strategy }: Decision, plugin: string): string =>
  plugin === 'NodeResourcesFit' ? (strategy ?? plugin) : plugin;
