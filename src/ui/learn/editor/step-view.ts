/** Reads and changes the view and the subjects of a draft step, in the fields of the lesson format. */
import type { DraftStep } from '../../../lessons/format/lesson-draft.ts';

export interface DraftView {
  /** `cluster`, `objects` or `architecture:LAYER`; `custom` for `show`, `xray` and `inside`. */
  readonly choice: string;
  readonly subjects: readonly string[];
}

/** Only such a step can have a form. */
export const isDraftInScene = ({ view = 'cluster', xray, inside }: DraftStep): boolean =>
  view === 'cluster' && xray === undefined && inside === undefined;

function choiceOf(step: DraftStep): string {
  const { view = 'cluster', layer = 'control' } = step as Readonly<Record<string, string | undefined>>;
  if ('show' in step || 'xray' in step || 'inside' in step) return 'custom';
  if (view === 'architecture') return `architecture:${layer}`;
  return view;
}

export const draftViewOf = (step: DraftStep): DraftView => ({
  choice: choiceOf(step),
  subjects: [step['subjects'] ?? []].flat().map(String),
});

/** Replaces whatever the step showed before. */
export function withView(step: DraftStep, choice: string): DraftStep {
  const {
    view: _view,
    layer: _layer,
    depth: _depth,
    xray: _xray,
    inside: _inside,
    show: _show,
    ...rest
  } = step;
  const [kind, value] = choice.split(/:(.*)/);
  if (kind === 'architecture') return { ...rest, view: kind, layer: value };
  return kind === 'objects' ? { ...rest, view: kind } : rest;
}

export function withSubjects(step: DraftStep, subjects: readonly string[]): DraftStep {
  const { subjects: _subjects, ...rest } = step;
  return subjects.length === 0 ? rest : { ...rest, subjects: [...new Set(subjects)] };
}
