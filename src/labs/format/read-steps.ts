/** Reads the steps of a setup, an experiment or a solution. */
import { isMap } from 'yaml';
import { toEngineAction } from '../../lessons/format/lesson-action.ts';
import { readLessonAction } from '../../lessons/format/read-action.ts';
import { reportProblem, type YamlCursor, yamlString } from '../../lessons/format/yaml-cursor.ts';
import type { JournalEntry } from '../../protocol/action.ts';
import { isStudentAction, type LabStep } from '../../protocol/lab.ts';
import { SETUP_SESSION } from '../../protocol/terminal.ts';
import { Fields, itemsOf } from './fields.ts';

export type Files = Readonly<Record<string, string>>;

/** The setup runs on a fixed schedule, so that it is known without simulating it. */
const COMMAND_TIME_IN_US = 2_000_000;
const RUN_FIELDS = ['run', 'may-fail'];

/** The lab's files that a command line names. */
export const filesNamedIn = (line: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).filter(([name]) => line.includes(name)));

function runStep(line: string, files: Files, mayFail: boolean): LabStep {
  return { kind: 'run', line: line.trimEnd(), files: filesNamedIn(line, files), mayFail };
}

function readStep(place: YamlCursor, files: Files, runFields = RUN_FIELDS): LabStep {
  if (!isMap(place.node)) return runStep(yamlString(place), files, false);
  if (place.node.has('run')) {
    const step = new Fields(place, runFields);
    return runStep(step.string('run'), files, step.flag('may-fail'));
  }
  if (place.node.has('wait'))
    return { kind: 'wait', durationInUs: new Fields(place, ['wait']).durationInUs('wait', 0) };
  const action = readLessonAction(place, false);
  if (action === null) return { kind: 'wait', durationInUs: 0 };
  if (action.kind === 'kubectl') return runStep(action.line, { ...files, ...action.files }, false);
  if (action.kind === 'heal' && action.parts !== null) return { kind: 'heal', targets: action.parts };
  return { kind: 'act', action: toEngineAction(action, []) };
}

export const readSteps = (places: readonly YamlCursor[], files: Files): readonly LabStep[] =>
  places.map((place) => readStep(place, files));

/** A solution or a cheat: only what a student can do, and without the lab's hidden files. */
export function readAttempt(place: YamlCursor): readonly LabStep[] {
  return itemsOf(place).map((item) => {
    const step = readStep(item, {});
    if (step.kind === 'heal' || (step.kind === 'act' && !isStudentAction(step.action)))
      reportProblem(
        item,
        `${item.path} must be a command or a wait, because students only have the terminal`,
      );
    return step;
  });
}

export interface Schedule {
  readonly journal: readonly JournalEntry[];
  readonly mayFail: readonly string[];
  readonly endUs: number;
}

export function scheduleSetup(places: readonly YamlCursor[], files: Files, fromUs: number): Schedule {
  const journal: JournalEntry[] = [];
  const mayFail: string[] = [];
  let atUs = fromUs;
  for (const place of places) {
    const step = readStep(place, files, [...RUN_FIELDS, 'takes']);
    if (step.kind === 'heal') reportProblem(place, 'a setup can only use "heal: all"');
    else if (step.kind === 'wait') atUs += step.durationInUs;
    else if (step.kind === 'act') journal.push({ atUs, action: step.action });
    else {
      const supplied = Object.keys(step.files).length > 0 && { files: step.files };
      journal.push({
        atUs,
        action: { kind: 'kubectl', session: SETUP_SESSION, line: step.line, ...supplied },
      });
      if (step.mayFail) mayFail.push(step.line);
      atUs += isMap(place.node)
        ? new Fields(place).durationInUs('takes', COMMAND_TIME_IN_US)
        : COMMAND_TIME_IN_US;
    }
  }
  return { journal, mayFail, endUs: atUs };
}
