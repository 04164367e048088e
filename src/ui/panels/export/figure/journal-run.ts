/** Reads a branch's actions as the commands and files of a `#run=` link. */
import type { JournalEntry } from '../../../../protocol/action.ts';
import { TEMP_DIRECTORY } from '../../../../protocol/editable-files.ts';
import { UPLOAD } from '../../../../protocol/terminal.ts';
import type { Run, RunParameters } from '../../../storage/link/run-link.ts';
import { commandsIn } from '../../../trace/terminal-commands.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';

const ONLY_READS =
  /^k(?:ubectl)? (?:get|describe|logs|events|explain|top) [^|>;&\n]*(?:\| *(?:grep|head|tail|wc)\b[^|>;&\n]*)*$/;

/** Ctrl-C is no failure. */
function hasFailed(trace: TraceWindow, session: string, atUs: number): boolean {
  const { exit } =
    commandsIn(trace.logsOf(session, trace.frontierUs)).find(({ prompt }) => prompt.atUs === atUs) ?? {};
  return !/^(?:0|130)$/.test(exit?.text ?? '0');
}

/**
 * The actions up to the command at `atUs`, without the earlier ones that only read or that failed. Undefined if one of
 * them is neither a command nor a Ctrl-C, which a link presses by itself.
 */
export function commandsUpTo(
  journal: readonly JournalEntry[],
  trace: TraceWindow,
  atUs: number,
): Pick<RunParameters, 'commands' | 'files' | 'omitted'> | undefined {
  const [commands, files] = [[] as string[], {} as Record<string, string>];
  const omitted = new Map<string, string>();
  const entries = journal.filter((entry) => entry.atUs <= atUs && entry.action.kind !== 'interrupt');
  for (const entry of entries) {
    const { action } = entry;
    if (action.kind !== 'kubectl') return undefined;
    const { session, line } = action;
    for (const [name, text] of Object.entries(action.files ?? {})) {
      const size = action.omitted?.[name];
      files[name] = text;
      if (size === undefined) omitted.delete(name);
      else omitted.set(name, String(size));
    }
    const isNeeded =
      entry === entries.at(-1) || !(ONLY_READS.test(line) || hasFailed(trace, session, entry.atUs));
    if (session !== UPLOAD && isNeeded) commands.push(line);
  }
  const moved = withoutTempDirectory({ commands, files });
  const included = Object.entries(moved.files).filter(([name]) => !omitted.has(name));
  return { commands: moved.commands, files: included, omitted: [...omitted] };
}

/** `kubectl edit` leaves its file in /tmp, and a link's files must be in the home directory. */
function withoutTempDirectory({
  commands,
  files,
}: Pick<Run, 'commands' | 'files'>): Pick<Run, 'commands' | 'files'> {
  const prefix = `${TEMP_DIRECTORY}/`;
  const moved = Object.keys(files).filter((path) => path.startsWith(prefix));
  const inHome = (text: string) =>
    moved.reduce((rest, path) => rest.replaceAll(path, path.slice(prefix.length)), text);
  return {
    commands: commands.map(inHome),
    files: Object.fromEntries(Object.entries(files).map(([path, text]) => [inHome(path), text])),
  };
}
