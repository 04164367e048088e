/** Turns a call of `api` into a cache read, a request or an Event, and a response into its answer. */
import * as v from 'valibot';
import type { ServedResource } from '../../../../kube/api/discovery.ts';
import { controllerOf } from '../../../../kube/api/owner-references.ts';
import type { Status } from '../../../../kube/api/status.ts';
import { leavesOf } from '../../../../kube/json/leaves.ts';
import { apiVersionOf, type KubeObject, objectKey } from '../../../../kube/json/value.ts';
import { apiPathOf, qualifiedResource, resources } from '../../../../kube/kinds/kinds.ts';
import {
  type ApiCall,
  type CallError,
  REQUEST_TIMEOUT_IN_US,
} from '../../../../protocol/addons/extension-controller.ts';
import type { ClientEvent, RequestSpec } from '../../../client-go/client.ts';
import { type EventSpec, referenceTo } from '../../../client-go/event-recorder.ts';
import type { HttpResponse } from '../../../wires/http.ts';
import type { RawCall } from './replay.ts';
import type { CallAnswer, ControllerState } from './types.ts';

const CHANGES_MAX = 3;

const Segment = v.pipe(v.string(), v.regex(/^(?!\.\.?$)[^/%?]{0,253}$/));
const Name = v.pipe(Segment, v.nonEmpty());
const Kind = v.pipe(v.string(), v.maxLength(63));
const Text = v.pipe(v.string(), v.maxLength(1024));
const META = { namespace: v.optional(Segment), uid: v.optional(Text), resourceVersion: v.optional(Text) };
const objectWith = <Entries extends v.ObjectEntries>(entries: Entries) =>
  v.looseObject({
    apiVersion: v.optional(Text),
    kind: Kind,
    metadata: v.looseObject({ ...META, ...entries }),
  });
const Named = objectWith({ name: Name });
const Filter = v.strictObject({
  namespace: v.optional(Segment),
  labels: v.optional(v.record(v.string(), v.string())),
  owner: v.optional(objectWith({ uid: Text })),
});

/** The parameters of each verb, by name. */
const PARAMETERS = {
  get: { kind: Kind, namespace: v.nullish(Segment), name: Name },
  list: { kind: Kind, filter: v.nullish(Filter) },
  create: { object: objectWith({ name: v.optional(Segment), generateName: v.optional(Segment) }) },
  update: { object: Named },
  updateStatus: { object: Named },
  patch: { object: Named, patch: v.record(v.string(), v.unknown()) },
  delete: { object: Named },
  event: { object: Named, type: v.picklist(['Normal', 'Warning']), reason: Text, message: Text },
};

type ListFilter = v.InferOutput<typeof Filter>;

/** The parameters of all verbs together. Each verb has only its own. */
interface Arguments extends Pick<EventSpec, 'type' | 'reason' | 'message'> {
  readonly kind?: string;
  readonly namespace?: string | null;
  readonly name?: string;
  readonly filter?: ListFilter | null;
  readonly object?: KubeObject;
  readonly patch?: object;
}

function argumentsOf({ verb, args }: RawCall): Arguments | string {
  const names = Object.keys(PARAMETERS[verb]);
  const given = Object.fromEntries(names.map((name, i) => [name, args[i]]));
  const [issue] = v.safeParse(v.object(PARAMETERS[verb]), given).issues ?? [];
  if (issue === undefined) return given as unknown as Arguments;
  const problem = /^(?:undefined|null)$/.test(issue.received) ? 'is missing' : `cannot be ${issue.received}`;
  const what = String(issue.expected) === 'never' ? 'is unknown; use namespace, labels or owner' : problem;
  return `api.${verb}(${names.join(', ')}): ${v.getDotPath(issue)} ${what}`.slice(0, 300);
}

export function resourceOfKind(
  { customResources }: ControllerState,
  kind: string,
  apiVersion?: string,
): ServedResource | undefined {
  const matches = (one: ServedResource) =>
    one.kind === kind && (apiVersion === undefined || apiVersionOf(one.group, one.version) === apiVersion);
  return resources.find(matches) ?? customResources.find(matches);
}

export const noKindMatch = (kind: string, apiVersion?: string): CallError => ({
  code: 0,
  reason: 'NoKindMatch',
  message: `no matches for kind "${kind}"${apiVersion === undefined ? '' : ` in version "${apiVersion}"`}`,
});

/** Like a cache with controller-runtime's TransformStripManagedFields. */
function stripped(object: KubeObject): KubeObject {
  const { managedFields: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

function select(objects: Iterable<KubeObject>, { namespace, labels = {}, owner }: ListFilter): KubeObject[] {
  const matches = (object: KubeObject) =>
    (!namespace || (object.metadata.namespace ?? namespace) === namespace) &&
    (owner === undefined || controllerOf(object)?.uid === owner.metadata.uid) &&
    Object.entries(labels).every(([name, value]) => object.metadata.labels?.[name] === value);
  return [...objects].filter(matches).map(stripped);
}

function changesOf(cached: KubeObject | undefined, object: KubeObject): readonly string[] {
  if (cached === undefined) return [];
  const [before, after] = [leavesOf(stripped(cached)), leavesOf(object)];
  const show = (value: unknown) => String(value ?? '–').slice(0, 40);
  return [...new Set([...after.keys(), ...before.keys()])]
    .filter((path) => before.get(path) !== after.get(path) && path !== 'metadata.resourceVersion')
    .slice(0, CHANGES_MAX)
    .map((path) => `${path.slice(0, 80)}: ${show(before.get(path))} → ${show(after.get(path))}`);
}

export interface PlannedCall {
  readonly call: ApiCall;
  /** Either the answer is known at once, or a request is needed. */
  readonly answer?: CallAnswer;
  readonly request?: RequestSpec;
  readonly event?: EventSpec;
}

const METHODS = {
  get: 'GET',
  list: 'GET',
  create: 'POST',
  update: 'PUT',
  updateStatus: 'PUT',
  patch: 'PATCH',
  delete: 'DELETE',
} as const;

interface Target {
  readonly resource: ServedResource;
  readonly namespace: string;
  readonly name: string;
}

function requestOf(verb: keyof typeof METHODS, args: Arguments, target: Target): RequestSpec {
  const { resource, namespace, name } = target;
  const { patch, object, filter } = args;
  const selector = Object.entries(filter?.labels ?? {}).map((pair) => pair.join('='));
  const method = METHODS[verb];
  const apiVersion = apiVersionOf(resource.group, resource.version);
  return {
    method,
    path: apiPathOf(
      resource,
      namespace,
      verb === 'create' ? '' : name,
      verb === 'updateStatus' ? 'status' : '',
    ),
    query: selector.length > 0 ? [['labelSelector', selector.join(',')]] : [],
    body: method === 'POST' || method === 'PUT' ? { ...object, apiVersion } : patch,
    contentType: patch && 'application/merge-patch+json',
    purpose: { for: 'call', filter },
    subject: [qualifiedResource(resource), namespace, name].filter(Boolean).join('/'),
    timeoutInUs: REQUEST_TIMEOUT_IN_US,
  };
}

function targetOf(state: ControllerState, { verb }: RawCall, args: Arguments): Target | CallError {
  const { kind = '', apiVersion, metadata } = args.object ?? { kind: args.kind, metadata: undefined };
  const resource = resourceOfKind(state, kind, apiVersion);
  if (resource === undefined) return noKindMatch(kind, apiVersion);
  const { namespace, name }: Pick<Arguments, 'namespace' | 'name'> = metadata ?? args.filter ?? args;
  if (resource.namespaced && !namespace && verb !== 'list')
    return badCall(`api.${verb}: a ${kind} needs ${metadata ? 'metadata.namespace' : 'a namespace'}`);
  return { resource, namespace: resource.namespaced ? (namespace ?? '') : '', name: name ?? '' };
}

const badCall = (message: string): CallError => ({ code: 0, reason: 'BadCall', message });

function readCache(
  { informers }: ControllerState,
  { verb, kind, key }: ApiCall,
  args: Arguments,
): CallAnswer {
  const store = informers.informers.get(kind)?.store;
  if (store === undefined) {
    const message = `${kind} objects are not in the cache. Add '${kind}' to owns, or call api.uncached.${verb}`;
    return { error: { code: 0, reason: 'NotCached', message } };
  }
  if (verb === 'list') return { value: select(store.values(), args.filter ?? {}) };
  const object = store.get(key);
  return { value: object === undefined ? null : stripped(object) };
}

export function planCall(state: ControllerState, raw: RawCall, atUs: number): PlannedCall {
  const { verb, line, isUncached } = raw;
  const source = verb === 'event' ? 'recorder' : METHODS[verb] === 'GET' && !isUncached ? 'cache' : 'server';
  const blank: ApiCall = { verb, line, source, kind: '', key: '', atUs, outcome: 'waiting' };
  const args = argumentsOf(raw);
  if (typeof args === 'string') return { call: blank, answer: { error: badCall(args) } };
  const { object } = args;
  const kind = args.kind ?? object?.kind ?? '';
  const target = targetOf(state, raw, args);
  if ('reason' in target) return { call: { ...blank, kind }, answer: { error: target } };
  const name = target.name || (object?.metadata.generateName ?? '');
  const call = { ...blank, kind, key: verb === 'list' ? '' : objectKey(target.namespace, name) };
  return planValidCall(state, call, args, target);
}

function planValidCall(state: ControllerState, call: ApiCall, args: Arguments, target: Target): PlannedCall {
  const { verb, kind, key } = call;
  const object = args.object as KubeObject;
  if (call.source === 'cache') return { call, answer: readCache(state, call, args) };
  if (verb === 'event') {
    const { type, reason, message } = args;
    return {
      call,
      answer: { value: undefined },
      event: { object: referenceTo(object), type, reason, message },
    };
  }
  const request = requestOf(verb, args, target);
  if (request.method !== 'PUT') return { call, request };
  const changes = changesOf(state.informers.informers.get(kind)?.store.get(key), object);
  return { call: { ...call, changes, resourceVersion: object.metadata.resourceVersion }, request };
}

export function errorOfResponse({ code, body }: HttpResponse): CallError {
  const { reason = 'Unknown', message = `the server responded with ${code}` } = (body ?? {}) as Status;
  return { code, reason, message: message.slice(0, 1000) };
}

export type CallOutcome = Exclude<ClientEvent, { kind: 'reset' }> | 'lost';

export function answerOf({ verb }: ApiCall, outcome: CallOutcome): CallAnswer {
  if (outcome === 'lost' || outcome.kind !== 'answer')
    return outcome !== 'lost' && outcome.kind === 'timeout'
      ? {
          error: {
            code: 0,
            reason: 'Timeout',
            message: 'no response in time; the request may have succeeded',
          },
        }
      : { error: { code: 0, reason: 'ConnectionLost', message: 'no connection to kube-apiserver' } };
  const { code, body } = outcome.response;
  if (code === 404 && verb === 'get') return { value: null };
  if (code >= 300) return { error: errorOfResponse(outcome.response) };
  if (verb === 'delete') return { value: undefined };
  if (verb !== 'list') return { value: stripped(body as KubeObject) };
  // The items of a built-in list have no kind of their own.
  const { apiVersion, kind, items } = body as KubeObject & { readonly items: readonly KubeObject[] };
  const objects = items.map((item) => ({ ...item, apiVersion, kind: kind.replace(/List$/, '') }));
  return { value: select(objects, (outcome.purpose['filter'] as ListFilter | undefined) ?? {}) };
}

/** Without the subresource, kube-apiserver reports that the object itself is not found. */
export function withStatusHint(
  { kindsWithoutStatus = [] }: ControllerState,
  { verb, kind }: ApiCall,
  answer: CallAnswer,
): CallAnswer {
  const isNotFound = 'error' in answer && answer.error.code === 404;
  if (!isNotFound || verb !== 'updateStatus' || !kindsWithoutStatus.includes(kind)) return answer;
  const message = `${answer.error.message}; updateStatus needs "subresources: { status: {} }" in the CRD's version`;
  return { error: { ...answer.error, message } };
}

/** The call as it is shown once it has its answer. */
export function completed(call: ApiCall, answer: CallAnswer): ApiCall {
  if ('error' in answer) return { ...call, outcome: 'failed', error: answer.error };
  const { value } = answer;
  if (Array.isArray(value)) return { ...call, outcome: 'ok', count: value.length };
  if (!value) return { ...call, outcome: value === null ? 'missing' : 'ok' };
  const { namespace, name = '', resourceVersion } = (value as KubeObject).metadata;
  return { ...call, outcome: 'ok', key: objectKey(namespace, name), resourceVersion };
}
