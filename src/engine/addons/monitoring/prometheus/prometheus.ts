/** Prometheus as a program in a container: it finds targets, scrapes them, evaluates rules, and answers queries. */
import type { PartId } from '../../../../protocol/ids.ts';
import type { Context, Delivery, DynamicComponent, Part } from '../../../sim/part.ts';
import { handleInformers } from '../../../client-go/informer.ts';
import { handleWeb, type WebResult } from '../../../os/net/web-client.ts';
import { answerWeb, type IncomingWebRequest, incomingRequestOf } from '../../../os/net/web-server.ts';
import { PROGRAM_TIMERS, type ServerConfig as Place } from '../../../wires/program.ts';
import type { WebRequest, WebResponse } from '../../../wires/web.ts';
import type { Files } from './config/server-config.ts';
import { handleApiRequest } from './server/api.ts';
import { handleComponents } from './server/components.ts';
import { discover, discoverSoon, DISCOVERY_TIMER, SCRAPE_TIMER } from './server/scrape-manager.ts';
import { prometheusViewState } from './server/view-state.ts';
import { readFlags } from './server/flags.ts';
import {
  type Disk,
  applyRetention,
  onFiles,
  quit,
  reload,
  RELOAD_TIMER,
  RETENTION_TIMER,
  start,
} from './server/lifecycle.ts';
import { evaluate, onNotified, RULES_TIMER } from './server/rule-manager.ts';
import { onComponent, onScraped, scrape } from './server/scraping.ts';
import { nowMsOf } from '../../../os/slog.ts';
import type { PrometheusOptions, PrometheusState } from './server/types.ts';

const FORBIDDEN: WebResponse = { code: 403, headers: [], body: 'Lifecycle API is not enabled.' };
const DONE: WebResponse = { code: 200, headers: [], body: '' };

/** Requests to reload or to quit; others change nothing. */
function command(
  options: PrometheusOptions,
  state: PrometheusState,
  { method, path }: WebRequest,
  context: Context,
): { readonly state: PrometheusState; readonly response: WebResponse } | undefined {
  if (path !== '/-/reload' && path !== '/-/quit') return undefined;
  if (method !== 'POST' && method !== 'PUT')
    return { state, response: { code: 405, headers: [], body: 'Only POST or PUT requests allowed' } };
  if (!options.flags.hasLifecycle) return { state, response: FORBIDDEN };
  if (path === '/-/quit') return { state, response: { ...DONE, body: 'Requesting termination... Goodbye!' } };
  const next = reload(options, state, context);
  if (next.reloadError === '') return { state: next, response: DONE };
  return {
    state: next,
    response: { code: 500, headers: [], body: `failed to reload config: ${next.reloadError}\n` },
  };
}

function onRequest(
  options: PrometheusOptions,
  state: PrometheusState,
  asked: IncomingWebRequest,
  context: Context,
): PrometheusState {
  const { request } = asked;
  const done = command(options, state, request, context);
  const response = done?.response ?? handleApiRequest(state, request, nowMsOf(context));
  answerWeb(options.place, asked, response, context);
  const next = done?.state ?? state;
  return request.path === '/-/quit' && response.code === 200 ? quit(options, next, context) : next;
}

function onResult(
  options: PrometheusOptions,
  state: PrometheusState,
  result: WebResult,
  context: Context,
): PrometheusState {
  return result.id.startsWith(SCRAPE_TIMER)
    ? onScraped(state, result, context)
    : onNotified(options, state, result, context);
}

/** Undefined for a timer of somebody else. */
function onTimer(
  options: PrometheusOptions,
  state: PrometheusState,
  { name, data }: Extract<Delivery, { kind: 'timer' }>,
  context: Context,
): PrometheusState | undefined {
  if (name.startsWith(SCRAPE_TIMER)) return scrape(options, state, name.slice(SCRAPE_TIMER.length), context);
  if (name.startsWith(RULES_TIMER)) return evaluate(options, state, name.slice(RULES_TIMER.length), context);
  switch (name) {
    case DISCOVERY_TIMER:
      return discover(options, state, context);
    case RETENTION_TIMER:
      return applyRetention(options, state, context);
    case RELOAD_TIMER:
      return reload(options, state, context);
    case PROGRAM_TIMERS.changed:
      return onFiles(
        options,
        state,
        (JSON.parse(data as string) as { readonly files: Files }).files,
        context,
      );
    case PROGRAM_TIMERS.term:
      return quit(options, state, context);
    default:
      return undefined;
  }
}

function onWire(state: PrometheusState, delivery: Delivery, context: Context): PrometheusState {
  const { clients, event, mine } = handleComponents(state.components, delivery, context);
  let next = clients === state.components ? state : { ...state, components: clients };
  if (event !== null) next = onComponent(next, event, context);
  if (mine) return next;
  const { set, changes } = handleInformers(next.informers, delivery, context);
  if (set !== next.informers) next = { ...next, informers: set };
  return changes.length === 0 ? next : discoverSoon(next, context);
}

function handle(
  options: PrometheusOptions,
  state: PrometheusState,
  delivery: Delivery,
  context: Context,
): PrometheusState {
  if (state.phase === 'ended') return state;
  const { client, mine, result } = handleWeb(state.web, options.place, delivery, context);
  const next = client === state.web ? state : { ...state, web: client };
  if (result !== null) return onResult(options, next, result, context);
  if (mine) return next;
  const asked = incomingRequestOf(delivery);
  if (asked !== null) return onRequest(options, next, asked, context);
  const rung = delivery.kind === 'timer' ? onTimer(options, next, delivery, context) : undefined;
  return rung ?? onWire(next, delivery, context);
}

export function createPrometheusInContainer(
  { id, kind, config }: DynamicComponent,
  apiserver: PartId,
  components: PrometheusOptions['components'] = new Map(),
): Part<PrometheusState> {
  const place = config as Place;
  const options: PrometheusOptions = {
    id,
    kind,
    apiserver,
    components,
    place,
    flags: readFlags(place.argv, place.hostname),
  };
  return {
    id,
    kind,
    title: 'Prometheus',
    machine: place.machine,
    keeper: place.runtime,
    joinedTo: [...new Set([apiserver, ...components.values()])].map((peer) => ({ peer, wire: 'http' })),
    start: (disk, context) => start(options, disk as Disk | undefined, context),
    handle: (state, delivery, context) => handle(options, state, delivery, context),
    retire: (state, context) => quit(options, state, context),
    hasRetired: ({ phase }) => phase === 'ended',
    survive: ({ store }): Disk => ({ store }),
    viewState: (state) => prometheusViewState(options, state),
  };
}
