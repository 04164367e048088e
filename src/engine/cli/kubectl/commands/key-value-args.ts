/**
 * Parses the `KEY=VALUE` and `KEY-` arguments that follow the resources on a command line. Models
 * pkg/cmd/util/helpers.go GetResourcesAndPairs and ParsePairs.
 */
import { setOwnValue } from '../../../../base/lookup.ts';

interface SplitArgs {
  readonly resources: readonly string[];
  readonly pairs: readonly string[];
}

function isPair(word: string): boolean {
  return (word.includes('=') && !word.startsWith('=')) || (word.endsWith('-') && word !== '-');
}

/** Resources first, then pairs of a `kind` (label, annotation, image); the complaint if they are mixed. */
export function splitPairs(args: readonly string[], kind: string): SplitArgs | string {
  const first = args.findIndex(isPair);
  if (first < 0) return { resources: args, pairs: [] };
  const pairs = args.slice(first);
  const stray = pairs.find((word) => !isPair(word));
  return stray === undefined
    ? { resources: args.slice(0, first), pairs }
    : `error: all resources must be specified before ${kind} changes: ${stray}`;
}

export interface KeyChanges {
  readonly set: Readonly<Record<string, string>>;
  readonly remove: readonly string[];
}

/** `a=b=c` sets a to `b=c`. */
export function readPairs(pairs: readonly string[]): KeyChanges {
  const set: Record<string, string> = {};
  const remove: string[] = [];
  for (const pair of pairs) {
    const equals = pair.indexOf('=');
    if (equals < 0) remove.push(pair.slice(0, -1));
    else setOwnValue(set, pair.slice(0, equals), pair.slice(equals + 1));
  }
  return { set, remove };
}
