/** exec, attach and cp, and the lines typed in their shells: a tunnel to a process in a container. */
import type { Container } from '../../../kube/types/pod.ts';
import { citeResult, requestFact } from '../command/call-evidence.ts';
import { fact, type Variables } from '../../../protocol/cited-text.ts';
import { observed } from '../../../protocol/evidence.ts';
import { runtimeRowsOf } from '../../cluster-model/pods/stand-ins.ts';
import { relaySectionsOf } from './sections.ts';
import { citePod } from '../../cluster-model/pods/pod-evidence.ts';
import { resultsOf } from '../../../protocol/program-call.ts';
import { abbreviateHome } from '../../../protocol/terminal.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { programOf } from '../../forms/parts/pod-on-node.ts';
import { formSteps } from '../../narration/outline/outline.ts';
import { centred, clipped, code, GROUND, inkOf, surface, tint, TONES } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { podId, podTarget } from '../../shapes/things/pod.ts';
import { spanOf } from '../../shapes/timing.ts';
import { EXIT_REPORT_IN_US } from '../ending/progress.ts';
import { isPassedOn } from '../parts/processing.ts';
import { drawPodRun } from './pod-run-picture.ts';
import { podRequestOf } from './pod-request.ts';
import { type PodRun, podRunCaptionOf } from './pod-run.ts';
import type { Shot } from '../parts/shot.ts';
import type { Terminal } from '../parts/terminal.ts';
import { caption, type Named } from '../parts/texts.ts';
import { isBeyondModel, shellPromptOf, terminalBox, terminalOf, withPrompt } from './output.ts';
import { legsOf } from './path.ts';
import { fittedName, lettersIn, type ShownRecord } from './pieces.ts';
import { kubeletOf, podAt, podRecordOf, relayVariablesOf, runtimeOf } from './relay.ts';
import { endedAtUs, failureShot, routeShots, type Stream } from './route-shots.ts';
import { drawStage, roomsOf } from './stage.ts';

const NAME_LETTERS_MAX = 14;
const SHELLS = new Set(['sh', 'ash', 'bash', 'dash']);

type Use = 'exec' | 'shell' | 'typed' | 'attach' | 'copyIn' | 'copyOut';

interface Process {
  readonly name: string;
  readonly note: string;
  /** The stream leads to it. */
  readonly isSubject?: boolean;
  readonly isFailed?: boolean;
}

interface Session extends Stream {
  readonly use: Use;
  readonly argv: readonly string[];
  readonly container: Container | undefined;
  readonly program: string;
  /** Empty unless it failed. */
  readonly exitCode: string;
  readonly isMissing: boolean;
  /** The container's main process ended with it. */
  readonly hasStopped: boolean;
  /** The prompt of the shell that it opened. */
  readonly prompt: string;
}

const baseName = (path = ''): string =>
  elide(path.trim().split(/\s/)[0]?.split('/').at(-1) ?? '', NAME_LETTERS_MAX);

function purposeOf({ exchange, call }: Stream, argv: readonly string[], prompt: string): Use {
  // The simulator sends a shell's line as a request of its own, without a subcommand.
  if (exchange.program.trim() === 'kubectl' && call.query.has('stdin')) return 'typed';
  if (call.attributes.subresource !== 'exec') return 'attach';
  if (exchange.program === 'kubectl cp') return argv[1] === 'cf' ? 'copyOut' : 'copyIn';
  return prompt === '' ? 'exec' : 'shell';
}

function hasContainerStopped(stream: Stream): boolean {
  const {
    call,
    command: { trace },
    key,
    pod,
  } = stream;
  const later = podAt(trace, key, Math.min(trace.frontierUs, endedAtUs(stream) + EXIT_REPORT_IN_US));
  const [before, after] = [pod, later].map((one) =>
    one?.status?.containerStatuses?.find(({ name }) => name === call.query.get('container')),
  );
  if (!before?.state?.running || !after) return false;
  return !after.state?.running || after.restartCount !== before.restartCount;
}

function sessionOf(stream: Stream): Session {
  const { call, pod, exchange, command, outcome, failure } = stream;
  const [argv, prompt] = [call.query.getAll('command'), shellPromptOf(command)];
  const use = purposeOf(stream, argv, prompt);
  const { containers, initContainers = [], ephemeralContainers = [] } = pod.spec;
  return {
    ...stream,
    use,
    argv,
    prompt,
    container: [...containers, ...initContainers, ...ephemeralContainers].find(
      ({ name }) => name === call.query.get('container'),
    ),
    program: baseName(use === 'typed' ? command.prompt.text : argv[0]),
    exitCode: String(resultsOf(exchange.run, 'remote-exit').at(-1)?.code ?? ''),
    isMissing: failure === 'missing-program',
    hasStopped: (use === 'exec' || use === 'typed') && outcome === 'reached' && hasContainerStopped(stream),
  };
}

function noteOf({ use, outcome, isMissing, exitCode, t }: Session): string {
  if (outcome === 'failed') return t(isMissing ? 'replay.stream.notFound' : 'replay.stream.notStarted');
  if (exitCode !== '') return t('replay.stream.exit', { code: exitCode });
  return t(use === 'typed' ? 'replay.stream.input' : 'replay.stream.newProcess');
}

/** An image whose program the runtime does not know goes by its own name. */
function mainProgramOf({ container, pod, cluster: { trace, us } }: Session): string {
  const { name = '', command = [], args = [], image } = container ?? {};
  const [first = '-'] = [...command, ...args];
  if (!first.startsWith('-')) return baseName(first);
  return baseName(runtimeRowsOf(trace, us, pod, name).at(-1)?.imageProgram ?? programOf(image));
}

function processesOf(session: Session): readonly Process[] {
  const { container, use, argv, program, outcome, exitCode, pod, t } = session;

  const isOwnNamespace =
    !pod.spec.shareProcessNamespace &&
    !pod.spec.hostPID &&
    pod.spec.containers.some((one) => one === container);
  const main = { name: mainProgramOf(session), note: isOwnNamespace ? 'PID 1' : t('replay.stream.main') };
  const isFailed = outcome === 'failed' || exitCode !== '';
  if (use === 'attach') return [{ ...main, isSubject: true, isFailed }];
  const shell =
    use === 'typed' && argv[0] !== undefined
      ? [{ name: baseName(argv[0]), note: t('replay.stream.session') }]
      : [];
  const first = session.hasStopped ? { ...main, note: t('replay.stream.exited'), isFailed: true } : main;
  return [first, ...shell, { name: program, note: noteOf(session), isSubject: true, isFailed }];
}

function processBox(
  { name, note, isSubject, isFailed }: Process,
  colour: string,
  { scale }: Sketch,
  width: number,
): Box {
  const isFilled = isSubject === true || isFailed === true;
  const ink = isFilled ? inkOf(isFailed ? TONES.bad : colour) : GROUND;
  const paint = isFilled
    ? surface(isFailed ? tint(TONES.bad) : GROUND, {
        radius: 8,
        ...(isFailed && { stroke: TONES.bad, strokeWidth: 2.5, isDashed: true }),
      })
    : surface('none', { stroke: GROUND, strokeWidth: 1.2, radius: 8 });
  const size = name.length > lettersIn(width - 8, scale.subject) ? scale.label : scale.subject;
  return centred(
    {
      id: `process:${isSubject ? 'new' : note}`,
      grow: 1,
      width,
      padding: [scale.gap, 4],
      paint,
      ...(isSubject && { cue: spanOf(1, 3)[1] }),
    },
    code(elide(name, lettersIn(width - 8, size)), size, ink),
    clipped(note, Math.max(13, scale.label - 1), width - 8, ink, true),
  );
}

function containerBox(session: Session, sketch: Sketch, width: number): Box {
  const { key, pod, colour, container, argv, use, t } = session;
  const { scale, isNarrow } = sketch;
  const processes = processesOf(session).filter((_, i, all) => !isNarrow || i === 0 || i === all.length - 1);
  const room = width - 2 * scale.padding;
  const label = clipped(
    t('replay.stream.processes', { name: container?.name ?? '' }),
    scale.label,
    room,
    GROUND,
  );
  const isShown = argv.length > 1 && use !== 'typed' && !isNarrow;
  return column(
    {
      id: podId(key),
      ...citePod(pod),
      target: podTarget(key),
      width,
      gap: scale.gap,
      padding: [scale.padding * 0.8, scale.padding],
      paint: surface(inkOf(colour), { radius: 10 }),
    },
    code(fittedName(pod, room, scale.subject), scale.subject, GROUND),
    label,
    row(
      { gap: scale.gap, grow: 1, align: 'stretch', height: scale.subject * (isNarrow ? 3 : 4) },
      ...processes.map((one) =>
        processBox(one, colour, sketch, (room + scale.gap) / processes.length - scale.gap),
      ),
    ),
    isShown &&
      row({}, SPACER, code(elide(argv.join(' '), lettersIn(room, scale.label)), scale.label, GROUND)),
    processes.length > 1 &&
      !isNarrow &&
      centred(
        {
          padding: 2,
          paint: surface('none', { stroke: GROUND, strokeWidth: 1.2, radius: 8, isDashed: true }),
        },
        clipped(t('replay.stream.shared'), scale.label, room - 8, GROUND),
      ),
  );
}

function captionOf(session: Session): readonly [Named<'what'>, Named<'why'>] {
  const { use, outcome, isMissing, exitCode, exchange } = session;
  const or = (why: Named<'why'>) => (use !== 'attach' && isBeyondModel(exchange) ? 'stream.limit' : why);
  if (isMissing) return ['stream.missing', or(use.startsWith('copy') ? 'stream.copy' : 'stream.missing')];
  if (outcome === 'failed') return ['stream.failed', or('stream.refused')];
  if (session.hasStopped) return ['stream.stopped', 'stream.stopped'];
  if (exitCode !== '') return ['stream.exit', or('stream.exit')];
  return [`stream.${use}`, or(use === 'copyIn' || use === 'copyOut' ? 'stream.copy' : `stream.${use}`)];
}

function replyOf({ outcome, exitCode, exchange, prompt, t }: Session): string {
  if (outcome === 'failed') return t('replay.stream.error');
  const isSilent =
    exchange.output.length === 0 && prompt === '' && !isPassedOn(exchange) && exchange.run.file === '';
  return exitCode === '' && !isSilent ? 'stdout' : t('replay.stream.result');
}

function verbsOf(session: Session, isStart: boolean): readonly (string | false)[] {
  const [{ use, outcome, t }, reply] = [session, replyOf(session)];
  if (use === 'attach') return ['attach', false, reply];
  if (use === 'copyIn')
    return [t('replay.stream.files'), t('replay.stream.unpack'), outcome === 'failed' && reply];
  if (use === 'copyOut')
    return ['exec', t('replay.stream.pack'), outcome === 'failed' ? reply : t('replay.stream.files')];
  return [use === 'exec' ? 'exec' : 'stdin', t('replay.stream.run'), !isStart && reply];
}

/** The variable that a shell's script prints, or empty. */
const echoedOf = ([shell, flag = '', script = '']: readonly string[]): string =>
  (SHELLS.has(baseName(shell)) && /^-\w*c$/.test(flag) && /^echo "?\$\{?(\w+)\}?"?$/.exec(script)?.[1]) || '';

/** A program that prints the environment, or a variable that is empty, shows what the record sets. */
function recordOf(session: Session, terminal: Terminal): ShownRecord {
  const { program, container, argv, t } = session;
  const [record, env, unset] = [podRecordOf(session), container?.env ?? [], t('replay.watch.unset')];
  if (container?.envFrom?.length) return record;
  const name = echoedOf(argv);
  const variable = env.find((one) => one.name === name);
  if (variable?.value !== undefined) return { ...record, field: `env ${name}`, value: variable.value };
  const isWarning = terminal.lines.length === 0;
  if (name !== '' && !variable && isWarning)
    return { ...record, field: `env ${name}`, value: unset, isWarning };
  if (!/^(?:print)?env$/.test(program)) return record;
  return { ...record, field: 'env', value: env.map((one) => one.name).join(', ') || unset, isWarning };
}

/** The files that kubectl cp has saved follow its output. */
function withCopies(terminal: Terminal, { use, command: { exit }, colour, t }: Session): Terminal {
  const files = use === 'copyOut' ? (exit?.local?.files ?? []) : [];
  const saved = files.map(({ path }) => ({
    text: abbreviateHome(path),
    colour,
    note: t('replay.stream.saved'),
  }));
  return { ...terminal, lines: [...terminal.lines, ...saved] };
}

function runOf(session: Session, terminal: Terminal): PodRun | undefined {
  const { command, call, key, use, argv, exitCode } = session;
  const { trace, action, prompt, exit } = command;
  const request = podRequestOf(trace, key, [call.request.atUs, endedAtUs(session)], ({ id }) =>
    trace.causesOf(id).some((cause) => cause.id === action.id),
  );
  return (
    request && {
      ...session,
      terminal,
      argv: use === 'typed' ? [prompt.text] : argv,
      exitCode: exit ? Number(exitCode) : undefined,
      life: 'existing',
      sections: relaySectionsOf(session, endedAtUs(session)),
      request,
    }
  );
}

function drawing(session: Session, terminal: Terminal, isStart: boolean): Shot['draw'] {
  const { cluster, node, key, colour, outcome, t } = session;
  return (sketch) => {
    const rooms = roomsOf(sketch, 11.6, 0.51);
    drawStage(sketch, {
      cluster,
      t,
      rooms,
      node,
      client: terminalBox(terminal, sketch, rooms),
      through: 3,
      records: [isStart ? podRecordOf(session) : recordOf(session, terminal)],
      content: containerBox(session, sketch, rooms.content),
      stations: [kubeletOf(session), runtimeOf(session)],
      path: {
        colour: outcome === 'failed' ? TONES.bad : colour,
        isTube: true,
        sections: relaySectionsOf(session, endedAtUs(session)),
        target: podId(key),
        ...legsOf(...verbsOf(session, isStart)),
      },
    });
  };
}

function variablesOf(session: Session): Variables {
  const { use, program, argv, call, exchange, command } = session;
  const exit = resultsOf(exchange.run, 'remote-exit').at(-1);
  return {
    ...relayVariablesOf(session),
    program: fact(program, observed(use === 'typed' ? command.prompt : call.request)),
    variable: requestFact(echoedOf(argv), call),
    ...(exit && { code: fact(exit.code, citeResult(command, exit)) }),
  };
}

/** After the stream has closed, `kubectl run` reads the Pod, and then reports a failure in its own words. */
function withoutLaterErrors({ exchange, command, call }: Stream): Stream['exchange'] {
  if (exchange.run.command !== 'kubectl run') return exchange;
  const last = command.exchanges
    .flatMap(({ run, allCalls }) => (run.id === exchange.run.id ? allCalls : []))
    .findLast(({ request }) => request.id > call.request.id);
  const output = exchange.output.filter(
    ({ stream, id }) => stream !== 'stderr' || !last || id < last.request.id,
  );
  return { ...exchange, output };
}

export function execShots(stream: Stream): readonly Shot[] {
  const { exchange, command, call, outcome, colour, key, t } = stream;
  if (outcome === 'unreachable' || outcome === 'refused') return [...routeShots(stream), failureShot(stream)];
  const shown = outcome === 'reached' ? withoutLaterErrors(stream) : exchange;
  const session = sessionOf({ ...stream, exchange: shown });
  const { use } = session;
  const printed = withCopies(terminalOf(shown, command, t, colour), session);
  const terminal = withPrompt(
    printed,
    command,
    colour,
    use === 'attach' && exchange.run.exitCode === undefined,
  );
  const variable = echoedOf(session.argv);
  const variables = variablesOf(session);
  const [own, why] = captionOf(session);
  const isFiltered = own === 'stream.exec' && terminal.filter !== undefined;
  const isUnset = own === 'stream.exec' && variable !== '' && recordOf(session, terminal).isWarning;
  const what = isFiltered
    ? (`stream.${terminal.lines.length > 0 ? 'filtered' : 'filteredOut'}` as const)
    : isUnset
      ? 'stream.unset'
      : own;
  const last = {
    atUs: endedAtUs(stream),
    chapter: 'stream',
    subjects: [key],
    draw: drawing(session, terminal, false),
  } as const;
  if (command.exchanges.length > 1 || formSteps(command.trace, command.action.id).length === 0)
    return [...(use === 'typed' ? [] : routeShots(stream)), { ...last, ...caption(what, why, variables) }];
  // The steps of the packets that the process sends come between these two.
  const running = { ...session, exitCode: '', hasStopped: false };
  const run = runOf(session, terminal);
  return [
    {
      ...last,
      atUs: call.request.dueAtUs,
      ...caption(captionOf(running)[0], 'stream.sends', variables),
      draw: drawing(running, { ...printed, lines: [], note: t('replay.stream.waiting') }, true),
    },
    run
      ? {
          ...last,
          ...podRunCaptionOf(run),
          draw: (sketch) => (sketch.isNarrow ? last.draw(sketch) : drawPodRun(sketch, run)),
        }
      : { ...last, ...caption(what, why, variables) },
  ];
}
