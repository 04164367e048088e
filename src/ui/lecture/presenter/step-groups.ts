/** Groups a lesson's steps under short names, for the progress bar in presenter mode. */
import type { Lesson } from '../../../lessons/format/lesson.ts';
import type { Translate } from '../../kit/i18n.ts';

export interface StepGroup {
  readonly name: string;
  /** Indexes into the lesson's steps. */
  readonly steps: readonly number[];
}

/**
 * A group starts at each step that has a text `ID.name`, and at each step that is not plain narration, which is
 * named after its kind. Only the steps from `first` to `last` are included.
 */
export function stepGroupsOf(
  lesson: Lesson,
  t: Translate,
  first: number,
  last: number,
): readonly StepGroup[] {
  const groups: { name: string; steps: number[] }[] = [];
  for (const [index, { text, kind }] of lesson.steps.entries()) {
    if (index < first || index > last) continue;
    const name = lesson.texts[t.locale].said[`${text}.name`]?.what;
    const open = groups.at(-1);
    if (open !== undefined && name === undefined && kind === 'say') open.steps.push(index);
    else groups.push({ name: name ?? t(`presenter.kind.${kind}`), steps: [index] });
  }
  return groups;
}
