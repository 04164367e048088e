/** A subject is something that the Export dialog can draw, in either language. */
import type { NoteEvent } from '../../../../protocol/trace.ts';
import { type Figure, figureStepsOf } from '../../../figure/figure.ts';
import { type SequenceLine, sequenceOf } from '../../../figure/sequence.ts';
import type { TracedRun } from '../../../figure/step-scene.ts';
import type { Locale, Translate } from '../../../kit/i18n.ts';
import { storyStepAt } from '../../../narration/story-step.ts';
import { actionStory } from '../../../replay/action-story.ts';
import { pathOfStory } from '../../../replay/outcome/outcome-step.ts';

export interface Subject {
  /** The words of its file name. */
  readonly name: string;
  readonly figureIn: (t: Translate) => Figure;
  /** The step that is on screen. */
  readonly index: number;
  /** Its last step sums up the others. */
  readonly hasPath?: boolean;
  /** Set if its pictures exist in this language only. */
  readonly locale?: Locale | undefined;
  /** These two are set for the story of a command or a fault. */
  readonly action?: NoteEvent;
  readonly sequenceIn?: (t: Translate) => readonly SequenceLine[];
}

export function perLanguage<T extends object>(make: (t: Translate) => T): (t: Translate) => T {
  const known = new Map<Locale, T>();
  return (t) => {
    const value = known.get(t.locale) ?? make(t);
    known.set(t.locale, value);
    return value;
  };
}

/** The same figure as `kube-orrery figure` draws. `command` is empty for a fault, and `us` is the playhead. */
export function actionSubject(
  run: TracedRun,
  action: NoteEvent,
  command: string,
  us: number,
  shown: Translate,
): Subject {
  const storyIn = perLanguage((t) => actionStory(run.trace, action, t));
  const story = storyIn(shown);
  return {
    name: command,
    figureIn: perLanguage((t) => ({ command, locale: t.locale, steps: figureStepsOf(run, storyIn(t), t) })),
    index: story.findIndex((step) => step === (storyStepAt(story, us) ?? story[0])),
    hasPath: pathOfStory(story) !== undefined,
    action,
    sequenceIn: (t) => sequenceOf(run.trace, action, storyIn(t), t),
  };
}
