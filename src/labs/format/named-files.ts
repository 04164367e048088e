/** A command gets only those of the lab's files that its line names. */
import type { LabCondition, LabStep } from '../../protocol/lab.ts';

export type Files = Readonly<Record<string, string>>;

const filesNamedIn = (line: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).filter(([name]) => line.includes(name)));

export const stepWithFiles = (step: LabStep, files: Files): LabStep =>
  step.kind === 'run' ? { ...step, files: filesNamedIn(step.line, { ...files, ...step.files }) } : step;

export const conditionsWithFiles = (
  conditions: readonly LabCondition[],
  files: Files,
): readonly LabCondition[] =>
  conditions.map((condition) => {
    if (condition.kind === 'any')
      return { ...condition, conditions: conditionsWithFiles(condition.conditions, files) };
    return condition.kind === 'command'
      ? { ...condition, files: filesNamedIn(condition.line, files) }
      : condition;
  });
