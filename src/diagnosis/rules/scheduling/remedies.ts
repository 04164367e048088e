import type { Remedy } from '../../../scheduling/explanation.ts';
import { findRemedies } from '../../../scheduling/remedies/search.ts';
import type { Fix } from '../../chain.ts';
import { codeList } from '../../objects.ts';
import type { PodCase } from '../../pod-rule.ts';
import { text } from '../../texts.ts';
import { settledCluster } from './cluster.ts';

function fixOf({ changes, sideEffect, action, after }: Remedy): Fix {
  const only = changes.length === 1 ? changes[0] : undefined;
  const title =
    only?.title ?? text('fix.several', { fields: codeList([...new Set(changes.map(({ field }) => field))]) });
  const outcome = text('fix.destination', { count: after.best.length, nodes: codeList(after.best, 3) });
  const isReplacement = 'line' in action && action.line.includes('kubectl replace ');
  return { title, note: sideEffect, outcome, actions: [action], isReplacement };
}

/** Searches once, when it is first called. */
export function remedySearch({ object, snapshot }: PodCase): () => readonly Fix[] {
  let fixes: readonly Fix[] | undefined;
  return () => (fixes ??= findRemedies(settledCluster(snapshot), object).map(fixOf));
}
