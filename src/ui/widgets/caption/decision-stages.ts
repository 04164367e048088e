import type { StoryStep } from '../../narration/story-step.ts';

/** The chapters of a Pod's path. */
export type DecisionStageName = 'submit' | 'schedule' | 'run' | 'whatIf' | 'restart' | 'delete';

/** One mark of the strip: a step of the decision, or several where there are too many. */
export interface DecisionMark {
  readonly first: StoryStep;
}

export interface DecisionStage {
  readonly name: DecisionStageName;
  readonly storySteps: readonly StoryStep[];
  readonly marks: readonly DecisionMark[];
}

const STAGE_OF: readonly (readonly [RegExp, DecisionStageName])[] = [
  [/^scene\.submit\./, 'submit'],
  [/^scene\.schedule\./, 'schedule'],
  [/^scene\.run\./, 'run'],
  [/^scene\.whatIf\./, 'whatIf'],
  [/^scene\.restart\./, 'restart'],
  [/^scene\.delete\./, 'delete'],
];

/** Groups the steps of a decision; all stages together have about `marksMax` marks, however many nodes there are. */
export function groupDecisionStages(
  storySteps: readonly StoryStep[],
  marksMax: number,
): readonly DecisionStage[] {
  const stages: { name: DecisionStageName; storySteps: StoryStep[] }[] = [];
  for (const storyStep of storySteps) {
    const name = STAGE_OF.find(([codes]) => codes.test(storyStep.what.code))?.[1] ?? 'schedule';
    const open = stages.at(-1);
    // A wait belongs to the stage that it interrupts.
    if (open !== undefined && (open.name === name || storyStep.what.code.startsWith('scene.wait.')))
      open.storySteps.push(storyStep);
    else stages.push({ name, storySteps: [storyStep] });
  }
  const each = Math.max(1, Math.ceil(storySteps.length / marksMax));
  return stages.map((stage) => ({ ...stage, marks: marksOf(stage.storySteps, each) }));
}

function marksOf(storySteps: readonly StoryStep[], each: number): readonly DecisionMark[] {
  const marks: DecisionMark[] = [];
  for (let i = 0; i < storySteps.length; i += each)
    marks.push({
      first: storySteps[i] as StoryStep,
    });
  return marks;
}
