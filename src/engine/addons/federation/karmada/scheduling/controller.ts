/** The loop of karmada-scheduler: it says in each binding which clusters get the object, and with how many replicas. Models pkg/scheduler/scheduler.go and event_handler.go. */
import { timeText } from '../../../../../kube/notation/time.ts';
import { jsonEqual, keyOf, splitKey } from '../../../../../kube/json/value.ts';
import {
  type Answer,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../../client-go/controller.ts';
import type { EventSpec } from '../../../../client-go/event-recorder.ts';
import { referenceTo } from '../../../../client-go/event-recorder.ts';
import { type Change, type InformerSet, storeOf } from '../../../../client-go/informer.ts';
import { mergeInto, update } from '../actions.ts';
import { withCondition } from '../conditions.ts';
import { APPLIED_PLACEMENT, CLUSTER_POLICY_ID, POLICY_ID } from '../names.ts';
import { placementText } from '../placement-text.ts';
import { BINDINGS, CLUSTER_BINDINGS, CLUSTERS, type ResourceRef } from '../resources.ts';
import { clusterMatches } from '../selectors.ts';
import type { Binding, BindingStatus, Cluster, TargetCluster } from '../types.ts';
import { affinityOf } from './filters.ts';
import { needsScheduling } from './needs-scheduling.ts';
import { type Outcome, schedule } from './schedule.ts';

const SUCCESS = 'Binding has been scheduled successfully.';

/** The last decisions, the newest first, for whoever looks inside. */
export interface SchedulerMemory {
  readonly decisions: readonly Decision[];
}

export interface Decision extends Outcome {
  readonly binding: string;
  readonly atUs: number;
}

const DECISIONS_MAX = 8;

const bindingResourceOf = (key: string): ResourceRef =>
  splitKey(key).namespace === '' ? CLUSTER_BINDINGS : BINDINGS;

const isOurs = ({ spec, metadata: { labels = {} } }: Binding): boolean =>
  (spec.schedulerName ?? 'default-scheduler') === 'default-scheduler' &&
  spec.suspension?.scheduling !== true &&
  (labels[POLICY_ID] !== undefined || labels[CLUSTER_POLICY_ID] !== undefined);

/** Bindings that a cluster may matter to. */
function affected(cluster: Cluster, caches: InformerSet): readonly string[] {
  return [BINDINGS, CLUSTER_BINDINGS].flatMap(({ plural }) =>
    [...storeOf<Binding>(caches, plural)].flatMap(([key, { spec, status }]) => {
      const affinity = affinityOf(spec.placement ?? {}, status?.schedulerObservingAffinityName ?? '');
      return affinity === undefined || clusterMatches(cluster, affinity) ? [key] : [];
    }),
  );
}

function observe(memory: SchedulerMemory, change: Change, caches: InformerSet): Observed<SchedulerMemory> {
  if (change.type === 'synced' || change.type === 'delete') return { memory, keys: [] };
  if (change.informer !== CLUSTERS.plural) {
    const isSame =
      change.type === 'update' && change.old.metadata.generation === change.object.metadata.generation;
    return { memory, keys: !isSame && isOurs(change.object as Binding) ? [change.key] : [] };
  }
  if (change.type === 'add') return { memory, keys: [] };
  const [old, now] = [change.old.metadata, change.object.metadata];
  const isNews =
    old.generation !== now.generation ||
    old.deletionTimestamp !== now.deletionTimestamp ||
    !jsonEqual(old.labels, now.labels);
  if (!isNews) return { memory, keys: [] };
  return {
    memory,
    keys: [
      ...new Set([...affected(change.old as Cluster, caches), ...affected(change.object as Cluster, caches)]),
    ],
  };
}

interface Scheduled {
  readonly outcome: Outcome;
  readonly affinityName: string;
}

/** Affinities are tried in their order, from the one that it went by last. */
function scheduleByAffinity(clusters: Iterable<Cluster>, { spec, status = {} }: Binding): Scheduled {
  const terms = spec.placement?.clusterAffinities ?? [];
  const last = status.schedulerObservingAffinityName ?? '';
  if (terms.length === 0) return { outcome: schedule(clusters, spec, status), affinityName: last };
  const from = Math.max(
    0,
    terms.findIndex(({ affinityName }) => affinityName === last),
  );
  let first: Outcome | undefined;
  for (const { affinityName } of terms.slice(from)) {
    const outcome = schedule(clusters, spec, status, affinityName);
    if (outcome.refusal === null) return { outcome, affinityName };
    first ??= outcome;
  }
  return { outcome: first as Outcome, affinityName: last };
}

const resultText = (targets: readonly TargetCluster[]): string =>
  targets.map(({ name, replicas = 0 }) => `${name}:${replicas}`).join(', ');

function eventsOf(binding: Binding, { refusal, targets }: Outcome): readonly EventSpec[] {
  const { apiVersion, kind, namespace, name, uid } = binding.spec.resource;
  const said =
    refusal === null
      ? ({
          type: 'Normal',
          reason: 'ScheduleBindingSucceed',
          message: `${SUCCESS} Result: {${resultText(targets)}}`,
        } as const)
      : ({ type: 'Warning', reason: 'ScheduleBindingFailed', message: refusal.message } as const);
  return [
    { object: referenceTo(binding), ...said },
    { object: { apiVersion, kind, namespace, name, uid }, ...said },
  ];
}

function statusAfter(
  binding: Binding,
  { outcome: { refusal }, affinityName }: Scheduled,
  time: string,
): BindingStatus {
  const { status = {}, metadata } = binding;
  const conditions = withCondition(
    status.conditions,
    refusal === null
      ? { type: 'Scheduled', status: 'True', reason: 'Success', message: SUCCESS }
      : { type: 'Scheduled', status: 'False', ...refusal },
    time,
  );
  if (refusal !== null) return { ...status, conditions };
  return {
    ...status,
    conditions,
    schedulerObservedGeneration: metadata.generation,
    lastScheduledTime: time,
    ...(affinityName === '' ? {} : { schedulerObservingAffinityName: affinityName }),
  };
}

/** Refused for want of room it is tried again; where no cluster fits, only a change helps. */
const failureOf = ({ refusal }: Outcome): Pick<Plan, 'failure'> =>
  refusal === null || refusal.reason === 'NoClusterFit' ? {} : { failure: refusal.message };

function writeStatus(binding: Binding, status: BindingStatus, outcome: Outcome | null): Plan {
  const failure = outcome === null ? {} : failureOf(outcome);
  if (jsonEqual(binding.status, status)) return { batches: [], saw: [], ...failure };
  const action = update(bindingResourceOf(keyOf(binding)), { ...binding, status }, 'status');
  return { batches: [{ actions: [action] }], saw: [], ...failure };
}

function reconcile(key: string, view: View<SchedulerMemory>): Plan {
  const binding = cacheOf<Binding>(view, bindingResourceOf(key).plural).get(key);
  if (binding === undefined || binding.metadata.deletionTimestamp) return NOTHING_TO_DO;
  const clusters = cacheOf<Cluster>(view, CLUSTERS.plural);
  const { generation, annotations } = binding.metadata;
  if (!needsScheduling(binding, (name) => clusters.get(name)))
    return writeStatus(binding, { ...binding.status, schedulerObservedGeneration: generation }, null);
  const scheduled = scheduleByAffinity(clusters.values(), binding);
  const { outcome } = scheduled;
  const status = statusAfter(binding, scheduled, timeText(view.nowUs, view.epochSeconds));
  const remember: Decision = { ...outcome, binding: key, atUs: view.nowUs };
  const told = {
    events: eventsOf(binding, outcome),
    remember,
    saw: [outcome.refusal?.message ?? resultText(outcome.targets)],
  };
  // Only where no cluster fits does what was scheduled before go: other refusals leave it.
  const text = placementText(binding.spec.placement ?? {});
  const isKept = outcome.refusal !== null && outcome.refusal.reason !== 'NoClusterFit';
  const isSame =
    annotations?.[APPLIED_PLACEMENT] === text && jsonEqual(binding.spec.clusters ?? [], outcome.targets);
  if (isKept || isSame) return { ...writeStatus(binding, status, outcome), ...told };
  const patch = {
    metadata: { annotations: { [APPLIED_PLACEMENT]: text } },
    spec: { clusters: outcome.targets.length === 0 ? null : outcome.targets },
  };
  return {
    batches: [{ actions: [mergeInto(bindingResourceOf(key), binding.metadata, patch)] }],
    then: { status, outcome },
    ...told,
  };
}

/** The result is stored: its status goes to what the server answered, so that nobody else's gets lost. */
function proceed(
  _key: string,
  _view: View<SchedulerMemory>,
  then: unknown,
  answers: readonly Answer[],
): Plan {
  const { status, outcome } = then as { readonly status: BindingStatus; readonly outcome: Outcome };
  const stored = answers[0]?.body as Binding;
  const { aggregatedStatus, conditions = [] } = stored.status ?? {};
  const own = status.conditions?.filter(({ type }) => type === 'Scheduled') ?? [];
  const others = conditions.filter(({ type }) => type !== 'Scheduled');
  return writeStatus(stored, { ...status, aggregatedStatus, conditions: [...own, ...others] }, outcome);
}

export const schedulerController: Controller<SchedulerMemory> = {
  name: 'karmada-scheduler',
  workers: 1,
  informers: [BINDINGS.plural, CLUSTER_BINDINGS.plural, CLUSTERS.plural],
  initial: { decisions: [] },
  observe,
  reconcile,
  proceed,
  begun: (memory, _key, { remember }) =>
    remember === undefined
      ? memory
      : { decisions: [remember as Decision, ...memory.decisions].slice(0, DECISIONS_MAX) },
};
