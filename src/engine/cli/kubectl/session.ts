/**
 * Drives a command. A command is a generator, which cannot stand in a checkpoint; its answers can. So it is run anew from its first line
 * whenever an answer arrives, is given the answers so far, and skips what it has printed already. Commands make few requests, and what
 * could be long (a watch, a followed log) is handled outside of them, message by message.
 */
import type { PartId } from '../../../protocol/ids.ts';
import type { LogStream } from '../../../protocol/trace.ts';
import type { Context } from '../../sim/part.ts';
import { uriOf, type HttpRequest } from '../../wires/http.ts';
import { TOKEN_COPIED_TIMER } from '../../wires/web.ts';
import { containerPromptOf } from './shell/container-shell.ts';
import { launch, NO_ROUTE_IN_US } from './shell/shell-process.ts';
import { lineScript } from './shell/shell.ts';
import type {
  Answer,
  CommandRequest,
  InnerShell,
  KubectlConfig,
  KubectlState,
  MachineLogin,
  Session,
  Shell,
  Yield,
} from './types.ts';
import { logRequest, logResponse } from './verbose.ts';

const DISCOVERY_TTL_IN_US = 6 * 3600 * 1_000_000;
/** A process starts, reads its configuration and parses before it asks anything. */
const STARTUP_IN_US = 38_000;
const BETWEEN_IN_US = 900;
/** Go's net/http waits so long for a TLS handshake, client-go's dialer for a connection. */
const HANDSHAKE_TIMEOUT_IN_US = 10_000_000;
export const DIAL_TIMEOUT_IN_US = 30_000_000;
export const VERSION = 'v1.36.3';

export function withSession(state: KubectlState, session: Session): KubectlState {
  const sessions = new Map(state.sessions);
  sessions.set(session.id, session);
  return { ...state, sessions };
}

export function connectTimer(session: Session): string {
  return `connect ${session.id}`;
}

/** Writes to the terminal of a session. */
export function write(session: Session, stream: LogStream, text: string, context: Context): void {
  context.log(session.id, stream, text);
}

/** What the part's timers are for; a connection's is the number of its request. */
export type SessionTimer =
  | { readonly for: 'pause' | 'again' | 'no route'; readonly session: string }
  /** The time given to a stream. */
  | { readonly for: 'limit'; readonly session: string; readonly request: number };

const timerNames = (session: Session) => [`pause ${session.id}`, `limit ${session.id}`];

type Asking = Extract<Yield, { do: 'request' | 'follow' }>;

/** Who answers at the address that a command asks. */
export function apiserverFor(
  ask: CommandRequest | undefined,
  { apiserver, contexts }: KubectlConfig,
): PartId {
  if (ask?.server === undefined) return apiserver;
  return contexts?.find(({ server }) => server === ask.server)?.apiserver ?? apiserver;
}

/** What is still known of each server, in a world with several. */
export function freshServers({ servers }: KubectlState, nowUs: number): Pick<Shell, 'servers'> {
  if (servers === undefined) return {};
  const fresh = Object.entries(servers).filter(([, { untilUs }]) => untilUs > nowUs);
  return { servers: Object.fromEntries(fresh.map(([server, { custom }]) => [server, custom])) };
}

function headersOf({ impersonation = [], stdin }: CommandRequest): Pick<HttpRequest, 'headers'> {
  const headers = stdin === undefined ? impersonation : [...impersonation, ['stdin', stdin] as const];
  return headers.length === 0 ? {} : { headers };
}

function send(
  state: KubectlState,
  from: Session,
  todo: Asking,
  config: KubectlConfig,
  context: Context,
): KubectlState {
  const { ask } = todo;
  const session = { ...from, verbosity: ask.verbosity ?? 0 };
  const id = state.nextId;
  const body: HttpRequest = {
    kind: 'request',
    id,
    method: ask.method,
    path: ask.path,
    query: ask.query ?? [],
    contentType: ask.body === undefined ? '' : (ask.contentType ?? 'application/json'),
    accept: ask.accept ?? 'application/json',
    userAgent: `kubectl/${VERSION}`,
    credential: ask.credential ?? config.user ?? 'kubernetes-admin',
    kubectlCommand: `kubectl ${ask.command ?? ''}`,
    body: ask.body ?? null,
    ...headersOf(ask),
  };
  const afterInUs = context.work(session.answers.length === 0 ? STARTUP_IN_US : BETWEEN_IN_US);
  const exchange = context.send({
    to: apiserverFor(ask, config),
    wire: 'http',
    verb: ask.method,
    label: uriOf(body),
    body,
    role: 'request',
    afterInUs,
    ...(ask.subject ? { subject: ask.subject } : {}),
  });
  logRequest(session, body, ask.server, context);
  const follow = todo.do === 'follow' ? todo.follow : null;
  const pending = { id, exchange, ask, sentAtUs: context.nowUs + afterInUs, follow, opened: false };
  // The first request of a command has to have a connection first.
  if (session.answers.length === 0)
    context.timer({
      name: connectTimer(session),
      afterInUs: afterInUs + HANDSHAKE_TIMEOUT_IN_US,
      data: id,
    });
  if (todo.do === 'follow' && todo.untilUs !== undefined) {
    const data: SessionTimer = { for: 'limit', session: session.id, request: id };
    const limitInUs = Math.max(0, todo.untilUs - context.nowUs);
    context.timer({ name: `limit ${session.id}`, afterInUs: limitInUs, data });
  }
  return withSession({ ...state, nextId: id + 1 }, { ...session, pending });
}

function pause(
  state: KubectlState,
  session: Session,
  todo: Extract<Yield, { do: 'sleep' | 'again' }>,
  context: Context,
): KubectlState {
  const inUs = 'inUs' in todo ? todo.inUs : Math.max(0, todo.untilUs - context.nowUs);
  const data: SessionTimer = { for: todo.do === 'again' ? 'again' : 'pause', session: session.id };
  context.timer({ name: `pause ${session.id}`, afterInUs: inUs, data });
  if (todo.do === 'sleep') return withSession(state, session);
  const shell = { ...session.shell, memory: todo.memory };
  return withSession(state, { ...session, shell, answers: [], done: 0 });
}

/** The line begins anew, as `watch` wants it. */
export function restartLine(
  state: KubectlState,
  session: Session,
  config: KubectlConfig,
  context: Context,
): KubectlState {
  const shell = {
    ...session.shell,
    discovered: state.discoveryUntilUs > context.nowUs,
    custom: state.custom,
    ...freshServers(state, context.nowUs),
    startedAtUs: context.nowUs,
  };
  return advance(state, { ...session, shell }, config, context);
}

/** From now on what is typed goes to a shell in a container, or to the terminal's own again. */
export function withInnerShell(
  state: KubectlState,
  session: Session,
  shell: InnerShell | MachineLogin | null,
  context: Context,
): KubectlState {
  const sign = shell === null ? '' : containerPromptOf(shell);
  const before = state.inside.get(session.id);
  if (sign !== (before === undefined ? '' : containerPromptOf(before)))
    write(session, 'shell', sign, context);
  const inside = new Map(state.inside);
  if (shell === null) inside.delete(session.id);
  else inside.set(session.id, shell);
  return { ...state, inside };
}

/** Prints, or notes what outlives the line. */
function carryOut(
  state: KubectlState,
  session: Session,
  todo: Extract<Yield, { do: 'print' | 'copy' | 'discovered' | 'environment' | 'enter' }>,
  { browser }: KubectlConfig,
  context: Context,
): KubectlState {
  if (todo.do === 'enter') return withInnerShell(state, session, todo.inside, context);
  if (todo.do === 'copy') {
    if (browser !== undefined) context.stir(browser, TOKEN_COPIED_TIMER, todo.text);
    return state;
  }
  if (todo.do === 'environment') return { ...state, environment: todo.environment };
  if (todo.do === 'discovered') {
    const { custom, server } = todo;
    const untilUs = context.nowUs + DISCOVERY_TTL_IN_US;
    return server === undefined
      ? { ...state, discoveryUntilUs: untilUs, custom }
      : { ...state, servers: { ...state.servers, [server]: { untilUs, custom } } };
  }
  write(session, todo.stream, todo.text, context);
  return state;
}

/** Runs a program on a machine, if there is anybody to take the connection. */
function runThere(
  state: KubectlState,
  session: Session,
  todo: Extract<Yield, { do: 'run there' }>,
  config: KubectlConfig,
  context: Context,
): KubectlState {
  if (context.hasPower(todo.order.machine))
    return withSession(state, launch(state, session, todo, config, context));
  const data: SessionTimer = { for: 'no route', session: session.id };
  context.timer({ name: `pause ${session.id}`, afterInUs: NO_ROUTE_IN_US, data });
  return withSession(state, session);
}

type Waiting = Extract<Yield, { do: 'request' | 'follow' | 'sleep' | 'run there' }>;
const waits = (todo: Yield): todo is Waiting =>
  todo.do === 'request' || todo.do === 'follow' || todo.do === 'sleep' || todo.do === 'run there';

/** Begins what the next answer comes from. */
function begin(
  state: KubectlState,
  session: Session,
  todo: Waiting,
  config: KubectlConfig,
  context: Context,
): KubectlState {
  if (todo.do === 'sleep') return pause(state, session, todo, context);
  if (todo.do === 'run there') return runThere(state, session, todo, config, context);
  return send(state, session, todo, config, context);
}

/** Runs the line as far as its answers reach. */
export function advance(
  state: KubectlState,
  from: Session,
  config: KubectlConfig,
  context: Context,
): KubectlState {
  const script = lineScript(from.line, from.shell, config.machineAt);
  let next = state;
  let session = from;
  let effects = 0;
  let used = 0;
  let step = script.next();
  while (!step.done) {
    const todo = step.value;
    if (todo.do === 'again') return pause(next, session, todo, context);
    effects += 1;
    const isNew = effects > session.done;
    let answer: Answer | undefined;
    if (waits(todo)) {
      answer = session.answers[used];
      used += 1;
      if (!answer) return begin(next, session, todo, config, context);
      if (isNew && 'ask' in todo && answer.kind === 'http') logResponse(session, todo.ask, answer, context);
    } else if (isNew) next = carryOut(next, session, todo, config, context);
    if (isNew) session = { ...session, done: effects };
    step = script.next(answer);
  }
  return finish(next, session, step.value, context);
}

/** The command is over: its exit code is the last thing it says. */
export function finish(state: KubectlState, session: Session, code: number, context: Context): KubectlState {
  for (const name of [connectTimer(session), ...timerNames(session)]) context.cancel(name);
  write(session, 'exit', String(code), context);
  const over: Session = { ...session, answers: [], done: 0, pending: null, running: false };
  return withSession(state, session.process === undefined ? over : { ...over, process: undefined });
}

/** An answer for the session's pending request. */
export function answered(
  state: KubectlState,
  session: Session,
  answer: Answer,
  config: KubectlConfig,
  context: Context,
): KubectlState {
  if (session.answers.length === 0) context.cancel(connectTimer(session));
  const follow = session.pending?.follow;
  if (follow) context.cancel(`limit ${session.id}`);
  const server = session.pending?.ask.server;
  const from = server === undefined || answer.kind === 'http' ? answer : { ...answer, server };
  const known = follow?.kind === 'rollout' && follow.kept ? { ...from, told: follow.kept } : from;
  const heard: Session = { ...session, answers: [...session.answers, known] };
  return advance(withSession(state, { ...heard, pending: null }), heard, config, context);
}
