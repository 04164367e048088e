import type { Action, JournalEntry, RetargetedName } from '../../protocol/action.ts';
import { generatedNamesIn, NAME_WORDS, targetTextOf } from '../../protocol/generated-names.ts';
import type { ObjectAt } from '../../protocol/update.ts';
import { NameMatcher } from './name-matcher.ts';

/** A container's part id: `process/NODE/NAMESPACE/POD/CONTAINER`. */
const PROCESS_ID = /process\/[^/"]+\/([^/"]+)\/([^/"]+)\//g;

/**
 * Replaces generated names from another release with those of the corresponding objects. `writes` and `journal` are
 * the branch's history up to the action. The result lists its changes in `retargeted`, and the names that stay
 * unknown in `missing`, so that a link made from it replays the same way.
 */
export function retargetNames(
  action: Action,
  writes: () => readonly ObjectAt[],
  journal: readonly JournalEntry[],
): Action {
  const { missing: alreadyMissing = [] } = action;
  const names = generatedNamesIn(action).filter((name) => !alreadyMissing.includes(name));
  if (names.length === 0) return action;
  const matcher = new NameMatcher(writes(), journal);
  const unknown = names.filter((name) => !matcher.knows(name));
  if (unknown.length === 0) return action;
  const words = new Set(targetTextOf(action).match(NAME_WORDS));
  const retargeted: RetargetedName[] = [];
  const missing = [...alreadyMissing];
  for (const from of unknown) {
    const to = matcher.match(from, words);
    if (to !== undefined) retargeted.push({ from, to });
    if (typeof to !== 'string') missing.push(from);
  }
  return {
    ...renamed(action, retargeted, matcher),
    ...(retargeted.length > 0 ? { retargeted } : {}),
    ...(missing.length > 0 ? { missing } : {}),
  };
}

function renamed(action: Action, changes: readonly RetargetedName[], matcher: NameMatcher): Action {
  const rename = (text: string) =>
    text.replaceAll(NAME_WORDS, (word) => changes.find(({ from }) => from === word)?.to ?? word);
  if (action.kind === 'kubectl') return { ...action, line: rename(action.line) };
  // The corresponding Pod may run on another node.
  const json = rename(JSON.stringify(action)).replaceAll(PROCESS_ID, (id, namespace: string, pod: string) =>
    changes.some(({ to }) => to === pod) ? `process/${matcher.nodeOf(pod)}/${namespace}/${pod}/` : id,
  );
  return JSON.parse(json) as Action;
}
