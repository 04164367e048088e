/** Types a run's commands, each when the story of the one before has ended. */
import type { Action } from '../../protocol/action.ts';
import { CONTROLLER_IMAGE } from '../../protocol/addons/extension-controller.ts';
import { EXTENSIONS_NAMESPACE } from '../../protocol/addons/extensions.ts';
import { WEBHOOK_IMAGE } from '../../protocol/addons/webhooks.ts';
import { NO_SANDBOX } from '../../protocol/command.ts';
import { BOOT_UNTIL_US } from '../../protocol/default-world.ts';
import { UPLOAD } from '../../protocol/terminal.ts';
import type { Text } from '../../protocol/text.ts';
import type { NoteEvent } from '../../protocol/trace.ts';
import { progressOf } from '../replay/ending/progress.ts';
import { storyEndOf } from '../replay/story-end.ts';
import { type Run, RUN_LIMITS } from '../storage/link/run-link.ts';
import { SECOND_IN_US } from '../trace/hop-search.ts';
import { commandsIn, TERMINALS, type TerminalCommand } from '../trace/terminal-commands.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import type { HeadlessRun } from './headless-run.ts';
import { plainText } from './plain-text.ts';
import './texts.ts';

/** Take the action at `atUs`, if there is one, and then compute at least up to `untilUs`. */
export interface RunOrder {
  readonly atUs: number;
  readonly action?: Action | undefined;
  readonly untilUs: number;
}

/** A setup command has failed, or the run has reached a limit or loads an extension. */
export class RunError extends Error {
  readonly text: Text;
  /** The end of what the command printed. */
  readonly output: readonly string[];

  constructor(text: Text, output: readonly string[]) {
    super(text.code);
    this.text = text;
    this.output = output;
  }
}

interface PodImages {
  readonly spec: Partial<Record<'containers' | 'initContainers', readonly { readonly image?: string }[]>>;
}

const [TERMINAL] = TERMINALS;
const OUTPUT_LINES_MAX = 8;

function failure(code: string, { prompt, output, exit }: TerminalCommand): RunError {
  const lines = output.flatMap(({ text }) => text.split('\n')).slice(-OUTPUT_LINES_MAX);
  const params = {
    command: plainText(prompt.text.split('\n')[0] ?? ''),
    code: exit?.text ?? '',
    minutes: RUN_LIMITS.minutes,
    nodes: RUN_LIMITS.nodes,
  };
  return new RunError({ code, params }, lines.map(plainText));
}

/** The engine has refused to run the extension code that this line leads to. */
export const extensionError = (line: string): RunError =>
  new RunError(
    { code: 'runLink.extension.found', params: { command: plainText(line.split('\n')[0] ?? '') } },
    [],
  );

/** Extension code gets into a cluster only with one of these. */
const EXTENSION_NAMES = [EXTENSIONS_NAMESPACE, CONTROLLER_IMAGE, WEBHOOK_IMAGE];

const namesExtension = (text: string): boolean =>
  /\borrery\s+(?:load|manifest)\b/.test(text) || EXTENSION_NAMES.some((name) => text.includes(name));

function refuseExtensions({ commands, files }: Run): void {
  const n = commands.findIndex(namesExtension) + 1;
  if (n > 0) throw new RunError({ code: 'runLink.extension.command', params: { n } }, []);
  const [name] = Object.entries(files).find(([, text]) => namesExtension(text)) ?? [];
  if (name !== undefined) throw new RunError({ code: 'runLink.extension.file', params: { name } }, []);
}

/** The shell can put a name together, so the run's text does not show every extension. */
const hasExtension = (trace: TraceWindow, us: number): boolean =>
  trace.objectsAt(us, 'namespaces/').some(({ key }) => key.endsWith(`/${EXTENSIONS_NAMESPACE}`)) ||
  trace.objectsAt(us, 'pods/').some(({ object }) => {
    const { containers = [], initContainers = [] } = (object as PodImages).spec;
    return [...containers, ...initContainers].some(({ image = '' }) => namesExtension(image));
  });

/**
 * Returns the action of the last command, or throws a RunError. The orders depend only on the run, not on how
 * far the engine has computed ahead, so the page and the command line reach the same steps.
 */
export function* ordersOf(trace: TraceWindow, run: Run): Generator<RunOrder, NoteEvent> {
  const { commands, omitted } = run;
  const files = { ...run.files, ...Object.fromEntries(Object.keys(omitted ?? {}).map((name) => [name, ''])) };
  refuseExtensions(run);
  let us = BOOT_UNTIL_US;
  const latest = (session: string = TERMINAL) =>
    commandsIn(trace.logsOf(session, us)).at(-1) as TerminalCommand;
  // A preset may have Nodes for its control plane beside its workers.
  const nodesMax = Math.max(RUN_LIMITS.nodes, trace.objectsAt(us, 'nodes/').length);
  function check(): void {
    if (hasExtension(trace, us)) throw failure('runLink.extension.found', latest());
    if (trace.objectsAt(us, 'nodes/').length > nodesMax) throw failure('figure.tooManyNodes', latest());
  }
  function tick(action?: Action): RunOrder {
    if (us - BOOT_UNTIL_US >= RUN_LIMITS.minutes * 60 * SECOND_IN_US)
      throw failure('figure.tooLong', latest());
    check();
    us += SECOND_IN_US;
    return { atUs: us - SECOND_IN_US, action, untilUs: us };
  }
  function* play(line: string): Generator<RunOrder, NoteEvent> {
    const atUs = us;
    // Without `hasEditor` and `downloadKey`, a line opens no editor and downloads nothing.
    yield tick({ kind: 'kubectl', session: TERMINAL, line });
    const action = trace.notes.findLast(
      (note) => note.code === 'root.action' && note.atUs >= atUs,
    ) as NoteEvent;
    while (us <= storyEndOf(trace, action)) yield tick();
    check();
    return action;
  }
  if (Object.keys(files).length > 0) {
    yield tick({ kind: 'kubectl', session: UPLOAD, line: UPLOAD, files, ...(omitted && { omitted }) });
    if (latest(UPLOAD).exit?.text !== '0') throw failure('figure.uploadFailed', latest(UPLOAD));
  }
  for (const line of commands.slice(0, -1)) {
    const action = yield* play(line);
    while (!latest().exit && !progressOf(trace, action, latest().prompt).streamsOnAt(us)) yield tick();
    // A watch or a followed log gets the Ctrl-C that a reader would press.
    if (!latest().exit) yield tick({ kind: 'interrupt', session: TERMINAL });
    else if (latest().exit?.text !== '0') throw failure('figure.setupFailed', latest());
  }
  return yield* play(commands.at(-1) ?? '');
}

/** In a cluster that has just booted. */
export function playRun({ trace, act, runTo }: HeadlessRun, run: Run): NoteEvent {
  const orders = ordersOf(trace, run);
  for (let line = ''; ;) {
    const { done, value } = orders.next();
    if (done) return value;
    if (value.action?.kind === 'kubectl') line = value.action.line;
    try {
      if (value.action) act(value.action, value.atUs);
      runTo(value.untilUs);
    } catch (error) {
      throw error instanceof Error && error.message === NO_SANDBOX ? extensionError(line) : error;
    }
  }
}
