/** Offers to play an unfinished run to its end before it is exported. */
import { FastForward } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { storyStepAt } from '../../narration/story-step.ts';
import { useSession } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import css from './export.module.css';
import type { ExportRun } from './use-export-run.ts';

/** More than any lesson has. */
const STEPS_MAX = 200;
const WAIT_MS = 50;
/** A step that finds nothing for so long will find nothing. */
const PATIENCE_MS = 60_000;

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
  const toldUs = () => storyStepAt(session.storySteps, playhead.us)?.atUs;
  for (let count = 1; count <= STEPS_MAX && !hasEnded(session) && !signal.aborted; count += 1) {
    const before = toldUs();
    playhead.step(1, 'storyStep');
    const untilMs = performance.now() + PATIENCE_MS;
    while (toldUs() === before && !signal.aborted && performance.now() < untilMs)
      await new Promise((done) => {
        setTimeout(done, WAIT_MS);
      });
    if (toldUs() === before) break;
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
  if (steps === null && (hasEnded(session) || session.storySteps.length === 0)) return null;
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
