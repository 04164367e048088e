import type { JournalEntry } from '../../../protocol/action.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Chapter, Prompt } from '../../session/player/chapters.ts';
import type { SessionState } from '../../session/state.ts';
import { actionLabel } from '../../widgets/action-label.ts';
import { shortCommand } from './short-command.ts';

function labelOf(prompt: Prompt, journal: readonly JournalEntry[], t: Translate): string {
  if (prompt.kind === 'log') return shortCommand(prompt.text);
  // A real kubectl names its command.
  if ('run' in prompt.params) return shortCommand(String(prompt.params['line']));
  const entry = journal.findLast(({ atUs, action }) => atUs <= prompt.atUs && action.kind !== 'kubectl');
  return entry === undefined ? t('transport.replay') : actionLabel(entry.action, t, (part) => part);
}

/** The action in a few words, without `kubectl`. */
export function chapterNameOf({ prompt }: Chapter, { branches, branch }: SessionState, t: Translate): string {
  const journal = branches.find(({ id }) => id === branch)?.journal ?? [];
  return labelOf(prompt, journal, t);
}
