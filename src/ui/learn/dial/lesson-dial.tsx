/** A lesson's dial: a slider, the plot for its value, and the headline figure of every value. */
import { SlidersHorizontal } from 'lucide-react';
import { type CSSProperties, type ReactNode, useEffect, useId } from 'react';
import { useStore } from 'zustand';
import { DIAL_TEXT, dialTextId, experimentOf, figureOf, totalsOf } from '../../../lessons/format/dial.ts';
import type { PlotDial, Lesson } from '../../../lessons/format/lesson.ts';
import { exhibitSubject } from '../../../protocol/step-view.ts';
import { useText } from '../../kit/i18n.ts';
import { lessonTextCode } from '../../lesson-state/lesson-narration.ts';
import type { DisposableEngine } from '../../session/engine-port.ts';
import { CodeText } from '../../widgets/diagnosis/code-text.tsx';
import { DialPlot } from './dial-plot.tsx';
import { createDialStore, type DialStore, runDial } from './dial-runs.ts';
import css from './dial.module.css';
import { figureText } from './figure-text.ts';

/** Results outlast the step, so coming back to it runs nothing again. */
const stores = new WeakMap<PlotDial, DialStore>();

function storeOf(dial: PlotDial): DialStore {
  const store = stores.get(dial) ?? createDialStore(dial.values.length, dial.values.indexOf(dial.start));
  stores.set(dial, store);
  return store;
}

interface LessonDialProps {
  readonly lesson: Lesson;
  readonly dial: PlotDial;
  readonly connect: () => DisposableEngine;
}

export function LessonDial({ lesson, dial, connect }: LessonDialProps) {
  const t = useText();
  const id = useId();
  const store = storeOf(dial);
  const { chosen, results } = useStore(store);
  useEffect(
    () =>
      runDial(
        store,
        dial.values.map((value) => experimentOf(dial, lesson.world, value)),
        connect,
      ),
    [store, dial, lesson.world, connect],
  );
  const codeOf = (name: string) => lessonTextCode(lesson, dialTextId(name));
  const label = (name: string): ReactNode => <CodeText text={{ code: codeOf(name) }} />;
  const title = lessonTextCode(lesson, DIAL_TEXT);
  const runs = results.map((result) => (result && 'samples' in result ? result.samples : undefined));
  const figures = runs.map((samples) => samples && figureOf(dial, samples));
  const figureMax = Math.max(1, ...figures.map((figure) => figure ?? 0));
  const result = results[chosen];
  return (
    <section
      className={css.dial}
      aria-label={t('exhibit.dial')}
      aria-busy={result === undefined}
      data-subject={exhibitSubject(0)}
      data-dial
    >
      <header>
        <SlidersHorizontal size="1.1em" aria-hidden />
        <p>
          <b>
            <CodeText text={{ code: title }} />
          </b>{' '}
          <CodeText text={{ code: `${title}.why` }} />
        </p>
      </header>
      <DialPlot
        dial={dial}
        samples={runs[chosen]}
        top={Math.max(1, ...runs.flatMap((samples) => totalsOf(samples ?? [])))}
        codeOf={codeOf}
        notice={result && 'error' in result ? t('exhibit.dial.failed', result) : t('exhibit.dial.running')}
      />
      <div
        className={css.control}
        style={{ '--count': dial.values.length, '--chosen': chosen } as CSSProperties}
      >
        <label htmlFor={id}>
          <span>{label('setting')}</span>
          <b>{dial.values[chosen]}</b>
        </label>
        <div className={css.slider}>
          {dial.values.map((value, i) => (
            <div key={value} aria-hidden data-chosen={i === chosen ? '' : undefined}>
              <small>{figures[i] === null ? '∞' : figureText(t, dial, figures[i])}</small>
              <i
                style={
                  { '--share': figures[i] === null ? 1 : (figures[i] ?? 0) / figureMax } as CSSProperties
                }
              />
              <span>{value}</span>
            </div>
          ))}
          <input
            id={id}
            type="range"
            min={0}
            max={dial.values.length - 1}
            value={chosen}
            aria-valuetext={dial.values[chosen]}
            onChange={({ target }) => store.setState({ chosen: target.valueAsNumber })}
            // Some clickers send arrow keys, which a focused slider would take.
            onPointerUp={({ currentTarget }) => currentTarget.blur()}
          />
        </div>
        <output htmlFor={id}>
          <b>{figureText(t, dial, figures[chosen])}</b> <span>{label('figure')}</span>
        </output>
      </div>
    </section>
  );
}
