/** The namespace controller: empties a namespace that is being deleted, then lets it go. Models pkg/controller/namespace with its deletion package. */
import {
  customResourcesInDiscovery,
  discoveryErrorOf,
  type ServedResource,
  staleGroupVersions,
} from '../../../../kube/api/discovery.ts';
import type { Status } from '../../../../kube/api/status.ts';
import type { ApiService } from '../../../../kube/types/administration.ts';
import { apiPathOf, qualifiedResource } from '../../../../kube/kinds/kinds.ts';
import { isPodTerminal } from '../../../../kube/pods/pod-status.ts';
import { timeText, virtualTimeOf } from '../../../../kube/notation/time.ts';
import type { Namespace } from '../../../../kube/types/node.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { KubeList, KubeObject } from '../../../../kube/json/value.ts';
import {
  type Action,
  type Answer,
  type Batch,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { listReason } from '../../../client-go/reasons.ts';
import { DISCOVERY_REQUEST, hasDefinitions, preferredResources } from '../custom-kinds.ts';
import { namespacedResources } from '../deletable-resources.ts';
import { conditionsOf, NOTHING_LEFT, type Remaining } from './conditions.ts';

/** So long last-minute objects may still come in. Models namespaceDeletionGracePeriod. */
const GRACE_IN_US = 5_000_000;
/** How long an object with a finalizer is thought to need. */
const FINALIZER_IN_S = 15;
const FINALIZER = 'kubernetes';

type Step =
  | { readonly at: 'start' }
  | { readonly at: 'kinds'; readonly namespace: Namespace }
  | {
      readonly at: 'pods' | 'content';
      readonly namespace: Namespace;
      readonly discovered: Discovered;
      /** Why the Pods could not be deleted. */
      readonly failures?: readonly string[];
    };

interface Discovered {
  /** The namespaced resources that are not built in. */
  readonly custom: readonly ServedResource[];
  /** Group versions whose server is unavailable. They may hold objects, so the namespace has to wait for them. */
  readonly stale: readonly string[];
}

const BUILT_IN_ONLY: Discovered = { custom: [], stale: [] };

const get = (name: string): Action => ({
  method: 'GET',
  path: `/api/v1/namespaces/${name}`,
  subject: `namespaces/${name}`,
  ignore: ['NotFound'],
});

function reconcile(key: string, view: View<null>): Plan {
  if (!cacheOf<Namespace>(view, 'namespaces').get(key)?.metadata.deletionTimestamp) return NOTHING_TO_DO;
  return {
    batches: [{ actions: [get(key)] }],
    saw: ['is to be emptied'],
    then: { at: 'start' } satisfies Step,
  };
}

/** All objects of one resource are deleted; then the server is asked what is left of them. */
function emptied(resource: ServedResource, namespace: string): readonly Batch[] {
  const subject = `${qualifiedResource(resource)}/${namespace}`;
  const path = apiPathOf(resource, namespace);
  const body = { kind: 'DeleteOptions', apiVersion: 'v1', propagationPolicy: 'Background' };
  return [
    { actions: [{ method: 'DELETE', path, body, subject, mayFail: true }] },
    { actions: [{ method: 'GET', path, subject, mark: `${resource.plural}.${resource.group}` }] },
  ];
}

/** Pods go before all else. */
function emptyOfPods(namespace: Namespace, discovered: Discovered): Plan {
  const [remove, check] = emptied(namespacedResources[0] as ServedResource, namespace.metadata.name ?? '');
  // What the Pods may need to end is read off them before they are told to.
  const before = { actions: (check as Batch).actions.map((action) => ({ ...action, mark: undefined })) };
  return {
    batches: [before, remove as Batch, check as Batch],
    saw: [],
    // It deletes whole collections without reading them first.
    reason: listReason(
      'contents',
      namespace,
      [],
      [{ name: namespace.metadata.name ?? '', value: 'Terminating', mark: 'waiting' }],
    ),
    then: { at: 'pods', namespace, discovered } satisfies Step,
  };
}

/** Begins with a namespace that is still there: its kinds are asked for if they are not all known. */
function begin(answer: Answer | undefined, { caches }: View<null>): Plan {
  const namespace = answer?.body as Namespace;
  if (answer?.code !== 200 || !namespace.metadata.deletionTimestamp || !namespace.spec?.finalizers?.length)
    return NOTHING_TO_DO;
  const apiServices = cacheOf<ApiService>({ caches }, 'apiservices');
  return hasDefinitions(caches) || [...apiServices.values()].some(({ spec }) => spec?.service)
    ? {
        batches: [{ actions: [DISCOVERY_REQUEST] }],
        saw: [],
        then: { at: 'kinds', namespace } satisfies Step,
      }
    : emptyOfPods(namespace, BUILT_IN_ONLY);
}

function proceed(key: string, view: View<null>, then: unknown, answers: readonly Answer[]): Plan {
  const step = then as Step;
  if (step.at === 'start') return begin(answers[0], view);
  const { namespace } = step;
  if (step.at === 'kinds') {
    const custom = preferredResources(customResourcesInDiscovery(answers[0]?.body), ['delete']).filter(
      ({ namespaced }) => namespaced,
    );
    return emptyOfPods(namespace, { custom, stale: staleGroupVersions(answers[0]?.body) });
  }
  const { discovered } = step;
  const remaining = remainingIn(answers, discovered, step.failures);
  if (step.at === 'pods' && remaining.objects.size === 0)
    return {
      batches: [...namespacedResources.slice(1), ...discovered.custom].flatMap((resource) =>
        emptied(resource, key),
      ),
      saw: ['has no Pods left'],
      then: { at: 'content', namespace, discovered, failures: remaining.failures } satisfies Step,
    };
  const seconds = Math.max(
    step.at === 'pods' ? secondsOfPods(namespace, answers, view) : 0,
    remaining.finalizers.size > 0 ? FINALIZER_IN_S : 0,
  );
  if (discovered.stale.length > 0) {
    const reported = step.at === 'pods' ? { ...NOTHING_LEFT, stale: discovered.stale } : remaining;
    const failure = discoveryErrorOf(discovered.stale);
    return { batches: statusBatches(namespace, reported, view), saw: [], failure };
  }
  if (remaining.failures.length > 0)
    return {
      batches: statusBatches(namespace, remaining, view),
      saw: [],
      failure: remaining.failures.join(', '),
    };
  if (remaining.objects.size === 0) return letGo(namespace, view);
  return wait(namespace, remaining, seconds, step.at, view);
}

/** A resource whose deletion was refused counts as a failure, and its objects are not counted. */
function remainingIn(
  answers: readonly Answer[],
  { stale }: Discovered,
  earlier: readonly string[] = [],
): Remaining {
  const refused = answers.filter(({ code }) => code >= 400);
  const failures = [
    ...earlier,
    ...refused.map(({ code, body }) => (body as Status | null)?.message ?? String(code)),
  ];
  const objects = new Map<string, number>();
  const finalizers = new Map<string, number>();
  for (const { action, body } of answers) {
    const items = (body as Partial<KubeList>).items ?? [];
    if (action.mark === undefined || items.length === 0) continue;
    if (refused.some((one) => one.action.path === action.path)) continue;
    objects.set(action.mark, items.length);
    for (const { metadata } of items)
      for (const name of metadata.finalizers ?? []) finalizers.set(name, (finalizers.get(name) ?? 0) + 1);
  }
  return { objects, finalizers, failures, stale };
}

/** The longest grace period of a Pod, unless it should be over by now. Models estimateGracefulTermination. */
function secondsOfPods(namespace: Namespace, [before]: readonly Answer[], view: View<null>): number {
  const pods = ((before?.body as Partial<KubeList<KubeObject>> | undefined)?.items ?? []) as readonly Pod[];
  const seconds = Math.max(
    0,
    ...pods.filter((pod) => !isPodTerminal(pod)).map(({ spec }) => spec.terminationGracePeriodSeconds ?? 0),
  );
  const sinceUs = virtualTimeOf(namespace.metadata.deletionTimestamp, view.epochSeconds) ?? view.nowUs;
  return view.nowUs - sinceUs >= seconds * 1_000_000 ? 0 : seconds;
}

function statusBatches(namespace: Namespace, remaining: Remaining, view: View<null>): readonly Batch[] {
  const old = namespace.status?.conditions;
  const conditions = conditionsOf(old, remaining, timeText(view.nowUs, view.epochSeconds));
  if (conditions === old) return [];
  const { name } = namespace.metadata;
  const action: Action = {
    method: 'PUT',
    path: `/api/v1/namespaces/${name}/status`,
    body: { ...namespace, status: { ...namespace.status, conditions } },
    subject: `namespaces/${name}`,
    ignore: ['NotFound', 'Conflict'],
  };
  return [{ actions: [action] }];
}

/** Something is left: it gets half the time that it should need, and is looked at again. */
function wait(
  namespace: Namespace,
  remaining: Remaining,
  seconds: number,
  at: 'pods' | 'content',
  view: View<null>,
): Plan {
  const names = [...remaining.objects.keys()].join(', ');
  if (seconds === 0) {
    const failure = `unexpected items still remain in namespace: ${namespace.metadata.name} for gvr: ${names}`;
    return {
      batches: statusBatches(namespace, { ...remaining, failures: [failure] }, view),
      saw: [],
      failure,
    };
  }
  // While Pods are waited for, nothing is counted yet.
  const told = at === 'pods' ? NOTHING_LEFT : remaining;
  return {
    batches: statusBatches(namespace, told, view),
    saw: [`still holds ${names}`],
    requeueAfterInUs: (Math.floor(seconds / 2) + 1) * 1_000_000,
  };
}

function letGo(namespace: Namespace, view: View<null>): Plan {
  const { name } = namespace.metadata;
  const finalizers = namespace.spec?.finalizers?.filter((finalizer) => finalizer !== FINALIZER) ?? [];
  const action: Action = {
    method: 'PUT',
    path: `/api/v1/namespaces/${name}/finalize`,
    body: { ...namespace, spec: { ...namespace.spec, finalizers } },
    subject: `namespaces/${name}`,
    ignore: ['NotFound'],
    freshVersion: true,
  };
  return {
    batches: [...statusBatches(namespace, NOTHING_LEFT, view), { actions: [action] }],
    saw: ['is empty'],
    reason: listReason('emptied', namespace, [], []),
  };
}

export const namespaceController: Controller<null> = {
  name: 'namespace',
  workers: 10,
  backoff: { baseInUs: 5_000, maxInUs: 60_000_000 },
  informers: ['namespaces'],
  initial: null,
  observe: (memory, change) => {
    if (change.type === 'synced' || change.type === 'delete') return { memory, keys: [] };
    const isLeaving = Boolean(change.object.metadata.deletionTimestamp);
    return { memory, keys: [], later: isLeaving ? [{ key: change.key, afterInUs: GRACE_IN_US }] : [] };
  },
  reconcile,
  proceed,
};
