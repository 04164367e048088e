/** A lesson's dial: one setting, and an experiment that runs again for each of its values. */
import type { Counter, Experiment, Samples } from '../../protocol/experiment.ts';
import type { LabStep } from '../../protocol/lab.ts';
import { interpolateAction, toEngineAction } from './lesson-action.ts';
import type { Dial, DialStep, Lesson, LessonStep, PlotDial } from './lesson.ts';

export const DIAL_TEXT = 'dial';
export const dialTextId = (name: string): string => `${DIAL_TEXT}.${name}`;

export function dialTextIds(dial: Dial): readonly string[] {
  const names =
    'plot' in dial ? ['figure', ...[...dial.plot, ...marksOf(dial.run)].map(({ text }) => text)] : [];
  return [DIAL_TEXT, ...['setting', ...names].map(dialTextId)];
}

export const durationOf = (steps: readonly DialStep[]): number =>
  steps.reduce((us, step) => us + (step.kind === 'wait' ? step.durationInUs : 0), 0);

export const marksOf = (run: readonly DialStep[]): readonly { text: string; atUs: number }[] =>
  run.flatMap((step, i) =>
    step.kind === 'mark' ? [{ text: step.text, atUs: durationOf(run.slice(0, i)) }] : [],
  );

function stepsFor(steps: readonly DialStep[], value: string, waitsForCommands: boolean): readonly LabStep[] {
  return steps.flatMap((step): LabStep | [] => {
    if (step.kind === 'mark') return [];
    if (step.kind === 'wait') return step;
    const action = interpolateAction(step, { value });
    if (action.kind === 'heal' && action.parts !== null) return { kind: 'heal', targets: action.parts };
    return action.kind === 'kubectl' && waitsForCommands
      ? { kind: 'run', line: action.line, files: action.files, mayFail: false }
      : { kind: 'act', action: toEngineAction(action, []) };
  });
}

/** Its counters are those of the plot, and then that of the figure. */
export const experimentOf = (dial: PlotDial, lessonWorld: string, value: string): Experiment => ({
  preset: dial.world ?? lessonWorld,
  controlPlanes: dial.setsControlPlanes ? Number(value) : undefined,
  setup: stepsFor(dial.setup, value, true),
  run: stepsFor(dial.run, value, false),
  intervalInUs: dial.intervalInUs,
  counters: [...dial.plot, dial.figure].map(({ counter }): Counter => counter),
});

const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, one) => sum + one, 0);

/** The height of each column of the plot. */
export const totalsOf = (samples: Samples): readonly number[] =>
  samples.map((row) => sumOf(row.slice(0, -1)));

/** The headline figure. Null if what it waits for does not happen. */
export function figureOf({ figure, intervalInUs, run }: PlotDial, samples: Samples): number | null {
  const counts = samples.map((row) => row.at(-1) ?? 0);
  const secondsOf = (intervals: number) => Math.round((intervals * intervalInUs) / 100_000) / 10;
  switch (figure.measure) {
    case 'total':
      return sumOf(counts);
    case 'last':
      return counts.at(-1) ?? 0;
    case 'percent':
      return Math.round((100 * sumOf(counts)) / Math.max(1, sumOf(totalsOf(samples))));
    case 'seconds-until': {
      const first = (marksOf(run)[0]?.atUs ?? 0) / intervalInUs;
      const reached = counts.slice(first).findIndex((count) => count >= figure.reaches);
      return reached < 0 ? null : secondsOf(reached + 1);
    }
  }
}

/** The step that has the slider of a dial with subjects. */
export const dialStepOf = ({ dial, steps }: Lesson): LessonStep | undefined =>
  dial && 'subjects' in dial ? (steps.find(({ text }) => text === dial.step) ?? steps.at(-1)) : undefined;
