/** What the one-line terminal shows of a lesson's own command. The open terminal has all of it. */
import type { LatestAction } from './use-latest-action.ts';

const ONLY_PASSES_TIME = /^(?:sleep \d+|kubectl wait .*--timeout=\S+.*)$/;

/** Leaves out what only lets time pass. The last step may show another moment or another run, so it has no command. */
export function lessonActionOf<Action extends Pick<LatestAction, 'text'>>(
  action: Action,
  { step, of }: { readonly step: number; readonly of: number },
): Action | null {
  // A quoted script keeps its own commands.
  const commands = action.text.match(/(?:'[^']*'|"[^"]*"|[^;])+/g) ?? [];
  const text = commands
    .filter((command) => !ONLY_PASSES_TIME.test(command.trim()))
    .join(';')
    .trim();
  return step === of || text === '' ? null : { ...action, text };
}
