/** The captions of the run so far. Each one links back to its step. */
import { useEffect, useRef } from 'react';
import { useText } from '../../kit/i18n.ts';
import { useSession, useStorySteps } from '../../session/hooks.ts';
import type { CaptionState } from '../../widgets/caption/caption-state.ts';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import css from './ending.module.css';

/** The sentences of the run up to now: whoever missed one goes back to it. */
export function StoryHistory({ caption }: { readonly caption: CaptionState }) {
  const t = useText();
  const session = useSession();
  const last = useRef<HTMLLIElement>(null);
  const { storyStep, run } = caption;
  const all = useStorySteps();
  // A lesson is one story, however many commands it runs.
  const steps = storyStep?.kind === 'lesson' ? all : run.storySteps;
  const told = storyStep === undefined ? [] : steps.filter(({ atUs }) => atUs <= storyStep.atUs);
  useEffect(() => {
    last.current?.scrollIntoView({ block: 'nearest' });
  }, [storyStep]);
  const goTo = (us: number) => {
    session.playhead.pause();
    session.playhead.seek(us);
  };
  return (
    <>
      <h2 className={css.title}>{t('story.soFar')}</h2>
      <ol className={css.history}>
        {told.map((entry) => (
          <li key={`${entry.atUs} ${entry.what.code}`} ref={entry === storyStep ? last : undefined}>
            <button
              type="button"
              aria-current={entry === storyStep ? 'step' : undefined}
              onClick={() => goTo(entry.standUs)}
            >
              <CodeText text={entry.what} />
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}
