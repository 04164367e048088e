/** The fields that choose what a step shows and what it outlines, with a preview on the canvas. */
import { X } from 'lucide-react';
import { useEffect, useState } from 'react';
import type { DraftStep } from '../../../lessons/format/lesson-draft.ts';
import { ARCHITECTURE_LAYERS } from '../../../protocol/step-view.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { shapeIdsOf } from '../../narration/direction.ts';
import type { RelatedForm } from '../../forms/related-forms.ts';
import {
  savedCanvas,
  withArchitecture,
  without,
  withOverlay,
  withView as withCanvasView,
} from '../../session/canvas.ts';
import { useSession } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import { expandSubject } from '../../lesson-state/resolve-names.ts';
import css from './lesson-editor.module.css';
import { podKeyPattern } from './pod-key-pattern.ts';
import { SelectField } from './select-field.tsx';
import { StepFormFields } from './step-form-fields.tsx';
import { draftDirectionOf, otherSubjectsOf, withForm } from './step-form.ts';
import { draftViewOf, isDraftInScene, withSubjects, withView } from './step-view.ts';

/** Shows a step's view and subjects on the canvas beside the editor, at the playhead. */
export function previewStep(session: Session, step: DraftStep): void {
  const { choice } = draftViewOf(step);
  const [kind, value = ''] = choice.split(/:(.*)/);
  const direction = draftDirectionOf(step);
  const expand = (subjects: readonly string[]) =>
    subjects.flatMap((subject) => expandSubject(session, session.playhead.us, subject));
  const hasForm = direction.form !== undefined && isDraftInScene(step);
  const view = kind === 'objects' || kind === 'architecture' ? kind : 'cluster';
  const layer = ARCHITECTURE_LAYERS.find((one) => one === value) ?? 'control';
  const canvas = withArchitecture(withCanvasView(without(session.state.canvas, 'inside', 'exhibit'), view), {
    layer,
  });
  // An empty direction also hides the form of a lesson that is running.
  const form = hasForm ? { ...direction, subjects: expand(direction.subjects) } : { subjects: [] };
  session.set({
    canvas: view === 'cluster' ? withOverlay(canvas, { kind: 'form', direction: form }) : canvas,
    subjects: expand(hasForm ? direction.subjects : shapeIdsOf(direction)),
  });
}

/** Undoes the previews when the editor closes. */
export function useRestoredView(): void {
  const session = useSession();
  useEffect(() => {
    const { canvas, subjects, branch } = session.state;
    return () => {
      if (session.state.branch === branch) session.set({ canvas: savedCanvas(canvas), subjects });
    };
  }, [session]);
}

/** What the canvas draws right now, and so can be outlined. Generated Pod names become patterns. */
function drawnSubjects(session: Session): readonly string[] {
  const keys = [...document.querySelectorAll<HTMLElement>('#map [data-subject]')].map(
    ({ dataset }) => dataset['subject']?.split(' ')[0] ?? '',
  );
  const portable = (key: string) =>
    key.startsWith('pods/') && !key.includes('~')
      ? podKeyPattern(key, session.trace.objectAt(key, session.playhead.us)?.object)
      : key;
  return [...new Set(keys.filter((key) => key !== '').map(portable))].toSorted(
    (a, b) => Number(a.includes('~')) - Number(b.includes('~')) || a.localeCompare(b),
  );
}

interface Props {
  readonly step: DraftStep;
  readonly forms: readonly RelatedForm[];
  readonly onChange: (step: DraftStep) => void;
}

export function StepViewFields({ step, forms, onChange }: Props) {
  const t = useText();
  const session = useSession();
  const { choice, subjects } = draftViewOf(step);
  const [drawn, setDrawn] = useState<readonly string[]>([]);
  const readCanvas = () => setDrawn(drawnSubjects(session));
  const change = (next: DraftStep) => {
    onChange(next);
    previewStep(session, next);
  };
  const changeView = (next: string) => {
    const keepsForm = isDraftInScene(withView(step, next));
    change(withView(keepsForm ? step : withForm(step), next));
  };
  const others = otherSubjectsOf(step);
  const views: readonly (readonly [string, string])[] = [
    ...(['cluster', 'objects'] as const).map((id) => [id, t(`maker.view.${id}`)] as const),
    ...ARCHITECTURE_LAYERS.map((layer) => [`architecture:${layer}`, t(`maker.view.${layer}`)] as const),
    ...(choice === 'custom' ? [['custom', t('maker.view.custom')] as const] : []),
  ];
  return (
    <>
      <div className={css.fields}>
        <SelectField label={t('maker.view')} value={choice} options={views} onChange={changeView} />
        <div onFocus={readCanvas} onPointerDown={readCanvas}>
          <SelectField
            label={t('maker.subjects')}
            value=""
            options={[
              ['', t('maker.subjects.add')],
              ...drawn.map((key) => [key, key.replace('~', ' ↔ ')] as const),
            ]}
            onChange={(key) => change(withSubjects(step, [...subjects, key]))}
          />
        </div>
      </div>
      {others.length > 0 && (
        <div className={css.row}>
          {others.map((key) => (
            <Button
              key={key}
              size="small"
              icon={X}
              aria-label={t('maker.subjects.remove', { subject: key })}
              onClick={() =>
                change(
                  withSubjects(
                    step,
                    subjects.filter((other) => other !== key),
                  ),
                )
              }
            >
              {key}
            </Button>
          ))}
        </div>
      )}
      {isDraftInScene(step) && forms.length > 0 && <StepFormFields {...{ step, forms }} onChange={change} />}
    </>
  );
}
