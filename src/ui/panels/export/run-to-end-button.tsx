/** Offers to play an unfinished run to its end before it is exported. */
import { FastForward } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { storyStepAt } from '../../narration/story-step.ts';
import { useSession } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import css from './export.module.css';
import { takeStoryStep } from './take-story-step.ts';
import type { ExportRun } from './use-export-run.ts';

/** More than any lesson has. */
const STEPS_MAX = 200;

const hasEnded = ({ storySteps, playhead }: Session): boolean =>
  storyStepAt(storySteps, playhead.playedToUs)?.ending !== undefined;

/**
 * Takes the steps that a reader would take, to the last: a lesson does its own acts on the way. The page then
 * stands where it stood.
 */
async function stepToEnd(
  session: Session,
  onStep: (count: number) => void,
  signal: AbortSignal,
): Promise<void> {
  const { playhead } = session;
  const stoodAtUs = playhead.us;
  playhead.seek(playhead.playedToUs);
  for (let count = 1; count <= STEPS_MAX && !hasEnded(session); count += 1) {
    if (!(await takeStoryStep(session, signal))) break;
    onStep(count);
  }
  playhead.pause();
  playhead.seek(stoodAtUs);
}

/**
 * Offered while the run that is taken home has not come to its end: a booklet of half a lesson helps nobody.
 */
export function RunToEndButton({ run }: { readonly run: ExportRun }) {
  const t = useText();
  const session = useSession();
  const [steps, setSteps] = useState<number | null>(null);
  const stop = useRef<AbortController | null>(null);
  useEffect(() => () => stop.current?.abort(), []);
  const isEndDropped = session.trace.frontierUs < session.playhead.playedToUs;
  if (steps === null && (isEndDropped || hasEnded(session) || session.storySteps.length === 0)) return null;
  const go = async (): Promise<void> => {
    const controller = new AbortController();
    stop.current = controller;
    setSteps(0);
    await stepToEnd(session, setSteps, controller.signal);
    setSteps(null);
    run.readAgain();
  };
  return (
    <div className={css.unended}>
      <p role="status">{steps === null ? t('takeHome.unended') : t('takeHome.toEnd.going', { n: steps })}</p>
      {steps === null ? (
        <Button icon={FastForward} onClick={() => void go()}>
          {t('takeHome.toEnd')}
        </Button>
      ) : (
        <Button onClick={() => stop.current?.abort()}>{t('takeHome.cancel')}</Button>
      )}
    </div>
  );
}
