/** How far a lesson has come: one segment per step. A segment that was played leads back to its step. */
import { useText } from '../../kit/i18n.ts';
import { useSession, useStorySteps } from '../../session/hooks.ts';
import css from './lesson-progress.module.css';

export function LessonProgress({ step, of }: { readonly step: number; readonly of: number }) {
  const t = useText();
  const { playhead } = useSession();
  const known = useStorySteps();
  const goTo = (index: number) => {
    const target = known[index];
    if (target === undefined) return;
    playhead.pause();
    playhead.seek(target.standUs);
  };
  const label = t('story.position', { step, of });
  return (
    <div className={css.progress}>
      <span className="numbers">{label}</span>
      {/* Back and Next step do the same from the keyboard. */}
      <div className={css.segments} aria-hidden>
        {Array.from({ length: of }, (_, i) => (
          <span
            key={String(i)}
            data-state={i + 1 === step ? 'now' : i < step ? 'past' : 'later'}
            onPointerUp={i < step ? () => goTo(i) : undefined}
          />
        ))}
      </div>
    </div>
  );
}
