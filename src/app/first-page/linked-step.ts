import { useEffect, useRef } from 'react';
import { useSession } from '../../ui/session/hooks.ts';
import type { Session } from '../../ui/session/session.ts';
import { STORY_END_US } from './first-moment.ts';

/** Goes to the step that the address names, once the scene has supplied its steps. */
export function useLinkedStep(page: Session, isReady: boolean): void {
  const session = useSession();
  const opened = useRef<Session>(undefined);
  useEffect(() => {
    const { place } = page.state;
    const step = place.kind === 'first-page' ? place.step : undefined;
    if (!isReady || step === undefined || opened.current === session) return;
    opened.current = session;
    void session.waitForFrontier(STORY_END_US).then(() => {
      const goal = session.storySteps.slice(0, step).at(-1);
      if (goal !== undefined) session.playhead.seek(goal.standUs);
    });
  }, [page, session, isReady]);
}
