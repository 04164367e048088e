/** Lab progress as a versioned JSON file. The browser stores the same fields. */
import { FULL_SCORE } from '../../../labs/attempt.ts';
import { EXAMS } from '../../../labs/competencies.ts';
import { fieldsOf, openProgressFile, refuse } from '../../learn/index/progress-file.ts';
import { type LabProgress, type LabResult, type MockExamResult, RESULT_MODES } from './progress.ts';

export const LAB_PROGRESS_FILE_NAME = 'kube-orrery-labs.json';
const KIND = 'kube-orrery.labs';

export const serializeLabProgress = (progress: LabProgress): string =>
  `${JSON.stringify({ kind: KIND, version: 1, ...progress }, null, 2)}\n`;

function wholeNumber(value: unknown, place: string, max = 2 ** 32 - 1): number {
  const isValid = typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= max;
  return isValid ? value : refuse('outOfRange', { place, max: String(max) });
}

function oneOf<T extends string>(value: unknown, place: string, choices: readonly T[]): T {
  return (
    choices.find((choice) => choice === value) ?? refuse('notOneOf', { place, choices: choices.join(', ') })
  );
}

function dateOf(value: unknown, place: string): string {
  const isValid =
    typeof value === 'string' && /^\d{4}-\d\d-\d\d$/.test(value) && !Number.isNaN(Date.parse(value));
  return isValid ? value : refuse('notDate', { place });
}

function listOf<T>(value: unknown, place: string, read: (item: unknown, place: string) => T): readonly T[] {
  return Array.isArray(value)
    ? value.map((item, i) => read(item, `${place}[${i}]`))
    : refuse('notList', { place });
}

function labResultOf(value: unknown, place: string): LabResult {
  const { passed, score, mode, date } = fieldsOf(value, place);
  return {
    passed: typeof passed === 'boolean' ? passed : refuse('noBoolean', { place: `${place}.passed` }),
    score: wholeNumber(score, `${place}.score`, FULL_SCORE),
    mode: oneOf(mode, `${place}.mode`, RESULT_MODES),
    date: dateOf(date, `${place}.date`),
  };
}

function examResultIn(value: unknown, place: string): MockExamResult {
  const { exam, seed, percent, date } = fieldsOf(value, place);
  return {
    exam: oneOf(exam, `${place}.exam`, EXAMS),
    seed: wholeNumber(seed, `${place}.seed`),
    percent: wholeNumber(percent, `${place}.percent`, 100),
    date: dateOf(date, `${place}.date`),
  };
}

/** Throws a `ProgressFileError` that names the first invalid field. Results of unknown labs are kept. */
export function labProgressOf(value: unknown): LabProgress {
  const { labs = {}, exams = [], incidents = [] } = fieldsOf(value, 'progress');
  const results = Object.entries(fieldsOf(labs, 'labs'));
  return {
    labs: Object.fromEntries(results.map(([id, result]) => [id, labResultOf(result, `labs.${id}`)])),
    exams: listOf(exams, 'exams', examResultIn),
    incidents: listOf(incidents, 'incidents', wholeNumber),
  };
}

export const readLabProgressFile = (text: string): LabProgress => labProgressOf(openProgressFile(text, KIND));
