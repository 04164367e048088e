/** The fields that choose what a step shows and what it outlines, with a preview on the canvas. */
import { X } from 'lucide-react';
import { useEffect, useState } from 'react';
import type { DraftStep } from '../../../lessons/format/lesson-draft.ts';
import { ARCHITECTURE_LAYERS } from '../../../protocol/step-view.ts';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import type { Session } from '../../session/session.ts';
import {
  expandSubject,
  findPart,
  partsAt,
  portableName,
  xrayViewsOf,
} from '../../lesson-state/resolve-names.ts';
import css from './lesson-editor.module.css';
import { podKeyPattern } from './pod-key-pattern.ts';
import { SelectField } from './select-field.tsx';
import { draftViewOf, withSubjects, withView, withXrayView } from './step-view.ts';

/** Shows a step's view and subjects on the canvas beside the editor, at the playhead. */
export function previewStep(session: Session, step: DraftStep): void {
  const { choice, xrayView, subjects } = draftViewOf(step);
  const [kind, value = ''] = choice.split(/:(.*)/);
  const { us } = session.playhead;
  session.set({
    view: kind === 'objects' || kind === 'architecture' ? kind : 'cluster',
    layer: ARCHITECTURE_LAYERS.find((layer) => layer === value) ?? 'control',
    depth: kind === 'components' ? 2 : 1,
    xray: kind === 'xray' ? (findPart(session, { standUs: us, lights: [] }, value) ?? null) : null,
    xrayView,
    subjects: subjects.flatMap((subject) => expandSubject(session, us, subject)),
  });
}

/** Undoes the previews when the editor closes. */
export function useRestoredView(): void {
  const session = useSession();
  useEffect(() => {
    const { view, layer, depth, xray, xrayView, subjects, branch } = session.state;
    return () => {
      if (session.state.branch === branch) session.set({ view, layer, depth, xray, xrayView, subjects });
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
  readonly onChange: (step: DraftStep) => void;
}

export function StepViewFields({ step, onChange }: Props) {
  const t = useText();
  const session = useSession();
  const { choice, xrayView, subjects } = draftViewOf(step);
  const [drawn, setDrawn] = useState<readonly string[]>([]);
  const readCanvas = () => setDrawn(drawnSubjects(session));
  const change = (next: DraftStep) => {
    onChange(next);
    previewStep(session, next);
  };
  const parts = new Set(partsAt(session, session.playhead.us).map(portableName));
  const xrayViews = choice.startsWith('xray:') ? xrayViewsOf(choice.slice('xray:'.length)) : [];
  const views: readonly (readonly [string, string])[] = [
    ...(['cluster', 'components', 'objects'] as const).map((id) => [id, t(`maker.view.${id}`)] as const),
    ...ARCHITECTURE_LAYERS.map((layer) => [`architecture:${layer}`, t(`maker.view.${layer}`)] as const),
    ...[...parts].map((id) => [`xray:${id}`, t('maker.view.xray', { part: id })] as const),
    ...(choice === 'custom' ? [['custom', t('maker.view.custom')] as const] : []),
  ];
  return (
    <>
      <div className={css.fields}>
        <SelectField
          label={t('maker.view')}
          value={choice}
          options={views}
          onChange={(next) => change(withView(step, next))}
        />
        {xrayViews.length > 0 && (
          <SelectField
            label={t('maker.xrayView')}
            value={xrayView}
            options={[['', t('maker.xrayView.default')], ...xrayViews.map((id) => [id, id] as const)]}
            onChange={(view) => change(withXrayView(step, view))}
          />
        )}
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
      {subjects.length > 0 && (
        <div className={css.row}>
          {subjects.map((key) => (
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
    </>
  );
}
