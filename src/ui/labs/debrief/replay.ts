/** "Replay what happened": the setup action that planted each fault, then the commands that fixed them. */
import type { Lab } from '../../../labs/format/lab.ts';
import { SETUP_SESSION } from '../../../protocol/terminal.ts';
import type { LogEvent } from '../../../protocol/trace.ts';
import { diagnosisAt, loadDiagnosis } from '../../narration/diagnosis-at.ts';
import { loadTrace } from '../../session/load-trace.ts';
import type { Session } from '../../session/session.ts';
import { rankChains, solutionLines } from '../hints/findings.ts';
import { rootOf, writesByRoot } from './changes.ts';
import { terminalCommands } from './commands.ts';
import type { DebriefFacts } from './outcomes.ts';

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
    setup.findLast(({ prompt }) => writes.get(rootOf(trace, prompt.id))?.some(({ key }) => isWanted(key)));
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

/** Resolves when the page is back at the end of the attempt. */
export async function replayAttempt(session: Session, lab: Lab, { commands }: DebriefFacts): Promise<void> {
  const { playhead, player, store } = session;
  const nowUs = Math.floor(playhead.playedToUs);
  const isShown = ({ outcome }: (typeof commands)[number]) =>
    outcome === 'fixed' || (lab.kind === 'build' && outcome === 'changed');
  const prompts = [
    ...(await plantingCommands(session, lab)),
    ...commands.filter(isShown).map(({ prompt }) => prompt),
  ];
  if (prompts.length > 0) await player.play([...new Set(prompts)].sort((a, b) => a.atUs - b.atUs));
  if (playhead.isReplaying)
    await new Promise<void>((resolve) => {
      const stop = store.subscribe(() => {
        if (playhead.isReplaying) return;
        stop();
        resolve();
      });
    });
  playhead.seek(nowUs);
}
