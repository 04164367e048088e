/** What a Pod's trouble means for its app: a rollout that is stuck, a crash loop, or Pods that have nowhere to run. */
import { isPodReady } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { keyOf } from '../../../kube/json/value.ts';
import { countOf, fact, factsOf, valuesOf, type Variables } from '../../../protocol/cited-text.ts';
import { stored } from '../../../protocol/evidence.ts';
import { isOutdated } from '../../story/poses/fields.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import type { Named } from '../parts/texts.ts';
import { titleOf } from '../parts/title.ts';
import type { Cause } from './cause.ts';
import { distinct, finalEvidenceOf, isDeletion, isPod, latestOf, type Result } from './result.ts';

interface Wording {
  readonly headline: string;
  readonly caption: readonly [what: Named<'what'>, why: Named<'why'>, variables: Variables];
}

interface Trouble extends KeyedObject {
  readonly name: string;
  readonly reason: string;
}

/** A Pod with any other trouble may only be slow. */
const BLOCKING: ReadonlySet<string> = new Set(['failing', 'restarted', 'unschedulable']);

/** Undefined unless the troubled Pod has a Deployment's new template, and Pods with an old one are still ready. */
export function stuckRolloutOf(
  { key, object, name, reason }: Trouble,
  cause: Cause | undefined,
  { cluster, t }: Result,
): Wording | undefined {
  const [set, deployment] = cluster.ownersOf(object);
  const isBlocking = cause?.name !== 'standIn' && (BLOCKING.has(name) || cause?.hasProbeFailed === true);
  if (!isBlocking || !set || deployment?.object.kind !== 'Deployment') return undefined;
  if (isOutdated(set.object, cluster) || objectStatus(deployment.object)?.word === 'Paused') return undefined;
  const old = cluster
    .dependentsOf(deployment.object)
    .filter((one) => isOutdated(one.object, cluster))
    .flatMap((one) => cluster.podsOf(one.object))
    .filter((pod) => isPodReady(pod) && !pod.metadata.deletionTimestamp);
  if (old.length === 0) return undefined;
  const variables = {
    name: fact(titleOf(deployment.object), stored(deployment.key, deployment.object)),
    pod: fact(titleOf(object), stored(key, object)),
    old: countOf(old.map((pod) => stored(`pods/${keyOf(pod)}`, pod))),
  };
  const state = name === 'failing' ? reason : t('replay.outcome.notReady');
  return {
    headline: t('replay.outcome.is.stuck', { ...valuesOf(variables), state }),
    caption: ['outcome.stuck', 'outcome.stuck', variables],
  };
}

/** For several Pods that fit on no node, or for those that replace the Pods which a change to a Node has evicted. */
export function pendingCaptionOf(
  troubles: readonly Trouble[],
  result: Result,
): Wording['caption'] | undefined {
  if (troubles[0]?.name !== 'unschedulable') return undefined;
  const { writes, cluster } = result;
  const countOfPods = (pods: readonly KeyedObject[]) =>
    countOf(pods.map((pod) => finalEvidenceOf(pod, result)));
  const n = countOfPods(troubles.filter(({ name }) => name === 'unschedulable'));
  const isAboutNode = writes[0].object.kind === 'Node' && !isDeletion(writes[0]);
  const gone = distinct(writes.filter((one) => isPod(one) && isDeletion(one) && !latestOf(one, cluster)));
  if (isAboutNode && gone.length > 0)
    return ['outcome.displaced', 'outcome.displaced', { n, evicted: countOfPods(gone) }];
  return n.value > 1 ? ['outcome.unplaced', 'outcome.unplaced', { n }] : undefined;
}

export function crashLoopWordingOf(
  { key, object }: Trouble,
  cause: Cause | undefined,
  { t }: Result,
): Wording | undefined {
  if (cause?.loop === undefined) return undefined;
  const { restarts, isOutOfMemory } = cause.loop;
  const params = { name: titleOf(object), restarts };
  return {
    headline: t('replay.outcome.is.loop', params),
    caption: [
      isOutOfMemory ? 'outcome.loop.memory' : 'outcome.loop',
      'outcome.loop',
      factsOf(params, stored(key, object)),
    ],
  };
}
