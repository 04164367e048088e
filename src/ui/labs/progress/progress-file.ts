/** Lab progress as a versioned JSON file. The browser stores the same fields. */
import * as v from 'valibot';
import { message, type Schema } from '../../../base/schema/issue.ts';
import { dictionary, openMapping } from '../../../base/schema/mappings.ts';
import { boolean, integer, list, oneOf } from '../../../base/schema/values.ts';
import { FULL_SCORE } from '../../../labs/attempt.ts';
import { EXAMS } from '../../../labs/competencies.ts';
import { openProgressFile, readProgress } from '../../learn/index/progress-file.ts';
import { type LabProgress, RESULT_MODES } from './progress.ts';

export const LAB_PROGRESS_FILE_NAME = 'kube-orrery-labs.json';
const KIND = 'kube-orrery.labs';

export const serializeLabProgress = (progress: LabProgress): string =>
  `${JSON.stringify({ kind: KIND, version: 1, ...progress }, null, 2)}\n`;

const seed = integer(0, 2 ** 32 - 1);

const date = v.custom<string>(
  (value) => typeof value === 'string' && /^\d{4}-\d\d-\d\d$/.test(value) && !Number.isNaN(Date.parse(value)),
  message('index.file.notDate'),
);

const labResult = openMapping({
  passed: boolean,
  score: integer(0, FULL_SCORE),
  mode: oneOf(RESULT_MODES),
  date,
});
const examResult = openMapping({ exam: oneOf(EXAMS), seed, percent: integer(0, 100), date });

const labProgress: Schema<LabProgress> = openMapping({
  labs: v.optional(dictionary(labResult), {}),
  exams: v.optional(list(examResult), []),
  incidents: v.optional(list(seed), []),
});

/** Throws a `ProgressFileError` that names the first invalid field. Results of unknown labs are kept. */
export const labProgressOf = (value: unknown): LabProgress => readProgress(labProgress, value);

export const readLabProgressFile = (text: string): LabProgress => openProgressFile(text, KIND, labProgress);
