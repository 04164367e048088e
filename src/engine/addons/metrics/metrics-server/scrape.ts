/** Asks all kubelets for what their containers use, again and again. Models metrics-server pkg/scraper/scraper.go and runScrape of pkg/server/server.go. */
import { appended } from '../../../../base/collections/appended.ts';
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Context, Delivery } from '../../../sim/part.ts';
import { storeOf } from '../../../client-go/informer.ts';
import type { HttpMessage, HttpRequest } from '../../../wires/http.ts';
import { decodeBatch } from './decode.ts';
import { type MetricsBatch, store } from './storage.ts';
import type { MetricsServerConfig, MetricsServerState, Scrape } from './types.ts';

export const TICK = 'tick';
export const SCRAPE_TIMEOUT_TIMER = 'too-late';
/** Questions are spread over so much time for each node, and over no more than the second in all. */
const SPREAD_IN_US = 8_000;
const SPREAD_MAX_IN_US = 4_000_000;
/** `--kubelet-request-timeout` */
const PATIENCE_IN_US = 10_000_000;
/** Ids of these requests; the informers' client has those that 64 divides. */
const CHANNEL = 1;
const STEP = 64;

function ask(
  { kubelets, credential }: MetricsServerConfig,
  node: string,
  id: number,
  afterInUs: number,
  context: Context,
): void {
  const request: HttpRequest = {
    kind: 'request',
    id,
    method: 'GET',
    path: '/metrics/resource',
    query: [],
    contentType: '',
    accept: 'text/plain',
    userAgent: 'metrics-server/v0.9.0',
    credential,
    kubectlCommand: '',
    body: null,
  };
  context.send({
    to: kubelets.get(node) ?? '',
    wire: 'http',
    verb: 'GET',
    label: request.path,
    body: request,
    role: 'request',
    afterInUs,
  });
}

/** The next round begins. One that is still under way is over: what it has is kept. */
export function beginScrape(
  config: MetricsServerConfig,
  before: MetricsServerState,
  context: Context,
): MetricsServerState {
  context.timer({ name: TICK, afterInUs: config.resolutionInUs, periodic: true, background: true });
  const state = endScrape(config, before, context);
  const nodes = [...storeOf(state.informers, 'nodes').keys()].filter((node) => config.kubelets.has(node));
  if (nodes.length === 0) return state;
  const spreadInUs = Math.min(SPREAD_IN_US * nodes.length, SPREAD_MAX_IN_US);
  let { nextId } = state;
  const open: [string, string][] = [];
  for (const node of nodes) {
    const id = nextId * STEP + CHANNEL;
    nextId += 1;
    open.push([String(id), node]);
    ask(config, node, id, context.random.between(1, spreadInUs), context);
  }
  const afterInUs = Math.min(spreadInUs + PATIENCE_IN_US, config.resolutionInUs - 1);
  context.timer({ name: SCRAPE_TIMEOUT_TIMER, afterInUs, periodic: true, background: true });
  return { ...state, nextId, scrape: { open: SortedMap.from(open), batches: [] } };
}

/** The round is over, whether all have answered or not. */
export function endScrape(
  { resolutionInUs }: MetricsServerConfig,
  state: MetricsServerState,
  context: Context,
): MetricsServerState {
  if (state.scrape === null) return state;
  context.cancel(SCRAPE_TIMEOUT_TIMER);
  const { batches } = state.scrape;
  const batch: MetricsBatch = {
    nodes: new Map(batches.flatMap(({ nodes }) => [...nodes])),
    pods: new Map(batches.flatMap(({ pods }) => [...pods])),
  };
  const storage = store(state.storage, batch, resolutionInUs / 1000);
  return { ...state, storage, scrape: null };
}

/** The id of a scrape's request that a delivery is about; undefined for all else. */
function idOf(delivery: Delivery): number | undefined {
  if (delivery.kind !== 'message' && delivery.kind !== 'refused') return undefined;
  if (delivery.wire !== 'http') return undefined;
  const { kind, id } = delivery.body as HttpMessage;
  const isMine = id % STEP === CHANNEL && (delivery.kind === 'refused' || kind === 'response');
  return isMine ? id : undefined;
}

function closed(
  config: MetricsServerConfig,
  state: MetricsServerState,
  scrape: Scrape,
  context: Context,
): MetricsServerState {
  const next = { ...state, scrape };
  return scrape.open.size === 0 ? endScrape(config, next, context) : next;
}

/** A kubelet has answered, or is not there. Null when the delivery is about something else. */
export function onKubeletResponse(
  config: MetricsServerConfig,
  state: MetricsServerState,
  delivery: Delivery,
  context: Context,
): MetricsServerState | null {
  const { scrape } = state;
  if (delivery.kind === 'reset') {
    const left = [...(scrape?.open ?? [])].filter(([, node]) => config.kubelets.get(node) !== delivery.peer);
    if (scrape === null || left.length === scrape.open.size) return null;
    return closed(config, state, { ...scrape, open: SortedMap.from(left) }, context);
  }
  const id = idOf(delivery);
  if (id === undefined) return null;
  const node = scrape?.open.get(String(id));
  if (scrape === null || node === undefined) return state;
  const open = scrape.open.without(String(id));
  const message = delivery.kind === 'message' ? (delivery.body as HttpMessage) : null;
  if (message?.kind !== 'response' || message.code !== 200)
    return closed(config, state, { ...scrape, open }, context);
  const nowMs = context.epochSeconds * 1000 + Math.floor(context.nowUs / 1000);
  const read = decodeBatch(String(message.body), node, nowMs);
  return closed(config, state, { open, batches: appended(scrape.batches, read) }, context);
}
