/** Whatever the user does, Next plays it. `PLAYER_SEEDS=50 npx vitest run tests/page/one-player` runs more seeds. */
import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../src/base/hashing/random-stream.ts';
import { testSize } from '../../src/base/testing/test-size.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { Teacher } from './support/teacher.ts';

const FIRST_SEED = testSize('PLAYER_FIRST_SEED', 1);
const SEEDS = testSize('PLAYER_SEEDS', 1, 20);
const MOVES = 22;
const TIMEOUT_IN_MS = 300_000;

const LINES = [
  'kubectl create deployment api --image=nginx:1.27 --replicas=2',
  'kubectl scale deployment api --replicas=3',
  'kubectl delete pod -l app=api',
  'kubectl set image deployment/api nginx=nginx:1.28',
  'kubectl run broken --image=ngnix',
  'kubectl create configmap settings --from-literal=a=b',
  'kubectl drain node-1 --ignore-daemonsets --force',
  'kubectl uncordon node-1',
  'kubectl get pods',
  'kubectl get pods -w',
  'kubectl gte',
];

async function openPlayground(slowMotion: boolean): Promise<{ page: TestPage; teacher: Teacher }> {
  const page = await openPage('/?mode=playground', { preferences: { slowMotion } });
  const teacher = new Teacher(page);
  await teacher.waitForCluster();
  return { page, teacher };
}

test('after Power off, the clicker reaches NotReady, the Outcome and Live', {
  timeout: TIMEOUT_IN_MS,
}, async () => {
  const { teacher } = await openPlayground(false);
  await teacher.togglePresent();
  await teacher.submit();
  await teacher.submit();
  await teacher.powerOff('node-2');
  const captions = await teacher.pressUntilLive();
  expect(captions[0]).toContain('node-2');
  expect(captions.join('\n')).toMatch(/s later.*NotReady/);
});

test('a typed command is the next chapter, whatever came before it', { timeout: TIMEOUT_IN_MS }, async () => {
  const { page, teacher } = await openPlayground(false);
  await teacher.togglePresent();
  await teacher.type('kubectl create deployment api --image=nginx:1.27 --replicas=2');
  await teacher.type('kubectl run feed --image=nginx:1.27 --overrides=\'{"spec":{"nodeName":"node-4"}}\'');
  await teacher.addNode();
  await teacher.next();
  await teacher.type('kubectl delete pod -l app=api');
  await teacher.next();
  expect(page.session.state.replay?.prompt).toMatchObject({ text: 'kubectl delete pod -l app=api' });
  expect(teacher.caption()).toMatch(/delet/i);
  await teacher.pressUntilLive();
});

test('a chapter is not covered by its command’s output, and a repair is named', {
  timeout: TIMEOUT_IN_MS,
}, async () => {
  const { page, teacher } = await openPlayground(true);
  await teacher.togglePresent();
  await teacher.type('kubectl create deployment api --image=nginx:1.27 --replicas=2');
  await teacher.pressUntilLive();
  await page.input(() => page.session.highlight(['nodes/node-1']));
  await teacher.type('kubectl delete pod -l app=api');
  await teacher.next();
  await teacher.next();
  expect(page.session.state.highlight).toEqual([]);
  await expect(page.locator('[data-prompt]')).toContainText('deleted');
  await expect(page.locator('[data-prompt] pre')).toHaveCount(0);
  await teacher.powerOff('node-2');
  await page.finish(
    page.session.act({
      kind: 'heal',
      fault: page.session.trace.faultsAt(page.session.playhead.us)[0]?.id ?? 0,
    }),
  );
  await expect(page.locator('[data-prompt]')).toContainText('# node-2 powered on');
});

async function makeMove(teacher: Teacher, random: WordStream): Promise<unknown> {
  const node = random.pick(['node-1', 'node-2', 'node-3']);
  const moves: readonly (readonly [weight: number, move: () => Promise<unknown>])[] = [
    [10, () => teacher.next()],
    [2, () => teacher.press('PageUp')],
    [1, () => teacher.leaveChapter()],
    [1, () => teacher.wait(random.between(200, 5_000))],
    [4, () => teacher.type(random.pick(LINES))],
    [2, () => teacher.submit()],
    [1, () => teacher.addNode()],
    [1, () => teacher.powerOff(node)],
    [1, () => teacher.heal()],
    [1, () => teacher.togglePresent()],
    [1, () => teacher.toggleSlowMotion()],
    [1, () => teacher.reload()],
  ];
  return random.pick(moves.flatMap(([weight, move]) => Array.from({ length: weight }, () => move)))();
}

test.for(Array.from({ length: SEEDS }, (_, i) => FIRST_SEED + i))(
  'seed %i: every Next moves, shows its own chapter, and leads to Live without a branch',
  { timeout: TIMEOUT_IN_MS },
  async (seed) => {
    const random = new WordStream(new Int32Array(streamSeed(seed, 'one player')), 0);
    const { page, teacher } = await openPlayground(random.next() < 0.5);
    if (random.next() < 0.5) await teacher.togglePresent();
    for (let count = 0; count < MOVES; count += 1) await makeMove(teacher, random);
    await teacher.pressUntilLive();
    expect(page.session.state.branches, teacher.log).toHaveLength(1);
  },
);
