/** The Code tab and the terminal edit one file, in a session on the real engine. */
import { expect, test } from 'vitest';
import { currentMomentRecord } from '../../../session/current-moment.ts';
import { TimedSession } from '../../../session/testing/timed-session.ts';
import { parseMomentRecord } from '../../../storage/link/moment-record.ts';
import { deleteCodeFile, editCodeFile, loadCodeFile, markSaved, readCodeFile } from './code-files.ts';

const version = (n: number) => `export const score = () => ${n};\n`;

/** `mine.js` is loaded as version 1, and then changed to version 2 in the terminal. */
async function editedInTerminal() {
  const page = await TimedSession.open();
  const { session } = page;
  const file = () => readCodeFile(session, 'mine');
  const wait = () => page.wait(2, 500);
  const run = async (line: string) => {
    await page.type(line);
    await wait();
    return `${page.logs().findLast(({ stream }) => stream === 'stdout')?.text}\n`;
  };
  const edit = (n: number, resolves = false) => editCodeFile(session, file(), version(n), resolves);
  const load = async () => {
    loadCodeFile(session, file());
    await wait();
    markSaved(session, file());
  };
  edit(1);
  await load();
  await run('sed -i s/1/2/ mine.js');
  return { session, file, wait, run, edit, load };
}

test('each side sees the edits of the other, from any directory and in a link', async () => {
  const { session, file, wait, run, edit, load } = await editedInTerminal();
  expect(file()).toMatchObject({ text: version(2), conflict: null, loaded: { source: version(1) } });
  await run('cd /tmp');
  edit(3);
  await load();
  expect([await run('cat ~/mine.js'), file().loaded?.source]).toEqual([version(3), version(3)]);
  await session.openShared(parseMomentRecord(await currentMomentRecord(session)));
  await wait();
  expect(file().onDisk?.text).toBe(version(3));
  deleteCodeFile(session, 'mine');
  await wait();
  expect(file().onDisk).toBeUndefined();
});

test('after edits on both sides, Load waits for a choice', async () => {
  const { session, file, wait, run, edit, load } = await editedInTerminal();
  edit(3);
  await run('sed -i s/2/4/ mine.js');
  edit(5);
  await load();
  expect(file()).toMatchObject({ text: version(5), conflict: 'changed', onDisk: { text: version(4) } });
  edit(5, true);
  await load();
  expect(await run('cat mine.js')).toBe(version(5));
  await session.act({ kind: 'kubectl', session: 't2', line: 'vi mine.js', hasEditor: true });
  await wait();
  expect(file().conflict).toBe('open');
});

test('Load while the past is playing does not overwrite a later edit', async () => {
  const { session, file, load } = await editedInTerminal();
  session.playhead.seek(session.playhead.us - 2_500_000);
  session.playhead.play();
  await load();
  expect(file()).toMatchObject({ text: version(1), conflict: 'changed', onDisk: { text: version(2) } });
});

test("an earlier release's Load still leaves the file alone, and both versions are offered", async () => {
  const { session, file, wait } = await editedInTerminal();
  await session.kubectl('orrery load mine.js', 't1', { 'mine.js': version(3) });
  await wait();
  expect(file()).toMatchObject({ text: version(3), conflict: 'changed', onDisk: { text: version(2) } });
});
