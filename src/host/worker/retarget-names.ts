import type { Action, JournalEntry, RetargetedName, SessionStep } from '../../protocol/action.ts';
import { isReleaseBefore } from '../../protocol/earlier-release.ts';
import { generatedNamesIn, NAME_WORDS, nameInKey, targetTextOf } from '../../protocol/generated-names.ts';
import { identityOf, knownObjectsOf } from '../../protocol/object-identity.ts';
import type { ObjectAt } from '../../protocol/update.ts';
import { type Match, NameMatcher } from './name-matcher.ts';

/** A container's part id: `process/NODE/NAMESPACE/POD/CONTAINER`. */
const PROCESS_ID = /process\/[^/"]+\/([^/"]+)\/([^/"]+)\//g;
const NO_NAMES: ReadonlySet<string> = new Set();

const existingNamesIn = (action: Action): readonly string[] =>
  generatedNamesIn(action).filter((name) => action.missing?.includes(name) !== true);

/** A user did this in an earlier release. Other actions without `targets` come from a file, such as a lab's setup. */
const isRecorded = ({ release, isScripted }: Action): boolean => release !== undefined && isScripted !== true;

/** The names that a record uses without saying which objects they mean. */
export function unidentifiedNamesIn(steps: readonly SessionStep[]): ReadonlySet<string> {
  const actions = steps.flatMap((step) => (step.kind === 'act' ? [step.action] : []));
  return new Set(actions.filter((one) => isRecorded(one) && !one.targets).flatMap(existingNamesIn));
}

function matchOf(name: string, action: Action, matcher: NameMatcher): Match | undefined {
  const identity = action.targets?.find(({ key }) => nameInKey(key) === name);
  if (identity !== undefined) return matcher.identify(identity);
  const words = new Set(targetTextOf(action).match(NAME_WORDS));
  const match = matcher.knows(name) ? { to: name } : matcher.guess(name, words, isRecorded(action));
  // Since 0.2.0, a name that is not listed as missing belonged to an object.
  const didExist = isRecorded(action) && !isReleaseBefore(action.release, '0.2.0');
  const isLost = didExist && matcher.hasWorkloadOf(name, words) && !matcher.exists(match?.to);
  return isLost ? { to: null } : match;
}

/**
 * Replaces generated names from another release with those of the corresponding objects. `writes` and `journal` are
 * the branch's history up to the action, and `namedElsewhere` comes from `unidentifiedNamesIn`. The result lists its
 * changes in `retargeted`. Its other notes describe this run, so that a link made from it replays the same way.
 */
export function retargetNames(
  action: Action,
  writes: () => readonly ObjectAt[],
  journal: readonly JournalEntry[],
  namedElsewhere = NO_NAMES,
): Action {
  const names = existingNamesIn(action);
  if (names.length === 0) return action;
  const objects = knownObjectsOf(writes());
  const matcher = new NameMatcher(objects, journal, isRecorded(action) ? namedElsewhere : NO_NAMES);
  const retargeted: RetargetedName[] = [];
  const missing = [...(action.missing ?? [])];
  for (const from of names) {
    const match = matchOf(from, action, matcher);
    if (match !== undefined && match.to !== from) retargeted.push({ from, ...match });
    if (typeof match?.to !== 'string') missing.push(from);
  }
  if (retargeted.length === 0) return missing.length > 0 ? { ...action, missing } : action;
  const result = {
    ...renamed(action, retargeted, matcher),
    retargeted,
    ...(missing.length > 0 && { missing }),
  };
  if (action.targets === undefined) return result;
  return { ...result, targets: existingNamesIn(result).flatMap((name) => identityOf(objects, name) ?? []) };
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
