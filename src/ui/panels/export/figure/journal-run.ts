/** Reads a branch's actions as the commands and files of a `#run=` link. */
import type { JournalEntry } from '../../../../protocol/action.ts';
import { UPLOAD } from '../../../../protocol/terminal.ts';
import { holdsSecret, type Run, RUN_DEFAULTS } from '../../../storage/link/run-link.ts';

const ONLY_READS = /^kubectl (?:get|describe|logs|events|explain|top) [^|>;&\n]*$/;

/** The actions up to the command at `atUs`. Undefined if one of them is not a command. */
export function commandsUpTo(
  journal: readonly JournalEntry[],
  atUs: number,
): Pick<Run, 'commands' | 'files'> | undefined {
  const [lines, files] = [[] as string[], {} as Record<string, string>];
  for (const { action } of journal.filter((entry) => entry.atUs <= atUs)) {
    if (action.kind !== 'kubectl') return undefined;
    Object.assign(files, action.files);
    if (action.session !== UPLOAD) lines.push(action.line);
  }
  return { commands: lines.filter((line, i) => i === lines.length - 1 || !ONLY_READS.test(line)), files };
}

const textsIn = (value: unknown): readonly string[] =>
  typeof value === 'string' ? [value] : Object.values(value ?? {}).flatMap(textsIn);

/** A share link has every action, including what was saved in an editor or downloaded. */
export const journalHoldsSecret = (journal: readonly JournalEntry[]): boolean =>
  holdsSecret({ ...RUN_DEFAULTS, commands: textsIn(journal), files: {} });
