/** Handles the responses that arrive at the dashboard page. */
import type { Status } from '../../../../../kube/api/status.ts';
import { isObject } from '../../../../../kube/json/value.ts';
import type { DashboardOperation, DashboardRefusal } from '../../../../../protocol/addons/dashboard.ts';
import type { Context } from '../../../../sim/part.ts';
import type { HttpStreamEvent } from '../../../../wires/http.ts';
import type { SocketEvent } from '../../../../wires/syscall.ts';
import { isWebResponse, type WebResponse } from '../../../../wires/web.ts';
import { readClick } from '../../../../../protocol/addons/dashboard.ts';
import { objectAt } from '../paths.ts';
import { ruleFor } from './operations.ts';
import { signedIn, trySignIn } from './signing-in.ts';
import type { BrowserConfig, BrowserState, Call } from './types.ts';
import { loseWatch, onChange, onList, refuseView } from './views.ts';

/** So much of what containers say stays on the page. */
const OUTPUT_MAX = 20_000;
const FORBIDDEN = 403;

/** What the call wanted to do, and with what. */
function aimOf({ view }: BrowserState, { purpose }: Call): readonly [deed: DashboardOperation, on: string] {
  const on = view?.on ?? '';
  if (purpose.for === 'change') {
    const click = readClick(purpose.click);
    return [click?.do ?? 'open', click?.on ?? on];
  }
  if (purpose.for === 'logs' || purpose.for === 'exec') return [purpose.for, on];
  return [view?.place.name === '' ? 'list' : 'open', on];
}

function refusalOf(state: BrowserState, call: Call, { code, body, data }: WebResponse): DashboardRefusal {
  const message = isObject(data) ? String((data as unknown as Status).message ?? '') : body.trim();
  const [deed, on] = aimOf(state, call);
  const place = deed === 'list' ? state.view?.place : objectAt(on);
  const isForbidden = code === FORBIDDEN && place !== undefined;
  return {
    code,
    message,
    missing: isForbidden ? ruleFor(deed, place.resource) : null,
    namespace: isForbidden ? place.namespace : '',
  };
}

const unanswered = (message: string): DashboardRefusal => ({
  code: 0,
  message,
  missing: null,
  namespace: '',
});

/** The page tells how each of its requests ended. */
const ended = (state: BrowserState, { number }: Call, end: number | string): BrowserState => ({
  ...state,
  requests: state.requests.map((request) => (request.number === number ? { ...request, end } : request)),
});

function withOutput(state: BrowserState, deed: 'logs' | 'exec', text: string): BrowserState {
  const { view } = state;
  if (view === null || view.output === null || view.output.deed !== deed) return state;
  const all = `${view.output.text}${text}`;
  return { ...state, view: { ...view, output: { ...view.output, text: all.slice(-OUTPUT_MAX) } } };
}

/** The request has failed; where nobody answered, `refusal` has the code 0. */
function refuse(
  state: BrowserState,
  { purpose }: Call,
  refusal: DashboardRefusal,
  context: Context,
): BrowserState {
  switch (purpose.for) {
    case 'list':
      return refuseView(state, refusal, context);
    case 'watch':
      return loseWatch(state, context);
    case 'access':
      return state;
    case 'page':
    case 'sign-in':
      return { ...state, outcome: { click: 'sign-in', refusal } };
    case 'change':
      return { ...state, outcome: { click: purpose.click, refusal } };
    default:
      return { ...state, outcome: { click: `${purpose.for} ${state.view?.on ?? ''}`, refusal } };
  }
}

function outputOf(data: unknown): string {
  const { stdout = '', stderr = '' } = (data ?? {}) as { readonly stdout?: string; readonly stderr?: string };
  const text = `${stdout}${stderr}`;
  return text === '' || text.endsWith('\n') ? text : `${text}\n`;
}

function onResponse(
  config: BrowserConfig,
  state: BrowserState,
  call: Call,
  response: WebResponse,
  context: Context,
): BrowserState {
  const { purpose } = call;
  if (response.code >= 300) return refuse(state, call, refusalOf(state, call, response), context);
  switch (purpose.for) {
    case 'page':
      // The page itself was no news; what the person has clicked for is.
      context.comeForward();
      return trySignIn(config, { ...state, isLoaded: true }, context);
    case 'sign-in':
      return signedIn(config, state, purpose.token, context);
    case 'list':
      return onList(config, state, response.data, context);
    case 'access': {
      const isAllowed =
        (response.data as { readonly status?: { readonly allowed?: boolean } } | undefined)?.status
          ?.allowed === true;
      const { view } = state;
      if (view === null) return state;
      const access = view.access.map((one) => (one.deed === purpose.deed ? { ...one, isAllowed } : one));
      return { ...state, view: { ...view, access } };
    }
    case 'change':
      return { ...state, outcome: { click: purpose.click, refusal: null } };
    case 'logs':
      return withOutput(state, 'logs', response.body);
    case 'exec':
      return withOutput(state, 'exec', outputOf(response.data));
    default:
      return state;
  }
}

const forget = (state: BrowserState, socket: string): BrowserState => ({
  ...state,
  calls: state.calls.without(socket),
});

/** Something was heard on a connection of the page. */
export function onConnectionEvent(
  config: BrowserConfig,
  state: BrowserState,
  event: SocketEvent,
  context: Context,
): BrowserState {
  const call = state.calls.get(event.socket);
  if (call === undefined) return state;
  if (event.event !== 'data') {
    const why = event.event === 'failed' ? event.why : 'ECONNRESET';
    const over = forget(state, event.socket);
    if (call.purpose.for === 'logs' && event.event === 'closed') return over;
    // Another node has the same port open.
    const next = event.event === 'failed' && why !== 'ECONNRESET' ? { ...over, door: over.door + 1 } : over;
    return refuse(
      call.purpose.for === 'watch' ? next : ended(next, call, why),
      call,
      unanswered(why),
      context,
    );
  }
  const { body } = event.payload;
  const now = event.ended ? forget(state, event.socket) : state;
  if (!isWebResponse(body)) {
    const message = body as HttpStreamEvent;
    return message.type === 'CHUNK'
      ? withOutput(now, 'logs', String(message.object))
      : onChange(now, message);
  }
  return onResponse(config, ended(now, call, body.code), call, body, context);
}
