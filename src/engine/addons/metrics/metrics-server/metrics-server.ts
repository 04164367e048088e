/** metrics-server: it reads what all kubelets tell of their containers, and answers for the API group metrics.k8s.io. */
import type { Status } from '../../../../kube/api/status.ts';
import type { Context, Delivery, Part } from '../../../sim/part.ts';
import { allSynced, createInformers, handleInformers, startInformers } from '../../../client-go/informer.ts';
import type { HttpMessage, HttpRequest, HttpResponse } from '../../../wires/http.ts';
import { PROGRAM_TIMERS } from '../../../wires/program.ts';
import { handleApiRequest } from './api.ts';
import { metricsServerViewState } from './view-state.ts';
import { beginScrape, endScrape, onKubeletResponse, TICK, SCRAPE_TIMEOUT_TIMER } from './scrape.ts';
import { NO_METRICS } from './storage.ts';
import type { MetricsServerConfig, MetricsServerState } from './types.ts';

const ANSWER_IN_US = 900;

function start({ apiserver, credential }: MetricsServerConfig, context: Context): MetricsServerState {
  const informers = createInformers(
    {
      name: 'informers',
      channel: 0,
      apiserver,
      userAgent: 'metrics-server/v0.9.0',
      credential,
      qps: 0,
      burst: 0,
    },
    [
      { name: 'nodes', path: '/api/v1/nodes' },
      { name: 'pods', path: '/api/v1/pods' },
    ],
  );
  return {
    informers: startInformers(informers, context),
    storage: NO_METRICS,
    scrape: null,
    nextId: 0,
    isStarted: false,
    isEnding: false,
  };
}

function serve(
  state: MetricsServerState,
  request: HttpRequest,
  { from, exchange }: Extract<Delivery, { kind: 'message' }>,
  context: Context,
): void {
  const body = handleApiRequest(state, request, context) as Partial<Status>;
  const code = body.kind === 'Status' ? (body.code ?? 500) : 200;
  const response: HttpResponse = {
    kind: 'response',
    id: request.id,
    code,
    contentType: 'application/json',
    warnings: [],
    body,
  };
  context.send({
    to: from,
    wire: 'http',
    verb: String(code),
    label: request.path,
    body: response,
    role: 'answer',
    exchange,
    afterInUs: context.work(ANSWER_IN_US),
  });
}

function onTimer(
  config: MetricsServerConfig,
  state: MetricsServerState,
  name: string,
  context: Context,
): MetricsServerState | null {
  if (name === TICK) return beginScrape(config, state, context);
  if (name === SCRAPE_TIMEOUT_TIMER) return endScrape(config, state, context);
  if (name !== PROGRAM_TIMERS.term) return null;
  context.exit(0);
  return { ...state, isEnding: true };
}

function handle(
  config: MetricsServerConfig,
  state: MetricsServerState,
  delivery: Delivery,
  context: Context,
): MetricsServerState {
  if (delivery.kind === 'message' && delivery.wire === 'http') {
    const message = delivery.body as HttpMessage;
    if (message.kind === 'request') {
      serve(state, message, delivery, context);
      return state;
    }
  }
  const own =
    (delivery.kind === 'timer' ? onTimer(config, state, delivery.name, context) : null) ??
    onKubeletResponse(config, state, delivery, context);
  if (own !== null) return own;
  const { set } = handleInformers(state.informers, delivery, context);
  if (set === state.informers) return state;
  const next = { ...state, informers: set };
  return !state.isStarted && allSynced(set)
    ? beginScrape(config, { ...next, isStarted: true }, context)
    : next;
}

export function createMetricsServer(config: MetricsServerConfig): Part<MetricsServerState> {
  const { id, kind, machine, keeper } = config;
  return {
    id,
    kind,
    title: 'metrics-server',
    machine,
    ...(keeper === undefined ? {} : { keeper }),
    start: (_disk, context) => start(config, context),
    handle: (state, delivery, context) => handle(config, state, delivery, context),
    survive: () => undefined,
    viewState: (state) => metricsServerViewState(config, state),
  };
}
