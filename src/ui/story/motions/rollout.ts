/** A Deployment replaces its Pods. Here the order is the point, so nothing is regrouped. */
import { keyOf, type KubeObject } from '../../../kube/json/value.ts';
import { isPodActive, isPodReady } from '../../../kube/pods/pod-status.ts';
import {
  isRollingUpdate,
  maxSurge,
  maxUnavailable,
  minAvailable,
  replicasOf,
} from '../../../kube/pods/rolling-update.ts';
import { appOf, isWorkload } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Deployment } from '../../../kube/types/workload.ts';
import { controllerOf } from '../../../kube/api/owner-references.ts';
import { type Caption, fact } from '../../../protocol/cited-text.ts';
import { stored } from '../../../protocol/evidence.ts';
import { citePod } from '../../cluster-model/pods/pod-evidence.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Limits, StackedPod } from '../../shapes/poses/pose.ts';
import type { Writes } from '../writes/causal-groups.ts';
import { isRenumbered, reusedSetOf, revisionsOf } from '../writes/rollback.ts';
import { isRestart, isUnschedulable } from '../../cluster-model/objects/effect.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { caption, type What, type Why } from '../texts.ts';
import {
  changedTemplateField,
  imageOf,
  isOutdated,
  plain,
  revisionLabelOf,
  specOf,
  statusTextOf,
} from '../poses/fields.ts';
import { podStateOf } from '../poses/nodes.ts';
import type { Motion, Shot } from '../poses/motion.ts';
import { lastWritesOf, objectCountOf, versionAfter } from './write-facts.ts';
import { keysOf, senderOf, writeTrail } from './sender.ts';
import { changesTemplate } from './write-caption.ts';
import { stampedFields, writeMotion } from './write.ts';

type Turn = 'up' | 'down' | 'ready' | 'stuck';

/** A change of the counts, with the writes that carry it out. */
interface Round {
  readonly turn: Turn;
  readonly writes: [Write, ...Write[]];
}

/**
 * `age` calls Pods old or new. A rollback makes the old ones current again, so `version` never does,
 * and `image` only if the images are the same.
 */
type Naming = 'age' | 'image' | 'version';

const SINGLE_ROUNDS_MAX = 5;
const VERSION_LETTERS_MAX = 20;

const sizeOf = (set: KubeObject | undefined): number => specOf(set).replicas ?? 0;

function turnOf({ object, before, after, effect }: Write): Turn | undefined {
  if (object.kind === 'ReplicaSet' && sizeOf(after) !== sizeOf(before))
    return sizeOf(after) > sizeOf(before) ? 'up' : 'down';
  return effect === 'ready' ? 'ready' : effect === 'fail' || effect === 'unschedulable' ? 'stuck' : undefined;
}

/** The round that asked for each Pod that a ReplicaSet has yet to create or delete. */
class OpenChanges {
  readonly #rounds = new Map<string, number[]>();

  add({ object, before, after }: Write, round: number): void {
    const growth = sizeOf(after) - sizeOf(before);
    const key = `${growth > 0 ? 'create' : 'mark'} ${object.metadata.uid}`;
    const added = Array.from({ length: Math.abs(growth) }, () => round);
    this.#rounds.set(key, [...(this.#rounds.get(key) ?? []), ...added]);
  }

  take({ effect, object }: Write): number | undefined {
    return this.#rounds.get(`${effect} ${controllerOf(object)?.uid}`)?.shift();
  }
}

const isNewPod = ({ effect, object }: Write): boolean => effect === 'create' && object.kind === 'Pod';

/** etcd may apply a creation and a deletion in one batch, and then the two Pods are never active together. */
const byInstant = (a: Write, b: Write): number =>
  a.event.atUs - b.event.atUs || Number(isNewPod(a)) - Number(isNewPod(b));

/**
 * The next scaling can overtake the Pods of this one, and one sync may carry out two. So a Pod joins the round that asked
 * for it, unless it would then be drawn beside a Pod that was already terminating.
 */
function roundsOf(writes: readonly Write[]): readonly Round[] {
  const rounds: Round[] = [];
  const open = new OpenChanges();
  const roundOfObject = new Map<string | undefined, number>();
  let lastDeletion = -1;
  for (const write of writes.toSorted(byInstant)) {
    const { effect, object } = write;
    const turn = turnOf(write);
    const own = roundOfObject.get(object.metadata.uid);
    const asked = effect === 'bind' ? own : open.take(write);
    let index = Math.max(asked ?? rounds.length - 1, own ?? -1, effect === 'create' ? lastDeletion : -1);
    if (turn !== undefined && turn !== rounds.at(-1)?.turn)
      index = rounds.push({ turn, writes: [write] }) - 1;
    else rounds[index]?.writes.push(write);
    if (index < 0) continue;
    roundOfObject.set(object.metadata.uid, index);
    if (object.kind === 'ReplicaSet') open.add(write, index);
    if (object.kind === 'Pod' && (effect === 'mark' || effect === 'remove'))
      lastDeletion = Math.max(lastDeletion, index);
  }
  return rounds;
}

/** The available Pods first, and among them the old ones. */
export function stackOf(
  deployment: Deployment,
  pods: readonly Pod[],
  cluster: Snapshot,
  t: Translate,
  naming: Naming,
): readonly StackedPod[] {
  const isSameImage = cluster
    .dependentsOf(deployment)
    .every(({ object }) => imageOf(object) === imageOf(deployment));
  const isFirst = cluster.dependentsOf(deployment).length === 1;
  const versionOf = (pod: Pod): string | undefined => {
    const field = changedTemplateField(pod, cluster, t);
    const text = field && `${field.name} ${field.value}`;
    if (text && text.length <= VERSION_LETTERS_MAX) return text;
    return isSameImage || field ? revisionLabelOf(pod, cluster, t) : imageOf(pod);
  };
  const labelOf = (pod: Pod, state: StackedPod['state'], isOld: boolean): string => {
    if (state === 'failing') return statusTextOf(pod);
    if (isFirst || (naming === 'image' && !isSameImage && state === 'ready')) return `Pod ${imageOf(pod)}`;
    const image = versionOf(pod) ?? '';
    if (!isOld && state !== 'ready') return t('stage.pod.starting', { image });
    return naming === 'version' ? `Pod ${image}` : t(`stage.pod.${isOld ? 'old' : 'new'}`, { image });
  };
  const stacked = (pod: Pod): StackedPod => {
    const state = isUnschedulable(pod) ? 'failing' : podStateOf(pod);
    const isOld = isOutdated(pod, cluster);
    return { ...citePod(pod), state, isOutdated: isOld, label: labelOf(pod, state, isOld) };
  };
  const orderOf = (pod: StackedPod) => 2 * Number(pod.state !== 'ready') + Number(!pod.isOutdated);
  return pods.map(stacked).toSorted((a, b) => orderOf(a) - orderOf(b));
}

function historyOf(
  deployment: Deployment,
  rounds: readonly Round[],
  cluster: Snapshot,
  t: Translate,
  naming: Naming,
): Limits['history'] {
  const pods = new Map(cluster.podsOf(deployment).map((pod) => [pod.metadata.uid, pod as Pod | undefined]));
  const stack = () =>
    stackOf(
      deployment,
      [...pods.values()].flatMap((pod) => (pod && isPodActive(pod) ? pod : [])),
      cluster,
      t,
      naming,
    );
  const history = [stack()];
  for (const { writes } of rounds.toReversed()) {
    for (const { object, before } of writes.toReversed())
      if (object.kind === 'Pod') pods.set(object.metadata.uid, before as Pod | undefined);
    history.unshift(stack());
  }
  return history;
}

export function limitsOf(
  deployment: Deployment,
  history: Limits['history'],
  cluster: Snapshot,
  t: Translate,
): Limits {
  const [most, fewest] = [replicasOf(deployment) + maxSurge(deployment), minAvailable(deployment)];
  const field = (text: string) => (isRollingUpdate(deployment) ? text : 'Recreate');
  return {
    kind: 'limits',
    evidence: stored(`deployments.apps/${keyOf(deployment)}`, deployment),
    colour: cluster.colourOf(deployment),
    ceiling: {
      count: most,
      label: t('stage.atMost', { count: most }),
      field: field(`maxSurge ${maxSurge(deployment)}`),
    },
    floor: {
      count: fewest,
      label: t('stage.atLeast', { count: fewest }),
      field: field(`maxUnavailable ${maxUnavailable(deployment)}`),
    },
    history,
    axis: t('stage.time'),
  };
}

function growthOf({ before }: Write, isRollback: boolean): What {
  if (before === undefined) return 'rollout.new';
  return isRollback ? 'rollback.up' : 'rollout.up';
}

function isDone(deployment: Deployment, cluster: Snapshot): boolean {
  const active = cluster.podsOf(deployment).filter(isPodActive);
  return (
    active.length >= replicasOf(deployment) &&
    active.every((pod) => !isOutdated(pod, cluster) && podStateOf(pod) === 'ready')
  );
}

/** The controller first scales down by the Pods that are not available, so their removal may go below the limit. */
function deletesOnlyUnready(rounds: readonly Round[]): boolean {
  const deleted = rounds
    .flatMap(({ writes }) => writes)
    .filter(({ object, effect }) => object.kind === 'Pod' && (effect === 'mark' || effect === 'remove'))
    .flatMap(({ before }) => (before && !before.metadata.deletionTimestamp ? (before as Pod) : []));
  return deleted.length > 0 && !deleted.some(isPodReady);
}

function explanationOf(
  name: Turn | 'done' | 'more',
  rounds: readonly Round[],
  deployment: Deployment,
  isRollback: boolean,
  cluster: Snapshot,
): Why {
  if (isDone(deployment, cluster)) return isRollback ? 'rollback.done' : 'rollout.done';
  if (!isRollingUpdate(deployment)) return 'rollout.recreate';
  if (name === 'down' && deletesOnlyUnready(rounds)) return 'rollout.cleanup';
  const pods = cluster.podsOf(deployment);
  const ceiling = replicasOf(deployment) + maxSurge(deployment);
  const serves = (pod: Pod) => isPodActive(pod) && isOutdated(pod, cluster) && podStateOf(pod) === 'ready';
  if (name === 'stuck' && !pods.some(serves)) return 'rollout.unserved';
  if (name === 'stuck' && pods.filter(isPodActive).length < ceiling) return 'rollout.unavailable';
  const seemsOverLimit = pods.length > ceiling && pods.some(({ metadata }) => metadata.deletionTimestamp);
  return name === 'up' && seemsOverLimit ? 'rollout.terminating' : `rollout.${name}`;
}

/** A new replica count is first applied to the ReplicaSet that has the Pods, whichever template it has. */
function wordingOf(
  name: Turn | 'done' | 'more',
  why: Why,
  first: Write,
  isRollback: boolean,
  cluster: Snapshot,
): readonly [What, Why] {
  if (name !== 'up' && name !== 'down') return [`rollout.${name}`, why];
  const isOld = isOutdated(first.object, cluster);
  if (name === 'up' && isOld) return [isRollback ? 'rollback.oldUp' : 'rollout.oldUp', 'rollout.resize'];
  if (name === 'up') return [growthOf(first, isRollback), why];
  return isOld ? [isRollback ? 'rollback.down' : 'rollout.down', why] : ['rollout.newDown', 'rollout.resize'];
}

const statusOf = ({ object }: Write): string => statusTextOf(object);

/** A round's own sentence is about new Pods with one status. Undefined if that is true of these writes. */
function podCaptionOf(writes: Writes, cluster: Snapshot, t: Translate): Caption | undefined {
  const [first, ...rest] = lastWritesOf(writes);
  if (first?.object.kind !== 'Pod') return undefined;
  const isUsual = [first, ...rest].every(
    (write) => !isOutdated(write.object, cluster) && statusOf(write) === statusOf(first),
  );
  if (isUsual) return undefined;
  const { what, why } = writeMotion([first, ...rest.filter(({ effect }) => effect === first.effect)]).show(
    cluster,
    t,
  );
  return { what, why };
}

/** Shows the rounds from `from` to the last one of `rounds`. */
function show(change: Write, rounds: readonly Round[], from: number, cluster: Snapshot, t: Translate): Shot {
  const deployment = change.object as Deployment;
  const shown = rounds.slice(from);
  const { turn } = shown[0] as Round;
  const turning = shown.flatMap(({ writes }) => writes.filter(turnOf));
  const scalings = turning.filter(({ object }) => object.kind === 'ReplicaSet');
  const writes = (scalings.length > 0 ? scalings : turning) as readonly Write[] as Writes;
  const [first] = writes;
  const fields = new Map(
    writes.map((write) => {
      const before = writes.find(({ key }) => key === write.key)?.before;
      return [
        write.key,
        scalings.length > 0
          ? [
              {
                ...plain('replicas', sizeOf(write.after)),
                look: 'stamp',
                ...(before && { was: String(sizeOf(before)) }),
              } as const,
            ]
          : stampedFields(write, cluster, t),
      ];
    }),
  );
  const sets = cluster
    .dependentsOf(deployment)
    .filter(({ key, object }) => cluster.written.includes(key) || sizeOf(object) > 0);
  for (const { key, object } of sets)
    if (!fields.has(key)) fields.set(key, [plain('replicas', sizeOf(object))]);
  const { actor, opens } = senderOf(
    rounds.find((round) => round.turn === 'up' || round.turn === 'down')?.writes[0] ?? first,
    t,
  );
  const [last = first] = lastWritesOf(writes);
  const value = fact(scalings.length > 0 ? sizeOf(last.after) : statusOf(last), versionAfter(last));
  const reused = reusedSetOf(change, cluster);
  const params = { n: objectCountOf(writes), actor, value, ...(reused && revisionsOf(reused, cluster)) };
  const name = shown.length > 1 ? (isDone(deployment, cluster) ? 'done' : 'more') : turn;
  const usual = explanationOf(name, shown, deployment, reused !== undefined, cluster);
  const why = reused && from === 0 && isRenumbered(reused, cluster) ? 'rollback.renumber' : usual;
  const history = historyOf(deployment, rounds, cluster, t, reused ? 'version' : 'age');
  return {
    chapter: 'rollout',
    ...caption(...wordingOf(name, why, first, reused !== undefined, cluster), params),
    ...(name === turn && podCaptionOf(writes, cluster, t)),
    subjects: keysOf(writes),
    sources: sets.map(({ key }) => key),
    fields,
    trails: [writeTrail(writes, cluster)],
    aspect: 'template',
    controllers: {
      ...opens.controllers,
      inside: limitsOf(deployment, history, cluster, t),
    },
  };
}

/** Empty unless a write changes the template of a Deployment that has Pods. The first rounds get a step each. */
export function rolloutMotions(writes: readonly Write[]): readonly Motion[] {
  const changes = writes.filter((write) => write.object.kind === 'Deployment' && changesTemplate(write));
  const [change] = changes;
  if (change === undefined || changes.length > 1) return [];
  const { id } = appOf(change.object);
  const isMember = (write: Write | undefined): boolean =>
    write !== undefined &&
    !write.isOwn &&
    !isRestart(write) &&
    (write.effect === 'endpoints'
      ? isMember(write.cause)
      : isWorkload(write.object) && appOf(write.object).id === id);
  const rounds = roundsOf(writes.slice(writes.indexOf(change) + 1).filter(isMember));
  const firsts = (['up', 'down', 'ready', 'stuck'] as const).map((turn) =>
    rounds.findIndex((round) => round.turn === turn),
  );
  const count = Math.min(SINGLE_ROUNDS_MAX, Math.max(...firsts) + 1);
  return rounds.slice(0, count + 1).map((_, from) => {
    const reached = from === count ? rounds : rounds.slice(0, from + 1);
    const own = reached
      .slice(from)
      .flatMap((round) => round.writes)
      .toSorted((a, b) => a.event.id - b.event.id);
    const marked = new Set(
      keysOf(reached.length === from + 1 ? own.filter(({ effect }) => effect === 'mark') : []),
    );
    return {
      atUs: (own.at(-1) as Write).event.atUs,
      writes: own,
      deferred: own.filter(({ key, before }) => marked.has(key) && before?.metadata.deletionTimestamp),
      show: (cluster, t) => show(change, reached, from, cluster, t),
    };
  });
}
