import type { SessionStep } from '../../../protocol/action.ts';
import type { FrameSource } from '../../playback/frames.ts';
import { Session } from '../session.ts';
import type { SharedMoment } from '../../storage/shared-moment.ts';
import { fakeEngine } from './fake-engine.ts';
import type { SlowBrowser } from './slow-browser.ts';

const stillFrames: FrameSource = { nowInMs: () => performance.now(), request: () => () => undefined };

/** A page on a browser: what a person does in it and what becomes of it. */
export function openPage(
  browser: SlowBrowser,
  engineInMs = 10,
  shared: SharedMoment | null = null,
  replayInMs = 0,
) {
  const journal = browser.openPage();
  const engine = fakeEngine(engineInMs, replayInMs);
  const session = new Session({
    port: engine,
    frames: stillFrames,
    journal,
    seed: 1,
    preset: 'standard',
    draftScope: browser.draftScope,
  });
  void session.start(shared);
  const done: string[] = [];
  let isGone = false;
  return {
    session,
    engine,
    done,
    act: (line: string) => session.kubectl(line).then(() => isGone || done.push(line)),
    reload: ({ isOnScreen = false } = {}) => {
      isGone = true;
      session.leave({ isOnScreen });
      engine.end();
      journal.kill(0);
    },
    kill: (finishes: number) => {
      isGone = true;
      engine.end();
      journal.kill(finishes);
    },
  };
}

/** What was given to kubectl. */
export const kubectlCommandsOf = (steps: readonly SessionStep[]): readonly string[] =>
  steps.flatMap((step) => (step.kind === 'act' && step.action.kind === 'kubectl' ? [step.action.line] : []));
