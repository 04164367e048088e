/** The steps of a setup, an experiment or a solution. */
import * as v from 'valibot';
import { complaint, type Schema, sentence } from '../../base/schema/issue.ts';
import { byKey, isMapping, mapping } from '../../base/schema/mappings.ts';
import { boolean, convert, either, oneOrMany, text } from '../../base/schema/values.ts';
import { ACTIONS, durationInUs } from '../../lessons/format/action-schema.ts';
import { toEngineAction } from '../../lessons/format/lesson-action.ts';
import type { LessonAction } from '../../lessons/format/lesson.ts';
import { isStudentAction, type LabStep } from '../../protocol/lab.ts';
import { type Files, stepWithFiles } from './named-files.ts';

export interface TimedStep {
  readonly step: LabStep;
  /** Only a command in a setup may say how long it takes. */
  readonly takesInUs?: number;
}

const runStep = (line: string, mayFail = false, files: Files = {}): LabStep => ({
  kind: 'run',
  line: line.trimEnd(),
  files,
  mayFail,
});

function stepOfAction(action: LessonAction): LabStep {
  if (action.kind === 'kubectl') return runStep(action.line, false, action.files);
  if (action.kind === 'heal' && action.parts !== null) return { kind: 'heal', targets: action.parts };
  return { kind: 'act', action: toEngineAction(action, []) };
}

function timedStepWith(run: Schema<{ run: string; 'may-fail': boolean; takes?: number }>): Schema<TimedStep> {
  const actions = Object.entries(ACTIONS).map(
    ([key, schema]) => [key, convert(schema, (action) => ({ step: stepOfAction(action) }))] as const,
  );
  const alternatives = byKey<TimedStep>(
    {
      run: convert(run, (fields) => ({
        step: runStep(fields.run, fields['may-fail']),
        takesInUs: fields.takes,
      })),
      wait: convert(mapping({ wait: durationInUs }), ({ wait }) => ({
        step: { kind: 'wait', durationInUs: wait },
      })),
      ...Object.fromEntries(actions),
    },
    'first wins',
  );
  return either(
    isMapping,
    alternatives,
    convert(text, (line) => ({ step: runStep(line) })),
  );
}

const RUN = { run: text, 'may-fail': v.optional(boolean, false) };

export const stepSchema: Schema<LabStep> = convert(timedStepWith(mapping(RUN)), ({ step }) => step);

export const setupStepSchema: Schema<TimedStep> = convert(
  timedStepWith(mapping({ ...RUN, takes: v.optional(durationInUs) })),
  (timed, report) =>
    timed.step.kind === 'heal' ? report(sentence('a setup can only use "heal: all"')) : timed,
);

/** A step of a solution or a cheat: only what a student can do, and without the lab's hidden files. */
export const studentStepSchema: Schema<LabStep> = convert(stepSchema, (step, report) =>
  step.kind === 'heal' || (step.kind === 'act' && !isStudentAction(step.action))
    ? report(complaint('must be a command or a wait, because students only have the terminal'))
    : stepWithFiles(step, {}),
);

export const attemptsSchema: Schema<readonly (readonly LabStep[])[]> = oneOrMany(
  oneOrMany(studentStepSchema),
);
