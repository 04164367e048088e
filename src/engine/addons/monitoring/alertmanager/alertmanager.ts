/** Alertmanager as a program in a container: it gathers alerts into groups and tells receivers, as its routes say. */
import { ownValue } from '../../../../base/lookup.ts';
import { scanFlags } from '../../../../base/getopt.ts';
import { SmallMap } from '../../../../base/collections/small-map.ts';
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Context, Delivery, DynamicComponent, Part } from '../../../sim/part.ts';
import { printSlogLine } from '../../../os/slog.ts';
import { handleWeb, NO_CALLS } from '../../../os/net/web-client.ts';
import { answerWeb, incomingRequestOf, listenWeb, unlistenWeb } from '../../../os/net/web-server.ts';
import { PROGRAM_TIMERS, type ServerConfig as Place } from '../../../wires/program.ts';
import { type AlertmanagerConfig, readConfig } from './config/config.ts';
import { handleApiRequest } from './server/api.ts';
import { alertmanagerViewState } from './server/view-state.ts';
import {
  onWebhookResponse,
  redispatch,
  retryNotification,
  RETRY_TIMER,
  flushGroup,
  FLUSH_TIMER,
} from './server/dispatcher.ts';
import type { AlertmanagerOptions, AlertmanagerState, Disk } from './server/types.ts';

const NO_CONFIG: AlertmanagerConfig = {
  resolveTimeoutInMs: 300_000,
  route: {
    key: '{}',
    receiver: '',
    matchers: [],
    groupBy: new Set(),
    groupWaitInMs: 30_000,
    groupIntervalInMs: 300_000,
    repeatIntervalInMs: 14_400_000,
    goesOn: false,
    routes: [],
  },
  receivers: new Map(),
  inhibitRules: [],
};

function load(
  { place, configFile }: AlertmanagerOptions,
  state: AlertmanagerState,
  context: Context,
): AlertmanagerState {
  const text = ownValue(state.files, configFile);
  const read =
    text === undefined ? { error: `open ${configFile}: no such file or directory` } : readConfig(text);
  const file = { component: 'configuration', file: configFile };
  if ('error' in read) {
    const pairs = { ...file, err: read.error };
    printSlogLine(place, 'ERROR', 'coordinator.go:118', 'Loading configuration file failed', pairs, context);
    return { ...state, reloadError: read.error };
  }
  printSlogLine(
    place,
    'INFO',
    'coordinator.go:126',
    'Completed loading of configuration file',
    file,
    context,
  );
  return { ...state, config: read.config, reloadError: '' };
}

function start(options: AlertmanagerOptions, disk: Disk | undefined, context: Context): AlertmanagerState {
  const { place, port } = options;
  const empty: AlertmanagerState = {
    phase: 'serving',
    failure: '',
    epochMs: context.epochSeconds * 1000,
    files: place.files,
    config: NO_CONFIG,
    reloadError: '',
    alerts: SortedMap.empty(),
    groups: SortedMap.empty(),
    silences: disk?.silences ?? SortedMap.empty(),
    told: disk?.told ?? SortedMap.empty(),
    sendings: SmallMap.empty(),
    web: NO_CALLS,
    messages: { sent: 0, failed: 0 },
  };
  const state = load(options, empty, context);
  if (state.reloadError !== '') {
    context.exit(1);
    return { ...state, phase: 'ended', failure: state.reloadError };
  }
  listenWeb(place, port, context);
  return state;
}

function quit({ place }: AlertmanagerOptions, state: AlertmanagerState, context: Context): AlertmanagerState {
  if (state.phase === 'ended') return state;
  printSlogLine(place, 'INFO', 'main.go:201', 'Received shutdown signal, exiting gracefully...', {}, context);
  unlistenWeb(place, context);
  context.exit(0);
  return { ...state, phase: 'ended' };
}

function onTimer(
  options: AlertmanagerOptions,
  state: AlertmanagerState,
  { name, data }: Extract<Delivery, { kind: 'timer' }>,
  context: Context,
): AlertmanagerState {
  if (name.startsWith(FLUSH_TIMER))
    return flushGroup(options, state, name.slice(FLUSH_TIMER.length), context);
  if (name.startsWith(RETRY_TIMER))
    return retryNotification(options, state, name.slice(RETRY_TIMER.length), context);
  if (name === PROGRAM_TIMERS.term) return quit(options, state, context);
  if (name !== PROGRAM_TIMERS.changed) return state;
  return { ...state, files: (JSON.parse(data as string) as Pick<Place, 'files'>).files };
}

function handle(
  options: AlertmanagerOptions,
  before: AlertmanagerState,
  delivery: Delivery,
  context: Context,
): AlertmanagerState {
  if (before.phase === 'ended') return before;
  const { client, mine, result } = handleWeb(before.web, options.place, delivery, context);
  const state = client === before.web ? before : { ...before, web: client };
  if (result !== null) return onWebhookResponse(options, state, result, context);
  if (mine) return state;
  if (delivery.kind === 'timer') return onTimer(options, state, delivery, context);
  const asked = incomingRequestOf(delivery);
  if (asked === null) return state;
  if (asked.request.path === '/-/reload' && asked.request.method === 'POST') {
    const loaded = load(options, state, context);
    const error = loaded.reloadError;
    const body = error === '' ? '' : `failed to reload config: ${error}\n`;
    answerWeb(options.place, asked, { code: error === '' ? 200 : 500, headers: [], body }, context);
    return error === '' ? redispatch(loaded, context) : loaded;
  }
  const { state: next, response } = handleApiRequest(state, asked.request, context);
  answerWeb(options.place, asked, response, context);
  return next;
}

function optionsOf({ id, kind, config }: DynamicComponent): AlertmanagerOptions {
  const place = config as Place;
  const flags = new Map(scanFlags(place.argv));
  const flag = (name: string) => flags.get(name) ?? '';
  const port = Number(/:(\d+)$/.exec(flag('web.listen-address'))?.[1] ?? 9093);
  return {
    id,
    kind,
    place,
    port,
    configFile: flag('config.file') || '/etc/alertmanager/alertmanager.yml',
    externalUrl: (flag('web.external-url') || `http://${place.hostname}:${port}`).replace(/\/$/, ''),
  };
}

export function createAlertmanagerInContainer(dynamicComponent: DynamicComponent): Part<AlertmanagerState> {
  const options = optionsOf(dynamicComponent);
  const { id, kind, place } = options;
  return {
    id,
    kind,
    title: 'Alertmanager',
    machine: place.machine,
    keeper: place.runtime,
    start: (disk, context) => start(options, disk as Disk | undefined, context),
    handle: (state, delivery, context) => handle(options, state, delivery, context),
    retire: (state, context) => quit(options, state, context),
    hasRetired: ({ phase }) => phase === 'ended',
    survive: ({ silences, told }): Disk => ({ silences, told }),
    viewState: (state, nowUs) => alertmanagerViewState(options, state, state.epochMs + nowUs / 1000),
  };
}
