/** Collects what the debrief shows from the session of a finished task. */
import { type Attempt, gradeOf } from '../../../labs/attempt.ts';
import type { Lab } from '../../../labs/format/lab.ts';
import { isStudentAction } from '../../../protocol/lab.ts';
import type { ExternalResponse } from '../../../protocol/update.ts';
import type { Session } from '../../session/session.ts';
import { fixedCheckOf } from '../hints/findings.ts';
import { checkLab } from '../state/check-lab.ts';
import { writesByRoot } from './changes.ts';
import { terminalCommands } from './commands.ts';
import { externalCommands } from './external-commands.ts';
import { type DebriefFacts, type FixedProbe, judgeCommands } from './outcomes.ts';

/** With the grader's own 30 seconds, a change gets a minute to take effect. */
const TAKES_EFFECT_IN_US = 30_000_000;

function externalResponses(session: Session): Promise<readonly ExternalResponse[]> {
  const events = session.wholeTrace.notes.filter(({ code }) => code === 'outside.answer').map(({ id }) => id);
  if (events.length === 0) return Promise.resolve([]);
  return new Promise((resolve) => {
    const id = session.ask({ kind: 'outside', events }, (update) => {
      const isAnswer = update.kind === 'outside' && update.id === id;
      if (isAnswer || update.kind === 'broken') resolve(isAnswer ? update.answers : []);
      return isAnswer || update.kind === 'broken';
    });
  });
}

export async function analyzeAttempt(
  session: Session,
  lab: Lab,
  attempt: Pick<Attempt, 'actions' | 'endUs'>,
  passed: boolean,
): Promise<DebriefFacts> {
  const { startUs } = lab;
  const endUs = Math.max(startUs, attempt.endUs);
  const actions = attempt.actions.filter(({ action }) => isStudentAction(action));
  await session.waitForFrontier(endUs);
  const trace = session.wholeTrace;
  const writes = writesByRoot(trace, startUs, trace.frontierUs);
  const terminals = new Set(
    actions.flatMap(({ action }) => (action.kind === 'kubectl' ? action.session : [])),
  );
  const commands = [
    ...[...terminals].flatMap((terminal) => terminalCommands(trace, terminal, { actions, endUs, writes })),
    ...externalCommands(trace, actions, await externalResponses(session), writes),
  ]
    // The lab's own files were uploaded like the Editor's, which are saved at the instant of the next command.
    .filter(({ prompt }) => prompt.atUs >= startUs)
    .sort((a, b) => a.prompt.atUs - b.prompt.atUs || a.prompt.id - b.prompt.id);
  const withinUs = Math.max(0, ...lab.checks.map((one) => (one.experiment.length > 0 ? 0 : one.withinUs)));
  const probe: FixedProbe = async (problem, atUs) => {
    // The last probe must agree with the grade, so it waits no longer than Submit did.
    const experiment = [{ kind: 'wait', durationInUs: atUs === endUs ? 0 : TAKES_EFFECT_IN_US }] as const;
    const checks = [{ ...fixedCheckOf(problem), experiment, withinUs }];
    const [result] = await checkLab(session, { checks, startUs, atUs, isFinal: true });
    return result?.passed === true;
  };
  const wouldPass = async (atUs: number) => {
    const checks = lab.checks.map((check) => ({ ...check, withinUs: check.withinUs + TAKES_EFFECT_IN_US }));
    const results = await checkLab(session, { checks, startUs, atUs, isFinal: true });
    return gradeOf(lab, results, 0).passed;
  };
  return judgeCommands(commands, lab.problems, { endUs, probe, wouldPass: passed ? wouldPass : undefined });
}
