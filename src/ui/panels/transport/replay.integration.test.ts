import { expect, test } from 'vitest';
import type { LogEvent } from '../../../protocol/trace.ts';
import { translatorFor } from '../../kit/i18n.ts';
import type { OutlineLine } from '../../narration/outline/outline.ts';
import { type StoryStep, storyStepAt } from '../../narration/story-step.ts';
import { memoryJournal } from '../../storage/journal.ts';
import { endReplay } from '../../session/end-replay.ts';
import { openDecision } from '../../session/open-decision.ts';
import type { ReplayStory } from '../../session/replay.ts';
import { setPace } from '../../session/pace.ts';
import { startReplay } from './start-replay.ts';
import { TimedSession } from '../../session/testing/timed-session.ts';

const CREATE = 'kubectl create deployment web --image=nginx:1.27 --replicas=2';
const t = translatorFor('en');

/** What a replay must leave as it is. */
function snapshotOf({ session }: TimedSession) {
  const { branches, branch, pace, playing, inside, replay } = session.state;
  const { us, playedToUs, speed } = session.playhead;
  const journals = branches.map(({ journal }) => journal);
  return { journals, branch, pace, playing, inside, replay, us, playedToUs, speed };
}

/** Plays a replay to its end, checks that nothing has changed, and returns what was shown. */
async function watch(page: TimedSession, prompt: LogEvent) {
  const { session } = page;
  const before = snapshotOf(page);
  await startReplay(session, prompt);
  expect(session.state).toMatchObject({ pace: 'slow', replay: { prompt, returnUs: before.us } });
  const planned = session.storySteps.slice(0, -1);
  const steps = new Set<StoryStep | undefined>();
  const decisions = new Set<string | null>();
  let phases: readonly string[] = [];
  session.playhead.setPace({ speed: 8 });
  for (let frame = 0; frame < 1_000 && session.state.replay !== null; frame += 1) {
    const shown = storyStepAt(session.storySteps, session.playhead.us);
    steps.add(planned.find(({ atUs }) => atUs === shown?.atUs));
    decisions.add(session.state.inside);
    phases = page.podPhases();
    await page.wait(0.1, 100);
  }
  expect(snapshotOf(page)).toEqual(before);
  expect([...steps]).toEqual(planned);
  decisions.delete(null);
  const captions = planned.map(({ what }) => t.say(what));
  return { captions, ending: planned.at(-1)?.ending, decisions: [...decisions], phases };
}

test('a replay shows every step until the Pods run, with its decisions folded, and can be repeated', async () => {
  const page = await TimedSession.open('live');
  const prompt = await page.type(CREATE);
  await page.wait(20, 500);
  const shown = await watch(page, prompt);
  expect(shown).toMatchObject({ ending: 'done', phases: ['Running', 'Running'] });
  expect(shown.decisions).toEqual([]);
  expect(shown.captions.filter((caption) => caption.startsWith('The scheduler binds'))).toHaveLength(2);
  expect(await watch(page, prompt)).toEqual(shown);
});

test('the Objects view replays the main steps, whatever depth the map was left at', async () => {
  const page = await TimedSession.open('live');
  const prompt = await page.type(CREATE);
  await page.wait(20, 500);
  const stepCountIn = async (view: 'cluster' | 'objects', depth: 1 | 2 | 3) => {
    page.session.set({ view, depth });
    await startReplay(page.session, prompt);
    return page.session.storySteps.length;
  };
  const inObjects = await stepCountIn('objects', 3);
  expect(inObjects).toBe(await stepCountIn('cluster', 1));
  expect(inObjects).toBe(await stepCountIn('cluster', 2));
  expect(inObjects).toBeLessThan(await stepCountIn('cluster', 3));
});

test('effects that are still going on are played to their end, and now does not move', async () => {
  const page = await TimedSession.open('live');
  page.session.set({ depth: 1 });
  const prompt = await page.type(CREATE);
  await page.wait(0.3, 100);
  expect((await watch(page, prompt)).phases).toEqual(['Running', 'Running']);
  expect(page.podPhases()).toEqual(['Pending', 'Pending']);
  await page.type('kubectl get pods');
  expect(page.session.state.branches).toHaveLength(1);
});

test('the replay of a deletion includes the grace period and the replacement', async () => {
  const page = await TimedSession.open('live');
  page.session.set({ depth: 1 });
  await page.type('kubectl create deployment idle --image=busybox:1.36 -- sleep 3600');
  await page.wait(10, 500);
  const prompt = await page.type('kubectl delete pods -l app=idle');
  await page.wait(1, 100);
  const { captions, ending, phases } = await watch(page, prompt);
  expect({ ending, phases }).toEqual({ ending: 'done', phases: ['Running'] });
  expect(captions.join('\n')).toMatch(/The scheduler binds[^]*has not exited after SIGTERM/);
});

test('overlapping commands are replayed one at a time', async () => {
  const page = await TimedSession.open('live');
  page.session.set({ depth: 1 });
  const first = await page.type('kubectl run first --image=nginx:1.27');
  const second = await page.type('kubectl run second --image=redis:7', 't2');
  await page.wait(20, 500);
  for (const [prompt, name, other] of [
    [first, 'first', 'second'],
    [second, 'second', 'first'],
  ] as const) {
    const { captions, decisions, ending } = await watch(page, prompt);
    expect({ decisions, ending }).toEqual({ decisions: [`pods/default/${name}`], ending: 'done' });
    expect(captions.join('\n')).not.toContain(`Pod ${other}`);
  }
});

test.each([
  ['kubectl get nodes', 'done'],
  ['kubectl get pod missing', 'refused'],
  ['nonsense', 'refused'],
  ['kubectl get pods -w', 'done'],
  ['kubectl run typo --image=ngnix:nope', 'waits'],
])('the replay of %s ends', async (line, ending) => {
  const page = await TimedSession.open('live');
  page.session.set({ depth: 1 });
  const prompt = await page.type(line);
  await page.wait(1, 100);
  setPace(page.session, 'step');
  expect((await watch(page, prompt)).ending).toBe(ending);
});

test('a command that is typed during a replay runs at now, also in slow motion', async () => {
  const page = await TimedSession.open('live');
  const prompt = await page.type(CREATE);
  await page.wait(2, 100);
  setPace(page.session, 'slow');
  const nowUs = page.session.playhead.us;
  await startReplay(page.session, prompt);
  await page.wait(3, 100);
  expect((await page.type('kubectl get pods')).atUs).toBe(nowUs);
  expect(page.session.state).toMatchObject({ replay: null, branches: [{ id: 'main' }] });
});

test('a replay that interrupts another one still returns to now, and so does a reload', async () => {
  const journal = memoryJournal();
  const page = await TimedSession.open('live', journal);
  const prompt = await page.type(CREATE);
  await page.wait(10, 500);
  const before = snapshotOf(page);
  await Promise.all([startReplay(page.session, prompt), startReplay(page.session, prompt)]);
  await page.wait(3, 100);
  await page.session.saveNow();
  const reloaded = await TimedSession.open('live', journal);
  endReplay(page.session);
  expect(snapshotOf(page)).toEqual(before);
  expect(snapshotOf(reloaded)).toEqual(before);
  expect((await watch(reloaded, reloaded.logs()[0] as LogEvent)).phases).toEqual(['Running', 'Running']);
});

test('stepping through a replay ends it, and going back before it leaves it', async () => {
  const page = await TimedSession.open('live');
  const { session } = page;
  const prompt = await page.type('kubectl get nodes');
  await page.wait(1, 100);
  const before = snapshotOf(page);
  await startReplay(session, prompt);
  for (let left = session.storySteps.length - 1; left > 0; left -= 1) {
    expect(session.state.replay).not.toBeNull();
    session.playhead.step(1, 'storyStep');
  }
  expect(snapshotOf(page)).toEqual(before);
  await startReplay(session, prompt);
  session.playhead.home();
  expect(session.state).toMatchObject({ replay: null, playheadUs: 0, playing: false });
});

test('with several clusters, a replay follows the cluster of its command', async () => {
  const page = await TimedSession.open('live', memoryJournal(), 'federation');
  const [first = '', member = ''] = page.session.state.clusters;
  page.session.set({ depth: 1 });
  await page.session.actAsIs({
    kind: 'kubectl',
    session: 't1',
    line: `kubectl --context ${member} run web --image=nginx:1.27`,
  });
  await page.wait(1, 100);
  page.session.lookInto(first);
  await page.wait(0.5, 100);
  expect((await watch(page, page.logs()[0] as LogEvent)).phases).toEqual(['Running']);
});

function runLarge(name: string, priorityClassName: string): string {
  const containers = [{ name, image: 'nginx:1.27', resources: { requests: { cpu: '3' } } }];
  const overrides = JSON.stringify({ spec: { priorityClassName, containers } });
  return `kubectl run ${name} --image=nginx:1.27 --overrides='${overrides}'`;
}

/** A paused replay of the last line. `shown` names the step at the playhead and the open Pod. */
async function pausedReplay(depth: 1 | 2, ...lines: readonly string[]) {
  const page = await TimedSession.open('live');
  const { session } = page;
  session.set({ depth, reducedMotion: true });
  let prompt: LogEvent | undefined;
  for (const line of lines) {
    prompt = await page.type(line);
    await page.wait(10, 500);
  }
  await startReplay(session, prompt as LogEvent);
  const step = () => storyStepAt(session.storySteps, session.playhead.us);
  const shown = () => `${step()?.what.code} ${session.state.inside ?? 'cluster'}`;
  const move = (direction: 1 | -1) => session.playhead.step(direction, 'storyStep');
  const walk = (direction: 1 | -1, count: number) =>
    Array.from({ length: count }, () => {
      move(direction);
      return shown();
    });
  return { page, session, step, shown, move, walk };
}

test.each([
  ['a Pod that fits', 'enqueue filter score tie bind', ['kubectl run web --image=nginx:1.27']],
  [
    'a Pod that fits nowhere',
    'enqueue filter pending',
    [`kubectl run web --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'`],
  ],
  [
    'a Pod that preempts another',
    'enqueue filter preempt retry filter only bind',
    [
      'kubectl create priorityclass urgent --value=1000',
      'kubectl cordon node-2 node-3',
      runLarge('batch', ''),
      runLarge('web', 'urgent'),
    ],
  ],
])('Next and Back pass through the scene of %s', async (_name, motions, lines) => {
  for (const depth of [1, 2] as const) {
    const { session, shown, walk } = await pausedReplay(depth, ...lines);
    session.playhead.seek(session.storySteps[0]?.standUs ?? 0);
    const count = session.storySteps.length - 2;
    const forward = [shown(), ...walk(1, count)];
    const inScene = forward.filter((line) => line.endsWith('pods/default/web'));
    expect(inScene.map((line) => line.split(/[. ]/)[2]).join(' ')).toBe(motions);
    expect(forward.filter((line) => line.startsWith('scene.'))).toEqual(inScene);
    expect(forward.at(-1)).toMatch(/cluster$/);
    expect([shown(), ...walk(-1, count)]).toEqual(forward.toReversed());
  }
});

const foldOf = (story: ReplayStory, kind: OutlineLine['kind']) =>
  story.current.outline.chapters
    .flatMap(({ lines }) => lines)
    .find((line) => line.kind === kind) as OutlineLine;

test.each([
  ['write', /etcd/],
  ['scheduling', /Filter: [^]*Score: /],
] as const)('expanding the %s line adds its steps, and folding it removes them', async (kind, words) => {
  const { session, step } = await pausedReplay(2, CREATE);
  const story = session.state.replay?.story as ReplayStory;
  const captions = () => session.storySteps.map(({ what }) => t.say(what)).join('\n');
  const folded = captions();
  expect(folded).not.toMatch(words);
  story.toggle(foldOf(story, kind));
  expect(captions()).toMatch(words);
  expect(step()).toBe(story.stepsIn(foldOf(story, kind))[0]);
  story.toggle(foldOf(story, kind));
  expect([captions(), session.state.inside]).toEqual([folded, null]);
});

test('going back to the cluster continues with its own steps, and any Pod’s decision can be opened', async () => {
  const { page, session, step, shown, move, walk } = await pausedReplay(2, CREATE);
  const story = session.state.replay?.story as ReplayStory;
  story.toggle(foldOf(story, 'scheduling'));
  const first = session.state.inside;
  walk(1, 2);
  session.set({ inside: null });
  expect(step()).toMatchObject({ standUs: session.playhead.us });
  expect([shown(), ...walk(1, 4)].join()).not.toMatch(/scene\.|pods\//);

  const pods = session.trace.objectsAt(session.playhead.us).map(({ key }) => key);
  const other = pods.find((key) => key.startsWith('pods/default/') && key !== first) ?? '';
  openDecision(session, other);
  expect(shown()).toBe(`scene.schedule.enqueue ${other}`);
  session.set({ reducedMotion: false });
  move(1);
  await page.wait(1);
  expect(session.playhead.isInMotion).toBe(true);
  expect(shown()).toBe(`scene.schedule.filter.all ${other}`);
  session.set({ reducedMotion: true });
  expect(walk(1, 5).at(-1)).toMatch(/^(?:captions|outline)\..* cluster$/);
  expect(session.state.replay).not.toBeNull();
});

test('a Pod that the replayed command did not schedule stays open until it is closed', async () => {
  const { session, walk } = await pausedReplay(1, 'kubectl run web --image=nginx:1.27', CREATE);
  openDecision(session, 'pods/default/web');
  expect(walk(1, 1)).toEqual([expect.stringMatching(/ pods\/default\/web$/)]);
  session.set({ inside: null });
  expect(walk(1, 1)).toEqual([expect.stringMatching(/ cluster$/)]);
});
