/** Finds the write to the API that is under way at an instant, or that has just finished. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { findResource } from '../../../kube/kinds/kinds.ts';
import { isSystemObject } from '../../../kube/relations/app.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent, TraceEvent } from '../../../protocol/trace.ts';
import { resourceOf } from '../../trace/request-resource.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';

type Operation = 'create' | 'update' | 'status' | 'delete' | 'bind' | 'scale' | 'evict';

export interface Activity {
  readonly part: PartId;
  /** The controller inside the part, as the engine names it: `replicaset`. */
  readonly controller?: string;
  readonly operation: Operation;
  readonly method: string;
  /** The HTTP status, once kube-apiserver has answered. */
  readonly code?: number;
  readonly kind: string;
  /** Undefined while an object with a generated name does not exist. */
  readonly name?: string;
  /** The object that was written; for an EndpointSlice, its Service. */
  readonly key: string;
  /** The object that the controller reconciles, if it is another one. */
  readonly reconciled?: string;
  /** What the write came to, or why it was made. */
  readonly detail?: { readonly code: Detail; readonly params: Readonly<Record<string, string | number>> };
}

type Detail = 'found' | 'node' | 'replicas' | 'ready' | 'status' | 'endpoints';

/** A write stays in view this long, which is what makes it readable in Live. */
const LINGER_IN_US = 2_500_000;
const CONFLICT_LINGER_IN_US = 50_000;
const EVENTS_SEARCHED_MAX = 4000;
const METHODS = new Set(['POST', 'PUT', 'PATCH', 'DELETE']);
/** Bookkeeping, and requests that store nothing. Endpoints repeat what the EndpointSlices say. */
const IGNORED = /^(?:events|leases|endpoints|controllerrevisions|.*reviews|.*\/(?:token|exec|attach))$/;
const RECONCILED_RESOURCES = new Map(
  Object.entries({
    deployment: 'deployments.apps',
    replicaset: 'replicasets.apps',
    statefulset: 'statefulsets.apps',
    daemonset: 'daemonsets.apps',
    replicationcontroller: 'replicationcontrollers',
    job: 'jobs.batch',
    cronjob: 'cronjobs.batch',
    horizontalpodautoscaler: 'horizontalpodautoscalers.autoscaling',
    endpointslice: 'services',
  }),
);

const timeOf = (event: TraceEvent) => event.atUs;

function isWrite(event: TraceEvent): event is HopEvent {
  if (event.kind !== 'hop' || event.role !== 'request' || event.wire !== 'http') return false;
  const { verb, label, from } = event;
  const isApiCall = METHODS.has(verb) && /^\/apis?\//.test(label) && !label.includes('dryRun=');
  return isApiCall && from !== 'load-balancer' && !IGNORED.test(resourceOf(label));
}

/**
 * `replicaset/default/web`: the reconcile that sent a request. Both have the same cause; a later request of the
 * same reconcile is caused by the answer to an earlier one.
 */
function reconcileOf(trace: TraceWindow, request: HopEvent): string | undefined {
  const phases = trace.phasesOf(request.from);
  for (let i = countUpTo(phases, request.atUs, timeOf) - 1; i >= 0; i -= 1) {
    const phase = phases[i];
    if (phase === undefined || phase.id < request.cause) break;
    if (phase.chart === 'reconcile' && phase.cause === request.cause && phase.id < request.id)
      return phase.subject;
  }
  const cause = trace.hopById(request.cause);
  const earlier = cause?.role === 'answer' ? trace.hopById(cause.exchange) : undefined;
  return earlier?.from === request.from ? reconcileOf(trace, earlier) : undefined;
}

const replicasOf = (object: KubeObject | undefined) =>
  (object?.['spec'] as { replicas?: number } | undefined)?.replicas;

function operationOf({ verb, label }: HopEvent, before?: KubeObject, after?: KubeObject): Operation {
  const subresource = resourceOf(label).split('/')[1];
  if (subresource === 'binding') return 'bind';
  if (subresource === 'eviction') return 'evict';
  if (subresource === 'status') return 'status';
  if (verb === 'DELETE') return 'delete';
  if (verb === 'POST' || (before === undefined && after !== undefined)) return 'create';
  return subresource === 'scale' || replicasOf(before) !== replicasOf(after ?? before) ? 'scale' : 'update';
}

function resultOf(
  operation: Operation,
  before: KubeObject | undefined,
  after: KubeObject,
): Activity['detail'] {
  const { spec, endpoints } = after as {
    spec?: { nodeName?: string };
    endpoints?: readonly { conditions?: { ready?: boolean } }[] | null;
  };
  if (operation === 'bind') return { code: 'node', params: { node: spec?.nodeName ?? '' } };
  if (operation === 'scale')
    return { code: 'replicas', params: { before: replicasOf(before) ?? 0, desired: replicasOf(after) ?? 0 } };
  if (after.kind === 'EndpointSlice' && operation !== 'delete')
    return {
      code: 'endpoints',
      params: { n: endpoints?.filter(({ conditions }) => conditions?.ready).length ?? 0 },
    };
  const status = operation === 'status' ? objectStatus(after) : undefined;
  if (status === undefined) return undefined;
  const { word, ready = 0, desired } = status;
  const isCounted = desired !== undefined && after.kind !== 'Job';
  return isCounted ? { code: 'ready', params: { ready, desired } } : { code: 'status', params: { word } };
}

/** How many Pods a controller counted before it created or deleted one. */
function countOf(trace: TraceWindow, ownerKey: string, us: number): Activity['detail'] {
  const owner = trace.objectAt(ownerKey, us)?.object as KubeObject | undefined;
  const desired = replicasOf(owner);
  if (owner === undefined || desired === undefined) return undefined;
  const found = trace.objectsAt(us, `pods/${owner.metadata.namespace}/`).filter(({ object }) => {
    const { metadata, status } = object as KubeObject & { status?: { phase?: string } };
    const isActive =
      !metadata.deletionTimestamp && status?.phase !== 'Failed' && status?.phase !== 'Succeeded';
    return isActive && metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid) === true;
  }).length;
  return found === desired ? undefined : { code: 'found', params: { found, desired } };
}

const keyOf = (request: HopEvent, answer: HopEvent | undefined): string => answer?.subject || request.subject;

function controllerOf(trace: TraceWindow, request: HopEvent): Pick<Activity, 'controller' | 'reconciled'> {
  const [controller, ...rest] = reconcileOf(trace, request)?.split('/') ?? [];
  const resource = RECONCILED_RESOURCES.get(controller ?? '');
  return { controller, reconciled: resource && `${resource}/${rest.join('/')}` };
}

function kindOf({ label }: HopEvent, object: KubeObject | undefined): string {
  const [plural = ''] = resourceOf(label).split('/');
  return object?.kind ?? findResource(plural)?.kind ?? plural;
}

/** The write as far as it is known at `us`. */
function writeOf(trace: TraceWindow, request: HopEvent, us: number) {
  const answer = trace.answerOf(request.exchange);
  const code = answer !== undefined && answer.atUs <= us ? Number(answer.verb) : undefined;
  const key = keyOf(request, answer);
  const objectAt = (atUs: number) => trace.objectAt(key, atUs)?.object as KubeObject | undefined;
  const [before, after] = [objectAt(request.atUs), objectAt(answer?.atUs ?? us)];
  const operation = operationOf(request, before, after);
  const isDone = code !== undefined && code < 400;
  const object = after ?? before;
  return {
    key,
    code,
    operation,
    kind: kindOf(request, object),
    name: isDone || request.subject === key ? object?.metadata.name : undefined,
    detail: isDone && after !== undefined ? resultOf(operation, before, after) : undefined,
  };
}

function activityOf(trace: TraceWindow, request: HopEvent, us: number): Activity {
  const write = writeOf(trace, request, us);
  const { controller, reconciled } = controllerOf(trace, request);
  const activity = { ...write, part: request.from, method: request.verb, controller };
  if (reconciled === undefined || reconciled === write.key) return activity;
  if (write.kind === 'EndpointSlice') return { ...activity, key: reconciled };
  const isCounting = write.kind === 'Pod' && (write.operation === 'create' || write.operation === 'delete');
  return {
    ...activity,
    reconciled,
    detail: isCounting ? countOf(trace, reconciled, request.atUs) : write.detail,
  };
}

function isAboutSystem(trace: TraceWindow, request: HopEvent): boolean {
  const [first] = trace.objectHistory(keyOf(request, trace.answerOf(request.exchange)));
  const object = first?.object as KubeObject | null | undefined;
  return object ? object.kind !== 'Node' && isSystemObject(object) : false;
}

interface ActivityOptions {
  readonly showSystem: boolean;
  /** In real time a burst of writes is over at once, and the status updates at its end would hide what it did. */
  readonly isLive: boolean;
}

export function activityAt(
  trace: TraceWindow,
  us: number,
  { showSystem, isLive }: ActivityOptions,
): Activity | null {
  const { foreground } = trace;
  const end = countUpTo(foreground, us, timeOf);
  const start = Math.max(end - EVENTS_SEARCHED_MAX, countUpTo(foreground, us - LINGER_IN_US, timeOf));
  let minor: HopEvent | undefined;
  for (let i = end - 1; i >= start; i -= 1) {
    const event = foreground[i] as TraceEvent;
    if (!isWrite(event) || (!showSystem && isAboutSystem(trace, event))) continue;
    const { verb, dueAtUs = us } = trace.answerOf(event.exchange) ?? {};
    // A conflict is routine: the controller reads the object again and retries.
    if (verb === '409' && (isLive || us - dueAtUs > CONFLICT_LINGER_IN_US)) continue;
    if (resourceOf(event.label).endsWith('/status')) minor ??= event;
    // A status update gives way to another write that is still under way.
    else return activityOf(trace, isLive || dueAtUs >= us ? event : (minor ?? event), us);
  }
  return minor === undefined ? null : activityOf(trace, minor, us);
}
