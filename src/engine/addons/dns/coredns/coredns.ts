/** CoreDNS: answers for the names of the cluster and hands all others on. */
import { formatDurationUs } from '../../../../base/go/duration.ts';
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Context, Delivery, Part } from '../../../sim/part.ts';
import { allSynced, createInformers, handleInformers, startInformers } from '../../../client-go/informer.ts';
import type { HttpMessage, HttpResponse } from '../../../wires/http.ts';
import type { CorednsConfig } from './config.ts';
import { readCorefile } from './corefile/corefile.ts';
import { corednsViewState } from './view-state.ts';
import { pageFor, startupTimeoutOf } from './http-endpoints.ts';
import {
  onUpstreamTimeout,
  LOOP_TIMER,
  probeForLoops,
  handleUpstreamReply,
  handleQuery,
  UPSTREAM_TIMER,
} from './queries.ts';
import {
  startupLogLines,
  noteCorefile,
  reload,
  RELOAD_TIMER,
  reloadInterval,
  sourceOf,
} from './reloading.ts';
import { createServer } from './server.ts';
import type { CorednsOptions, CorednsState } from './state.ts';
import { informersOf, withChange } from './watching.ts';

const VERSION = 'CoreDNS-1.14.2';
const AGENT = 'CoreDNS/1.14.2 git_commit: (linux/amd64/go1.26.8)';
const STARTUP_TIMER = 'startup';
const WAITING_TIMER = 'waiting';
const LAMEDUCK_TIMER = 'lameduck';
const WAITING_IN_US = 500_000;

const NOTHING: CorednsConfig = { sites: [], health: null, ready: null, reload: null };

function start(options: CorednsOptions, context: Context): CorednsState {
  const { apiserver, credential, corefile, ips } = options;
  const read = readCorefile(sourceOf(options, corefile));
  const config = 'error' in read ? NOTHING : read;
  const client = {
    name: 'informers',
    channel: 0,
    apiserver,
    userAgent: AGENT,
    credential,
    qps: 0,
    burst: 0,
  };
  const informers = createInformers(client, informersOf(config));
  const state: CorednsState = {
    phase: 'starting',
    failure: '',
    informers,
    server: createServer(config, ips),
    corefile,
    readCorefile: corefile,
    startedAtUs: context.nowUs,
    reloadInUs: 0,
    waiting: SortedMap.empty(),
    nextId: 1,
    answered: [],
  };
  if ('error' in read) {
    options.outside.print(read.error, context);
    options.outside.fail(context);
    return { ...state, phase: 'ended', failure: read.error };
  }
  const watching = { ...state, informers: startInformers(informers, context) };
  if (allSynced(informers)) return serve(options, watching, context);
  context.timer({ name: STARTUP_TIMER, afterInUs: startupTimeoutOf(config) });
  context.timer({ name: WAITING_TIMER, afterInUs: WAITING_IN_US });
  return watching;
}

/** Opens its ports, with the lists or without them. */
function serve(options: CorednsOptions, state: CorednsState, context: Context): CorednsState {
  context.cancel(STARTUP_TIMER);
  context.cancel(WAITING_TIMER);
  const { config } = state.server;
  const serving: CorednsState = {
    ...state,
    phase: 'serving',
    startedAtUs: context.nowUs,
    reloadInUs: reloadInterval(config, context),
  };
  options.outside.print(`${startupLogLines(options, serving)}\n${VERSION}\nlinux/amd64, go1.26.8, `, context);
  return probeForLoops(options, serving, context);
}

function onInformers(
  options: CorednsOptions,
  state: CorednsState,
  delivery: Delivery,
  context: Context,
): CorednsState {
  const step = handleInformers(state.informers, delivery, context);
  if (step.set === state.informers && step.changes.length === 0) return state;
  const atInSeconds = context.epochSeconds + Math.floor(context.nowUs / 1_000_000);
  let { cluster } = state.server;
  for (const change of step.changes) cluster = withChange(cluster, change, atInSeconds);
  const hasSynced = allSynced(step.set);
  const next = { ...state, informers: step.set, server: { ...state.server, cluster, hasSynced } };
  return hasSynced && state.phase === 'starting' ? serve(options, next, context) : next;
}

/** Answers probes and scrapes: each page has a port of its own, so that its path tells which is meant. */
function answersPage(state: CorednsState, delivery: Delivery, context: Context): boolean {
  if (delivery.kind !== 'message' || delivery.wire !== 'http') return false;
  const request = delivery.body as HttpMessage;
  if (request.kind !== 'request') return false;
  const page = pageFor(state.server, state.phase === 'lameduck', request.path);
  const body: HttpResponse = {
    kind: 'response',
    id: request.id,
    code: page.status,
    contentType: page.contentType,
    warnings: [],
    body: page.body,
  };
  context.send({
    to: delivery.from,
    wire: 'http',
    verb: String(page.status),
    label: request.path,
    body,
    role: 'answer',
    exchange: delivery.exchange,
  });
  return true;
}

/** Undefined for a timer of somebody else. */
function onTimer(
  options: CorednsOptions,
  state: CorednsState,
  { name, data }: Extract<Delivery, { kind: 'timer' }>,
  context: Context,
): CorednsState | undefined {
  if (name.startsWith(UPSTREAM_TIMER)) return onUpstreamTimeout(options, state, data, context);
  switch (name) {
    case STARTUP_TIMER:
      options.outside.print(
        '[WARNING] plugin/kubernetes: starting server with unsynced Kubernetes API',
        context,
      );
      return serve(options, state, context);
    case WAITING_TIMER:
      options.outside.print(
        '[INFO] plugin/kubernetes: waiting for Kubernetes API before starting server',
        context,
      );
      context.timer({ name, afterInUs: WAITING_IN_US });
      return state;
    case RELOAD_TIMER:
      return reload(options, state, context);
    case LOOP_TIMER:
      return { ...state, server: { ...state.server, loops: SortedMap.empty() } };
    case LAMEDUCK_TIMER:
      return { ...state, phase: 'ended' };
    default:
      return undefined;
  }
}

function handle(
  options: CorednsOptions,
  state: CorednsState,
  delivery: Delivery,
  context: Context,
): CorednsState {
  if (state.phase === 'ended') return state;
  const incoming = options.outside.receive(delivery);
  if (incoming?.kind === 'corefile') return noteCorefile(state, incoming.text, context);
  if (incoming?.kind === 'reply') return handleUpstreamReply(options, state, incoming.message, context);
  // Before it serves nobody listens at its ports.
  if (incoming?.kind === 'request')
    return state.phase === 'starting' ? state : handleQuery(options, state, incoming, context);
  if (answersPage(state, delivery, context)) return state;
  const rung = delivery.kind === 'timer' ? onTimer(options, state, delivery, context) : undefined;
  return rung ?? onInformers(options, state, delivery, context);
}

/** SIGTERM: it goes on answering for as long as `lameduck` says. */
function retire(options: CorednsOptions, state: CorednsState, context: Context): CorednsState {
  const lameduckInUs = state.server.config.health?.lameduckInUs ?? 0;
  options.outside.print('[INFO] SIGTERM: Shutting down servers then terminating', context);
  if (state.phase === 'ended' || lameduckInUs === 0) return { ...state, phase: 'ended' };
  options.outside.print(
    `[INFO] plugin/health: Going into lameduck mode for ${formatDurationUs(lameduckInUs)}`,
    context,
  );
  context.timer({ name: LAMEDUCK_TIMER, afterInUs: lameduckInUs });
  return { ...state, phase: 'lameduck' };
}

export function createCoredns(options: CorednsOptions): Part<CorednsState> {
  const { id, kind, machine, keeper } = options;
  return {
    id,
    kind,
    title: 'CoreDNS',
    machine,
    ...(keeper === undefined ? {} : { keeper }),
    start: (_disk, context) => start(options, context),
    handle: (state, delivery, context) => handle(options, state, delivery, context),
    retire: (state, context) => retire(options, state, context),
    hasRetired: ({ phase }) => phase === 'ended',
    survive: () => undefined,
    viewState: (state) => corednsViewState(options, state),
  };
}
