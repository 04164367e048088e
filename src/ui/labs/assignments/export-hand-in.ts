/** Turns the student's attempts into those of a hand-in, and finds out whether that costs them anything. */
import { type Attempt, gradeOf, regradeRequest } from '../../../labs/attempt.ts';
import type { Lab } from '../../../labs/format/lab.ts';
import { EMPTY_SURVEY, type SurveyRequest } from '../../../protocol/run-survey.ts';
import { askOnce } from '../../session/ask-engine.ts';
import {
  type ExportChoices,
  exportRun,
  needsSurvey,
  type RunExport,
  type SurveyedRun,
} from '../../storage/privacy/export-run.ts';
import { checkByReplay, type ConnectEngine } from '../state/check-lab.ts';

export interface Work {
  readonly lab: Lab;
  /** With the score that the student has seen. */
  readonly attempt: Attempt;
}

export interface SurveyedWork extends Work {
  readonly run: SurveyedRun;
}

export interface ScoreChange {
  readonly lab: Lab;
  readonly from: number;
  readonly to: number;
}

export interface ExportedAttempts {
  readonly attempts: readonly Attempt[];
  readonly changes: readonly ScoreChange[];
}

/** One after the other, because each takes a worker. The lab's own values and files are not the student's. */
export async function surveyWork(
  connect: ConnectEngine,
  all: readonly Work[],
): Promise<readonly SurveyedWork[]> {
  const surveyed: SurveyedWork[] = [];
  for (const { lab, attempt } of all) {
    const { record: whole, ...grading } = regradeRequest(lab, attempt);
    const record = whole as SurveyRequest['record'];
    const { survey } = needsSurvey(attempt.actions)
      ? await askOnce(connect(), { kind: 'survey', record, untilUs: grading.atUs, grading }, 'survey')
      : { survey: EMPTY_SURVEY };
    const own = { ...record, journal: record.journal.slice(lab.setup.length) };
    surveyed.push({ lab, attempt, run: { record: own, survey, published: lab } });
  }
  return surveyed;
}

const distinct = <T>(items: readonly T[], keyOf: (item: T) => string): readonly T[] => [
  ...new Map(items.map((item) => [keyOf(item), item])).values(),
];

/** What all the labs hold together. Where they differ, the list shows the one that gives away more. */
export function contentsOf(
  all: readonly SurveyedWork[],
  choices: ExportChoices,
): Pick<RunExport, 'files' | 'credentials'> {
  const exports = all.map(({ run }) => exportRun(run, choices));
  const files = exports.flatMap((one) => one.files);
  const credentials = exports.flatMap((one) => one.credentials);
  const isIncluded = ({ use }: (typeof files)[number]) => use === 'read' || use === 'written';
  return {
    files: distinct([...files, ...files.filter(isIncluded)], ({ path }) => path),
    credentials: distinct(
      [...credentials, ...credentials.filter((one) => one.isReplaced)],
      ({ name }) => name,
    ),
  };
}

/** Grades each attempt again that the export has changed. */
export async function exportAttempts(
  connect: ConnectEngine,
  all: readonly SurveyedWork[],
  choices: ExportChoices,
): Promise<ExportedAttempts> {
  const [attempts, changes] = [[] as Attempt[], [] as ScoreChange[]];
  for (const { lab, attempt, run } of all) {
    const { record, hasPlaceholders, files } = exportRun(run, choices);
    const exported = { ...attempt, actions: record.journal };
    const from = attempt.seenScore;
    const isChanged = hasPlaceholders || files.some(({ use }) => use === 'unread');
    if (!isChanged || from === undefined) {
      attempts.push(exported);
      continue;
    }
    const { score } = gradeOf(
      lab,
      await checkByReplay(connect, regradeRequest(lab, exported)),
      attempt.hints,
    );
    attempts.push({ ...exported, seenScore: score });
    if (score !== from) changes.push({ lab, from, to: score });
  }
  return { attempts, changes };
}
