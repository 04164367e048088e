import type { Translate } from '../../kit/i18n.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import { isStageStep } from '../../story/stage-step.ts';

/** One line for each step, with its trails. */
export function transcriptOf(line: string, steps: readonly StoryStep[], t: Translate): string {
  const lines = steps.map((step) => {
    const trails = isStageStep(step)
      ? step.pose().trails.map(({ place, verb }) => ` [${place}: ${verb}]`)
      : [];
    return `${step.kind === 'replay' ? t.say(step.title) : ''}: ${t.say(step.what)} ${t.say(step.why)}${trails.join('')}\n`;
  });
  return `$ ${line}\n${lines.join('')}`;
}
