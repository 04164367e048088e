/** Reads what `fit-error.ts` writes. A Pod's condition outlives the scheduler's decision, and has only this sentence. */

export type Shortage = 'cpu' | 'memory' | 'pods' | 'taint' | 'cordoned' | 'selector' | 'ports';

export interface FitError {
  /** A claim is missing or not ready, so no node was checked. */
  readonly blamesClaim: boolean;
  /** Each reason with its number of nodes. `shortage` is undefined for any other reason. */
  readonly reasons: readonly { readonly count: number; readonly shortage: Shortage | undefined }[];
}

/** Whole reasons, because the name of an extended resource may begin with `cpu`. */
const SHORTAGES: ReadonlyMap<string, Shortage> = new Map([
  ['Insufficient cpu', 'cpu'],
  ['Insufficient memory', 'memory'],
  ['Too many pods', 'pods'],
  ['node(s) had untolerated taint(s)', 'taint'],
  ['node(s) were unschedulable', 'cordoned'],
  ["node(s) didn't match Pod's node affinity/selector", 'selector'],
  ["node(s) didn't have free ports for the requested pod ports", 'ports'],
]);

const SENTENCE = /^0\/\d+ nodes are available: (.*?)\.(?: |$)/;
const COUNTED = /^(\d+) (.+)$/;
/** Earlier versions of Kubernetes name the taint. */
const NAMED_TAINT = / \{.*\}$/;
/** A reason of a user's plugin always follows a count, so it cannot stand here. */
const CLAIM_REFUSAL = /^(?:pod has unbound immediate|waiting for ephemeral volume|persistentvolumeclaim ")/;

export function readFitError(message = ''): FitError {
  const list = SENTENCE.exec(message)?.[1] ?? '';
  const reasons = list.split(/, (?=\d+ )/).flatMap((part) => {
    const [, count, reason = ''] = COUNTED.exec(part) ?? [];
    const shortage = SHORTAGES.get(reason.replace(NAMED_TAINT, '(s)'));
    return count === undefined ? [] : { count: Number(count), shortage };
  });
  return { blamesClaim: CLAIM_REFUSAL.test(list), reasons };
}
