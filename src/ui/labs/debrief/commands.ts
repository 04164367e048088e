/** Reads the commands of a terminal, with their results, from the trace. */
import type { JournalEntry } from '../../../protocol/action.ts';
import type { LogEvent } from '../../../protocol/trace.ts';
import { commandsIn } from '../../trace/terminal-commands.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { CommandLabel } from '../state/command-label.ts';
import { CHANGE_VERBS, type Change, changesOf, rootOf, type WritesByRoot } from './changes.ts';
import { hasFailed } from './failure.ts';
import { labelOfRun } from './run-label.ts';

export interface RunCommand {
  /** What `replayCommand` takes. Its text is the whole line. */
  readonly prompt: LogEvent;
  readonly label: CommandLabel;
  /** When it began to have an effect. For an editor, that is when the file was saved. */
  readonly actsAtUs: number;
  readonly output: string;
  readonly hasFailed: boolean;
  /** The objects that it wrote, or the file that it saved. */
  readonly changes: readonly Change[];
  /** It came from a real client, which formats its output where the page cannot see it. */
  readonly isExternal: boolean;
}

/** kubectl's confirmation of a write, such as `service/web patched` or `pod "web" deleted`. */
const CONFIRMATION =
  /^([a-z]+)[\w.]*(?:\/| ")([^\s"]+)"? (?!unchanged|skipped|already|not |condition|.*\((?:no change|.*dry run)\))(\w+)/gm;

/** The trace keeps only the output of old commands, not their writes. */
const confirmedChanges = (output: string): readonly Change[] =>
  [...output.matchAll(CONFIRMATION)].map(([, kind, name, word]) => ({
    verb: CHANGE_VERBS.find((verb) => verb === word) ?? (word === 'exposed' ? 'created' : 'changed'),
    name: `${kind}/${name}`,
  }));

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
    const label = labelOfRun(command);
    const output = command.output.map(({ text }) => text).join('\n');
    const save = saves.find(isDuring);
    const roots = [rootOf(trace, prompt.id), ...editorNotes.filter(isDuring).map(({ id }) => id)];
    const written = prompt.atUs < trace.startUs ? confirmedChanges(output) : changesOf(trace, roots, writes);
    const file = label.verb === '' ? save?.path.split('/').at(-1) : undefined;
    return {
      prompt,
      label,
      actsAtUs: save?.atUs ?? prompt.atUs,
      output,
      hasFailed: hasFailed(command),
      changes: file === undefined ? written : [{ verb: 'changed', name: file } as const],
      isExternal: false,
    };
  });
}
