import { expect, test, vi } from 'vitest';
import type { Session } from '../../../src/ui/session/session.ts';
import { TimedSession } from '../../../src/ui/session/testing/timed-session.ts';
import { memoryJournal } from '../../../src/ui/storage/journal.ts';
import { appColoursOf } from '../../../src/ui/widgets/objects/app-colour.ts';

const coloursIn = ({ trace }: Session): readonly string[] =>
  ['db', 'api'].map((name) => appColoursOf(trace)({ id: `default/${name}` }));

/** Leaves only a summary of the past, as a long run or a start from a checkpoint does. */
function dropPast({ trace, playhead }: Session): void {
  const { branch, frontierUs, hash } = trace;
  const nothing = { events: [], viewStates: [], objects: [], faults: [], keptEvents: 0, rewindToUs: -1 };
  trace.apply({ kind: 'trace', branch, frontierUs, hash, ...nothing, dropBeforeUs: Math.floor(playhead.us) });
  expect(trace.objectHistory('deployments.apps/default/web')).toEqual([]);
}

test('apps keep their colours through a deletion, Replay, an undo, a long run and a reload', async () => {
  const journal = memoryJournal();
  const page = await TimedSession.open(journal);
  const { session } = page;
  const run = async (line: string, seconds = 1) => {
    const prompt = await page.type(line);
    await page.wait(seconds, 100);
    return prompt;
  };
  for (const name of ['web', 'db', 'api']) await run(`kubectl create deployment ${name} --image=nginx:1.27`);
  const colours = ['var(--app-2)', 'var(--app-3)'];
  expect(coloursIn(session)).toEqual(colours);

  const deletion = await run('kubectl delete deployment web', 40);
  expect(coloursIn(session)).toEqual(colours);

  await session.player.play([deletion]);
  expect(session.state.replay).not.toBeNull();
  expect(coloursIn(session)).toEqual(colours);

  await run('kubectl create deployment cache --image=nginx:1.27');
  session.undo();
  await vi.waitFor(() => expect(session.trace.objectHistory('deployments.apps/default/cache')).toEqual([]));
  expect(coloursIn(session)).toEqual(colours);

  dropPast(session);
  expect(coloursIn(session)).toEqual(colours);

  await session.saveNow();
  const { session: reloaded } = await TimedSession.open(journal);
  dropPast(reloaded);
  expect(coloursIn(reloaded)).toEqual(colours);
});
