/**
 * A program on a machine, for as long as it runs: it begins, asks its neighbours, prints and ends. A program is a generator, which cannot stand in a checkpoint; its
 * answers can: so it is run anew from its first line whenever one arrives, and what it has done already is skipped.
 */
import type { PartId } from '../../../protocol/ids.ts';
import { BUG_EXIT_CODE, BUG_NOTICE, reportBug } from '../../../base/bug.ts';
import { appended } from '../../../base/collections/appended.ts';
import { SmallMap } from '../../../base/collections/small-map.ts';
import type { ViewState } from '../../../protocol/view-state.ts';
import type { Wire } from '../../../protocol/ids.ts';
import type { Context, Delivery, DynamicComponent, Part } from '../../sim/part.ts';
import {
  MACHINE_OUTPUT_TIMER,
  MACHINE_REPLY_TIMER,
  type MachineCall,
  type MachineOutput,
  type MachinePrinted,
  type MachineProgramConfig,
  type MachineProgramResult,
  type MachineFiles,
} from '../../wires/machine.ts';
import { diskSeenBy } from './container-disk.ts';
import type { Answer, ProgramRequest, ReceivedMessage, Machine, ProgramContext, Step } from './program.ts';
import { programOf, wiresOf } from './programs.ts';

/** A process is made, its libraries are loaded, it reads its configuration. */
const STARTUP_IN_US = 24_000;

/** An exchange that the program has opened. */
interface Exchange {
  readonly peer: string;
  /** The event that began it. */
  readonly event: number;
  /** What came and was not heard yet. */
  readonly waiting: readonly ReceivedMessage[];
}

export interface MachineShellState {
  readonly startedAtUs: number;
  readonly memory: unknown;
  /** How often it went on. */
  readonly turn: number;
  readonly answers: readonly Answer[];
  /** Effects that were carried out since it last began anew. */
  readonly done: number;
  readonly exchanges: SmallMap<number, Exchange>;
  readonly nextExchange: number;
  /** The exchange that it listens to; 0 = none, -1 = it sleeps. */
  readonly listensTo: number;
  readonly output: readonly MachineOutput[];
  readonly written: MachineFiles;
  readonly links: MachineProgramResult['links'];
}

const NOBODY = 0;
const SLEEPS = -1;
const WAKE = 'wake';
const ANSWERED_AT_ONCE: ReadonlySet<Step['do']> = new Set(['open', 'look', 'service']);

const runningArgvOf = (part: PartId, context: Context): readonly string[] | null =>
  context.exitCodeOf(part) === null ? (context.argvOf(part) ?? []) : null;

type Wait = Extract<Step, { do: 'hear' | 'sleep' | 'call terminal' }>;

const isWait = (step: Step): step is Wait => ['hear', 'sleep', 'call terminal'].includes(step.do);

interface Env {
  readonly config: MachineProgramConfig;
  readonly machine: Machine;
  readonly context: Context;
}

function runOf(state: MachineShellState, { config, machine, context }: Env): ProgramContext {
  const { argv, stdin, cwd, variables, files, disk } = config;
  return {
    machine,
    args: argv.slice(1),
    stdin,
    cwd,
    variables,
    files,
    disk,
    startedAtUs: state.startedAtUs,
    epochSeconds: context.epochSeconds,
    epochSecondsAt: (atUs) => context.epochSecondsAt(atUs),
    isDiskFull: context.isDiskFull,
    memory: state.memory,
  };
}

function send(state: MachineShellState, request: ProgramRequest, { context }: Env): MachineShellState {
  const id = state.nextExchange;
  const { to, wire, verb, label = '' } = request;
  const event = context.send({
    to,
    wire,
    verb,
    label,
    body: { ...request.body, id },
    role: 'request',
  });
  return {
    ...state,
    nextExchange: id + 1,
    exchanges: state.exchanges.with(id, { peer: to, event, waiting: [] }),
  };
}

/** Pieces of one stream that follow each other are one. */
function printed(
  output: readonly MachineOutput[],
  { stream, text }: MachineOutput,
): readonly MachineOutput[] {
  const last = output.at(-1);
  return last?.stream === stream
    ? [...output.slice(0, -1), { stream, text: last.text + text }]
    : appended(output, { stream, text });
}

/** Carries out a step that needs nothing of others; what it answers, if it does. */
function carryOut(
  state: MachineShellState,
  step: Exclude<Step, Wait | { do: 'go on' }>,
  env: Env,
): { readonly state: MachineShellState; readonly value?: unknown } {
  const { context } = env;
  switch (step.do) {
    case 'open':
      return { state: send(state, step.ask, env), value: state.nextExchange };
    case 'look':
      return { state, value: runningArgvOf(step.part, context) };
    case 'print':
      return { state: { ...state, output: printed(state.output, step) } };
    case 'write':
      return { state: { ...state, written: { ...state.written, ...step.written } } };
    case 'link':
      return { state: { ...state, links: { ...state.links, [step.path]: step.target } } };
    case 'service':
      return { state, value: context.serviceOf(step.part) };
    case 'reload':
      context.reloadService(step.part, step.files);
      return { state };
    case 'reboot':
      context.reboot();
      return { state };
    case 'serve':
      context.manage(step.part, step.verb);
      return { state };
  }
}

/** Passes what was printed to the terminal, along with a call. */
function flush(state: MachineShellState, { config, context }: Env, call?: MachineCall): MachineShellState {
  // In a container, the runtime takes the output only when the program ends.
  if (config.volumes !== undefined) return state;
  const news: MachinePrinted = { process: context.self, output: state.output, ...(call && { call }) };
  if (state.output.length > 0 || call !== undefined)
    context.stir(
      config.terminal,
      `${MACHINE_OUTPUT_TIMER}${context.self}/${state.turn}`,
      JSON.stringify(news),
    );
  return { ...state, turn: state.turn + 1, output: [] };
}

/** The first of the messages that wait for it, if it listens. */
function takeHeard(
  state: MachineShellState,
  id: number,
): { state: MachineShellState; heard?: ReceivedMessage } {
  const exchange = state.exchanges.get(id);
  const [heard, ...waiting] = exchange?.waiting ?? [];
  if (exchange === undefined || heard === undefined) return { state };
  return { state: { ...state, exchanges: state.exchanges.with(id, { ...exchange, waiting }) }, heard };
}

/** Waits for what a step needs; the state with its answer when it is there already. */
function waitFor(
  from: MachineShellState,
  step: Wait,
  env: Env,
): { readonly state: MachineShellState; readonly answer?: Answer } {
  const { context } = env;
  if (step.do === 'call terminal') return { state: { ...flush(from, env, step.call), listensTo: SLEEPS } };
  if (step.do === 'sleep') {
    context.timer({ name: WAKE, afterInUs: step.inUs });
    return { state: { ...from, listensTo: SLEEPS } };
  }
  const { state, heard } = takeHeard(from, step.exchange);
  if (heard !== undefined) return { state, answer: heard };
  if (step.timeoutInUs > 0) context.timer({ name: WAKE, afterInUs: step.timeoutInUs });
  return { state: { ...state, listensTo: step.exchange } };
}

/** Runs the program as far as its answers reach. */
function advance(state: MachineShellState, env: Env): MachineShellState {
  try {
    return replay(state, env);
  } catch (error) {
    reportBug(error);
    const output = printed(state.output, { stream: 'stderr', text: `kube-orrery: ${BUG_NOTICE}\n` });
    const result: MachineProgramResult = { output, written: {}, links: {} };
    env.context.exit(BUG_EXIT_CODE, result);
    return { ...state, exchanges: SmallMap.empty(), listensTo: NOBODY };
  }
}

function replay(from: MachineShellState, env: Env): MachineShellState {
  const program = programOf(env.config.argv[0] ?? '');
  let state: MachineShellState = { ...from, listensTo: NOBODY };
  let script = program(runOf(state, env));
  let effects = 0;
  let used = 0;
  let step = script.next();
  while (!step.done) {
    const todo = step.value;
    if (todo.do === 'go on') {
      state = { ...flush(state, env), memory: todo.memory, answers: [], done: 0 };
      script = program(runOf(state, env));
      [effects, used] = [0, 0];
      step = script.next();
      continue;
    }
    effects += 1;
    const isNew = effects > state.done;
    let answer: Answer | undefined;
    if (isWait(todo)) {
      answer = state.answers[used];
      if (answer === undefined) {
        const wait = waitFor(state, todo, env);
        if (wait.answer === undefined) return wait.state;
        answer = wait.answer;
        state = { ...wait.state, answers: appended(wait.state.answers, wait.answer) };
      }
      used += 1;
    } else {
      const hasAnswer = ANSWERED_AT_ONCE.has(todo.do);
      if (isNew) {
        const carried = carryOut(state, todo, env);
        state = carried.state;
        if (hasAnswer) {
          const known: Answer = { kind: 'known', atUs: env.context.nowUs, value: carried.value };
          state = { ...state, answers: appended(state.answers, known) };
        }
      }
      if (hasAnswer) {
        answer = state.answers[used];
        used += 1;
      }
    }
    if (isNew) state = { ...state, done: effects };
    step = script.next(answer);
  }
  const result: MachineProgramResult = { output: state.output, written: state.written, links: state.links };
  env.context.exit(step.value, result);
  return state;
}

/** Something came on an exchange, or it is over. */
function heardOn(state: MachineShellState, id: number, heard: ReceivedMessage, env: Env): MachineShellState {
  const exchange = state.exchanges.get(id);
  if (exchange === undefined) return state;
  if (state.listensTo !== id) {
    const waiting = appended(exchange.waiting, heard);
    return { ...state, exchanges: state.exchanges.with(id, { ...exchange, waiting }) };
  }
  env.context.cancel(WAKE);
  return advance({ ...state, answers: appended(state.answers, heard) }, env);
}

function handle(state: MachineShellState, delivery: Delivery, env: Env): MachineShellState {
  const atUs = env.context.nowUs;
  if (delivery.kind === 'timer') {
    if (delivery.name !== WAKE && delivery.name !== MACHINE_REPLY_TIMER) return state;
    const value: unknown = delivery.name === WAKE ? null : JSON.parse(delivery.data as string);
    const late: Answer = state.listensTo > 0 ? { kind: 'late', atUs } : { kind: 'known', atUs, value };
    return advance(
      state.listensTo === NOBODY ? state : { ...state, answers: appended(state.answers, late) },
      env,
    );
  }
  if (delivery.kind === 'reset')
    return [...state.exchanges]
      .filter(([, { peer }]) => peer === delivery.peer)
      .reduce((next, [id]) => heardOn(next, id, { kind: 'broken', atUs }, env), state);
  if (delivery.kind !== 'message' && delivery.kind !== 'refused') return state;
  const [id] = [...state.exchanges].find(([, { event }]) => event === delivery.exchange) ?? [];
  if (id === undefined) return state;
  const heard: ReceivedMessage =
    delivery.kind === 'refused' ? { kind: 'refused', atUs } : { kind: 'message', atUs, body: delivery.body };
  return heardOn(state, id, heard, env);
}

function viewStateOf(id: string, { machine, argv }: MachineProgramConfig): ViewState {
  return {
    id,
    kind: 'machine-program',
    title: titleOf(argv),
    place: machine,
    status: 'ready',
    waitingFor: null,
    badges: [],
    gauges: [],
    rows: [{ name: 'command', value: argv.join(' ') }],
    charts: [],
    timers: [],
    detail: { kind: 'none' },
  };
}

const titleOf = (argv: readonly string[]): string => argv[0]?.split('/').pop() ?? '';

/** Whom a program of these wires can ask. */
function neighboursOf(machine: Machine, wires: readonly Wire[]): DynamicComponent['links'] {
  const { runtime, containerd, docker, kernel, etcd, cluster } = machine;
  const peers: Partial<Record<Wire, string | undefined>> = {
    cri: runtime,
    docker,
    task: containerd === runtime ? undefined : containerd,
    netlink: kernel,
    syscall: kernel,
    http: cluster?.apiserver,
  };
  return wires.flatMap((wire): DynamicComponent['links'] => {
    if (wire === 'etcd') return etcd.map(({ part: peer }) => ({ peer, wire }));
    const peer = peers[wire];
    return peer === undefined ? [] : [{ peer, wire }];
  });
}

/** A program that somebody runs on a machine; `machineOf` knows what is there. */
export function createMachineProgram(
  { id, config: given }: DynamicComponent,
  machineOf: (name: string) => Machine,
): Part<MachineShellState> {
  const launched = given as MachineProgramConfig;
  const machine = machineOf(launched.machine);
  const config = { ...launched, disk: diskSeenBy(launched, machine) };
  const env = (context: Context): Env => ({ config, machine, context });
  return {
    id,
    kind: 'machine-program',
    title: titleOf(config.argv),
    machine: config.machine,
    keeper: config.terminal,
    joinedTo: neighboursOf(machine, wiresOf(config.argv[0] ?? '')),
    start: (_disk, context) => {
      context.timer({ name: WAKE, afterInUs: context.work(STARTUP_IN_US) });
      return {
        startedAtUs: context.nowUs,
        memory: undefined,
        turn: 0,
        answers: [],
        done: 0,
        exchanges: SmallMap.empty(),
        nextExchange: 1,
        listensTo: NOBODY,
        output: [],
        written: {},
        links: {},
      };
    },
    handle: (state, delivery, context) => handle(state, delivery, env(context)),
    survive: () => undefined,
    viewState: () => viewStateOf(id, config),
  };
}
