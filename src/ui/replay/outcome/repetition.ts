/** If a command's only write has no consequences, its Outcome would show the same picture twice. */
import type { StoryStep } from '../../narration/story-step.ts';
import { flatten, type RecordView } from '../../shapes/poses/pose.ts';
import { isStageStep } from '../../story/stage-step.ts';
import { DETAILS, FIELDS_MAX } from './cards.ts';

/** A node's marks are drawn on the node, and only a motion has room for long values. */
const fitsOnCard = ({ kind, name, fields }: RecordView): boolean =>
  kind !== 'Node' &&
  !name.includes('…') &&
  fields.length <= FIELDS_MAX &&
  fields.every((field) => [field.name, field.value].every(({ length }) => length <= DETAILS.full.letters));

/** The Outcome then takes over the step's caption and its details. */
export function withoutRepetition(steps: readonly StoryStep[]): readonly StoryStep[] {
  const [first, outcome] = steps;
  if (!isStageStep(first) || outcome?.why.code !== 'replay.outcome.alone.why') return steps;
  const records = flatten(first.pose().records);
  const [subject, other] = records.filter(({ role }) => role !== 'context');
  const isAll = subject && !other && fitsOnCard(subject) && records.every(({ link }) => link === 'owns');
  return isAll ? [{ ...outcome, what: first.what, why: first.why, details: first.details }] : steps;
}
