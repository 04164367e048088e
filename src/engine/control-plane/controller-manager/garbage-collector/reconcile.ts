/** One object whose owners, or whose dependents, may be gone. Models garbagecollector.go attemptToDeleteItem and attemptToOrphanWorker. */
import { jsonEqual, type KubeObject, type OwnerReference } from '../../../../kube/json/value.ts';
import type { Reason } from '../../../../protocol/reason.ts';
import {
  type Action,
  type Answer,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { entriesOf, listReason } from '../../../client-go/reasons.ts';
import { DISCOVERY_REQUEST, hasDefinitions, withDiscoveredKinds } from '../custom-kinds.ts';
import {
  isCustom,
  isUnknownKind,
  type ObjectLocation,
  pathOfLocation,
  locationOfSubject,
  locationOfOwner,
  subjectOfLocation,
} from '../deletable-resources.ts';
import {
  cachedAt,
  cachedOwner,
  dependentsOf,
  DISCOVERY,
  DISCOVERY_IN_US,
  FOREGROUND,
  type Graph,
  isDeletingWith,
  ORPHAN,
  ownersOf,
  withAbsent,
  withCustom,
} from './graph.ts';

/** An owner that exists but was not seen yet is waited for. */
const UNSEEN_IN_US = 5_000_000;

/** How far the work on an object has come. */
type Step =
  | { readonly at: 'kinds' }
  | { readonly at: 'item' }
  | { readonly at: 'owners'; readonly item: KubeObject; readonly owners: readonly OwnerReference[] }
  | { readonly at: 'waiting' }
  | { readonly at: 'finalizer'; readonly finalizer: string }
  | { readonly at: 'deleted' | 'conflict'; readonly item: KubeObject; readonly policy: string };

const get = (place: ObjectLocation): Action => ({
  method: 'GET',
  path: pathOfLocation(place),
  subject: subjectOfLocation(place),
  ignore: ['NotFound'],
});

function ask(actions: readonly Action[], then: Step, saw: readonly string[] = []): Plan {
  return { batches: [{ actions }], saw, then };
}

/** Kinds come and go with their definitions: after the last one the question is asked once more. Models Sync. */
function discover({ caches, memory }: View<Graph>): Plan {
  if (!hasDefinitions(caches) && !memory.custom?.served.length) return NOTHING_TO_DO;
  return {
    batches: [{ actions: [DISCOVERY_REQUEST] }],
    saw: [],
    then: { at: 'kinds' } satisfies Step,
    isRoutine: true,
  };
}

function learn({ memory }: View<Graph>, answer: unknown): Plan {
  const custom = withDiscoveredKinds(memory.custom, answer);
  return {
    batches: [],
    saw: [],
    isRoutine: true,
    requeueAfterInUs: DISCOVERY_IN_US,
    ...(custom === memory.custom ? {} : { remember: withCustom(memory, custom) }),
  };
}

export function reconcile(key: string, view: View<Graph>): Plan {
  if (key === DISCOVERY) return discover(view);
  const place = locationOfSubject(key, view.memory.custom);
  const object = cachedAt(view.caches, place);
  if (object === undefined) return NOTHING_TO_DO;
  if (isDeletingWith(object, ORPHAN)) return orphanDependents(place, object, view);
  if (isDeletingWith(object, FOREGROUND))
    return ask([get(place)], { at: 'waiting' }, ['waits for its dependents']);
  // What is being deleted goes its way to the end.
  if (object.metadata.deletionTimestamp || !isSuspect(object, view)) return NOTHING_TO_DO;
  return ask([get(place)], { at: 'item' });
}

/** Whether the caches give a reason to ask: an owner that they do not have, or one that waits for this object. */
function isSuspect(object: KubeObject, { caches, memory }: View<Graph>): boolean {
  return ownersOf(object).some((owner) => {
    const found = cachedOwner(caches, owner, object.metadata.namespace, memory);
    return found === undefined || isDeletingWith(found, FOREGROUND);
  });
}

export function proceed(key: string, view: View<Graph>, then: unknown, answers: readonly Answer[]): Plan {
  const step = then as Step;
  if (step.at === 'kinds') return learn(view, answers[0]?.body);
  const place = locationOfSubject(key, view.memory.custom);
  // The object itself is always asked for last.
  const last = answers.at(-1);
  const live = last?.code === 200 ? (last.body as KubeObject) : undefined;
  switch (step.at) {
    case 'item':
      return live === undefined ? NOTHING_TO_DO : askForOwners(place, live, view);
    case 'owners':
      return judge(place, step.item, step.owners, answers, view);
    case 'waiting':
      return live === undefined ? NOTHING_TO_DO : letGo(place, live, view);
    case 'finalizer':
      return live === undefined ? NOTHING_TO_DO : removeFinalizer(place, live, step.finalizer);
    case 'deleted':
      return last?.code === 409 ? ask([get(place)], { ...step, at: 'conflict' }) : NOTHING_TO_DO;
    default:
      return live === undefined ? NOTHING_TO_DO : deleteAgain(place, live, step.item, step.policy);
  }
}

/** Owners that are not known to be gone are asked for by name, for the caches may lag. */
function askForOwners(place: ObjectLocation, item: KubeObject, view: View<Graph>): Plan {
  const { namespace } = item.metadata;
  const owners = ownersOf(item);
  const unsure = owners.filter(({ uid }) => !view.memory.absent.has(uid));
  const { custom } = view.memory;
  const places = unsure.flatMap((owner) => locationOfOwner(owner, namespace, custom) ?? []);
  // Of a kind that nobody knows it cannot be said that an object is gone; its definition may still come.
  const stranger = unsure.find((owner) => isUnknownKind(owner, custom));
  if (stranger !== undefined) {
    const { apiVersion, kind } = stranger;
    return { ...NOTHING_TO_DO, failure: `no matches for kind "${kind}" in version "${apiVersion}"` };
  }
  if (owners.length === 0 || places.length < unsure.length) return NOTHING_TO_DO;
  return places.length === 0
    ? judge(place, item, [], [], view)
    : ask(places.map(get), { at: 'owners', item, owners: unsure });
}

function ownersReason(
  place: ObjectLocation,
  owners: readonly OwnerReference[],
  waiting: readonly OwnerReference[],
): Reason {
  return listReason(
    waiting.length > 0 ? 'foreground' : 'owner',
    subjectOfLocation(place),
    entriesOf(owners, ({ kind, name }) => ({ name, value: kind })),
    entriesOf(waiting, ({ name }) => ({ name, value: 'Terminating', mark: 'waiting' })),
  );
}

/** Deletes what has no owner left, and takes references to the lost ones off what has. */
function judge(
  place: ObjectLocation,
  item: KubeObject,
  asked: readonly OwnerReference[],
  answers: readonly Answer[],
  view: View<Graph>,
): Plan {
  const found = new Map<string, KubeObject>();
  for (const { code, body } of answers) {
    const owner = body as KubeObject;
    if (code === 200 && owner.metadata.uid) found.set(owner.metadata.uid, owner);
  }
  const owners = ownersOf(item);
  const waiting = owners.filter(({ uid }) => {
    const owner = found.get(uid);
    return owner !== undefined && isDeletingWith(owner, FOREGROUND);
  });
  const lost = owners.filter(({ uid }) => !found.has(uid));
  const gone = asked.filter(({ uid }) => !found.has(uid)).map(({ uid }) => uid);
  const remember = withAbsent(view.memory, gone);
  const reason = ownersReason(place, [...lost, ...waiting], waiting);
  if (waiting.length + lost.length < owners.length)
    return { ...keep(place, item, [...lost, ...waiting], view), remember, reason };
  const dependents = dependentsOf(view.memory, item.metadata.uid ?? '');
  if (waiting.length === 0 || dependents.length === 0)
    return { ...remove(place, item, policyOf(item)), remember, reason };
  const isCircle = dependents.some((subject) => {
    const dependent = cachedAt(view.caches, locationOfSubject(subject, view.memory.custom));
    return dependent !== undefined && isDeletingWith(dependent, FOREGROUND);
  });
  const plan = remove(place, item, 'Foreground');
  return {
    ...plan,
    batches: [...(isCircle ? [{ actions: [unblock(place, item)] }] : []), ...plan.batches],
    remember,
    reason,
  };
}

function keep(
  place: ObjectLocation,
  item: KubeObject,
  lost: readonly OwnerReference[],
  { caches, memory }: View<Graph>,
): Plan {
  const isUnseen = ownersOf(item).some(
    (owner) =>
      !lost.includes(owner) && cachedOwner(caches, owner, item.metadata.namespace, memory) === undefined,
  );
  return {
    batches:
      lost.length > 0
        ? [
            {
              actions: [
                dropOwners(
                  place,
                  item,
                  lost.map(({ uid }) => uid),
                ),
              ],
            },
          ]
        : [],
    saw: ['has an owner'],
    ...(isUnseen ? { requeueAfterInUs: UNSEEN_IN_US } : {}),
  };
}

function patch(
  place: ObjectLocation,
  metadata: object,
  contentType = 'application/strategic-merge-patch+json',
): Action {
  return {
    method: 'PATCH',
    path: pathOfLocation(place),
    contentType,
    body: { metadata },
    subject: subjectOfLocation(place),
    ignore: ['NotFound'],
  };
}

/** The references of a custom object can only be replaced as a whole, in the version that they were read from. */
function replaceOwners(place: ObjectLocation, item: KubeObject, owners: readonly OwnerReference[]): Action {
  const { resourceVersion } = item.metadata;
  const ownerReferences = owners.length > 0 ? owners : null;
  return patch(place, { resourceVersion, ownerReferences }, 'application/merge-patch+json');
}

function dropOwners(place: ObjectLocation, item: KubeObject, owners: readonly string[]): Action {
  if (isCustom(place))
    return replaceOwners(
      place,
      item,
      ownersOf(item).filter(({ uid }) => !owners.includes(uid)),
    );
  const { uid } = item.metadata;
  return patch(place, { ownerReferences: owners.map((owner) => ({ $patch: 'delete', uid: owner })), uid });
}

/** Two that wait for each other would wait for ever. */
function unblock(place: ObjectLocation, item: KubeObject): Action {
  const free = (owner: OwnerReference) => ({ ...owner, blockOwnerDeletion: false });
  if (isCustom(place)) return replaceOwners(place, item, ownersOf(item).map(free));
  const ownerReferences = ownersOf(item)
    .filter((owner) => owner.blockOwnerDeletion)
    .map(free);
  return patch(place, { ownerReferences, uid: item.metadata.uid });
}

/** A wish that was already written into the object counts. */
function policyOf({ metadata }: KubeObject): string {
  if (metadata.finalizers?.includes(ORPHAN)) return 'Orphan';
  return metadata.finalizers?.includes(FOREGROUND) ? 'Foreground' : 'Background';
}

function remove(place: ObjectLocation, item: KubeObject, policy: string, anyVersion = false): Plan {
  const { uid, resourceVersion } = item.metadata;
  const action: Action = {
    method: 'DELETE',
    path: pathOfLocation(place),
    body: {
      kind: 'DeleteOptions',
      apiVersion: 'v1',
      preconditions: anyVersion ? { uid } : { uid, resourceVersion },
      propagationPolicy: policy,
    },
    subject: subjectOfLocation(place),
    ignore: anyVersion ? ['NotFound'] : ['NotFound', 'Conflict'],
  };
  const plan: Plan = { batches: [{ actions: [action] }], saw: ['has no owner left'] };
  return anyVersion ? plan : { ...plan, then: { at: 'deleted', item, policy } satisfies Step };
}

/** The object changed under the delete. If its owners did not, the version no longer matters. */
function deleteAgain(place: ObjectLocation, live: KubeObject, item: KubeObject, policy: string): Plan {
  if (live.metadata.uid !== item.metadata.uid) return NOTHING_TO_DO;
  return jsonEqual(ownersOf(live), ownersOf(item))
    ? remove(place, live, policy, true)
    : { ...NOTHING_TO_DO, wake: [subjectOfLocation(place)] };
}

/** An owner that is deleted in the foreground goes when no dependent blocks it any more. Models processDeletingDependentsItem. */
function letGo(place: ObjectLocation, live: KubeObject, view: View<Graph>): Plan {
  const { uid = '' } = live.metadata;
  const blocking = dependentsOf(view.memory, uid).filter((subject) => {
    const dependent = cachedAt(view.caches, locationOfSubject(subject, view.memory.custom));
    return (
      dependent !== undefined &&
      ownersOf(dependent).some((o) => o.uid === uid && o.blockOwnerDeletion === true)
    );
  });
  if (blocking.length === 0) return ask([get(place)], { at: 'finalizer', finalizer: FOREGROUND });
  const wake = blocking.filter((subject) => {
    const dependent = cachedAt(view.caches, locationOfSubject(subject, view.memory.custom));
    return dependent !== undefined && !isDeletingWith(dependent, FOREGROUND);
  });
  return { batches: [], saw: [`waits for ${blocking.length}`], wake };
}

/** Dependents lose the reference; then their owner may go without them. */
function orphanDependents(place: ObjectLocation, owner: KubeObject, view: View<Graph>): Plan {
  const { uid = '' } = owner.metadata;
  const actions = dependentsOf(view.memory, uid).flatMap((subject) => {
    const dependent = locationOfSubject(subject, view.memory.custom);
    const item = cachedAt(view.caches, dependent);
    return item === undefined ? [] : dropOwners(dependent, item, [uid]);
  });
  return {
    batches: [{ actions }, { actions: [get(place)] }],
    saw: [`lets go ${actions.length}`],
    reason: listReason(
      'orphan',
      subjectOfLocation(place),
      [],
      entriesOf(actions, ({ subject }) => ({
        name: subject.slice(subject.lastIndexOf('/') + 1),
        mark: 'miss',
      })),
    ),
    then: { at: 'finalizer', finalizer: ORPHAN } satisfies Step,
  };
}

function removeFinalizer(place: ObjectLocation, live: KubeObject, finalizer: string): Plan {
  const { finalizers = [], resourceVersion } = live.metadata;
  if (!finalizers.includes(finalizer)) return NOTHING_TO_DO;
  const left = finalizers.filter((name) => name !== finalizer);
  const metadata = { resourceVersion, finalizers: left.length > 0 ? left : null };
  return {
    batches: [{ actions: [patch(place, metadata, 'application/merge-patch+json')] }],
    saw: ['may go'],
    reason: listReason('dependents', subjectOfLocation(place), [], []),
  };
}
