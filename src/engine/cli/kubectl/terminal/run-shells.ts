/** Hosts the shells: runs each one that has something to do, shows its output and starts its programs. */
import { describeLimit, LIMITS } from '../../../../base/limits.ts';
import { isLabSession, SETUP_SESSION } from '../../../../protocol/terminal.ts';
import type { ExternalCall, Output, ShellObserver, Turn } from '../../../shell/host.ts';
import { runShell, withCallResult } from '../../../shell/shell.ts';
import { withLocalIngress } from '../local-cluster/ingress-manifest.ts';
import { LOCAL_CLUSTERS_RELEASE } from '../local-cluster/types.ts';
import type { Shell } from '../types.ts';
import { currentFilesOf, diskOf, TERMINAL_HOSTNAME, withFiles } from './disks.ts';
import {
  changeSession,
  type Draft,
  findJob,
  notifyShell,
  putShell,
  sessionOf,
  type TerminalTimer,
} from './draft.ts';
import { nodeImagesFor } from './image-stores.ts';
import { advanceJob, answerJob, discoveryOf, killJob, removeShell } from './job.ts';
import { environmentOf } from './load-kubeconfig.ts';
import { replyToProgram } from './machine-calls.ts';
import { hintForMissingProgram } from './missing-programs.ts';
import { noticesOf } from './notice-counts.ts';
import { concatenated, emit, flush, log, printedOf, show } from './output.ts';
import { findProgram } from './programs.ts';
import { STARTUP_IN_US } from './requests.ts';
import { observeTurn } from './shell-observer.ts';
import type { Job, Printed, ShellProcess } from './state.ts';

/** Programs that need no request take no time, so a loop of them must be made to wait. */
const TURNS_PER_DELIVERY = 40;
/** A terminal that is flooded slows its writer down. */
const OUTPUT_BYTES_PER_SECOND = 2 ** 16;
const OUTPUT_LINES_PER_SECOND = 500;

type Invocation = Pick<ExternalCall, 'argv' | 'stdin' | 'env' | 'cwd' | 'inputFiles'>;

/** Keeps the outcome of a run that an earlier release recorded. */
const earlierBehaviourOf = ({ context }: Draft): Partial<Shell> => ({
  ...(context.isRunBefore(LOCAL_CLUSTERS_RELEASE) && { isBeforeLocalClusters: true }),
  ...(context.isRunBefore('0.5.0') && { allowsNumericTags: true }),
  ...(context.isRunBefore('2.0.0') && { allowsInvalidUtf8: true }),
});

export function invocationOf(draft: Draft, id: string, machine: string, call: Invocation): Shell {
  const { config, context } = draft;
  const session = sessionOf(draft, id);
  const { localClusters } = draft.state;
  const words = call.argv.slice(1);
  const typed = words.join(' ');
  const { image, layer } = diskOf(draft, machine);
  const { registry, images } = draft.state.disks.get('') ?? {};
  return {
    words,
    files: {
      ...(typed.includes('://')
        ? withLocalIngress(config.filesOnTheWeb?.(typed) ?? {}, localClusters?.at(-1))
        : {}),
      ...currentFilesOf(draft, session),
      ...Object.fromEntries(call.inputFiles ?? []),
      ...(call.stdin === undefined ? {} : { '-': call.stdin }),
    },
    machine,
    disk: { image, layer },
    cwd: call.cwd,
    hasEditor: session.hasEditor,
    ...(registry && { registry }),
    ...(images && { images }),
    ...(draft.state.sessions.has(SETUP_SESSION) && !isLabSession(id) && { isStudent: true }),
    ...(localClusters && { localClusters }),
    ...earlierBehaviourOf(draft),
    ...(session.shownWarnings && { shownWarnings: session.shownWarnings }),
    ...(call.argv.join(' ').endsWith('orrery notices') && { notices: noticesOf(draft) }),
    ...discoveryOf(draft),
    epochSeconds: context.epochSeconds,
    startedAtUs: context.nowUs,
    environment: environmentOf(draft, id, machine, call),
    inside: null,
    isForeground: true,
    memory: '',
  };
}

export function startJob(
  draft: Draft,
  job: Pick<Job, 'session' | 'caller' | 'name' | 'program' | 'invocation' | 'isVisible'>,
): void {
  const { session, name, invocation } = job;
  if (/^(?:k|kubectl|helm)$/.test(name) && sessionOf(draft, session).running)
    changeSession(draft, session, { client: { name, invocation } });
  let id = session;
  for (let n = 2; draft.state.jobs.has(id); n += 1) id = `${session}.${n}`;
  advanceJob(draft, { ...job, id, answers: [], done: 0, pending: null, process: null, editor: null });
}

function limitReached({ state }: Draft, { depth }: ShellProcess): string | undefined {
  if (depth >= LIMITS.terminalNesting) return describeLimit(LIMITS.terminalNesting, 'nested commands');
  return state.jobs.size >= LIMITS.terminalPrograms
    ? describeLimit(LIMITS.terminalPrograms, 'programs running at once')
    : undefined;
}

function startCall(draft: Draft, shell: ShellProcess, call: ExternalCall): void {
  const limit = limitReached(draft, shell);
  if (limit !== undefined) {
    log(draft, shell.session, 'stderr', `kube-orrery: the line exceeds ${limit}`);
    const result = { stdout: '', stderr: '', exitCode: 2 };
    return notifyShell(draft, shell.id, (interpreter) => withCallResult(interpreter, call.id, result));
  }
  const isVisible = {
    stdout: call.isStdoutDirect && shell.isVisible.stdout,
    stderr: call.isStderrDirect && shell.isVisible.stderr,
  };
  const parent = draft.state.jobs.get(shell.parent ?? '')?.invocation;
  // A background job may have been started by an earlier line, which need not be the user's own.
  const mayDownload = !call.isBackground && (parent === undefined || parent.canDownload === true);
  const name = call.argv[0]?.split('/').at(-1) ?? '';
  startJob(draft, {
    session: shell.session,
    caller: { shell: shell.id, call: call.id },
    name,
    program: call.command,
    invocation: {
      ...invocationOf(draft, shell.session, shell.machine, call),
      isForeground: isVisible.stdout && !call.isBackground && (parent?.isForeground ?? true),
      // A draw for any other program would change the runs of earlier releases.
      ...(name === 'helm' && { seed: draft.context.random.between(0, 2 ** 31 - 1) }),
      ...nodeImagesFor(draft, name),
      canDownload: mayDownload && sessionOf(draft, shell.session).downloadKey !== undefined,
    },
    isVisible,
  });
}

/** One log event for each run of a stream, not for each `echo`. */
function joined(output: readonly Output[]): readonly Printed[] {
  const runs: Printed[] = [];
  for (const printed of output.map(printedOf)) {
    const last = runs.at(-1);
    if (last?.stream === printed.stream) runs[runs.length - 1] = concatenated(last, printed);
    else runs.push(printed);
  }
  return runs;
}

function wakeAt({ context }: Draft, shell: string, atUs: number): void {
  const name = `shell ${shell}`;
  const data: TerminalTimer = { for: 'shell', shell };
  if (Number.isFinite(atUs))
    context.timer({ name, afterInUs: Math.max(0, Math.ceil(atUs - context.nowUs)), data });
  else context.cancel(name);
}

function takeTurn(
  draft: Draft,
  { session, machine, interpreter, isTerminal }: ShellProcess,
  observer: ShellObserver,
): ReturnType<typeof runShell> {
  const { nowUs } = draft.context;
  const epochSeconds = draft.context.epochSecondsOn(machine);
  return withFiles(draft, { session, machine }, (files) =>
    runShell(interpreter, {
      files,
      flavor: 'gnu',
      shDialect: 'dash',
      hostname: machine || TERMINAL_HOSTNAME,
      nowUs,
      epochSeconds,
      isTerminal,
      observer,
      hintForMissing: hintForMissingProgram,
      findProgram: (name, args, typed) =>
        /^(?:\/(?:usr\/(?:local\/)?)?s?bin\/)?[^/]*$/.test(typed)
          ? findProgram(machine, name, args)
          : undefined,
    }),
  );
}

function scheduleNextTurn(
  draft: Draft,
  { id, session }: ShellProcess,
  { pause }: Turn,
  printed: string,
): void {
  if (pause.kind === 'exit') return;
  const lines = printed.split('\n').length - 1;
  const floodInSeconds = Math.max(printed.length / OUTPUT_BYTES_PER_SECOND, lines / OUTPUT_LINES_PER_SECOND);
  const floodUs = draft.context.nowUs + floodInSeconds * 1_000_000;
  wakeAt(draft, id, pause.kind === 'busy' ? Math.max(pause.wakeAtUs, floodUs) : pause.wakeAtUs);
  if (pause.kind === 'wait' && Number.isFinite(pause.wakeAtUs)) flush(draft, session);
}

function runOne(draft: Draft, before: ShellProcess): void {
  const observer = observeTurn(draft, before);
  const turn = takeTurn(draft, before, observer);
  observer.record(turn);
  const output = joined(turn.output);
  const printed = output.map(({ text }) => text).join('');
  const captured =
    before.captured === null ? null : (before.captured + printed).slice(0, LIMITS.shellTextInBytes);
  const shell = { ...before, interpreter: turn.shell, pause: turn.pause, captured };
  const parent = draft.state.jobs.get(shell.parent ?? '');
  putShell(draft, shell);
  if (captured === null)
    for (const piece of output)
      if (parent === undefined) show(draft, shell.session, piece);
      else emit(draft, parent, piece);
  for (const notice of turn.notices) log(draft, shell.session, 'stderr', `kube-orrery: ${notice}`);
  for (const notice of observer.notices) log(draft, shell.session, 'stderr', notice);
  for (const call of turn.cancelledCalls) {
    const job = findJob(draft, ({ caller }) => caller?.shell === shell.id && caller.call === call);
    if (job !== undefined) killJob(draft, job);
  }
  scheduleNextTurn(draft, shell, turn, printed);
  for (const call of turn.calls) startCall(draft, shell, call);
  if (turn.pause.kind !== 'exit' || parent === undefined) return;
  removeShell(draft, shell.id);
  if (parent.process !== null) return replyToProgram(draft, parent);
  answerJob(draft, parent, {
    kind: 'ran',
    atUs: draft.context.nowUs,
    code: turn.pause.code,
    output: captured ?? '',
  });
}

export function runDueShells(draft: Draft): void {
  const due = () => [...draft.state.shells.values()].filter(({ pause }) => pause === null);
  for (let turns = 0; turns < TURNS_PER_DELIVERY; turns += 1) {
    const [shell] = due();
    if (shell === undefined) return;
    runOne(draft, shell);
  }
  const wakeAtUs = draft.context.nowUs + TURNS_PER_DELIVERY * STARTUP_IN_US;
  for (const shell of due()) {
    putShell(draft, { ...shell, pause: { kind: 'busy', wakeAtUs } });
    wakeAt(draft, shell.id, wakeAtUs);
  }
}
