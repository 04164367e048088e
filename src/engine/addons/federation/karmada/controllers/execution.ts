/** The execution controller: it writes into a member cluster what its Works say. Models pkg/controllers/execution and pkg/util/objectwatcher. */
import { isReady } from '../../../../../kube/api/ready-condition.ts';
import { timeText } from '../../../../../kube/notation/time.ts';
import { type JsonObject, keyOf, type KubeObject } from '../../../../../kube/json/value.ts';
import type { PartId } from '../../../../../protocol/ids.ts';
import {
  type Action,
  type Answer,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../../client-go/controller.ts';
import { type EventSpec, referenceTo } from '../../../../client-go/event-recorder.ts';
import { create, mergeInto, read, remove, update } from '../actions.ts';
import { type ConditionSpec, withCondition } from '../conditions.ts';
import { isUpToDate, retained } from '../interpreter/manifest.ts';
import { toMember, type Members, observedIn } from '../members.ts';
import { clusterOfSpace, CONFLICT_RESOLUTION, EXECUTION_FINALIZER, MANAGED, TEMPLATE_UID } from '../names.ts';
import { CLUSTERS, resourceRefOfKind, WORKS } from '../resources.ts';
import type { Cluster, Work } from '../types.ts';

type Looking = View<null>;

export const manifestsOf = ({ spec }: Work): readonly KubeObject[] => spec.workload?.manifests ?? [];

const DISPATCHING: Readonly<Record<'True' | 'False', ConditionSpec>> = {
  True: {
    type: 'Dispatching',
    status: 'True',
    reason: 'Dispatching',
    message: 'Work is being dispatched to member clusters.',
  },
  False: {
    type: 'Dispatching',
    status: 'False',
    reason: 'SuspendDispatching',
    message: 'Work dispatching is in a suspended state.',
  },
};

function withStatus(view: Looking, work: Work, spec: ConditionSpec): Work {
  const conditions = withCondition(work.status?.conditions, spec, timeText(view.nowUs, view.epochSeconds));
  return conditions === work.status?.conditions ? work : { ...work, status: { ...work.status, conditions } };
}

/** Nobody else writes them. */
const writeConditions = ({ metadata, status }: Work): Action =>
  mergeInto(WORKS, metadata, { status: { conditions: status?.conditions } }, 'status');

const isManaged = ({ metadata }: KubeObject): boolean => metadata.labels?.[MANAGED] === 'true';

/** What makes the member's object as the manifest says; a text when it is somebody else's. */
export function writeOf(
  view: { readonly caches: View<unknown>['caches'] },
  cluster: string,
  manifest: KubeObject,
  observed: KubeObject | null,
): Action | string | null {
  const { kind, apiVersion, metadata } = manifest;
  const place = resourceRefOfKind(view.caches, apiVersion, kind);
  if (place === undefined) return `no matches for kind "${kind}" in version "${apiVersion}"`;
  if (observed === null) return create(place, manifest);
  if (!isManaged(observed) && metadata.annotations?.[CONFLICT_RESOLUTION] !== 'overwrite')
    return `resource(kind=${kind}, ${keyOf(manifest)}) already exists in the cluster ${cluster} and the ${CONFLICT_RESOLUTION} strategy value is empty, Karmada will not manage this resource`;
  return isUpToDate(manifest, observed) ? null : update(place, retained(manifest, observed));
}

/** What an answer says is wrong; empty when nothing is. */
function errorIn({ code, body }: Answer): string {
  if (code === 0) return String(body);
  return code < 300
    ? ''
    : ((body as JsonObject | null)?.['message'] as string) || `the server answered ${code}`;
}

interface Place {
  readonly cluster: string;
  readonly server: PartId;
}

type Step =
  | { readonly step: 'sync'; readonly work: Work }
  | { readonly step: 'write'; readonly work: Work }
  | { readonly step: 'report'; readonly work: Work; readonly errors: readonly string[] }
  | { readonly step: 'finish'; readonly work: Work };

/** Writes what differs; `observed` has the member's objects in the order of the manifests. */
function write(
  view: Looking,
  { cluster, server }: Place,
  work: Work,
  observed: readonly (KubeObject | null)[],
): Plan {
  const found = manifestsOf(work).map((manifest, i) => writeOf(view, cluster, manifest, observed[i] ?? null));
  const actions = found.flatMap((one) =>
    one === null || typeof one === 'string' ? [] : [toMember(server, one)],
  );
  const errors = found.filter((one) => typeof one === 'string');
  if (actions.length === 0) return report(view, cluster, work, errors);
  return { batches: [{ actions }], then: { step: 'report', work, errors } satisfies Step, saw: [] };
}

function eventsOf(cluster: string, work: Work, failure: string): readonly EventSpec[] {
  const object = referenceTo(work);
  const key = keyOf(work);
  if (failure !== '') {
    const message = `Failed to sync work(${key}) to cluster(${cluster}), err: ${failure}`;
    return [{ object, type: 'Warning', reason: 'SyncFailed', message }];
  }
  const about = manifestsOf(work).map((manifest): EventSpec => {
    const { kind, apiVersion, metadata } = manifest;
    const { namespace = '', name = '', annotations } = metadata;
    return {
      object: { kind, apiVersion, namespace, name, uid: annotations?.[TEMPLATE_UID] },
      type: 'Normal',
      reason: 'SyncSucceed',
      message: `Successfully applied resource(${namespace}/${name}) to cluster ${cluster}`,
    };
  });
  const message = `Sync work(${key}) to cluster(${cluster}) successful.`;
  return [...about, { object, type: 'Normal', reason: 'SyncSucceed', message }];
}

/** Says in the Work's status whether the member has it all. */
function report(view: Looking, cluster: string, work: Work, errors: readonly string[]): Plan {
  const total = manifestsOf(work).length;
  const failure = errors.length > 1 ? `[${errors.join(', ')}]` : (errors[0] ?? '');
  const next = withStatus(
    view,
    work,
    failure === ''
      ? {
          type: 'Applied',
          status: 'True',
          reason: 'AppliedSuccessful',
          message: 'Manifest has been successfully applied',
        }
      : {
          type: 'Applied',
          status: 'False',
          reason: 'AppliedFailed',
          message: `Failed to apply all manifests (${total - errors.length}/${total}): ${failure}`,
        },
  );
  return {
    batches: [{ actions: next === work ? [] : [writeConditions(next)] }],
    events: eventsOf(cluster, work, failure),
    saw: [failure === '' ? `${total} applied` : failure],
    ...(failure === '' ? {} : { failure }),
  };
}

function sync(view: Looking, place: Place, work: Work): Plan {
  const { cluster, server } = place;
  const observed = manifestsOf(work).map((manifest) => {
    const resource = resourceRefOfKind(view.caches, manifest.apiVersion, manifest.kind);
    return resource === undefined ? null : observedIn(view.caches, cluster, resource, manifest);
  });
  if (!observed.includes('unknown'))
    return write(view, place, work, observed as readonly (KubeObject | null)[]);
  // Its cache is not filled yet, so the server itself has to say.
  const actions = manifestsOf(work).flatMap((manifest) => {
    const resource = resourceRefOfKind(view.caches, manifest.apiVersion, manifest.kind);
    return resource === undefined ? [] : [toMember(server, read(resource, manifest.metadata))];
  });
  return { batches: [{ actions }], then: { step: 'write', work } satisfies Step, saw: [] };
}

/** Another try needs the cluster to be there. */
const notReady = (cluster: string): Plan => ({ ...NOTHING_TO_DO, failure: `cluster(${cluster}) not ready` });

function finish(work: Work): Plan {
  const finalizers = (work.metadata.finalizers ?? []).filter((name) => name !== EXECUTION_FINALIZER);
  const end = update(WORKS, { ...work, metadata: { ...work.metadata, finalizers } });
  return { batches: [{ actions: [end] }], saw: ['finished'] };
}

/** The member's objects go with their Work, unless they are to be preserved or its cluster goes, too, and is out of reach. */
function end(view: Looking, { cluster, server }: Place, work: Work, member: Cluster): Plan {
  if (!work.metadata.finalizers?.includes(EXECUTION_FINALIZER)) return NOTHING_TO_DO;
  if (work.spec.preserveResourcesOnDeletion) return finish(work);
  if (!isReady(member)) return member.metadata.deletionTimestamp ? finish(work) : notReady(cluster);
  const actions = manifestsOf(work).flatMap((manifest) => {
    const place = resourceRefOfKind(view.caches, manifest.apiVersion, manifest.kind);
    const observed = place && observedIn(view.caches, cluster, place, manifest);
    if (place === undefined || observed === null) return [];
    if (observed !== 'unknown' && observed !== undefined && !isManaged(observed)) return [];
    return [toMember(server, remove(place, manifest.metadata, { propagationPolicy: 'Background' }))];
  });
  if (actions.length === 0) return finish(work);
  return { batches: [{ actions }], then: { step: 'finish', work } satisfies Step, saw: [] };
}

function reconcile(members: Members, key: string, view: Looking): Plan {
  const work = cacheOf<Work>(view, WORKS.plural).get(key);
  if (work === undefined) return NOTHING_TO_DO;
  const cluster = clusterOfSpace(work.metadata.namespace ?? '');
  const member = cacheOf<Cluster>(view, CLUSTERS.plural).get(cluster);
  const server = members.get(cluster);
  if (member === undefined)
    return { ...NOTHING_TO_DO, failure: `clusters.cluster.karmada.io "${cluster}" not found` };
  if (server === undefined) return work.metadata.deletionTimestamp ? finish(work) : notReady(cluster);
  if (work.metadata.deletionTimestamp) return end(view, { cluster, server }, work, member);
  const isSuspended = work.spec.suspendDispatching === true;
  const dispatching = DISPATCHING[isSuspended ? 'False' : 'True'];
  const next = withStatus(view, work, dispatching);
  if (next !== work) {
    const { message } = dispatching;
    return {
      batches: [{ actions: [writeConditions(next)] }],
      events: [{ object: referenceTo(work), type: 'Normal', reason: 'WorkDispatching', message }],
      then: { step: 'sync', work } satisfies Step,
      saw: [message],
    };
  }
  return dispatch(view, { cluster, server }, work);
}

function dispatch(view: Looking, place: Place, work: Work): Plan {
  if (work.spec.suspendDispatching) return NOTHING_TO_DO;
  const member = cacheOf<Cluster>(view, CLUSTERS.plural).get(place.cluster);
  return member !== undefined && isReady(member) ? sync(view, place, work) : notReady(place.cluster);
}

function proceed(members: Members, view: Looking, then: Step, answers: readonly Answer[]): Plan {
  const { work } = then;
  const cluster = clusterOfSpace(work.metadata.namespace ?? '');
  const place = { cluster, server: members.get(cluster) ?? '' };
  if (then.step === 'sync') return dispatch(view, place, answers[0]?.body as Work);
  const errors = answers
    .filter(({ code }) => code !== 404 || then.step === 'report')
    .map(errorIn)
    .filter((error) => error !== '');
  // Somebody was quicker: the same again, without a word.
  if (answers.some(({ code }) => code === 409)) return { ...NOTHING_TO_DO, failure: errors.join(', ') };
  if (then.step === 'report') return report(view, cluster, work, [...then.errors, ...errors]);
  if (errors.length > 0) return { ...NOTHING_TO_DO, failure: errors.join(', ') };
  if (then.step === 'finish') return finish(work);
  return write(
    view,
    place,
    work,
    answers.map(({ code, body }) => (code === 404 ? null : (body as KubeObject))),
  );
}

export const executionController = (members: Members): Controller<null> => ({
  name: 'execution-controller',
  workers: 5,
  informers: [WORKS.plural],
  initial: null,
  observe: (memory, change) => {
    if (change.type === 'synced' || change.type === 'delete') return { memory, keys: [] };
    const isSame =
      change.type === 'update' && change.old.metadata.generation === change.object.metadata.generation;
    return { memory, keys: isSame ? [] : [change.key] };
  },
  reconcile: (key, view) => reconcile(members, key, view),
  proceed: (_key, view, then, answers) => proceed(members, view, then as Step, answers),
});
