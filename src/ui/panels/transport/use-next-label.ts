/** What Next says that it will do. */
import { type Translate, useText } from '../../kit/i18n.ts';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import type { NextMove } from '../../session/player/next-move.ts';
import type { Session } from '../../session/session.ts';
import type { SessionState } from '../../session/state.ts';
import { chapterNameOf } from './chapter-name.ts';
import { waitText } from './wait-text.ts';

export interface NextLabel {
  readonly move: NextMove['kind'];
  readonly name: string;
  /** The second line. */
  readonly detail: string;
}

function detailOf(move: NextMove, session: Session, t: Translate): string {
  if (move.kind === 'chapter') return chapterNameOf(move.chapter, session, t);
  if (move.kind !== 'step') return t(`transport.next.${move.kind}`);
  const { number, count, skipsInUs } = move;
  if (skipsInUs > 0) return t('transport.next.skips', { wait: waitText(skipsInUs, t) });
  if (number > count) return t('transport.next.more');
  const isOutcome = number === count && session.state.replay?.story.steps.at(-1)?.ending !== undefined;
  return isOutcome ? t('transport.next.outcome') : t('story.position', { step: number, of: count });
}

function nameOf(move: NextMove, { replay, place }: SessionState, t: Translate): string {
  if (move.kind === 'skip') return t('transport.skipAhead');
  if (move.kind === 'chapter' && move.chapter.afterUs !== undefined) return t('transport.next.continue');
  if (move.kind !== 'live') return t('shell.next');
  const isInLesson = replay?.returnUs !== undefined && place.kind !== 'standalone';
  return t(isInLesson ? 'transport.replay.exit' : 'transport.backToLive');
}

/** Undefined for a lesson's own steps, which say themselves what comes. */
export function useNextLabel(): NextLabel | undefined {
  const t = useText();
  const session = useSession();
  const status = useSessionState(({ player }) => player).status;
  const isInLesson = useSessionState(({ replay }) => replay?.returnUs !== undefined);
  useSessionState(({ compare, branch }) => `${compare} ${branch}`);
  const key = useAtPlayhead(() => {
    if (status === 'lesson') return '';
    const move = session.player.nextMove();
    const { state } = session;
    const detail =
      move.kind === 'live' && isInLesson ? t('transport.next.lesson') : detailOf(move, session, t);
    return JSON.stringify({ move: move.kind, name: nameOf(move, state, t), detail });
  });
  return key === '' ? undefined : (JSON.parse(key) as NextLabel);
}
