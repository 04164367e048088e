/** Has the engine find out what an export of a run has to hold, and what it must not. */
import { EMPTY_SURVEY, type SurveyRequest } from '../../protocol/run-survey.ts';
import { needsSurvey, type SurveyedRun } from '../storage/privacy/export-run.ts';
import { askSession } from './ask-engine.ts';
import { recordWithTyping } from './current-moment.ts';
import type { Session } from './session.ts';

export async function surveyRun(
  session: Session,
  request: SurveyRequest,
  published?: unknown,
): Promise<SurveyedRun> {
  const { record } = request;
  const { survey } = needsSurvey(record.journal)
    ? await askSession(session, { kind: 'survey', ...request }, 'survey')
    : { survey: EMPTY_SURVEY };
  return { record, survey, published };
}

/** The current branch, with the actions after the playhead: a link holds those too. */
export async function surveyBranch(session: Session, published?: unknown): Promise<SurveyedRun> {
  const record = await recordWithTyping(session);
  const { us, playedToUs } = session.playhead;
  return surveyRun(session, { record, untilUs: Math.floor(Math.max(us, playedToUs)) }, published);
}
