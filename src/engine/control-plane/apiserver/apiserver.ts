/**
 * kube-apiserver: the request pipeline and the watch caches as a part. It keeps nothing: what it knows it has from etcd, and a new process
 * begins by filling its caches again.
 */
import { dropQueued } from './seats.ts';
import { SmallMap } from '../../../base/collections/small-map.ts';
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { Context, Delivery, Part } from '../../sim/part.ts';
import type { EtcdRequest, EtcdResponse } from '../../wires/etcd.ts';
import type { HttpMessage, HttpRequest } from '../../wires/http.ts';
import { type ComponentLaunch, SERVING_CERTIFICATE_TIMER } from '../../wires/machine.ts';
import type { SocketEvent } from '../../wires/syscall.ts';
import { isAggregatedRequest, onAggregatedServerGone } from './aggregation.ts';
import { requestChart } from './apiserver.chart.ts';
import {
  DISCOVERY_CHECK_TIMER,
  onDiscoveryCheckResult,
  onDiscoveryCheckTimer,
  reconcileApiServices,
} from './availability.ts';
import { FILL_TIMER, fillAllCaches, knowsRoles, onFeed, startCaches } from './caches.ts';
import {
  armCompactor,
  beginCompaction,
  COMPACT_TIMER,
  NO_COMPACTION,
  onCompactionResponse,
} from './compactor.ts';
import { onComponentHealth } from './component-statuses.ts';
import { onEtcdReset, onRefused, reconnect } from './etcd-connections.ts';
import { CLEANUP_TIMER, cleanUpDefinitions, reconcileDefinitions } from './custom-resources/controllers.ts';
import { DEFINITIONS } from './custom-resources/definitions.ts';
import { onCollectionItemReviewed } from './delete-collection.ts';
import { endpointOf } from './etcd-client.ts';
import { NO_LEASE } from './event-lease.ts';
import { apiserverViewState } from './view-state.ts';
import { onClientFrame, onKubeletMessage, onKubeletGone } from './kubelet-proxy.ts';
import { abandonWrite, onAbandonedResponse } from './abandoned-writes.ts';
import { onEtcdResponse } from './etcd-responses.ts';
import { removeInFlight } from './in-flight.ts';
import { failProxy, onProxySocket } from './pod-proxy.ts';
import { recoverFromPanic } from './panic.ts';
import { advance, executePlan, releaseSeat, receive } from './requests.ts';
import { DEFAULT_LEVELS } from './priority-levels.ts';
import { NO_TRACED_DATA, tracedDataOf } from './replaced-data.ts';
import { NO_TOTALS } from './request-totals.ts';
import { recreateKubernetesService, KUBERNETES_SERVICE_TIMER } from './kubernetes-service.ts';
import { CERTIFICATE_EXPIRY_TIMER, failHandshake, reloadCertificate, startServing } from './serving.ts';
import {
  effectiveConfig,
  HEALTH_TIMER,
  isHealthy,
  isRefusedByLearner,
  noteEtcdHeard,
  onHealthTimer,
  stackedServerOf,
} from './stacked.ts';
import { sweep } from './time-outs.ts';
import {
  type ApiserverConfig,
  type Draft,
  draftOf,
  type Env,
  type InFlightRequest,
  type State,
  WEBHOOK_TIMER,
  type WebhookCall,
} from './types.ts';
import { dropWatches, sendBookmarks, timeOutWatch } from './watches.ts';
import { onWebhookEvent, type WebhookEvent } from './webhooks/dispatch.ts';

export type { ApiserverConfig } from './types.ts';

const BOOKMARKS_IN_US = 60_000_000;

/** Creates the part. Nothing that affects its behaviour survives a restart. */
export function createApiserver(config: ApiserverConfig): Part<State> {
  return {
    id: config.id,
    kind: 'kube-apiserver',
    title: 'kube-apiserver',
    machine: config.machine,
    charts: [requestChart.picture],
    start: (disk, context, launch) =>
      start(config, context, launch as ComponentLaunch | undefined, disk as State['traced'] | undefined),
    handle: (state, delivery, context) => {
      const draft = draftOf(state);
      handle({ config: effectiveConfig(config, state), context, draft }, delivery);
      return draft;
    },
    survive: tracedDataOf,
    isHealthy,
    viewState: (state, nowUs) => apiserverViewState(effectiveConfig(config, state), state, nowUs),
  };
}

function start(
  config: ApiserverConfig,
  context: Context,
  launch?: ComponentLaunch,
  traced = NO_TRACED_DATA,
): State {
  const draft: Draft = {
    stacked: stackedServerOf(config, launch),
    startedAtUs: context.nowUs,
    serving: startServing(launch, context),
    ready: false,
    endpoint: 0,
    refusals: 0,
    rests: [],
    reconnecting: false,
    lastHeardUs: context.nowUs,
    // Answers to an earlier process may still be under way: numbers must not meet.
    nextId: context.random.between(1, 1_000_000) * 1000,
    flights: [],
    abandoned: [],
    caches: SmallMap.empty(),
    feeds: new Map(),
    seats: SmallMap.from(DEFAULT_LEVELS.map((level) => [level, 0] as const)),
    queued: SmallMap.empty(),
    early: [],
    sweeping: false,
    nextWatcher: 0,
    eventLease: NO_LEASE,
    totals: NO_TOTALS,
    denied: [],
    discoveryChecks: SortedMap.empty(),
    compaction: NO_COMPACTION,
    traced,
  };
  const env: Env = { config: effectiveConfig(config, draft), context, draft };
  startCaches(env);
  context.timer({ name: 'bookmarks', afterInUs: BOOKMARKS_IN_US, periodic: true, background: true });
  armCompactor(env);
  return draft;
}

function handle(env: Env, delivery: Delivery): void {
  switch (delivery.kind) {
    case 'message':
      if (delivery.wire === 'syscall') return onProxySocket(env, delivery.from, delivery.body as SocketEvent);
      return delivery.wire === 'etcd'
        ? onEtcd(env, delivery.body as EtcdResponse, delivery.from)
        : onHttp(env, delivery);
    case 'timer':
      return onTimer(env, delivery.name, delivery.data);
    case 'refused':
      // A connection to a Pod whose node is off runs into the dial timeout.
      if (delivery.wire === 'syscall') return undefined;
      return delivery.wire === 'etcd'
        ? onRefused(env, delivery.to, delivery.body as EtcdRequest)
        : onKubeletRefused(env, delivery.body as HttpMessage);
    case 'reset':
      return delivery.wire === 'etcd'
        ? onEtcdReset(env, delivery.peer, delivery.silent)
        : onPeerReset(env, delivery.peer, delivery.silent);
    default:
      return undefined;
  }
}

function onRequest(env: Env, delivery: Extract<Delivery, { kind: 'message' }>, request: HttpRequest): void {
  try {
    if (!failHandshake(env, delivery, request)) receive(env, delivery, request);
  } catch (error) {
    recoverFromPanic(env, { client: delivery.from, exchange: delivery.exchange, request }, error);
  }
}

/** Continues a request that has waited. If that throws, the request fails and gives up its seat. */
function continueRequest(env: Env, flight: InFlightRequest, work: () => void): void {
  try {
    work();
  } catch (error) {
    recoverFromPanic(env, flight.call, error);
    removeInFlight(env, flight);
    releaseSeat(env, flight.call);
  }
}

/** Ends the first such webhook call. False if there is none. */
function endWebhookCall(env: Env, isMeant: (sent: WebhookCall) => boolean, event: WebhookEvent): boolean {
  for (const flight of env.draft.flights) {
    const sent = flight.call.plan.kind === 'webhooks' && flight.call.plan.pending.find(isMeant);
    if (!sent) continue;
    const proceed = () => {
      const call = onWebhookEvent(env, flight, sent, event);
      if (call === undefined) return;
      if (call.info.verb === 'deletecollection') onCollectionItemReviewed(env, call);
      else advance(env, call);
      if (!env.draft.flights.some((other) => other.call.exchange === call.exchange)) releaseSeat(env, call);
    };
    env.context.withCause(event === 'reset' ? flight.call.exchange : 0, () =>
      continueRequest(env, flight, proceed),
    );
    return true;
  }
  return false;
}

function onHttp(env: Env, delivery: Extract<Delivery, { kind: 'message' }>): void {
  const message = delivery.body as HttpMessage;
  if (message.kind === 'request') return onRequest(env, delivery, message);
  if (message.kind === 'frame') return onClientFrame(env, delivery.from, message);
  if (message.kind === 'cancel') return onCancel(env, delivery.from, message.id);
  const flight = env.draft.flights.find((f) => f.id === message.id && f.waitsFor === 'kubelet');
  if (flight?.call.plan.kind === 'components') onComponentHealth(env, flight, message);
  else if (flight !== undefined) continueRequest(env, flight, () => onKubeletMessage(env, flight, message));
  else if (!endWebhookCall(env, ({ id }) => id === message.id, message))
    onDiscoveryCheckResult(env, message.id, message);
}

function onCancel(env: Env, client: string, id: number): void {
  env.draft.early = env.draft.early.filter((call) => call.client !== client || call.request.id !== id);
  dropWatches(env.draft, env.context, (watcher) => watcher.client === client && watcher.requestId === id);
  for (const flight of env.draft.flights) {
    if (flight.call.client !== client || flight.call.request.id !== id) continue;
    removeInFlight(env, flight);
    if (flight.waitsFor === 'kubelet') {
      env.context.send({
        to: flight.kubelet,
        wire: 'http',
        verb: 'CANCEL',
        label: flight.call.info.path,
        body: { kind: 'cancel', id: flight.id },
        role: 'event',
      });
    }
    releaseSeat(env, flight.call);
  }
}

function onEtcd(env: Env, answer: EtcdResponse, from: string): void {
  const { draft } = env;
  if (isRefusedByLearner(draft, answer)) return onRefused(env, from, answer);
  if (from === endpointOf(draft, env.config)) {
    noteEtcdHeard(env);
    draft.refusals = 0;
    draft.lastHeardUs = env.context.nowUs;
    if (draft.rests[draft.endpoint] !== undefined) draft.rests = draft.rests.with(draft.endpoint, undefined);
  }
  const prefix = draft.feeds.get(answer.id);
  if (prefix !== undefined) {
    if (onFeed(env, prefix, answer)) resume(env, prefix);
    if (prefix === DEFINITIONS) reconcileDefinitions(env, answer);
    else reconcileApiServices(env, prefix, answer);
    return;
  }
  if (answer.id === draft.compaction.asked) return onCompactionResponse(env, answer);
  const flight = draft.flights.find((f) => f.id === answer.id && f.waitsFor === 'etcd');
  if (flight !== undefined) continueRequest(env, flight, () => onEtcdResponse(env, flight, answer, from));
  else onAbandonedResponse(env, answer);
}

/** Requests that waited for a cache to fill. */
function resume(env: Env, prefix: string): void {
  if (knowsRoles(env.draft)) {
    const { early } = env.draft;
    env.draft.early = [];
    for (const call of early) env.context.withCause(call.exchange, () => advance(env, call));
  }
  for (const flight of env.draft.flights) {
    if (flight.waitsFor !== 'cache' || flight.cache !== prefix) continue;
    removeInFlight(env, flight);
    continueRequest(env, flight, () => {
      env.context.withCause(flight.call.exchange, () => executePlan(env, flight.call, 0, flight.call.state));
      // Not asked of etcd: it was answered, and its seat is free.
      if (!env.draft.flights.some((other) => other.call.exchange === flight.call.exchange))
        releaseSeat(env, flight.call);
    });
  }
}

/** Who was asked is not there, or went away. */
function onGone(env: Env, flight: InFlightRequest, isSilent = false): void {
  if (flight.call.plan.kind === 'components') onComponentHealth(env, flight, undefined);
  else if (flight.waitsFor === 'pod') failProxy(env, flight, 'i/o timeout');
  else if (isAggregatedRequest(flight)) onAggregatedServerGone(env, flight);
  else onKubeletGone(env, flight, isSilent);
}

function onKubeletRefused(env: Env, message: HttpMessage): void {
  const flight = env.draft.flights.find((f) => f.id === message.id && f.waitsFor === 'kubelet');
  if (flight !== undefined) onGone(env, flight);
  else if (!endWebhookCall(env, ({ id }) => id === message.id, 'refused'))
    onDiscoveryCheckResult(env, message.id, 'refused');
}

/** A client or kubelet ended: its watches and requests end with it, and the logs that came from it. */
function onPeerReset(env: Env, peer: string, isSilent: boolean): void {
  dropWatches(env.draft, env.context, (watcher) => watcher.client === peer);
  for (const flight of env.draft.flights) {
    if (flight.kubelet === peer)
      env.context.withCause(flight.call.exchange, () => onGone(env, flight, isSilent));
    else if (flight.call.client === peer) {
      abandonWrite(env, flight);
      removeInFlight(env, flight);
      releaseSeat(env, flight.call);
    }
  }
  while (endWebhookCall(env, ({ note }) => note.server === peer, 'reset'));
  dropQueued(env.draft, peer);
  env.draft.early = env.draft.early.filter((call) => call.client !== peer);
}

function onTimer(env: Env, name: string, data: unknown): void {
  const { draft, context } = env;
  if (name === 'sweep') sweep(env);
  else if (name === 'etcd-reconnect') {
    draft.reconnecting = false;
    draft.refusals = 0;
    reconnect(env);
  } else if (name === 'bookmarks') {
    sendBookmarks(draft, context);
    context.timer({ name: 'bookmarks', afterInUs: BOOKMARKS_IN_US, periodic: true, background: true });
  } else if (name === COMPACT_TIMER) beginCompaction(env);
  else if (name === CERTIFICATE_EXPIRY_TIMER) draft.serving &&= { ...draft.serving, hasExpired: true };
  else if (name === SERVING_CERTIFICATE_TIMER) reloadCertificate(env, data as string);
  else if (name === HEALTH_TIMER) onHealthTimer(env);
  else if (name === FILL_TIMER) fillAllCaches(env);
  else if (name === CLEANUP_TIMER) cleanUpDefinitions(env);
  else if (name.startsWith(KUBERNETES_SERVICE_TIMER)) recreateKubernetesService(env, data as KubeObject);
  else if (name.startsWith(DISCOVERY_CHECK_TIMER))
    onDiscoveryCheckTimer(env, name.slice(DISCOVERY_CHECK_TIMER.length));
  else if (name.startsWith(WEBHOOK_TIMER)) endWebhookCall(env, ({ id }) => id === data, 'timer');
  else if (name.startsWith('watch-end ')) {
    const { prefix, number } = data as { readonly prefix: string; readonly number: number };
    timeOutWatch(draft, prefix, number, context);
  }
}
