/** The Ingress controller: it does what Ingress objects say, with requests that arrive at its ports. */
import type { Context, Delivery, Part } from '../../../sim/part.ts';
import { addInformer, allSynced, handleInformers, startInformers } from '../../../client-go/informer.ts';
import { incomingReviewOf } from '../../../wires/admission.ts';
import { PROGRAM_TIMERS } from '../../../wires/program.ts';
import type { SocketEvent } from '../../../wires/syscall.ts';
import { answerReview } from './admission.ts';
import { logDenial } from './denials.ts';
import { isBuiltIn } from './built-in.ts';
import { joinElection, onElection } from './election.ts';
import { ingressViewState } from './view-state.ts';
import {
  startServing,
  fail,
  continueShutdown,
  GRACE_TIMER,
  LIST_TIMER,
  syncIngressStatus,
  buildInitialConfig,
  reportingEnvOf,
  beginShutdown,
  logLine,
  start,
} from './lifecycle.ts';
import { structured } from './log-format.ts';
import { expireIdle, nextExpiryUs } from './proxy/pool.ts';
import { onSocket } from './proxy/requests.ts';
import { closeSocket, draftOf, type Dispatch } from './proxy/dispatch.ts';
import { onReadTimeout, READ_TIMER } from './proxy/upstream.ts';
import { handleReporting } from './status/reporting.ts';
import {
  cachesOf,
  configMapInformer,
  INGRESSES,
  onChanges,
  onAddresses,
  STATUS_TIMER,
  sync,
  SYNC_TIMER,
  applyConfig,
  APPLY_CONFIG_TIMER,
} from './syncing.ts';
import type { IngressOptions, IngressState } from './types.ts';

/** In large clusters changes go on arriving when the lists are there. */
const REST_IN_US = 1_000_000;
const IDLE_TIMER = 'idle';

/** One look at what is due in the traffic; the timer for idle connections follows the pool. */
function withTraffic(
  options: IngressOptions,
  state: IngressState,
  context: Context,
  act: (turn: Dispatch) => void,
): IngressState {
  const { config, flags } = options;
  const { table, traffic: before } = state;
  const traffic = draftOf(before);
  act({ config, flags, table, context, phase: state.phase, traffic });
  const expiryUs = nextExpiryUs(traffic.pool);
  if (expiryUs !== undefined && before.pool.idle.size === 0)
    context.timer({
      name: IDLE_TIMER,
      afterInUs: expiryUs - context.nowUs,
      periodic: true,
      background: true,
    });
  return { ...state, traffic };
}

function closeIdle(turn: Dispatch): void {
  const { traffic, context } = turn;
  const { pool, closed } = expireIdle(traffic.pool, context.nowUs);
  traffic.pool = pool;
  for (const socket of closed) closeSocket(turn, socket);
  const nextUs = nextExpiryUs(pool);
  if (nextUs !== undefined)
    context.timer({ name: IDLE_TIMER, afterInUs: nextUs - context.nowUs, periodic: true, background: true });
}

/** Undefined for a timer of somebody else. */
function onTimer(
  options: IngressOptions,
  state: IngressState,
  { name, data }: Extract<Delivery, { kind: 'timer' }>,
  context: Context,
): IngressState | undefined {
  if (name.startsWith(READ_TIMER))
    return withTraffic(options, state, context, (turn) => onReadTimeout(turn, data as string));
  switch (name) {
    case IDLE_TIMER:
      return withTraffic(options, state, context, closeIdle);
    case LIST_TIMER:
      return { ...state, informers: addInformer(state.informers, INGRESSES, context) };
    case SYNC_TIMER:
      return sync(options, state, context);
    case APPLY_CONFIG_TIMER: {
      const taken = applyConfig(state);
      return taken.phase === 'starting' ? startServing(options, taken, context) : taken;
    }
    case STATUS_TIMER:
      return syncIngressStatus(options, state, context);
    case PROGRAM_TIMERS.term:
      return beginShutdown(options, state, context);
    case GRACE_TIMER:
      logLine(options.config, 'sigterm.go:47', structured('Exiting', { code: '0' }), context);
      context.exit(0);
      return { ...state, phase: 'ended' };
    default:
      return undefined;
  }
}

function onReports(options: IngressOptions, state: IngressState, delivery: Delivery, context: Context) {
  const before = state.reporting;
  const { reporting, mine, failure } = handleReporting(
    before,
    delivery,
    reportingEnvOf(options, state, context),
    context,
  );
  const next = reporting === before ? state : { ...state, reporting };
  if (failure !== '') return { mine, next: fail(options, next, 'main.go:120', failure, context) };
  if (before.round !== null && reporting.round === null && state.phase === 'serving')
    return { mine, next: onAddresses(options, next, context) };
  if (before.pod !== null || reporting.pod === null) return { mine, next };
  logLine(options.config, 'nginx.go:273', structured('Starting NGINX Ingress controller'), context);
  const started = startInformers(next.informers, context);
  const informers =
    isBuiltIn(reporting.pod) || options.flags.configMap === ''
      ? started
      : addInformer(started, configMapInformer(options.flags), context);
  return { mine, next: { ...next, informers } };
}

function onInformers(
  options: IngressOptions,
  state: IngressState,
  delivery: Delivery,
  context: Context,
): IngressState {
  const { set, changes } = handleInformers(state.informers, delivery, context);
  if (set === state.informers && changes.length === 0) return state;
  const next = onChanges(options, { ...state, informers: set }, changes, context);
  if (next.syncing.lastAtUs >= 0 || next.phase !== 'starting' || !allSynced(set)) return next;
  if (set.informers.has(INGRESSES.name))
    return joinElection(options, buildInitialConfig(options, next, context), context);
  context.timer({ name: LIST_TIMER, afterInUs: REST_IN_US });
  return next;
}

function handle(
  options: IngressOptions,
  state: IngressState,
  delivery: Delivery,
  context: Context,
): IngressState {
  if (state.phase === 'ended') return state;
  const review = incomingReviewOf(delivery, context);
  if (review !== undefined) {
    if (state.phase !== 'serving' || review.port !== options.flags.webhookPort) review.refuse();
    else answerReview(review, cachesOf(state.informers), options.flags);
    return state;
  }
  if (delivery.kind === 'message' && delivery.wire === 'syscall')
    return withTraffic(options, state, context, (turn) =>
      onSocket(turn, delivery.body as SocketEvent, delivery.exchange),
    );
  const rung = delivery.kind === 'timer' ? onTimer(options, state, delivery, context) : undefined;
  if (rung !== undefined) return rung;
  logDenial(options.config, state, delivery, context);
  const { mine, next } = onReports(options, onElection(options, state, delivery, context), delivery, context);
  return mine ? next : onInformers(options, next, delivery, context);
}

export function createIngress(options: IngressOptions): Part<IngressState> {
  const { id, kind, config } = options;
  return {
    id,
    kind,
    title: 'ingress-nginx',
    machine: config.machine,
    keeper: config.runtime,
    start: (_disk, context) => start(options, context),
    handle: (state, delivery, context) =>
      continueShutdown(options, handle(options, state, delivery, context), context),
    retire: (state, context) => beginShutdown(options, state, context),
    hasRetired: ({ phase }) => phase === 'ended',
    survive: () => undefined,
    viewState: (state) => ingressViewState(options, state),
  };
}
