/** Headlamp's server as the program of a container: it hands out the page, and passes on what the page asks of the API. */
import { SmallMap } from '../../../../../base/collections/small-map.ts';
import type { ViewState } from '../../../../../protocol/view-state.ts';
import type { PartId } from '../../../../../protocol/ids.ts';
import type { Context, Delivery, DynamicComponent, Part } from '../../../../sim/part.ts';
import { incomingRequestOf, listenWeb } from '../../../../os/net/web-server.ts';
import type { HttpMessage } from '../../../../wires/http.ts';
import { PROGRAM_TIMERS, type ServerConfig } from '../../../../wires/program.ts';
import type { SocketEvent } from '../../../../wires/syscall.ts';
import { CLUSTER } from '../paths.ts';
import { onUpstreamResponse, onUpstreamError, onClientClosed, ownPage, proxyRequest } from './proxy.ts';
import type { DashboardConfig, DashboardState } from './types.ts';

const PORT = 4466;

const NOTHING: DashboardState = {
  nextId: 1,
  passed: SmallMap.empty(),
  answers: SmallMap.empty(),
  isEnding: false,
};

function onMessage(
  config: DashboardConfig,
  state: DashboardState,
  delivery: Extract<Delivery, { kind: 'message' }>,
  context: Context,
): DashboardState {
  if (delivery.wire === 'http')
    return onUpstreamResponse(config, state, delivery.body as HttpMessage, context);
  const asked = incomingRequestOf(delivery);
  if (asked !== null)
    return asked.request.path.startsWith(`${CLUSTER}/`)
      ? proxyRequest(config, state, asked, context)
      : ownPage(config, state, asked, context);
  const event = delivery.body as SocketEvent;
  return event.event === 'data' ? state : onClientClosed(config.apiserver, state, event.socket, context);
}

function handle(
  config: DashboardConfig,
  state: DashboardState,
  delivery: Delivery,
  context: Context,
): DashboardState {
  switch (delivery.kind) {
    case 'message':
      return onMessage(config, state, delivery, context);
    case 'refused':
      return onUpstreamError(
        config,
        state,
        (delivery.body as HttpMessage).id,
        'dial tcp: connect: connection refused',
        context,
      );
    case 'reset':
      return delivery.peer === config.apiserver
        ? state.passed
            .keys()
            .reduce((next, id) => onUpstreamError(config, next, id, 'unexpected EOF', context), state)
        : state;
    case 'timer':
      if (delivery.name !== PROGRAM_TIMERS.term) return state;
      context.exit(0);
      return { ...state, isEnding: true };
    default:
      return state;
  }
}

function viewStateOf(
  { id, kind, place }: DashboardConfig,
  { answers, passed, isEnding }: DashboardState,
): ViewState {
  return {
    id,
    kind,
    title: 'Headlamp',
    place: place.machine,
    status: isEnding ? 'terminating' : 'ready',
    waitingFor: null,
    badges: [],
    gauges: [],
    rows: [],
    charts: [],
    timers: [],
    detail: {
      kind: 'process',
      container: place.container,
      address: place.address,
      command: place.argv.join(' '),
      ports: [PORT],
      open: passed.size,
      answers: [...answers].map(([code, count]) => ({ code, count })),
    },
  };
}

export function createDashboardInContainer(
  { id, kind, config: given }: DynamicComponent,
  apiserver: PartId,
): Part<DashboardState> {
  const place = given as ServerConfig;
  const config: DashboardConfig = { id, kind, apiserver, place };
  return {
    id,
    kind,
    title: 'Headlamp',
    machine: place.machine,
    keeper: place.runtime,
    joinedTo: [{ peer: apiserver, wire: 'http' }],
    start: (_disk, context) => {
      listenWeb(place, PORT, context);
      return NOTHING;
    },
    handle: (state, delivery, context) => handle(config, state, delivery, context),
    survive: () => undefined,
    viewState: (state) => viewStateOf(config, state),
  };
}
