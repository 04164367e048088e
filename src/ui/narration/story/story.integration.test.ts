import { describe, expect, test } from 'vitest';
import { testSize } from '../../../base/testing/test-size.ts';
import { streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import type { Action } from '../../../protocol/action.ts';
import type { Fault } from '../../../protocol/fault.ts';
import { loadCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { type StoryStep, readingSeconds } from '../story-step.ts';
import type { Depth } from '../depth.ts';
import { storyOf } from '../story.ts';
import { Narrator } from './narrator.ts';
import { actionFromLine, openStoryHarness, type StoryHarness } from './testing/story-harness.ts';

await loadCatalog('zh-CN');

const DEPTHS: readonly Depth[] = [1, 2, 3];
const english = translatorFor('en');
const chinese = translatorFor('zh-CN');
const textOf = (storyStep: StoryStep) => `${english.say(storyStep.what)} ${english.say(storyStep.why)}`;

describe('the first Pod', () => {
  const play = openStoryHarness();
  play.tell(actionFromLine('kubectl run web --image=nginx:1.27', play.roster), 1);
  const told = (depth: Depth) =>
    storyOf(play.trace, depth).filter((storyStep) => storyStep.atUs >= 12_000_000);

  test('takes at most 14 steps at Story and about 25 at Components, and a minute to read', () => {
    const secondsOf = (depth: Depth) =>
      told(depth).reduce((sum, storyStep) => sum + readingSeconds(textOf(storyStep)), 0);
    expect(told(1).length).toBeLessThanOrEqual(14);
    expect(told(2).length).toBeGreaterThan(20);
    expect(told(2).length).toBeLessThanOrEqual(26);
    expect(secondsOf(1)).toBeGreaterThanOrEqual(55);
    expect(secondsOf(1)).toBeLessThanOrEqual(70);
    expect(secondsOf(2)).toBeLessThanOrEqual(110);
  });

  test('ends with what was asked for', () => {
    for (const depth of DEPTHS) {
      const last = told(depth).at(-1);
      expect(last).toMatchObject({ ending: 'done', subject: 'pods/default/web', chapter: 'end' });
      expect(last && textOf(last)).toBe('Pod web is Running. node-1 started it and told kube-apiserver.');
    }
  });

  test('stands where what it speaks of can be seen', () => {
    for (const depth of DEPTHS)
      for (const storyStep of told(depth)) {
        const hop = play.trace.hopById(storyStep.event);
        if (hop === undefined) continue;
        expect(storyStep.standUs).toBeGreaterThanOrEqual(hop.atUs);
        expect(storyStep.standUs).toBeLessThan(hop.dueAtUs);
        expect(storyStep.lights).toContain(`hop:${hop.id}`);
      }
  });

  test('says nothing of HTTP at Story', () => {
    for (const storyStep of told(1))
      expect(textOf(storyStep)).not.toMatch(/HTTP|GET|POST|PATCH|PUT|\b[2-5]\d\d\b/);
  });

  test('passes its chapters in their order', () => {
    const chapters = told(1).map((storyStep) => storyStep.chapter);
    expect([...new Set(chapters)]).toEqual(['ask', 'store', 'choose', 'start', 'end']);
  });
});

test('a lossy link says what becomes of its messages: TCP sends them again, Raft makes up for them', () => {
  const play = openStoryHarness();
  const whyOf = (a: string, b: string) =>
    play.tell({ kind: 'fault', fault: { kind: 'loss', a, b, share: 0.2 } }, 1)[0]?.why.code;
  expect(whyOf('kube-apiserver/cp-1', 'etcd-1')).toBe('captions.story.fault-resent.why');
  expect(whyOf('etcd-1', 'etcd-2')).toBe('captions.story.fault-loss.why');
});

test('lost packets are told with their direction, and where on the map they are', () => {
  const play = openStoryHarness();
  const tell = (fault: Fault) => {
    const [storyStep] = play.tell({ kind: 'fault', fault }, 1);
    return [storyStep && english.say(storyStep.what), storyStep?.lights];
  };
  expect(tell({ kind: 'cut', from: 'kernel/node-2', to: 'kernel/node-1' })).toEqual([
    'node-2 → node-1: packets are lost now.',
    ['nodes/node-2', 'nodes/node-1'],
  ]);
  expect(tell({ kind: 'loss', a: 'kernel/node-3', b: '*', share: 0.3 })).toEqual([
    'node-3 ↔ others: some packets are lost now.',
    ['nodes/node-3'],
  ]);
  expect(tell({ kind: 'isolate', part: 'kernel/node-3' })[0]).toBe('node-3 ↔ others: packets are lost now.');
});

const LINES = [
  'kubectl run web --image=nginx:1.27',
  'kubectl run oops --image=ngnix:latestt',
  'kubectl run job --image=busybox:1.36',
  'kubectl create deployment shop --image=nginx:1.27 --replicas=3',
  'kubectl scale deployment shop --replicas=1',
  'kubectl scale deployment shop --replicas=4',
  'kubectl delete pod -l app=shop',
  'kubectl delete deployment shop',
  'kubectl delete pod web',
  'kubectl get pods',
  'kubectl get pods -w',
  'kubectl logs web',
  'kubectl explain pod',
  'kubectl frobnicate --wild',
  'kubectl create configmap c --from-literal=a=b',
  'crash etcd-1',
  'stop etcd-2',
  'crash kube-apiserver',
  'stop kube-scheduler',
  'pause kube-controller-manager',
  'crash kubelet/node-1',
  'isolate kubelet/node-2',
  'restart containerd/node-3',
  'heal',
];

/** `STORY_SEEDS=200 STORY_ACTS=20 npx vitest run story/story` runs longer. */
const SEEDS = testSize('STORY_SEEDS', 4, 12);
const ACTS = testSize('STORY_ACTS', 7);

/** Every sentence has its words in both languages, and its time. */
function expectSound(storySteps: readonly StoryStep[]): void {
  storySteps.forEach((storyStep, i) => {
    const next = storySteps[i + 1];
    expect(storyStep.standUs).toBeGreaterThanOrEqual(storyStep.atUs);
    if (next !== undefined) expect(next.atUs).toBeGreaterThan(storyStep.standUs);
    for (const text of [storyStep.what, storyStep.why])
      for (const t of [english, chinese]) {
        expect(t.has(text.code), text.code).toBe(true);
        expect(t.say(text), text.code).not.toMatch(/[{}]|undefined| {2}/);
      }
    expect(textOf(storyStep).split(/\s+/).length, textOf(storyStep)).toBeLessThanOrEqual(40);
  });
}

test('one fault that is healed is told by its name, several at once by their number', () => {
  const play = openStoryHarness();
  const tell = (line: string) => play.tell(actionFromLine(line, play.roster), 1)[0];
  tell('crash kube-scheduler');
  expect(tell('heal')?.what).toMatchObject({ code: 'captions.story.healed.what' });
  tell('crash kube-scheduler');
  tell('crash kubelet/node-2');
  const healed = tell('heal');
  expect(healed && english.say(healed.what)).toBe('You healed both faults.');
  expect(healed?.lights).toEqual(['kube-scheduler/cp-1', 'kubelet/node-2']);
});

describe.each(Array.from({ length: SEEDS }, (_, i) => i + 1))('random acts with seed %i', (seed) => {
  test('are told soundly, never told otherwise later, and end', { timeout: 120_000 }, () => {
    const dice = new WordStream(Int32Array.from(streamSeed(seed, 'story')), 0);
    const play: StoryHarness = openStoryHarness(seed);
    const known = new Map<Depth, readonly StoryStep[]>(DEPTHS.map((depth) => [depth, []]));
    const done: string[] = [];
    const look = () => {
      for (const depth of DEPTHS) {
        const storySteps = storyOf(play.trace, depth);
        const before = known.get(depth) ?? [];
        expect(storySteps.slice(0, before.length), done.join(' · ')).toEqual(before);
        known.set(depth, storySteps);
      }
    };
    const inParts = new Narrator(play.trace, 1);
    for (let i = 0; i < ACTS; i += 1) {
      const line = dice.pick(LINES);
      const action: Action = actionFromLine(line, play.roster);
      done.push(`${play.trace.frontierUs} ${line}`);
      // Now and then somebody acts before all that was computed has been shown: the rest of it is dropped.
      const backInUs = i > 0 && dice.next() < 0.3 ? dice.between(1, 2_000_000) : 0;
      const atUs = Math.max(12_000_000, play.trace.frontierUs - backInUs);
      for (const [depth, storySteps] of known)
        known.set(
          depth,
          storySteps.filter((storyStep) => storyStep.standUs < atUs),
        );
      // Reading ahead may stop anywhere, also in a future that the action then drops.
      inParts.read(play.trace.frontierUs - (i % 2) * 1_000_000, 500 * i);
      play.act(action, atUs);
      const waitMaxInUs = dice.pick([60_000, 12_000_000, 12_000_000]);
      const waitInUs = dice.between(2, waitMaxInUs);
      play.runTo(play.trace.frontierUs + Math.floor(waitInUs / 2));
      look();
      play.runTo(play.trace.frontierUs + Math.ceil(waitInUs / 2) + 1);
      look();
    }
    play.runTo(play.trace.frontierUs + 25_000_000);
    look();
    expect(inParts.read(play.trace.frontierUs, 1)).toBe(true);
    expect(inParts.storySteps()).toEqual(storyOf(play.trace, 1));
    for (const depth of DEPTHS) {
      const storySteps = storyOf(play.trace, depth);
      expectSound(storySteps);
      expect(storySteps).toEqual(new Narrator(play.trace, depth).storySteps());
      expect(
        storySteps.at(-1)?.ending,
        `${done.join(' · ')}\n${storySteps.slice(-4).map(textOf).join('\n')}`,
      ).toBeDefined();
    }
  });
});
