/** A list or an object on the page: asked for once, and then kept fresh by a watch. Models frontend lib/k8s/api/v2 (useKubeObjectList.ts, hooks.ts). */
import { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import { percentEncode } from '../../../../../base/go/url.ts';
import { isObject, keyOf, type KubeList, type KubeObject } from '../../../../../kube/json/value.ts';
import type { DashboardRefusal } from '../../../../../protocol/addons/dashboard.ts';
import type { Context } from '../../../../sim/part.ts';
import type { HttpStreamEvent } from '../../../../wires/http.ts';
import { listAt, objectAt, pathOf } from '../paths.ts';
import { sendPageRequest, closeViewConnections } from './connections.ts';
import { operationsFor, reviewOf, ruleFor } from './operations.ts';
import type { BrowserConfig, BrowserState, View } from './types.ts';

/** Where there is no watch, or nobody answers, the page asks again. */
export const RELOAD_TIMER = 'again';
const AGAIN_IN_US = 5_000_000;

/** Asks for what the view shows. */
export function load(config: BrowserConfig, state: BrowserState, context: Context): BrowserState {
  if (state.view === null) return state;
  context.cancel(RELOAD_TIMER);
  return sendPageRequest(
    config,
    state,
    { method: 'GET', uri: pathOf(state.view.place), purpose: { for: 'list' } },
    context,
  );
}

/** Leaves what was shown for a list or an object; a name that means nothing is no view. */
export function show(
  config: BrowserConfig,
  state: BrowserState,
  on: string,
  leaf: number,
  isList: boolean,
  context: Context,
): BrowserState {
  const { view } = state;
  if (view !== null && isList && view.on === on && view.place.name === '' && view.leaf !== leaf)
    return { ...state, view: { ...view, leaf } };
  const place = isList ? listAt(on) : objectAt(on);
  if (place === undefined) return { ...state, outcome: { click: on, refusal: unknown(on) } };
  const access = isList
    ? []
    : operationsFor(place.resource).map((deed) => ({
        deed,
        isAllowed: null,
        missing: ruleFor(deed, place.resource),
      }));
  const next: View = {
    on,
    place,
    apiVersion: '',
    kind: '',
    objects: null,
    isWatched: false,
    refusal: null,
    leaf,
    access,
    output: null,
  };
  const left = closeViewConnections(config, state, context);
  const fresh = { ...left, view: next, viewNumber: state.viewNumber + 1, outcome: null };
  return access.reduce(
    (now, { deed }) => sendPageRequest(config, now, reviewOf(deed, place), context),
    load(config, fresh, context),
  );
}

const unknown = (on: string): DashboardRefusal => ({
  code: 404,
  message: `"${on}" names nothing that the page can show`,
  missing: null,
  namespace: '',
});

const NO_LIST: DashboardRefusal = {
  code: 200,
  message: 'the answer is neither a list nor an object',
  missing: null,
  namespace: '',
};

/** What was asked for has come: from here on the watch goes on. */
export function onList(
  config: BrowserConfig,
  state: BrowserState,
  data: unknown,
  context: Context,
): BrowserState {
  const { view } = state;
  if (view === null) return state;
  const isOne = view.place.name !== '';
  if (!isObject(data) || typeof data['kind'] !== 'string' || (!isOne && !Array.isArray(data['items'])))
    return refuseView(state, NO_LIST, context);
  const list = data as unknown as KubeList;
  const kind = isOne ? list.kind : list.kind.replace(/List$/, '');
  const { apiVersion } = list;
  const items = isOne ? [data as unknown as KubeObject] : list.items;
  const objects = SortedMap.from(items.map((item) => [keyOf(item), item] as const));
  const shown = { ...state, view: { ...view, apiVersion, kind, objects, refusal: null, isWatched: true } };
  const version = list.metadata.resourceVersion ?? '';
  const selector = isOne ? `&fieldSelector=${percentEncode(`metadata.name=${view.place.name}`)}` : '';
  const uri = `${pathOf({ ...view.place, name: '' })}?watch=1${selector}&resourceVersion=${version}`;
  return sendPageRequest(config, shown, { method: 'GET', uri, purpose: { for: 'watch' } }, context);
}

/** A change, as the watch tells it. */
export function onChange(state: BrowserState, { type, object }: HttpStreamEvent): BrowserState {
  const { view } = state;
  if (view === null || view.objects === null || type === 'BOOKMARK' || type === 'ERROR' || type === 'CHUNK')
    return state;
  const item = object as KubeObject;
  const objects =
    type === 'DELETED' ? view.objects.without(keyOf(item)) : view.objects.with(keyOf(item), item);
  return { ...state, view: { ...view, objects } };
}

/** The watch is over, or there is none: what is shown stays, and is asked for again. */
export function loseWatch(state: BrowserState, context: Context): BrowserState {
  if (state.view === null) return state;
  context.timer({ name: RELOAD_TIMER, afterInUs: AGAIN_IN_US, periodic: true, background: true });
  return { ...state, view: { ...state.view, isWatched: false } };
}

/** The list could not be had. What an account may not see is not asked for again by itself. */
export function refuseView(state: BrowserState, refusal: DashboardRefusal, context: Context): BrowserState {
  if (state.view === null) return state;
  const next = { ...state, view: { ...state.view, refusal, isWatched: false } };
  return refusal.code === 0 || refusal.code >= 500 ? loseWatch(next, context) : next;
}
