/** Actions that are not commands appear in the terminal as comments. They come from the journal, so Undo removes them. */
import { useMemo } from 'react';
import type { Action, JournalEntry } from '../../../protocol/action.ts';
import { type Translate, useText } from '../../kit/i18n.ts';
import { offersGestures } from '../../session/gesture.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { actionLabel, entryLabel } from '../../widgets/action-label.ts';
import type { LocalEntry } from '../../widgets/terminal-input/transcript.ts';
import './texts.ts';

const NO_ENTRIES: readonly JournalEntry[] = [];

export const useJournal = (): readonly JournalEntry[] =>
  useSessionState(({ branches, branch }) => branches.find(({ id }) => id === branch)?.journal ?? NO_ENTRIES);

/** Null for an action that gets no comment. */
export function commentOf(action: Action, t: Translate): string | null {
  const label = () => actionLabel(action, t, (part) => part);
  switch (action.kind) {
    case 'traffic': {
      const { url, perSecond } = action.traffic;
      return t(perSecond === 0 ? 'terminal.comment.stop' : 'terminal.comment.traffic', { url, perSecond });
    }
    case 'heal':
      return action.fault === 0 ? null : label();
    case 'fault':
    case 'faults':
    case 'heal-all':
    case 'add-machine':
    case 'remove-machine':
      return label();
    case 'kubectl':
      // While both terminals are busy, a gesture runs in a session that has no tab.
      return /^t(?![12]$)\d+$/.test(action.session) ? label() : null;
    default:
      return null;
  }
}

/** Like `commentOf`, and names what a repair has healed. */
export const entryCommentOf = (entry: JournalEntry, trace: TraceWindow, t: Translate): string | null =>
  entry.action.kind === 'heal' && entry.action.fault !== 0
    ? entryLabel(entry, trace, t)
    : commentOf(entry.action, t);

export function useComments(terminal: string): readonly LocalEntry[] {
  const t = useText();
  const { wholeTrace } = useSession();
  const journal = useJournal();
  // In a lab, they would give away the setup.
  const isShown = useSessionState(offersGestures) && terminal === 't1';
  return useMemo(
    () =>
      (isShown ? journal : []).flatMap((entry): LocalEntry[] => {
        const text = entryCommentOf(entry, wholeTrace, t);
        return text === null ? [] : [{ kind: 'comment', atUs: entry.atUs, text }];
      }),
    [journal, isShown, wholeTrace, t],
  );
}
