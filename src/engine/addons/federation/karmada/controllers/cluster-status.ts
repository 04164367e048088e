/** The cluster status controller: it asks each member every ten seconds how it is, what its API has, and how much room there is. Models pkg/controllers/status/cluster_status_controller.go. */
import { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import { timeText } from '../../../../../kube/notation/time.ts';
import { apiVersionOf, jsonEqual } from '../../../../../kube/json/value.ts';
import {
  type Action,
  type Answer,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Plan,
  type View,
} from '../../../../client-go/controller.ts';
import type { InformerConfig } from '../../../../client-go/informer.ts';
import { update } from '../actions.ts';
import { type ConditionSpec, withCondition } from '../conditions.ts';
import { toMember, type Members } from '../members.ts';
import { CLUSTER_FINALIZER } from '../names.ts';
import { CLUSTERS, memberInformer, type ResourceRef } from '../resources.ts';
import type { ApiEnablement, Cluster, ClusterStatus } from '../types.ts';
import { observedCondition, readinessOf, type ObservedReadiness } from './readiness.ts';
import { clusterSummaryOf } from './resource-summary.ts';

/** --cluster-status-update-frequency */
const PERIOD_IN_US = 10_000_000;
/** How soon it looks again while a member's nodes and Pods are being listed. */
const FILLING_IN_US = 100_000;
const WHOLE = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';
const NODES: ResourceRef = { group: '', version: 'v1', plural: 'nodes', namespaced: false };
const PODS: ResourceRef = { group: '', version: 'v1', plural: 'pods', namespaced: true };

interface Memory {
  readonly seen: SortedMap<ObservedReadiness>;
  /** Nodes and Pods of the members that have ever been ready. */
  readonly informers: readonly InformerConfig[];
}

type Looking = View<Memory>;

const ask = (path: string, accept?: string): Action => ({
  method: 'GET',
  path,
  subject: path.slice(1),
  ...(accept === undefined ? {} : { accept }),
});

/** It only looks, and comes again. */
const later = (plan: Partial<Plan>, afterInUs = PERIOD_IN_US): Plan => ({
  batches: [],
  saw: [],
  isRoutine: true,
  requeueAfterInUs: afterInUs,
  ...plan,
});

/** apidiscovery.k8s.io/v2 APIGroupDiscoveryList, as far as it is read here. */
interface GroupList {
  readonly items?: readonly {
    readonly metadata?: { readonly name?: string };
    readonly versions: readonly {
      readonly version: string;
      readonly resources?: readonly {
        readonly resource: string;
        readonly responseKind: { readonly kind: string };
      }[];
    }[];
  }[];
}

const byName =
  <T>(nameOf: (one: T) => string) =>
  (a: T, b: T) =>
    nameOf(a) < nameOf(b) ? -1 : 1;

function enablementsIn(answers: readonly Answer[]): readonly ApiEnablement[] {
  return answers
    .flatMap(({ body }) => (body as GroupList | null)?.items ?? [])
    .flatMap(({ metadata, versions }) =>
      versions.map(({ version, resources = [] }) => ({
        groupVersion: apiVersionOf(metadata?.name ?? '', version),
        resources: resources
          .map(({ resource: name, responseKind: { kind } }) => ({ name, kind }))
          .sort(byName(({ name }) => name)),
      })),
    )
    .sort(byName(({ groupVersion }) => groupVersion));
}

const COMPLETE: ConditionSpec = {
  type: 'CompleteAPIEnablements',
  status: 'True',
  reason: 'Complete',
  message: 'collected complete APIEnablements from the cluster',
};
const EMPTY: ConditionSpec = {
  type: 'CompleteAPIEnablements',
  status: 'False',
  reason: 'Empty',
  message: 'collected empty APIEnablements from the cluster',
};

function write(
  view: Looking,
  cluster: Cluster,
  status: ClusterStatus,
  specs: readonly ConditionSpec[],
): Plan {
  const time = timeText(view.nowUs, view.epochSeconds);
  const conditions = specs.reduce((all, spec) => withCondition(all, spec, time), status.conditions ?? []);
  const next = { ...status, conditions };
  if (jsonEqual(cluster.status, next)) return later({});
  const isTurn = specs.some(
    ({ type, status: state }) =>
      cluster.status?.conditions?.find((one) => one.type === type)?.status !== state,
  );
  // Sums change with every Pod; only a change of its state is news.
  return later({
    batches: [{ actions: [update(CLUSTERS, { ...cluster, status: next }, 'status')] }],
    isRoutine: !isTurn,
  });
}

type Step = { readonly step: 'health' } | { readonly step: 'details'; readonly ready: ConditionSpec };

function onHealth(members: Members, key: string, view: Looking, cluster: Cluster, code: number): Plan {
  const observed = observedCondition(code);
  const { condition, seen } = readinessOf(cluster, observed, view.memory.seen.get(key), view.nowUs);
  const ready = { ...observed, ...condition } as ConditionSpec;
  const server = members.get(key);
  let { informers } = view.memory;
  if (observed.status !== 'True' || ready.status !== 'True' || server === undefined)
    return {
      ...write(view, cluster, cluster.status ?? {}, [ready]),
      remember: { seen: view.memory.seen.with(key, seen), informers } satisfies Memory,
    };
  const wanted = [NODES, PODS].map((place) => memberInformer(key, server, place));
  if (!informers.some(({ name }) => name === wanted[0]?.name)) informers = [...informers, ...wanted];
  const remember: Memory = { seen: view.memory.seen.with(key, seen), informers };
  if (!wanted.every(({ name }) => view.caches.informers.get(name)?.synced))
    return later({ remember }, FILLING_IN_US);
  const actions = [ask('/version'), ask('/api', WHOLE), ask('/apis', WHOLE)].map((action) =>
    toMember(server, action),
  );
  return later({ batches: [{ actions }], remember, then: { step: 'details', ready } satisfies Step });
}

function onDetails(
  members: Members,
  key: string,
  view: Looking,
  cluster: Cluster,
  ready: ConditionSpec,
  answers: readonly Answer[],
): Plan {
  const version = answers.find(({ action }) => action.path === '/version')?.body;
  const apiEnablements = enablementsIn(
    answers.filter(({ action, code }) => action.path !== '/version' && code === 200),
  );
  const server = members.get(key) ?? '';
  const nodes = cacheOf(view, memberInformer(key, server, NODES).name);
  const pods = cacheOf(view, memberInformer(key, server, PODS).name);
  const kubernetesVersion = (version as { readonly gitVersion?: string } | null)?.gitVersion ?? '';
  const status = {
    ...cluster.status,
    kubernetesVersion,
    apiEnablements,
    ...clusterSummaryOf(nodes as never, pods as never),
  };
  return write(view, cluster, status, [apiEnablements.length === 0 ? EMPTY : COMPLETE, ready]);
}

function reconcile(members: Members, key: string, view: Looking): Plan {
  const cluster = cacheOf<Cluster>(view, CLUSTERS.plural).get(key);
  if (cluster === undefined) {
    const { seen, informers } = view.memory;
    const isOthers = ({ name }: InformerConfig) => !name.startsWith(`members/${key}/`);
    return seen.has(key)
      ? { ...NOTHING_TO_DO, remember: { seen: seen.without(key), informers: informers.filter(isOthers) } }
      : NOTHING_TO_DO;
  }
  if (cluster.spec.syncMode === 'Pull') return NOTHING_TO_DO;
  // The cluster controller comes first.
  if (!cluster.metadata.finalizers?.includes(CLUSTER_FINALIZER)) return later({}, FILLING_IN_US);
  const server = members.get(key);
  if (server === undefined) return onHealth(members, key, view, cluster, 0);
  return later({
    batches: [{ actions: [toMember(server, ask('/readyz'))] }],
    then: { step: 'health' } satisfies Step,
  });
}

function proceed(members: Members, key: string, view: Looking, then: Step, answers: readonly Answer[]): Plan {
  const cluster = cacheOf<Cluster>(view, CLUSTERS.plural).get(key);
  if (cluster === undefined) return NOTHING_TO_DO;
  return then.step === 'health'
    ? onHealth(members, key, view, cluster, answers[0]?.code ?? 0)
    : onDetails(members, key, view, cluster, then.ready, answers);
}

export const clusterStatusController = (members: Members): Controller<Memory> => ({
  name: 'cluster-status-controller',
  workers: 5,
  informers: [CLUSTERS.plural],
  looksRegularly: true,
  initial: { seen: SortedMap.empty(), informers: [] },
  watches: ({ informers }) => informers,
  observe: (memory, change) => {
    if (change.type === 'synced') return { memory, keys: [] };
    const isSame =
      change.type === 'update' && change.old.metadata.generation === change.object.metadata.generation;
    return { memory, keys: isSame ? [] : [change.key] };
  },
  reconcile: (key, view) => reconcile(members, key, view),
  proceed: (key, view, then, answers) => proceed(members, key, view, then as Step, answers),
  begun: (memory, _key, { remember }) => (remember === undefined ? memory : (remember as Memory)),
});
