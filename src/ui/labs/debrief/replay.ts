/** "Replay what happened": the setup action that planted each fault, then the commands that fixed them. */
import type { Lab } from '../../../labs/format/lab.ts';
import { SETUP_SESSION } from '../../../protocol/terminal.ts';
import type { LogEvent } from '../../../protocol/trace.ts';
import { diagnosisAt, loadDiagnosis } from '../../narration/diagnosis-at.ts';
import { loadTrace } from '../../session/load-trace.ts';
import type { Session } from '../../session/session.ts';
import { rankChains, solutionLines } from '../hints/findings.ts';
import { terminalCommands, rootOf, writesByRoot } from './commands.ts';
import type { DebriefFacts } from './outcomes.ts';

/** How much of the trace a replayed command needs, if the page has dropped it. */
const SPAN_IN_US = 60_000_000;

/**
 * For each fault, the last setup command that wrote the object at its root cause. Without a diagnosis, that is the
 * object that the solution names. A fault outside the API, such as a stopped kubelet, is planted by the last command.
 */
export async function plantingCommands(session: Session, lab: Lab): Promise<readonly LogEvent[]> {
  if (lab.kind === 'build') return [];
  await Promise.all([loadDiagnosis(), loadTrace(session, { fromUs: 0, toUs: lab.startUs })]);
  const { wholeTrace: trace, state } = session;
  const writes = writesByRoot(trace, 0, lab.startUs);
  const setup = terminalCommands(trace, SETUP_SESSION, { actions: [], endUs: lab.startUs, writes });
  const chains = diagnosisAt(trace, lab.startUs, state.epochSeconds)?.chains ?? [];
  const lastToWrite = (isWanted: (key: string) => boolean) =>
    setup.findLast(({ prompt }) => writes.get(rootOf(trace, prompt.id))?.some(isWanted));
  return lab.problems.flatMap((problem) => {
    const subject = rankChains(chains, problem)[0]?.rootCause.subject;
    const words = new Set(
      solutionLines(problem)
        .join(' ')
        .split(/[\s/=]/),
    );
    const isNamed = (key: string) =>
      !/^(namespaces|nodes)\//.test(key) && words.has(key.split('/').at(-1) ?? '');
    const command = lastToWrite(subject === undefined ? isNamed : (key) => key === subject) ?? setup.at(-1);
    return command?.prompt ?? [];
  });
}

/** Resolves to false if the user ended the replay early. */
async function playToEnd(session: Session, prompt: LogEvent): Promise<boolean> {
  let isFinished = false;
  // This listener must run before the replay's own, which moves the playhead back to now.
  const stopWatching = session.playhead.subscribe(() => {
    const last = session.state.replay === null ? undefined : session.storySteps.at(-1);
    if (last !== undefined && session.playhead.isReplaying) isFinished = session.playhead.us >= last.atUs;
  });
  const { startReplay } = await import('../../panels/transport/start-replay.ts');
  await startReplay(session, prompt);
  const hasStarted = session.state.replay !== null;
  if (hasStarted)
    await new Promise<void>((resolve) => {
      const unsubscribe = session.store.subscribe(({ replay }) => {
        if (replay !== null) return;
        unsubscribe();
        resolve();
      });
    });
  stopWatching();
  return isFinished || !hasStarted;
}

/** Resolves when the page is back at the end of the attempt. */
export async function replayAttempt(session: Session, lab: Lab, { commands }: DebriefFacts): Promise<void> {
  const { playhead, trace } = session;
  const { depth } = session.state;
  const nowUs = Math.floor(playhead.playedToUs);
  const isShown = ({ outcome }: (typeof commands)[number]) =>
    outcome === 'fixed' || (lab.kind === 'build' && outcome === 'changed');
  const prompts = [
    ...(await plantingCommands(session, lab)),
    ...commands.filter(isShown).map(({ prompt }) => prompt),
  ];
  session.set({ depth: 1 });
  for (const prompt of [...new Set(prompts)].sort((a, b) => a.atUs - b.atUs)) {
    if (prompt.atUs < trace.startUs || prompt.atUs > trace.frontierUs)
      await loadTrace(session, { fromUs: prompt.atUs - 1, toUs: prompt.atUs + SPAN_IN_US });
    if (!(await playToEnd(session, prompt))) break;
  }
  session.set({ depth });
  playhead.seek(nowUs);
}
