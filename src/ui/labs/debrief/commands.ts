/** Reads the commands of a terminal, with their results, from the trace. */
import type { JournalEntry } from '../../../protocol/action.ts';
import type { EventId } from '../../../protocol/ids.ts';
import type { LogEvent } from '../../../protocol/trace.ts';
import { commandsIn, type TerminalCommand } from '../../trace/terminal-commands.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { type CommandLabel, commandLabelOf } from '../state/command-label.ts';

export interface RunCommand {
  /** What `replayCommand` takes. Its text is the whole line. */
  readonly prompt: LogEvent;
  readonly label: CommandLabel;
  /** When it began to have an effect. For an editor, that is when the file was saved. */
  readonly actsAtUs: number;
  readonly output: string;
  readonly hasFailed: boolean;
  /** The first object that it changed, as `deployments/web`, or the file that it saved. Empty if none is known. */
  readonly changed: string;
  /** It came from a real client, which formats its output where the page cannot see it. */
  readonly isExternal: boolean;
}

/** The keys of the objects that each action changed, in order, by the action's root event. */
export type WritesByRoot = ReadonlyMap<EventId, readonly string[]>;

const INTERRUPTED = '130';
/** kubectl's confirmation of a write, such as `service/web patched` or `pod "web" deleted`. */
const CONFIRMATION =
  /^([a-z]+)[\w.]*(?:\/| ")([^\s"]+)"? (?!unchanged|skipped|already|not |condition|.*\((?:no change|.*dry run)\))\w/m;

export const rootOf = (trace: TraceWindow, event: EventId): EventId => trace.causesOf(event).at(-1)?.id ?? 0;

export function writesByRoot(trace: TraceWindow, fromUs: number, toUs: number): WritesByRoot {
  const writes = new Map<EventId, string[]>();
  for (const event of trace.eventsBetween(fromUs - 1, toUs)) {
    if (event.kind !== 'object' || event.background || /^(events|leases)[./]/.test(event.key)) continue;
    const root = rootOf(trace, event.id);
    const keys = writes.get(root) ?? [];
    keys.push(event.key);
    writes.set(root, keys);
  }
  return writes;
}

/** `deployments.apps/shop/web` becomes `deployments/web`. */
export const shortKeyOf = (key: string): string => key.replace(/[./].*\//, '/').replace(/\.[^/]*\//, '/');

/** For these, an exit code other than 0 is an answer: "no", "it differs" or "inactive". */
const ANSWERS_WITH_EXIT_CODE = /^(auth can-i|diff|systemctl (status|is-.*))$/;

/** An error message can be the last thing in a pipeline that still exits with 0. */
const hasFailed = ({ exit, output }: TerminalCommand, { text: name }: CommandLabel): boolean =>
  (exit !== null && !['0', INTERRUPTED].includes(exit.text) && !ANSWERS_WITH_EXIT_CODE.test(name)) ||
  output.some(({ stream, text }) => stream === 'stderr' && /^(error: |Error from server)/.test(text));

export function terminalCommands(
  trace: TraceWindow,
  terminal: string,
  {
    actions,
    endUs,
    writes,
  }: { readonly actions: readonly JournalEntry[]; readonly endUs: number; readonly writes: WritesByRoot },
): readonly RunCommand[] {
  const typed = commandsIn(trace.logsOf(terminal, endUs)).filter(({ prompt }) => prompt.text.trim() !== '');
  const saves = actions.flatMap(({ atUs, action }) =>
    action.kind === 'editor' && action.session === terminal && action.save
      ? [{ atUs, path: action.save.path }]
      : [],
  );
  const editorNotes = trace.notes.filter(
    ({ code, params }) => code === 'root.action' && params['editor'] === terminal,
  );
  // A command that was typed ahead starts at the instant when the editor before it saves and ends.
  const runningAt = (atUs: number) =>
    typed.find(({ prompt, exit }) => prompt.atUs < atUs && exit?.atUs === atUs) ??
    typed.findLast(({ prompt }) => prompt.atUs <= atUs);
  const ownerOf = new Map([...saves, ...editorNotes].map(({ atUs }) => [atUs, runningAt(atUs)]));
  return typed.map((command) => {
    const { prompt } = command;
    const isDuring = ({ atUs }: { readonly atUs: number }) => ownerOf.get(atUs) === command;
    const label = commandLabelOf(prompt.text);
    const output = command.output.map(({ text }) => text).join('\n');
    const save = saves.find(isDuring);
    const roots = [rootOf(trace, prompt.id), ...editorNotes.filter(isDuring).map(({ id }) => id)];
    const [key] = roots.flatMap((root) => writes.get(root) ?? []);
    // The trace keeps only the output of old commands, not their writes.
    const confirmed = prompt.atUs < trace.startUs ? CONFIRMATION.exec(output)?.slice(1).join('/') : undefined;
    const file = label.verb === '' ? save?.path.split('/').at(-1) : undefined;
    return {
      prompt,
      label,
      actsAtUs: save?.atUs ?? prompt.atUs,
      output,
      hasFailed: hasFailed(command, label),
      changed: file ?? (key === undefined ? (confirmed ?? '') : shortKeyOf(key)),
      isExternal: false,
    };
  });
}
