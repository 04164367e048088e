/** A dial that redraws a lesson's key frame: its slider, and the picture of the chosen value. */
import { useId, useMemo } from 'react';
import { DIAL_TEXT, dialTextId } from '../../../lessons/format/dial.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { useText } from '../../kit/i18n.ts';
import { lessonTextCode } from '../../lesson-state/lesson-narration.ts';
import { parseSubjects } from '../../lesson-state/parse-subjects.ts';
import { StillScene } from '../../canvas/still-scene.tsx';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import css from './scene-dial.module.css';
import type { DialRuns } from './use-dial-runs.ts';

interface DialProps {
  readonly lesson: Lesson;
  readonly runs: DialRuns;
}

export function DialSlider({ lesson, runs: { dial, chosen, results, choose } }: DialProps) {
  const t = useText();
  const id = useId();
  const result = results[chosen];
  return (
    <section className={css.dial} aria-label={t('exhibit.dial')} aria-busy={result === undefined} data-dial>
      <label htmlFor={id}>
        <small>{t('exhibit.dial.again')}</small>
        <CodeText text={{ code: lessonTextCode(lesson, dialTextId('setting')) }} />
      </label>
      <div className={css.slider}>
        {dial.values.map((value, i) => (
          <span key={value} aria-hidden data-chosen={i === chosen} data-default={value === dial.start}>
            {value}
          </span>
        ))}
        <input
          id={id}
          type="range"
          min={0}
          max={dial.values.length - 1}
          value={chosen}
          aria-valuetext={dial.values[chosen]}
          onChange={({ target }) => choose(target.valueAsNumber)}
          // Some clickers send arrow keys, which a focused slider would take.
          onPointerUp={({ currentTarget }) => currentTarget.blur()}
        />
      </div>
      <p role="status">
        {result instanceof Error ? (
          t('exhibit.dial.failed', { error: result.message })
        ) : result === undefined ? (
          t('exhibit.dial.running')
        ) : (
          <CodeText text={{ code: lessonTextCode(lesson, DIAL_TEXT) }} />
        )}
      </p>
    </section>
  );
}

/** Until the chosen value's run is ready, the lesson's own picture shows. */
export function DialPicture({ runs: { dial, chosen, results } }: Pick<DialProps, 'runs'>) {
  const direction = useMemo(() => parseSubjects(dial.subjects, false), [dial]);
  const result = results[chosen];
  if (result === undefined || result instanceof Error) return null;
  return <StillScene className={css.picture} run={result} direction={direction} />;
}
