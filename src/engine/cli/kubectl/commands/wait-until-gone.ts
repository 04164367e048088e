/** Models kubectl pkg/cmd/wait/delete.go. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { pathOf, subjectOf, type Target } from '../resource-args.ts';
import { ask, followStream, JSON_ONLY } from '../script.ts';
import { bodyOf, codeOf, failureOf } from '../status-text.ts';
import type { Step } from '../types.ts';

interface Doomed {
  readonly target: Target;
  readonly namespace: string;
}

interface Limit {
  /** Virtual time at which it is given up. */
  readonly untilUs: number;
  /** What is said then. */
  readonly error: string;
}

/** Stays until an object is gone: a GET, and when it is still there a watch. An object of the same name with another UID does not count. */
export function* waitUntilGone(doomed: Doomed, uid: string, limit?: Limit): Step<string | undefined> {
  const { target, namespace } = doomed;
  const subject = subjectOf(target.resource, namespace, target.name);
  const live = yield* ask({ method: 'GET', path: pathOf(target, namespace), accept: JSON_ONLY, subject });
  if (codeOf(live) === 404) return undefined;
  const failure = failureOf(live);
  if (failure !== undefined) return failure;
  if (uid !== '' && bodyOf<KubeObject>(live).metadata.uid !== uid) return undefined;
  const query: [string, string][] = [
    ['allowWatchBookmarks', 'true'],
    ['fieldSelector', `metadata.name=${target.name}`],
    ['resourceVersionMatch', 'NotOlderThan'],
    ['sendInitialEvents', 'true'],
    ['timeoutSeconds', '565'],
    ['watch', 'true'],
  ];
  const follow = { kind: 'deleted' as const, uid: bodyOf<KubeObject>(live).metadata.uid ?? '', seen: false };
  const answer = yield* followStream(
    { method: 'GET', path: pathOf({ ...target, name: '' }, namespace), query, accept: JSON_ONLY, subject },
    follow,
    limit?.untilUs,
  );
  if (answer.kind === 'timed-out') return limit?.error;
  // The server ends a watch after its time; kubectl looks again.
  return answer.kind === 'ended' ? yield* waitUntilGone(doomed, uid, limit) : failureOf(answer);
}
