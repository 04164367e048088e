/**
 * Startup and shutdown of the process. Models Start and Stop of internal/ingress/controller/nginx.go, and
 * pkg/util/process/sigterm.go.
 */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Context } from '../../../sim/part.ts';
import { addInformer, createInformers } from '../../../client-go/informer.ts';
import { serviceAccountUserOf } from '../../../os/service-account.ts';
import { isLeading } from '../../../client-go/lease-election.ts';
import { isBuiltIn } from './built-in.ts';
import type { ContainerInfo } from './container-info.ts';
import { klogLine, print, printProblem, structured } from './log-format.ts';
import { NO_CONNECTIONS } from './proxy/pool.ts';
import { call } from './proxy/dispatch.ts';
import type { Traffic } from './proxy/types.ts';
import { askForPod, createReporting, USER_AGENT } from './status/reporting.ts';
import { beginRound } from './status/status-sync.ts';
import type { ReportingEnv } from './status/types.ts';
import {
  GATEWAY_CLASSES,
  INFORMERS,
  ownIngresses,
  STATUS_TIMER,
  sync,
  SYNC_TIMER,
  APPLY_CONFIG_TIMER,
} from './syncing.ts';
import { EMPTY_TABLE } from './table/table.ts';
import type { IngressOptions, IngressState } from './types.ts';

export const LIST_TIMER = 'list';
export const GRACE_TIMER = 'grace';

const NO_TRAFFIC: Traffic = {
  passages: SortedMap.empty(),
  askers: SortedMap.empty(),
  pool: NO_CONNECTIONS,
  turns: SortedMap.empty(),
  answers: SortedMap.empty(),
  shares: SortedMap.empty(),
  opened: 0,
  latest: null,
  counts: SortedMap.empty(),
};

/** `place` is the upstream line that says it. */
export function logLine(config: ContainerInfo, place: string, text: string, context: Context) {
  print(config, klogLine(context, 'I', place, text), context);
}

function listen(config: ContainerInfo, port: number, context: Context): void {
  const { address } = config;
  call(config, { call: 'listen', protocol: 'tcp', address, port }, 'listen', `:${port}`, context);
}

/** The process ends by itself. klog.Fatal exits with 255. */
export function fail(
  options: IngressOptions,
  state: IngressState,
  place: string,
  why: string,
  context: Context,
): IngressState {
  printProblem(options.config, klogLine(context, 'F', place, why), context);
  context.exit(255);
  return { ...state, phase: 'ended', failure: why };
}

/** What rounds of addresses need to know. */
export function reportingEnvOf(
  options: IngressOptions,
  { informers }: IngressState,
  context: Context,
): ReportingEnv {
  const { flags, namespace, podName, config } = options;
  return {
    flags,
    namespace,
    podName,
    ingresses: () => ownIngresses(informers, flags),
    say: (text) => logLine(config, 'status.go:311', text, context),
  };
}

/** The process has begun: it answers probes, and wants to know its Pod. */
export function start(options: IngressOptions, context: Context): IngressState {
  const { config, flags, apiserver, mistake } = options;
  const credential = serviceAccountUserOf(config);
  const client = {
    name: 'informers',
    channel: 0,
    apiserver,
    userAgent: USER_AGENT,
    credential,
    qps: 0,
    burst: 0,
  };
  const state: IngressState = {
    phase: 'starting',
    failure: '',
    startedAtUs: context.nowUs,
    informers: createInformers(client, INFORMERS),
    reporting: createReporting(apiserver, credential),
    syncing: { isArmed: false, lastAtUs: -1, failures: 0, next: null },
    table: EMPTY_TABLE,
    traffic: NO_TRAFFIC,
  };
  if (mistake !== '') return fail(options, state, 'main.go:64', mistake, context);
  listen(config, flags.healthzPort, context);
  return {
    ...state,
    reporting: askForPod(state.reporting, reportingEnvOf(options, state, context), context),
  };
}

/** Caches are full: the first configuration is made, and nginx begins to listen when it has it. */
export function buildInitialConfig(
  options: IngressOptions,
  state: IngressState,
  context: Context,
): IngressState {
  const synced = sync(options, { ...state, startedAtUs: context.nowUs }, context);
  logLine(options.config, 'controller.go:243', structured('Initial sync, sleeping for 1 second'), context);
  return synced;
}

/** nginx has its first configuration. */
export function startServing(options: IngressOptions, state: IngressState, context: Context): IngressState {
  const { config, flags } = options;
  listen(config, flags.httpPort, context);
  listen(config, flags.httpsPort, context);
  if (flags.webhookPort !== 0) listen(config, flags.webhookPort, context);
  if (!isBuiltIn(state.reporting.pod)) return { ...state, phase: 'serving' };
  return { ...state, phase: 'serving', informers: addInformer(state.informers, GATEWAY_CLASSES, context) };
}

/** Writes addresses to Ingresses that have others, now and once a minute. */
export function syncIngressStatus(
  options: IngressOptions,
  state: IngressState,
  context: Context,
): IngressState {
  const { flags } = options;
  if (!flags.updatesStatus || (state.election !== undefined && !isLeading(state.election))) return state;
  context.timer({
    name: STATUS_TIMER,
    afterInUs: flags.statusIntervalInUs,
    periodic: true,
    background: true,
  });
  const reporting = beginRound(state.reporting, reportingEnvOf(options, state, context), false, context);
  return { ...state, reporting };
}

/** SIGTERM: Ingresses lose the address when nobody else serves them; then nginx is asked to quit. */
export function beginShutdown(options: IngressOptions, state: IngressState, context: Context): IngressState {
  if (state.phase !== 'serving' && state.phase !== 'starting') return state;
  const { config, flags } = options;
  logLine(config, 'sigterm.go:36', structured('Received SIGTERM, shutting down'), context);
  logLine(config, 'nginx.go:395', structured('Shutting down controller queues'), context);
  for (const timer of [STATUS_TIMER, LIST_TIMER, SYNC_TIMER, APPLY_CONFIG_TIMER]) context.cancel(timer);
  const reporting =
    flags.updatesStatus && flags.updatesStatusOnShutdown
      ? beginRound(state.reporting, reportingEnvOf(options, state, context), true, context)
      : state.reporting;
  return continueShutdown(options, { ...state, reporting, phase: 'leaving' }, context);
}

/** One step after the other: nginx quits when the addresses are written, and has ended when every request under way is answered. */
export function continueShutdown(
  options: IngressOptions,
  state: IngressState,
  context: Context,
): IngressState {
  const { config, flags } = options;
  if (state.phase === 'leaving' && state.reporting.round === null) {
    logLine(config, 'nginx.go:411', structured('Stopping NGINX process'), context);
    call(config, { call: 'unlisten' }, 'close', 'listeners', context);
    return continueShutdown(options, { ...state, phase: 'quitting' }, context);
  }
  if (state.phase !== 'quitting' || state.traffic.passages.size > 0) return state;
  logLine(config, 'nginx.go:424', structured('NGINX process has stopped'), context);
  const seconds = flags.graceInUs / 1_000_000;
  logLine(config, 'sigterm.go:44', `Handled quit, delaying controller exit for ${seconds} seconds`, context);
  context.timer({ name: GRACE_TIMER, afterInUs: flags.graceInUs });
  return { ...state, phase: 'waiting' };
}
