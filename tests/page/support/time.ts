/** Moves simulated time, without the cost of playing it. */
import { expect } from 'vitest';
import type { Action } from '../../../src/protocol/action.ts';
import type { TestPage } from '../driver/test-page.ts';

/** Long enough for a first Pod to pull its image and run. */
const POD_START_IN_US = 24_000_000;

export const nowUs = (page: TestPage): number => Math.floor(page.session.playhead.us);

/** Computes the run up to an instant, and pauses there. */
export async function goToInstant(page: TestPage, us: number): Promise<void> {
  const { session } = page;
  session.playhead.pause();
  await page.finish(session.waitForFrontier(us));
  await page.input(() => session.playhead.seek(us));
}

export const advanceBy = (page: TestPage, inUs: number): Promise<void> =>
  goToInstant(page, nowUs(page) + inUs);

/** Performs an action at the playhead, and pauses `inUs` later. */
export async function performAndAdvance(page: TestPage, action: Action, inUs: number): Promise<void> {
  const { session } = page;
  session.playhead.pause();
  const atUs = nowUs(page);
  await page.finish(session.act(action));
  await goToInstant(page, atUs + inUs);
}

/** Runs a command line without typing it, and pauses `inUs` later. */
export const runAndAdvance = (
  page: TestPage,
  line: string,
  inUs: number,
  files: Readonly<Record<string, string>> = {},
): Promise<void> => performAndAdvance(page, { kind: 'kubectl', session: 't1', line, files }, inUs);

/** Opens the latest action's chapter, and pauses at the end of its first step. */
export async function playLatest(page: TestPage): Promise<void> {
  const { player, playhead } = page.session;
  await page.finish(player.playLatest({ playsOn: false }));
  await page.input(() => playhead.finishMotion());
}

/** Pauses at the end of the first story step whose caption code contains `code`. */
export async function goToStoryStep(page: TestPage, code: string): Promise<void> {
  const step = await page.until(() => {
    const found = page.session.storySteps.find(({ what }) => what.code.includes(code));
    if (found === undefined) throw new Error(`No story step has the caption ${code}.`);
    return found;
  });
  await goToInstant(page, step.standUs);
}

/** Runs Pod `web`, and computes its start without moving the playhead. */
export async function computeFirstPodLifecycle(page: TestPage): Promise<void> {
  const { session } = page;
  await page.finish(session.runFirstPod());
  session.playhead.pause();
  await page.finish(session.waitForFrontier(session.playhead.us + POD_START_IN_US));
}

/** The number of actions on the current branch. */
export function actionCount(page: TestPage): number {
  const { branch, branches } = page.session.state;
  return branches.find(({ id }) => id === branch)?.journal.length ?? 0;
}

export interface Hashes {
  readonly atUs: number;
  readonly stateHash: string;
  readonly traceHash: string;
}

/** The engine's hashes at an instant of the current branch. */
export const hashesAt = (page: TestPage, atUs: number): Promise<Hashes> =>
  page.finish(
    new Promise((resolve) =>
      page.session.ask({ kind: 'state-hash', atUs }, (update) => {
        if (update.kind !== 'state-hash' || update.atUs !== atUs) return false;
        resolve({ atUs, stateHash: update.stateHash, traceHash: update.traceHash });
        return true;
      }),
    ),
  );

/** Every pane that states its instant shows the playhead's. */
export const expectOneInstant = (page: TestPage): Promise<void> =>
  page.until(() => {
    const shown = page
      .locator('[data-t]')
      .elements()
      .map((pane) => Number(pane.getAttribute('data-t')));
    expect(shown.length).toBeGreaterThan(2);
    expect(new Set(shown)).toEqual(new Set([nowUs(page)]));
  });

type EventFilter = Readonly<Record<string, string | number | boolean>>;

/** Pauses in the first event after the user's action that has these fields, and returns its ID. `share` 0 is its start and 1 its end. */
export async function goToEvent(page: TestPage, where: EventFilter, share: number): Promise<string> {
  const { trace } = page.session;
  const action = trace.events.find((event) => event.kind === 'note' && event.code === 'root.action');
  const found = trace.foreground.find(
    (event) =>
      event.id > (action?.id ?? 0) &&
      Object.entries(where).every(([key, value]) => Reflect.get(event, key) === value),
  );
  if (found === undefined) throw new Error(`The trace has no event with ${JSON.stringify(where)}.`);
  const endUs: number = Reflect.get(found, 'dueAtUs') ?? Reflect.get(found, 'untilUs') ?? found.atUs;
  await goToInstant(page, found.atUs + Math.round((endUs - found.atUs) * share));
  return String(found.id);
}
