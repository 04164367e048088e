/** The chapters that have been played, the steps of the current one, and those that follow. */
import { type Translate, useText } from '../../kit/i18n.ts';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import type { Chapter } from '../../session/player/chapters.ts';
import { waitBefore } from '../../session/player/next-move.ts';
import type { Session } from '../../session/session.ts';
import type { Replay } from '../../session/state.ts';
import {
  Progress,
  type ProgressGroup,
  type ProgressMark,
  ProgressRow,
} from '../../widgets/caption/progress.tsx';
import { chapterNameOf } from './chapter-name.ts';
import { waitText } from './wait-text.ts';

/** On each side of the current chapter. */
const NEIGHBOURS_MAX = 1;
/** More would be too thin to hit. */
const MARKS_MAX = 24;

function nameOf(session: Session, chapter: Chapter, t: Translate): string {
  const name = chapterNameOf(chapter, session, t);
  return chapter.afterUs === undefined ? name : t('transport.chapter.continued', { name });
}

function currentGroupOf(
  session: Session,
  { story, fromUs }: Replay,
  index: number,
  t: Translate,
): ProgressGroup {
  const { steps, chapter } = story;
  const stride = Math.ceil(steps.length / MARKS_MAX);
  const marks = steps.flatMap((step, i): ProgressMark | [] => {
    if (i % stride !== 0) return [];
    const waitInUs = waitBefore(steps, i, fromUs);
    return {
      label: t.say(step.what),
      state: i > index ? 'later' : i + stride > index ? 'now' : 'past',
      go: () => session.playhead.playStep(step, { isFinished: true }),
      ...(waitInUs > 0 && { wait: waitText(waitInUs, t) }),
    };
  });
  const step = steps[index];
  const position = t('transport.chapter.position', { step: index + 1, of: steps.length });
  const detail = step?.kind === 'replay' ? `${t.say(step.title)} · ${position}` : position;
  return { name: nameOf(session, chapter, t), detail, marks };
}

export function ChapterBar({ replay }: { readonly replay: Replay }) {
  const t = useText();
  const session = useSession();
  const { played, waiting, status } = useSessionState(({ player }) => player);
  const { steps } = replay.story;
  const index = useAtPlayhead((_, us) =>
    Math.max(
      0,
      steps.findLastIndex(({ atUs }) => atUs <= us),
    ),
  );
  const neighbour = (state: 'past' | 'later') => (chapter: Chapter) => {
    const name = nameOf(session, chapter, t);
    const go = () => void session.player.play([chapter.prompt], { atUs: chapter.afterUs ?? 0 });
    return { name, marks: [{ label: name, state, go }] };
  };
  // While the next chapter loads, the one on screen already counts as played.
  const before = (status === 'loading' ? played.slice(0, -1) : played).slice(-NEIGHBOURS_MAX);
  const after = waiting
    .filter(({ afterUs, resultUs }) => afterUs === undefined || resultUs !== undefined)
    .slice(0, NEIGHBOURS_MAX);
  const groups = [
    ...before.map(neighbour('past')),
    currentGroupOf(session, replay, index, t),
    ...after.map(neighbour('later')),
  ];
  return (
    <ProgressRow>
      <Progress label={t('transport.replay.position')} groups={groups} />
    </ProgressRow>
  );
}
