import { expect, test } from 'vitest';
import type { LogEvent, NoteEvent } from '../../../protocol/trace.ts';
import { translatorFor } from '../../kit/i18n.ts';

import { type StoryStep, storyStepAt } from '../../narration/story-step.ts';
import { decisionPodOf, withView } from '../../session/canvas.ts';
import { closeOnCanvas } from '../../session/change-canvas.ts';
import { memoryJournal } from '../../storage/journal.ts';
import { endReplay } from '../../session/end-replay.ts';
import { openDecision } from '../../session/open-decision.ts';
import type { ReplayStory } from '../../session/replay-story.ts';
import { setPace } from '../../session/pace.ts';
import { startReplay } from './start-replay.ts';
import { TimedSession } from '../../session/testing/timed-session.ts';

const CREATE = 'kubectl create deployment web --image=nginx:1.27 --replicas=2';
const t = translatorFor('en');

const storyOf = (session: TimedSession['session']) => session.state.replay?.story as ReplayStory;

/** What a replay must leave as it is. */
function snapshotOf({ session }: TimedSession) {
  const { branches, branch, pace, playing, replay } = session.state;
  const inside = decisionPodOf(session.state);
  const { us, playedToUs, speed } = session.playhead;
  const journals = branches.map(({ journal }) => journal);
  return { journals, branch, pace, playing, inside, replay, us, playedToUs, speed };
}

/** Plays a replay to its end, checks that nothing has changed, and returns what was shown. */
async function watch(page: TimedSession, prompt: LogEvent | NoteEvent) {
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
    decisions.add(decisionPodOf(session.state));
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
  expect(shown.captions).toContain('kube-scheduler binds 2 Pods to nodes.');
  expect(await watch(page, prompt)).toEqual(shown);
});

test('the Objects view replays the main steps, whatever depth the map was left at', async () => {
  const page = await TimedSession.open('live');
  const prompt = await page.type(CREATE);
  await page.wait(20, 500);
  const stepCountIn = async (view: 'cluster' | 'objects', depth: 1 | 2 | 3) => {
    page.session.set({ canvas: withView(page.session.state.canvas, view), depth });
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
  expect(captions.join('\n')).toMatch(/kube-scheduler binds[^]*has not exited after SIGTERM/);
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
    const { captions, ending } = await watch(page, prompt);
    expect([captions.at(-2), ending]).toEqual([`Pod ${name} is Running and Ready.`, 'done']);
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
  // Otherwise each step would play its motion first.
  session.set({ reducedMotion: true });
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
  const shown = () => `${step()?.what.code} ${decisionPodOf(session.state) ?? 'cluster'}`;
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
    const [, folded] = walk(1, 2);
    expect(folded).toMatch(/^scene\.schedule\.filter.* cluster$/);
    storyOf(session).expand();
    const count = session.storySteps.length - 2;
    const forward = [shown(), ...walk(1, count)];
    expect(forward.map((line) => line.split(/[. ]/)[2]).join(' ')).toBe(motions);
    expect(forward.filter((line) => !line.endsWith('pods/default/web'))).toEqual([]);
    expect([shown(), ...walk(-1, count)]).toEqual(forward.toReversed());
    expect(walk(1, count + 1).at(-1)).toBe(folded);
  }
});

test('a group expands into its writes and a write into its commit, and collapsing returns to the step', async () => {
  const { session, walk } = await pausedReplay(2, CREATE);
  const story = storyOf(session);
  const state = () =>
    `${session.playhead.us} ${session.storySteps
      .slice(0, -1)
      .map(({ what }) => t.say(what))
      .join('|')}`;
  walk(1, 3);
  const folded = state();
  story.expand();
  const writes = state();
  expect(writes).toMatch(/^\d+ (?:The ReplicaSet controller creates Pod \w+\.\|?){2}$/);
  story.expand();
  expect(state()).toMatch(/appends.*replicates.*committed.*creates Pod/);
  story.collapse();
  expect(state()).toBe(writes);
  story.collapse();
  expect([state(), story.isExpanded]).toEqual([folded, false]);
});

test('the replay of a lost node plays on to the replacement, and now does not move', async () => {
  const page = await TimedSession.open('live');
  await page.type('kubectl create deployment web --image=nginx:1.27 --replicas=3');
  await page.wait(10, 500);
  await page.session.act({ kind: 'fault', fault: { kind: 'power-off', machine: 'node-2' } });
  await page.wait(1, 100);
  const { captions } = await watch(
    page,
    page.session.trace.notes.find(({ code }) => code === 'root.fault') as NoteEvent,
  );
  expect(captions.join()).toMatch(/No heartbeat.*NotReady.*evicted.*new Pods? starts? on/);
});

test('going back to the cluster continues with its own steps, and any Pod’s decision can be opened', async () => {
  const { page, session, step, shown, move, walk } = await pausedReplay(2, CREATE);
  walk(1, 4);
  openDecision(session, step()?.subject ?? '');
  const first = decisionPodOf(session.state);
  walk(1, 2);
  closeOnCanvas(session, 'decision');
  expect(step()).toMatchObject({ standUs: session.playhead.us });
  expect([shown(), ...walk(1, 1)].join()).not.toMatch(/scene\.|pods\//);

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
  expect(walk(1, session.storySteps.length - 1).at(-1)).toMatch(/^stage\..* cluster$/);
  expect(session.state.replay).not.toBeNull();
});

test('a Pod that the replayed command did not schedule stays open until it is closed', async () => {
  const { session, walk } = await pausedReplay(1, 'kubectl run web --image=nginx:1.27', CREATE);
  openDecision(session, 'pods/default/web');
  expect(walk(1, 1)).toEqual([expect.stringMatching(/ pods\/default\/web$/)]);
  closeOnCanvas(session, 'decision');
  expect(walk(1, 1)).toEqual([expect.stringMatching(/ cluster$/)]);
});
