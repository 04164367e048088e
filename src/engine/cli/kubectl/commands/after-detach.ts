/**
 * What `attach` and `run` do once the attached session has ended. Models pkg/cmd/attach reattachMessage and
 * pkg/cmd/run Run.
 */
import type { Pod } from '../../../../kube/types/pod.ts';
import { pathOf, subjectOf } from '../resource-args.ts';
import { ask, JSON_ONLY, print } from '../script.ts';
import { failureOf } from '../status-text.ts';
import type { AfterDetachOptions, Script, Step } from '../types.ts';
import { PODS } from './pods-of-object.ts';
import { watchUntil } from './watch-until.ts';

export interface Attached {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  readonly afterwards: AfterDetachOptions;
}

interface Ending {
  readonly code: number;
  readonly error: string;
}

const WELL: Ending = { code: 0, error: '' };

/** How the Pod ended. */
function endingOf({ metadata, status }: Pod): Ending {
  if (status?.phase !== 'Failed') return WELL;
  const ended = status.containerStatuses?.[0]?.state?.terminated;
  const name = `pod ${metadata.namespace}/${metadata.name}`;
  return ended && ended.exitCode !== 0
    ? {
        code: ended.exitCode,
        error: `${name} terminated (${ended.reason ?? ''})\n${ended.message ?? ''}`.trimEnd(),
      }
    : { code: 1, error: `error: ${name} failed with unknown exit code` };
}

function* waitForEnd({ namespace, pod }: Attached): Step<Ending> {
  const answer = yield* watchUntil(
    { resource: PODS, namespace, name: pod },
    { kind: 'condition', condition: { kind: 'ended' }, seen: false },
  );
  if (answer.kind === 'followed') return answer.object ? endingOf(answer.object as Pod) : WELL;
  return { code: 1, error: failureOf(answer) ?? '' };
}

function* remove({ namespace, pod, afterwards }: Attached): Step<void> {
  const answer = yield* ask({
    method: 'DELETE',
    path: pathOf({ resource: PODS, name: pod }, namespace),
    accept: JSON_ONLY,
    body: { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy: 'Background' },
    subject: subjectOf(PODS, namespace, pod),
  });
  const failure = failureOf(answer);
  if (failure === undefined) {
    if (!afterwards.isQuiet) yield* print(`pod "${pod}" deleted from ${namespace} namespace`);
  } else if (!failure.startsWith('Error from server (NotFound)')) yield* print(failure, 'stderr');
}

/** The session is over: says how to come back, waits for the Pod's end, and takes it away, as far as the line wants it. */
export function* afterDetach(attached: Attached, hadTerminal = true): Script {
  const { namespace, pod, container, afterwards } = attached;
  if (hadTerminal && !afterwards.isQuiet)
    yield* print(
      `Session ended, resume using 'kubectl attach ${pod} -c ${container} -n ${namespace} -i -t' command`,
    );
  const { code, error } = afterwards.waitsForEnd ? yield* waitForEnd(attached) : WELL;
  if (afterwards.deletes) yield* remove(attached);
  yield* print(error, 'stderr');
  return code;
}
