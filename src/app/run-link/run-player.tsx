/** The player of a link's replay. Unlike the Playground's, it has no way back to Live. */
import type { ReactNode } from 'react';
import { useText } from '../../ui/kit/i18n.ts';
import { pauseAt } from '../../ui/widgets/caption/decision-marks.tsx';
import { Player } from '../../ui/panels/player/player.tsx';
import { StepButtons } from '../../ui/panels/player/step-buttons.tsx';
import { useSession, useStoryStep, useStorySteps } from '../../ui/session/hooks.ts';
import { Progress, type ProgressMark, ProgressRow } from '../../ui/widgets/caption/progress.tsx';
import { useCaptionText } from '../../ui/widgets/caption/use-caption-text.ts';

/** `children` follow the progress. */
export function RunPlayer({ children }: { readonly children: ReactNode }) {
  const t = useText();
  const { playhead } = useSession();
  const current = useStoryStep();
  // Without a problem, the caption has no button for a diagnosis, whose fixes this page cannot try.
  const { problem: _problem, ...text } = useCaptionText(current);
  // A replay ends with a copy of its last step.
  const steps = useStorySteps().slice(0, -1);
  const step = steps.findLastIndex(({ atUs }) => atUs <= (current?.atUs ?? 0)) + 1;
  const marks = steps.map(
    ({ what, standUs }, i): ProgressMark => ({
      label: t.say(what),
      state: i + 1 === step ? 'now' : i < step ? 'past' : 'later',
      go: pauseAt(playhead, standUs),
    }),
  );
  const playAgain = () => {
    playhead.seek(steps[0]?.atUs ?? playhead.us);
    playhead.play();
  };
  const atEnd = { look: 'fill', onClick: playAgain, children: t('shell.playAgain') } as const;
  return (
    <Player
      look="line"
      text={text}
      code={current?.what.code}
      buttons={
        <StepButtons instead={step === steps.length && current?.ending !== undefined ? atEnd : undefined} />
      }
    >
      <ProgressRow>
        <Progress
          label={t('transport.replay.position')}
          groups={[{ name: t('story.position', { step, of: steps.length }), marks }]}
        />
        {children}
      </ProgressRow>
    </Player>
  );
}
