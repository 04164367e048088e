/** Format 1 of a lab, exam or assignment in progress. docs/reference/assignment-format.md describes it. */
import * as v from 'valibot';
import { LIMITS } from '../../../base/limits.ts';
import { message } from '../../../base/schema/issue.ts';
import { parseJson } from '../../../base/schema/json-file.ts';
import { dictionary, entriesOf, openMapping } from '../../../base/schema/mappings.ts';
import { convert, integer, listUpTo, oneOf, string, versionOf } from '../../../base/schema/values.ts';
import { mockExamId } from '../../../labs/exams.ts';
import { RELEASE } from '../../../protocol/release.ts';
import { flag } from '../../storage/link/action-schema.ts';
import { readRecord } from '../../storage/link/read-record.ts';
import { UnreadableLinkError } from '../../storage/link/unreadable-link-error.ts';
import { type SavedWork, savedWorkFrom } from '../state/saved-runs.ts';
import { labId, TERMS, time } from './assignment-format.ts';
import { refusal } from './envelope.ts';
import { attempt, attemptRecord } from './hand-in-format.ts';

const MARKER = 'kubeOrreryLabRun';
const VERSION = 1;

export const isRunFile = (text: string): boolean => text.includes(`"${MARKER}":`);

/** It holds no grades: they are computed again by replay. */
export function encodeRunFile({ run, tasks, current, deadlineInMs }: SavedWork): string {
  const { title, mode, limitInSeconds, handIn, mockExam, labs } = run;
  const record = {
    [MARKER]: VERSION,
    release: RELEASE,
    title,
    mode,
    limitInSeconds,
    handIn,
    mockExam: mockExam && mockExamId(mockExam),
    deadline: deadlineInMs === null ? null : new Date(deadlineInMs).toISOString(),
    current,
    tasks: tasks.map((task, i) => ({
      source: labs[i]?.source,
      isFlagged: task.isFlagged,
      attempt: attemptRecord(task.attempt),
    })),
  };
  return `${JSON.stringify(record, null, 1)}\n`;
}

const runFields = openMapping({
  release: v.optional(string, '0.5.0'),
  title: string,
  mode: oneOf(['practice', 'exam']),
  limitInSeconds: v.nullish(integer(1, Number.MAX_SAFE_INTEGER), null),
  handIn: v.optional(openMapping({ assignment: string, student: string })),
  mockExam: TERMS.mockExam,
  deadline: v.nullish(time),
  current: integer(0, LIMITS.labsPerAssignment),
  tasks: listUpTo(
    LIMITS.labsPerAssignment,
    openMapping({
      source: v.optional(openMapping({ id: labId, files: dictionary(string) })),
      isFlagged: flag,
      attempt,
    }),
  ),
});

const savedWork = convert(runFields, (fields, report): SavedWork => {
  const { release, title, mode, limitInSeconds, handIn, mockExam, deadline, current, tasks } = fields;
  if (tasks.length === 0) return report(message('assignment.bad.empty'));
  const labs = tasks.map(({ attempt: { id, seed }, source }) => ({ id, seed, ...(source && { source }) }));
  return savedWorkFrom(release, {
    run: { title, mode, limitInSeconds, labs, ...(handIn && { handIn }), ...(mockExam && { mockExam }) },
    tasks: tasks.map((task) => ({
      attempt: task.attempt,
      isFlagged: task.isFlagged,
      grade: null,
      passingSinceUs: {},
    })),
    current: Math.min(current, tasks.length - 1),
    deadlineInMs: deadline ?? null,
  });
});

/** Throws UnreadableLinkError at the first field that is wrong. */
export function decodeRunFile(source: string): SavedWork {
  const parsed = parseJson(source);
  if ('problem' in parsed) throw refusal('syntax', parsed.problem.params);
  const version = versionOf(entriesOf(parsed.output).get(MARKER)) ?? 0;
  if (version > VERSION) throw new UnreadableLinkError({ code: 'share.bad.newer' });
  if (version < VERSION) throw refusal('version', { place: MARKER, version: VERSION });
  return readRecord(savedWork, parsed.output, { name: 'run', source });
}
