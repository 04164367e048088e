/** A person's browser in which the dashboard's page is open. What is clicked there becomes requests to the dashboard's server. */
import { SmallMap } from '../../../../../base/collections/small-map.ts';
import { clickText, type DashboardClick } from '../../../../../protocol/addons/dashboard.ts';
import type { Context, Delivery, Part } from '../../../../sim/part.ts';
import { NO_SOCKETS, receivePacket, wakeSockets } from '../../../../os/net/sockets.ts';
import type { SocketStep } from '../../../../os/net/sockets-table.ts';
import type { Packet } from '../../../../wires/packet.ts';
import { TOKEN_COPIED_TIMER } from '../../../../wires/web.ts';
import { objectAt } from '../paths.ts';
import { onConnectionEvent } from './responses.ts';
import { armWake, sendPageRequest, closeViewConnections, sendAll, WAKE } from './connections.ts';
import { operationRequestOf, parseExecLine } from './operations.ts';
import { browserViewState } from './view-state.ts';
import { ANY, onCopied, TYPED_TOKEN_PREFIX, trySignIn } from './signing-in.ts';
import type { BrowserConfig, BrowserState } from './types.ts';
import { RELOAD_TIMER, load, show } from './views.ts';

const CLOSED: Omit<BrowserState, 'epochSeconds'> = {
  sockets: NO_SOCKETS,
  calls: SmallMap.empty(),
  sent: 0,
  door: 0,
  isLoaded: false,
  copied: null,
  awaited: '',
  token: '',
  user: '',
  outcome: null,
  viewNumber: 0,
  view: null,
  requests: [],
};

function signOut(config: BrowserConfig, state: BrowserState, context: Context): BrowserState {
  context.cancel(RELOAD_TIMER);
  const left = closeViewConnections(config, state, context);
  return { ...left, token: '', user: '', awaited: '', outcome: null, view: null };
}

/** Does something with an object, whether or not the page offers it. */
function act(
  config: BrowserConfig,
  state: BrowserState,
  click: DashboardClick,
  context: Context,
): BrowserState {
  const text = clickText(click);
  const place = objectAt(click.on);
  const question =
    place === undefined
      ? `"${click.on}" is not the key of an object`
      : operationRequestOf(click, place, text);
  if (typeof question === 'string') {
    const refusal = { code: 400, message: question, missing: null, namespace: '' };
    return { ...state, outcome: { click: text, refusal } };
  }
  if (click.do !== 'logs' && click.do !== 'exec')
    return sendPageRequest(config, { ...state, outcome: null }, question, context);
  // What a container says is shown beside its Pod.
  const opened = state.view?.on === click.on ? state : show(config, state, click.on, 1, false, context);
  const { view } = opened;
  if (view === null) return opened;
  const [container, line] = click.do === 'exec' ? parseExecLine(click.value) : [click.value, ''];
  const before =
    view.output?.deed === 'exec' && click.do === 'exec' && view.output.container === container
      ? view.output.text
      : '';
  const text0 = click.do === 'exec' ? `${before}$ ${line}\n` : '';
  const output = { deed: click.do, container, text: text0 };
  return sendPageRequest(config, { ...opened, outcome: null, view: { ...view, output } }, question, context);
}

function onClick(
  config: BrowserConfig,
  state: BrowserState,
  click: DashboardClick,
  context: Context,
): BrowserState {
  const { do: deed, on, value } = click;
  switch (deed) {
    case 'sign-in': {
      const awaited = value === '' ? on || ANY : `${TYPED_TOKEN_PREFIX}${value}`;
      return trySignIn(config, { ...signOut(config, state, context), awaited }, context);
    }
    case 'sign-out':
      return signOut(config, state, context);
    case 'list':
      return show(config, state, on, Math.max(1, Math.trunc(Number(value)) || 1), true, context);
    case 'open':
      return show(config, state, on, 1, false, context);
    default:
      return act(config, state, click, context);
  }
}

function heed(config: BrowserConfig, state: BrowserState, step: SocketStep, context: Context): BrowserState {
  const now = { ...state, sockets: sendAll(step, config, context) };
  return step.heard.reduce((next, { event }) => onConnectionEvent(config, next, event, context), now);
}

function handle(
  config: BrowserConfig,
  state: BrowserState,
  delivery: Delivery,
  context: Context,
): BrowserState {
  if (delivery.kind === 'action')
    return delivery.action.kind === 'dashboard'
      ? onClick(config, state, delivery.action.click, context)
      : state;
  if (delivery.kind === 'message' && delivery.wire === 'packet')
    return heed(config, state, receivePacket(state.sockets, delivery.body as Packet, context), context);
  if (delivery.kind !== 'timer') return state;
  switch (delivery.name) {
    case TOKEN_COPIED_TIMER:
      return onCopied(config, state, String(delivery.data), context);
    case WAKE:
      return heed(config, state, wakeSockets(state.sockets, context), context);
    case RELOAD_TIMER:
      return load(config, state, context);
    default:
      return state;
  }
}

export function createBrowser(config: BrowserConfig): Part<BrowserState> {
  return {
    id: config.id,
    kind: 'browser',
    sendsPackets: true,
    title: 'Browser',
    machine: '',
    start: (_disk, { epochSeconds }) => ({ ...CLOSED, epochSeconds }),
    handle: (state, delivery, context) => {
      const now = handle(config, state, delivery, context);
      armWake(state.sockets, now.sockets, context);
      return now;
    },
    survive: () => undefined,
    viewState: (state, nowUs) => browserViewState(config, state, nowUs),
  };
}
