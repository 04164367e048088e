/** A Job's Pods, and the controller's back-off after each one that fails. */
import { controllerOf } from '../../../kube/api/owner-references.ts';
import { parseSeconds } from '../../../kube/notation/time.ts';
import { jobBackoffInUs } from '../../../kube/pods/controller-delays.ts';
import { isPodTerminal } from '../../../kube/pods/pod-status.ts';
import { appOf } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Job } from '../../../kube/types/batch.ts';
import { clamp } from '../../diagram/geometry.ts';
import { appColoursOf } from '../../widgets/objects/app-colour.ts';
import {
  type History,
  type Reading,
  SECOND_IN_US,
  type Span,
  type Tick,
  type Version,
  versionsOf,
  waitSpan,
} from './strip.ts';

/** The controller counts from the container's `finishedAt`, which is earlier than the report of it. */
function endOf(versions: readonly Version<Pod>[]): Version<Pod> | undefined {
  const [first, last] = [versions[0], versions.find(({ object }) => isPodTerminal(object))];
  if (first === undefined || last === undefined) return undefined;
  const finished = parseSeconds(
    last.object.status?.containerStatuses?.[0]?.state?.terminated?.finishedAt ?? '',
  );
  const created = parseSeconds(first.object.metadata.creationTimestamp ?? '');
  if (!finished || !created) return last;
  const atUs = (Math.floor(first.atUs / SECOND_IN_US) + finished - created) * SECOND_IN_US;
  return { ...last, atUs: clamp(atUs, first.atUs, last.atUs) };
}

/** Undefined for a Job whose Pods overlap, because they would not fit in one lane. */
export function jobHistory(reading: Reading, key: string): History | undefined {
  const { trace, us, t } = reading;
  const all = versionsOf<Job>(reading, key);
  const job = all.at(-1)?.object;
  const versions = all.filter(({ object }) => object.metadata.uid === job?.metadata.uid);
  const zeroUs = versions[0]?.atUs;
  if (job === undefined || zeroUs === undefined) return undefined;
  const { parallelism = 1, backoffLimit = 0, backoffLimitPerIndex } = job.spec;
  if (parallelism > 1 || backoffLimitPerIndex !== undefined) return undefined;
  const attempts = trace
    .objectsAt(us, `pods/${job.metadata.namespace}/`)
    .filter(({ object }) => controllerOf(object as Pod)?.uid === job.metadata.uid)
    .map((pod) => versionsOf<Pod>(reading, pod.key))
    .map((own) => ({ fromUs: own[0]?.atUs ?? us, end: endOf(own) }))
    .sort((a, b) => a.fromUs - b.fromUs);
  const hasFailed = attempts.map(({ end }) => end?.object.status?.phase === 'Failed');
  const [result] = versions.flatMap(({ atUs, object }): readonly Tick[] => {
    const type = object.status?.conditions?.find((one) => /^(?:Failed|Complete)$/.test(one.type))?.type;
    return type ? [{ kind: type === 'Failed' ? 'failure' : 'success', atUs, text: `Job ${type}` }] : [];
  });
  const waits = attempts.flatMap(({ end }, i) => {
    const earlier = hasFailed.slice(0, i + 1);
    const [inARow, total] = [i - earlier.lastIndexOf(false), earlier.filter(Boolean).length];
    return end && inARow > 0 && total <= backoffLimit
      ? waitSpan(t, 'backoff', end.atUs, jobBackoffInUs(inARow), attempts[i + 1]?.fromUs ?? result?.atUs)
      : [];
  });
  return {
    startUs: zeroUs,
    zeroUs,
    colour: appColoursOf(trace)(appOf(job)),
    lanes: [
      {
        name: t('stage.time.pods'),
        spans: attempts.map(
          ({ fromUs, end }, i): Span => ({
            kind: 'run',
            fromUs,
            toUs: end?.atUs ?? us,
            texts: [`Pod ${i + 1}`, String(i + 1)],
          }),
        ),
        ticks: attempts.flatMap(({ end }, i): readonly Tick[] =>
          end
            ? [
                {
                  kind: hasFailed[i] ? 'failure' : 'success',
                  atUs: end.atUs,
                  text: end.object.status?.phase ?? '',
                },
              ]
            : [],
        ),
      },
      { name: t('stage.time.backoffLane'), spans: waits, ticks: result ? [result] : [] },
    ],
  };
}
