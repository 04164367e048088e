import { normalizeCommand } from '../../../base/encoding/user-text.ts';
import type { ViewState } from '../../../protocol/view-state.ts';
import type { Action } from '../../../protocol/action.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Context, Delivery, Part } from '../../sim/part.ts';
import type { MachinePrinted } from '../../wires/machine.ts';
import { type HttpMessage, type HttpResponse, type HttpStreamEvent, uriOf } from '../../wires/http.ts';
import {
  sendExternalRequest,
  failExternalRequest,
  cancelExternalRequest,
  onExternalResponse,
} from './external-clients.ts';
import { followStep } from './follow.ts';
import { runsInContainerShell } from './shell/container-shell.ts';
import { isMachine } from './shell/ssh-shell.ts';
import { exitResultOf, endProcess, keepOutput, printedBy, sessionOfProcess } from './shell/shell-process.ts';
import {
  advance,
  answered,
  apiserverFor,
  restartLine,
  connectTimer,
  DIAL_TIMEOUT_IN_US,
  finish,
  freshServers,
  type SessionTimer,
  withInnerShell,
  withSession,
  write,
} from './session.ts';
import { SERVER } from './kubeconfig.ts';
import { normalizeErrorResponse } from './status-text.ts';
import type { Kubeconfig, KubectlConfig, KubectlState, NoAnswer, Session } from './types.ts';

/** Sessions that ended are kept for the face; so many. */
const SESSIONS_MAX = 40;

/** The file that kubeadm writes for its admin; of several clusters, their files in one. */
function kubeconfigOf({ user = 'kubernetes-admin', contexts }: KubectlConfig): Kubeconfig {
  if (contexts !== undefined)
    return {
      currentContext: contexts[0]?.name ?? '',
      contexts: contexts.map(({ name }) => ({ name, cluster: name, user: `${name}-admin`, namespace: '' })),
      clusters: contexts.map(({ name, server }) => ({ name, server: `https://${server}` })),
      users: contexts.map(({ name }) => ({ name: `${name}-admin`, isAdministrator: true })),
    };
  const cluster = 'kubernetes';
  const name = `${user}@${cluster}`;
  return {
    currentContext: name,
    contexts: [{ name, cluster, user, namespace: '' }],
    clusters: [{ name: cluster, server: `https://${SERVER}` }],
    users: [{ name: user, isAdministrator: true }],
  };
}

function prune(state: KubectlState): KubectlState {
  if (state.sessions.size <= SESSIONS_MAX) return state;
  const sessions = new Map(state.sessions);
  for (const [id, session] of state.sessions) {
    if (sessions.size <= SESSIONS_MAX) break;
    if (!session.running) sessions.delete(id);
  }
  return { ...state, sessions };
}

function run(
  state: KubectlState,
  action: Extract<Action, { kind: 'kubectl' }>,
  config: KubectlConfig,
  context: Context,
): KubectlState {
  if (state.outside.size === 0 && [...state.sessions.values()].every(({ pending }) => pending === null))
    context.reconnect(config.apiserver);
  const busy = state.sessions.get(action.session);
  const stopped = busy?.running ? interrupt(state, action.session, config, context) : state;
  const line = normalizeCommand(action.line).trim();
  const inside = stopped.inside.get(action.session);
  const session: Session = {
    id: action.session,
    line,
    shell: {
      words: [],
      files: line.includes('://')
        ? { ...config.filesOnTheWeb?.(line), ...action.files }
        : (action.files ?? {}),
      discovered: state.discoveryUntilUs > context.nowUs,
      custom: state.custom,
      ...freshServers(state, context.nowUs),
      epochSeconds: context.epochSeconds,
      startedAtUs: context.nowUs,
      environment: state.environment,
      inside: inside !== undefined && (isMachine(inside) || runsInContainerShell(line)) ? inside : null,
      memory: '',
    },
    answers: [],
    done: 0,
    pending: null,
    running: true,
    verbosity: 0,
  };
  const left = session.shell.inside === null ? withInnerShell(stopped, session, null, context) : stopped;
  write(session, 'prompt', line, context);
  return advance(withSession(prune(left), session), session, config, context);
}

/** Ctrl-C: the request is given up, the command ends with 130. */
function interrupt(state: KubectlState, id: string, config: KubectlConfig, context: Context): KubectlState {
  const session = state.sessions.get(id);
  if (!session?.running) return state;
  if (session.pending) cancel(session, config, context);
  endProcess(session, context);
  write(session, 'stdout', '^C', context);
  return finish(state, session, 130, context);
}

/** Takes back a request that never left, because there is no connection for it. */
function withdraw(id: number, apiserver: PartId, context: Context): void {
  context.withdraw(apiserver, (body) => (body as HttpMessage | null)?.id === id);
}

function cancel(session: Session, config: KubectlConfig, context: Context): void {
  const id = session.pending?.id ?? 0;
  const apiserver = apiserverFor(session.pending?.ask, config);
  const silence = context.silenceOf(apiserver);
  if (silence !== null && silence.sinceUs <= (session.pending?.sentAtUs ?? 0))
    return withdraw(id, apiserver, context);
  context.send({
    to: apiserver,
    wire: 'http',
    verb: 'CANCEL',
    label: session.pending
      ? uriOf({ path: session.pending.ask.path, query: session.pending.ask.query ?? [] })
      : '',
    body: { kind: 'cancel', id },
    role: 'event',
    exchange: session.pending?.exchange ?? 0,
  });
}

function sessionOf(state: KubectlState, id: number): Session | undefined {
  for (const session of state.sessions.values()) if (session.pending?.id === id) return session;
  return undefined;
}

function onResponse(
  state: KubectlState,
  session: Session,
  response: HttpResponse,
  config: KubectlConfig,
  context: Context,
): KubectlState {
  const follow = session.pending?.follow ?? null;
  const opened = follow !== null && response.code < 300;
  // The first answer of a stream only says that it is open.
  if (opened && response.body === null) {
    if (session.pending) context.cancel(connectTimer(session));
    return withSession(state, {
      ...session,
      pending: session.pending && { ...session.pending, opened: true },
    });
  }
  if (opened && follow.kind === 'log')
    write(session, 'stdout', String(response.body).replace(/\n$/, ''), context);
  const told = session.pending ? normalizeErrorResponse(response, session.pending.ask) : response;
  return answered(state, session, { kind: 'http', atUs: context.nowUs, response: told }, config, context);
}

function onStream(
  state: KubectlState,
  session: Session,
  event: HttpStreamEvent,
  config: KubectlConfig,
  context: Context,
): KubectlState {
  const { pending } = session;
  if (!pending?.follow) return state;
  const step = followStep(pending.follow, event, context.epochSeconds * 1_000_000 + context.nowUs);
  if (step.stdout !== '') write(session, 'stdout', step.stdout, context);
  if (step.stderr) write(session, 'stderr', step.stderr, context);
  const heard: Session = { ...session, pending: { ...pending, follow: step.follow } };
  if (!step.done) return withSession(state, heard);
  cancel(session, config, context);
  const object = step.object ? { object: step.object } : {};
  return answered(state, heard, { kind: 'followed', atUs: context.nowUs, ...object }, config, context);
}

function onMessage(
  state: KubectlState,
  message: HttpMessage,
  config: KubectlConfig,
  context: Context,
): KubectlState {
  if (state.outside.has(message.id)) return onExternalResponse(state, message, context);
  const session = sessionOf(state, message.id);
  if (!session) return state;
  if (message.kind === 'response') return onResponse(state, session, message, config, context);
  if (message.kind === 'stream') return onStream(state, session, message, config, context);
  return message.kind === 'end'
    ? answered(state, session, { kind: 'ended', atUs: context.nowUs }, config, context)
    : state;
}

/** The connection broke or was refused: whoever waits hears of it. A stream that had begun just ends, text in the middle of it. */
function onBroken(
  state: KubectlState,
  ids: readonly number[],
  kind: NoAnswer,
  config: KubectlConfig,
  context: Context,
): KubectlState {
  return ids.reduce((next, id) => {
    if (next.outside.has(id)) return failExternalRequest(next, id, context);
    const session = sessionOf(next, id);
    if (!session?.pending) return next;
    const { opened, follow } = session.pending;
    const known = opened ? (follow?.kind === 'log' ? 'cut-short' : 'ended') : kind;
    return answered(next, session, { kind: known, atUs: context.nowUs }, config, context);
  }, state);
}

/** Time to have a connection is over. Which time it was, the wire tells. */
function onConnectTimer(
  state: KubectlState,
  id: number,
  config: KubectlConfig,
  context: Context,
): KubectlState {
  const session = sessionOf(state, id);
  const apiserver = apiserverFor(session?.pending?.ask, config);
  const silence = context.silenceOf(apiserver);
  if (!session?.pending || silence === null || silence.sinceUs > session.pending.sentAtUs) return state;
  const overUs = session.pending.sentAtUs + DIAL_TIMEOUT_IN_US;
  if (silence.kind === 'paused' || context.nowUs >= overUs) {
    withdraw(id, apiserver, context);
    return onBroken(state, [id], silence.kind === 'paused' ? 'mute' : 'unreachable', config, context);
  }
  context.timer({ name: connectTimer(session), afterInUs: overUs - context.nowUs, data: id });
  return state;
}

/** A pause of a command is over, or the time that it gave to a stream. */
function onSessionTimer(
  state: KubectlState,
  timer: SessionTimer,
  config: KubectlConfig,
  context: Context,
): KubectlState {
  const session = state.sessions.get(timer.session);
  if (!session?.running) return state;
  if (timer.for === 'again') return restartLine(state, session, config, context);
  if (timer.for === 'no route')
    return answered(
      state,
      session,
      { kind: 'ran', atUs: context.nowUs, code: null, output: [] },
      config,
      context,
    );
  if (timer.for !== 'limit')
    return answered(state, session, { kind: 'slept', atUs: context.nowUs }, config, context);
  if (session.pending?.id !== timer.request) return state;
  cancel(session, config, context);
  return answered(state, session, { kind: 'timed-out', atUs: context.nowUs }, config, context);
}

/** A program on a machine printed something and goes on. */
function onPrinted(state: KubectlState, { process, output }: MachinePrinted, context: Context): KubectlState {
  const session = sessionOfProcess(state, process);
  if (session === undefined) return state;
  if (session.process?.isKept) return withSession(state, keepOutput(session, output));
  for (const { stream, text } of output) write(session, stream, text.replace(/\n$/, ''), context);
  return state;
}

/** A program on a machine has ended: it leaves the world, and its line goes on. */
function onEnded(
  state: KubectlState,
  delivery: Extract<Delivery, { kind: 'ended' }>,
  config: KubectlConfig,
  context: Context,
): KubectlState {
  context.dismiss(delivery.process);
  const session = sessionOfProcess(state, delivery.process);
  if (session === undefined) return state;
  const { answer, written } = exitResultOf(state, session, delivery, context.nowUs);
  const next = written === undefined ? state : { ...state, written };
  return answered(next, { ...session, process: undefined }, answer, config, context);
}

function onAction(
  state: KubectlState,
  action: Action,
  config: KubectlConfig,
  context: Context,
): KubectlState {
  switch (action.kind) {
    case 'kubectl':
      return run(state, action, config, context);
    case 'interrupt':
      return interrupt(state, action.session, config, context);
    case 'http':
      return sendExternalRequest(state, action.request, config, context);
    case 'http-cancel':
      return cancelExternalRequest(state, action.request, config, context);
    default:
      return state;
  }
}

function handle(
  state: KubectlState,
  delivery: Delivery,
  config: KubectlConfig,
  context: Context,
): KubectlState {
  switch (delivery.kind) {
    case 'action':
      return onAction(state, delivery.action, config, context);
    case 'message':
      return onMessage(state, delivery.body as HttpMessage, config, context);
    case 'refused':
      return onBroken(state, [(delivery.body as HttpMessage).id], 'refused', config, context);
    case 'reset': {
      // What has not left yet is not on the connection that broke: it finds out for itself.
      const waiting = [...state.sessions.values()].flatMap(({ pending }) =>
        pending !== null &&
        pending.sentAtUs <= context.nowUs &&
        apiserverFor(pending.ask, config) === delivery.peer
          ? [pending.id]
          : [],
      );
      return onBroken(
        state,
        // Clients outside know one cluster only.
        [...waiting, ...(delivery.peer === config.apiserver ? state.outside.keys() : [])],
        delivery.silent ? 'lost' : 'broken',
        config,
        context,
      );
    }
    case 'ended':
      return onEnded(state, delivery, config, context);
    case 'timer': {
      const printed = printedBy(delivery);
      if (printed !== null) return onPrinted(state, printed, context);
      return typeof delivery.data === 'number'
        ? onConnectTimer(state, delivery.data, config, context)
        : onSessionTimer(state, delivery.data as SessionTimer, config, context);
    }
    default:
      return state;
  }
}

function viewStateOf(config: KubectlConfig, state: KubectlState): ViewState {
  const sessions = [...state.sessions.values()].map((session) => ({
    id: session.id,
    line: session.line,
    waitsFor: session.pending
      ? `${session.pending.ask.method} ${uriOf({ path: session.pending.ask.path, query: session.pending.ask.query ?? [] })}`
      : '',
    running: session.running,
  }));
  for (const call of state.outside.values())
    sessions.push({ id: `#${call.request}`, line: call.command, waitsFor: call.uri, running: true });
  const waiting = sessions.find((session) => session.running && session.waitsFor !== '');
  return {
    id: config.id,
    kind: 'kubectl',
    title: 'kubectl',
    place: '',
    status: 'ready',
    waitingFor: waiting ? { code: 'waiting.answer', params: { request: waiting.waitsFor } } : null,
    badges: [],
    gauges: [],
    rows: [],
    charts: [],
    timers: [],
    detail: {
      kind: 'kubectl',
      sessions,
      ...(config.contexts === undefined ? {} : { context: state.environment.kubeconfig.currentContext }),
    },
  };
}

/** kubectl, a client of the world: what is typed becomes the requests that the real one sends, and its answers are printed as it prints them. */
export function createKubectl(config: KubectlConfig): Part<KubectlState> {
  return {
    id: config.id,
    kind: 'kubectl',
    title: 'kubectl',
    machine: '',
    start: () => ({
      nextId: 1,
      discoveryUntilUs: 0,
      custom: [],
      environment: { kubeconfig: kubeconfigOf(config), variables: {}, aliases: {} },
      inside: new Map(),
      sessions: new Map(),
      outside: new Map(),
    }),
    handle: (state, delivery, context) => handle(state, delivery, config, context),
    survive: () => undefined,
    viewState: (state) => viewStateOf(config, state),
  };
}
