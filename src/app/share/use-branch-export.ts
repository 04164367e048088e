import { useCallback, useEffect } from 'react';
import { allLessonCards, customLessons, loadAnyLesson } from '../../ui/lesson-state/custom-lessons.ts';
import { isBranchOfLesson } from '../../ui/lesson-state/lesson-branches.ts';
import { useSession, useSessionState } from '../../ui/session/hooks.ts';
import { lessonOf } from '../../ui/session/place.ts';
import type { Session } from '../../ui/session/session.ts';
import { surveyBranch } from '../../ui/session/survey-run.ts';
import type { SurveyedRun } from '../../ui/storage/privacy/export-run.ts';
import { type ExportState, useExport } from '../../ui/widgets/export-contents/use-export.ts';

/**
 * A published lesson's values and files are not the user's, also on a branch that continues it in the Playground. A
 * lesson from a file may be the user's own draft.
 */
async function surveyWithLesson(session: Session): Promise<SurveyedRun> {
  const { state } = session;
  const id =
    lessonOf(state) ?? allLessonCards().find((card) => isBranchOfLesson(session, state.branch, card.id))?.id;
  const isFromFile = customLessons().some(({ card, from }) => card.id === id && from === '');
  return surveyBranch(session, id === undefined || isFromFile ? undefined : await loadAnyLesson(id));
}

/** The export of the current branch. Time stands still meanwhile, and goes on afterwards. */
export function useBranchExport(): ExportState {
  const session = useSession();
  // An engine that was replaced on the way never answers what the one before it was asked.
  const isReady = useSessionState((state) => state.engine === 'ready' || state.engine === 'busy');
  useEffect(() => {
    const { playhead } = session;
    const wasPlaying = playhead.playing;
    playhead.pause();
    return () => {
      if (wasPlaying) playhead.play();
    };
  }, [session]);
  return useExport(
    useCallback(async () => (isReady ? surveyWithLesson(session) : undefined), [session, isReady]),
  );
}
