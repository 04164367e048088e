/** Stays with one object until it is as it shall be. Models client-go tools/watch UntilWithSync. */
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import { pathOf, subjectOf } from '../resource-args.ts';
import { followStream, JSON_ONLY } from '../script.ts';
import type { Answer, Follow, Step } from '../types.ts';

interface Place {
  readonly resource: Resource;
  readonly namespace: string;
  readonly name: string;
}

/** Answers with what `follow` was after; or says that the virtual time `untilUs` came, or that the stream broke. */
export function* watchUntil(
  { resource, namespace, name }: Place,
  follow: Follow,
  untilUs?: number,
): Step<Answer> {
  const query: [string, string][] = [
    ['allowWatchBookmarks', 'true'],
    ['fieldSelector', `metadata.name=${name}`],
    ['resourceVersionMatch', 'NotOlderThan'],
    ['sendInitialEvents', 'true'],
    ['timeoutSeconds', '502'],
    ['watch', 'true'],
  ];
  const path = pathOf({ resource, name: '' }, namespace);
  const subject = subjectOf(resource, namespace, name);
  for (;;) {
    const answer = yield* followStream(
      { method: 'GET', path, query, accept: JSON_ONLY, subject },
      follow,
      untilUs,
    );
    // The server ends a watch after its time; kubectl opens another.
    if (answer.kind !== 'ended') return answer;
  }
}
