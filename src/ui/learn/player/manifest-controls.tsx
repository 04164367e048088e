/** The real controls over the picture of a manifest: its blanks, Apply and Show all. */
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { hasBlanks } from '../../../lessons/format/has-blanks.ts';
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';
import { blanksOf, filledIn, type StepManifest } from '../../../protocol/step-manifest.ts';
import { CONTROL_IDS } from '../../forms/api/manifest/controls.ts';
import { useText } from '../../kit/i18n.ts';
import { Sheet } from '../../kit/sheet.tsx';
import { useSlot } from '../../kit/slot.tsx';
import { LITERAL_INPUT } from '../../kit/literal-input.ts';
import { openTaskOf } from '../../lesson-state/lesson-narration.ts';
import { directionOf } from '../../lesson-state/step-subjects.ts';
import { asLessonStep } from '../../narration/story-step.ts';
import { useAtPlayhead, useSession, useStoryStep } from '../../session/hooks.ts';
import { answerAt } from '../fill-in/fill-in-tasks.ts';
import type { LessonPlayer } from './play-lesson.ts';

import css from './fill-in.module.css';

const VALUE_LENGTH_MAX = 80;

interface ControlsProps {
  readonly played: LessonPlayer;
  readonly moment: LessonMoment;
}

function Over({ shape, children }: { readonly shape: `control:${string}`; readonly children: ReactNode }) {
  const slot = useSlot(shape);
  return slot && createPortal(children, slot);
}

function Blanks({ played, moment, manifest }: ControlsProps & { readonly manifest: StepManifest }) {
  const t = useText();
  const { playhead } = useSession();
  const { fillIns } = played;
  const typed = useStore(fillIns.store, (answers) => answers[moment.step.text]);
  const answer = typed ?? openTaskOf(played.lesson, moment.step);
  const { values } = answer;
  const phase = useAtPlayhead((_, us) => answerAt(answer, us).phase);
  useEffect(() => fillIns.previewRestored(moment), [fillIns, moment]);
  const inputs = useRef<(HTMLInputElement | null)[]>([]);
  const empty = values.findIndex((value) => value.trim() === '');
  const apply = () => {
    inputs.current[empty]?.focus();
    played.store.setState({ skipRequestedAt: null });
    playhead.pause();
    void fillIns.apply(moment);
  };
  const type = (blank: number, text: string) => {
    played.store.setState({ skipRequestedAt: null });
    fillIns.type(moment, blank, text);
  };
  return (
    <>
      {blanksOf(manifest).map(({ path }, i) => (
        <Over key={path.join('.')} shape={CONTROL_IDS.blank(i)}>
          <input
            ref={(input) => {
              inputs.current[i] = input;
            }}
            className={css.blank}
            aria-label={t('manifest-step.blank', { path: path.join('.') })}
            placeholder="?"
            value={values[i] ?? ''}
            maxLength={VALUE_LENGTH_MAX}
            {...LITERAL_INPUT}
            onChange={({ currentTarget }) => type(i, currentTarget.value)}
            onKeyDown={({ key, nativeEvent }) => key === 'Enter' && !nativeEvent.isComposing && apply()}
          />
        </Over>
      ))}
      <Over shape={CONTROL_IDS.apply}>
        <button
          type="button"
          className={css.button}
          aria-label={t('manifest-step.apply')}
          aria-disabled={phase !== 'editing' || empty >= 0}
          onClick={apply}
        />
      </Over>
    </>
  );
}

function ShowAll({ manifest }: { readonly manifest: StepManifest }) {
  const t = useText();
  const [isOpen, setIsOpen] = useState(false);
  const typed = asLessonStep(useStoryStep())?.form?.task?.values;
  const { file, rows } = manifest;
  const text = filledIn(manifest, typed ?? blanksOf(manifest).map(({ written }) => written));
  const marked = new Set(rows.flatMap(({ line, field }) => (field === undefined ? [] : line)));
  return (
    <>
      <Over shape={CONTROL_IDS.showAll}>
        <button
          type="button"
          className={css.button}
          aria-label={t('manifest-step.showAll.label', { file })}
          onClick={() => setIsOpen(true)}
        />
      </Over>
      <Sheet open={isOpen} onOpenChange={setIsOpen} title={file}>
        <pre className={css.file}>
          {text.split(/(?<=\n)/).map((line, i) => (marked.has(i + 1) ? <mark key={i}>{line}</mark> : line))}
        </pre>
      </Sheet>
    </>
  );
}

export function ManifestControls({ played, moment }: ControlsProps) {
  const manifest = useMemo(() => directionOf(moment).form?.manifest, [moment]);
  if (manifest === undefined) return null;
  return hasBlanks(moment.step) ? (
    <Blanks {...{ played, moment, manifest }} />
  ) : (
    <ShowAll manifest={manifest} />
  );
}
