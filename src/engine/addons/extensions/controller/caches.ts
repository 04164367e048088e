/** Finds the watched kinds through discovery, runs their informers, and maps their changes to keys. */
import {
  customKindsWithoutStatus,
  customResourcesInDiscovery,
  WHOLE_DISCOVERY,
} from '../../../../kube/api/discovery.ts';
import { controllerOf } from '../../../../kube/api/owner-references.ts';
import { objectKey } from '../../../../kube/json/value.ts';
import { apiPathOf } from '../../../../kube/kinds/kinds.ts';
import { watchedKinds } from '../../../../protocol/addons/controller-exports.ts';
import { type CallError, REQUEST_TIMEOUT_IN_US } from '../../../../protocol/addons/extension-controller.ts';
import { request } from '../../../client-go/client.ts';
import { addInformer, type Change } from '../../../client-go/informer.ts';
import type { Context, Delivery } from '../../../sim/part.ts';
import type { HttpMessage } from '../../../wires/http.ts';
import { type CallOutcome, errorOfResponse, noKindMatch, resourceOfKind } from './calls.ts';
import { print } from './report.ts';
import type { ControllerState, Program } from './types.ts';

export const DISCOVERY = 'discovery';
const DISCOVERY_RETRY_IN_US = 1_000_000;

export const isSynced = ({ program, informers }: ControllerState): boolean =>
  program !== null && watchedKinds(program).every((kind) => informers.informers.get(kind)?.synced);

export function discover(state: ControllerState, context: Context): ControllerState {
  if ([...state.client.pending.values()].some(({ spec }) => spec.purpose.for === DISCOVERY)) return state;
  const client = request(state.client, context, {
    method: 'GET',
    path: '/apis',
    accept: WHOLE_DISCOVERY,
    purpose: { for: DISCOVERY },
    timeoutInUs: REQUEST_TIMEOUT_IN_US,
  });
  return { ...state, client };
}

/** Logs an error only when it is new. */
function withCacheError(
  state: ControllerState,
  kind: string,
  error: CallError,
  context: Context,
): ControllerState {
  if (state.cacheErrors.get(kind)?.message === error.message) return state;
  const advice = error.reason === 'NoKindMatch' ? '; waiting for its CustomResourceDefinition' : '';
  const next = { ...state, cacheErrors: state.cacheErrors.with(kind, error) };
  return print(next, `Failed to watch ${kind}: ${error.message}${advice}`, context);
}

export function onDiscovery(
  before: ControllerState,
  outcome: CallOutcome,
  context: Context,
): ControllerState {
  const response = outcome !== 'lost' && outcome.kind === 'answer' ? outcome.response : undefined;
  const isOk = response?.code === 200;
  let state = isOk
    ? {
        ...before,
        customResources: customResourcesInDiscovery(response.body),
        kindsWithoutStatus: customKindsWithoutStatus(response.body),
      }
    : before;
  const kinds = watchedKinds(state.program as Program);
  for (const name of kinds) {
    if (!isOk || state.informers.informers.has(name)) continue;
    const resource = resourceOfKind(state, name);
    if (resource === undefined) state = withCacheError(state, name, noKindMatch(name), context);
    else {
      context.comeForward();
      state = {
        ...state,
        informers: addInformer(state.informers, { name, path: apiPathOf(resource) }, context),
      };
    }
  }
  if (state.informers.informers.size < kinds.length)
    context.timer({ name: DISCOVERY, afterInUs: DISCOVERY_RETRY_IN_US, periodic: true, background: true });
  return state;
}

/** An informer retries silently, so its responses are read here before it gets them. */
export function checkWatchResponse(
  state: ControllerState,
  delivery: Delivery,
  context: Context,
): ControllerState {
  const message = delivery.kind === 'message' ? (delivery.body as HttpMessage) : undefined;
  if (message?.kind !== 'response') return state;
  const kind = [...state.informers.informers.values()].find(({ stream }) => stream === message.id)?.config
    .name;
  if (kind === undefined) return state;
  if (message.code >= 300) return withCacheError(state, kind, errorOfResponse(message), context);
  return { ...state, cacheErrors: state.cacheErrors.without(kind) };
}

/** The object's own key if its kind is reconciled, and its owner's if it is owned. Models For and Owns in controller-runtime. */
export function keysOf(
  state: ControllerState,
  change: Exclude<Change, { type: 'synced' }>,
): ReadonlySet<string> {
  const { reconciles, owns } = state.program as Program;
  const keys = new Set(change.informer === reconciles ? [change.key] : []);
  if (!owns.includes(change.informer)) return keys;
  const isNamespaced = resourceOfKind(state, reconciles)?.namespaced ?? true;
  for (const object of change.type === 'update' ? [change.old, change.object] : [change.object]) {
    const owner = controllerOf(object);
    if (owner?.kind === reconciles)
      keys.add(objectKey(isNamespaced ? object.metadata.namespace : '', owner.name));
  }
  return keys;
}
