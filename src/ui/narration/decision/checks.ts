import type { Decision } from '../../../protocol/view-state.ts';

export type DecidedNode = Decision['nodes'][number];

/** Sorts `node-2` before `node-10`. */
export const compareNames = new Intl.Collator('en', { numeric: true }).compare;

/** Nodes in the order in which people look for them; the scheduler's own begins elsewhere each time. */
export function nodesInOrder(decision: Decision): readonly DecidedNode[] {
  return [...decision.nodes].sort((a, b) => compareNames(a.name, b.name));
}

export function scoresOf(decision: Decision): DecidedNode['scores'] {
  return decision.nodes.find(({ scores }) => scores.length > 0)?.scores ?? [];
}

export const passesFilters = (node: DecidedNode): boolean => node.filters.every((verdict) => verdict.fits);

/** The name under which a score is explained. What NodeResourcesFit rewards depends on the profile. */
export const scoringNameOf = ({ strategy }: Decision, plugin: string): string =>
  plugin === 'NodeResourcesFit' ? (strategy ?? plugin) : plugin;
