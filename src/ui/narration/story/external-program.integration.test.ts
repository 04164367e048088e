import { expect, test } from 'vitest';
import type { Action } from '../../../protocol/action.ts';
import { bookmarksOf } from '../../playback/bookmarks.ts';
import { translatorFor } from '../../kit/i18n.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import { actionStory } from '../../replay/action-story.ts';
import { narratedSteps } from '../outline/outline.ts';
import { storyOf } from '../story.ts';
import { openStoryHarness, type StoryHarness } from './testing/story-harness.ts';

const CORE = '/api/v1/namespaces/default';
const RUN = `kubectl run mine --image=nginx:1.27 --overrides='{"spec":{"schedulerName":"my-scheduler"}}'`;
const BINDING = {
  apiVersion: 'v1',
  kind: 'Binding',
  metadata: { name: 'mine' },
  target: { kind: 'Node', name: 'node-2' },
};
const SECOND = 1_000_000;

let lastId = 0;

function request(program: string | undefined, method: string, uri: string, body?: object): Action {
  lastId += 1;
  const headers = [['content-type', 'application/json']] as const;
  const text = body === undefined ? '' : JSON.stringify(body);
  return {
    kind: 'http',
    request: { id: lastId, method, uri, headers, body: text },
    ...(program && { program }),
  };
}

function act(play: StoryHarness, action: Action, forUs = SECOND / 4): void {
  play.act(action);
  play.runTo(play.trace.frontierUs + forUs);
}

function bindAfter(waitInUs: number): StoryHarness {
  const play = openStoryHarness();
  act(play, request('kube-scheduler', 'GET', '/api/v1/pods?watch=true'));
  act(play, { kind: 'kubectl', session: 't1', line: RUN }, waitInUs);
  act(play, request('kube-scheduler', 'POST', `${CORE}/pods/mine/binding`, BINDING), 20 * SECOND);
  return play;
}

test("a Pod that a real scheduler binds is one story, without the simulated scheduler's decision", () => {
  const play = bindAfter(SECOND / 4);
  const marks = bookmarksOf(play.trace).filter(({ kind }) => kind === 'action');
  expect(marks).toHaveLength(1);
  const action = play.trace.eventById(marks[0]?.event ?? 0) as NoteEvent;
  const narrated = narratedSteps(play.trace, action.id);
  const captions = narrated.map((step) => play.read(step));
  expect(narrated.map(({ what }) => translatorFor('en').say(what)).slice(4, 8)).toEqual([
    'Pod mine is stored, but nothing runs yet.',
    'kube-scheduler (external) gets a watch event for Pod mine.',
    'kube-scheduler (external) binds Pod mine to node-2.',
    'The kubelet on node-2 sees Pod mine.',
  ]);
  expect(captions[6]).toContain('Inferred cause');
  expect(captions.at(-1)).toContain('Pod mine is Running.');
  expect(captions.join(' ')).not.toMatch(/filter|score/i);
  const replayed = actionStory(play.trace, action, translatorFor('en')).map((step) => play.read(step));
  expect(replayed[2]).toContain('kube-scheduler (external) gets a watch event for Pod mine.');
  expect(replayed[3]).toMatch(/^kube-scheduler \(external\) binds Pod mine to node-2/);
  expect(replayed.join(' ')).not.toMatch(/filter|score/i);
  for (const depth of [1, 2, 3] as const)
    expect(
      new Set(
        storyOf(play.trace, depth)
          .slice(1)
          .map(({ root }) => root),
      ).size,
    ).toBe(1);
});

test('no cause is inferred from an old watch event', () => {
  const play = bindAfter(15 * SECOND);
  const text = storyOf(play.trace, 1).map((step) => play.read(step));
  expect(text.find((caption) => caption.includes('binds'))).toContain('outside the simulation');
  expect(text.join(' ')).not.toContain('Inferred');
});

test.each(['standard', 'ha', 'federation'])(
  'in %s, routine requests are answered and leave no story or mark',
  (preset) => {
    const play = openStoryHarness(42, preset);
    const before = [
      storyOf(play.trace, 3).length,
      bookmarksOf(play.trace).length,
      play.trace.foreground.length,
    ];
    const lease = { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: { name: 'op' }, spec: {} };
    act(play, request('op', 'GET', '/api'));
    act(play, request('op', 'GET', `${CORE}/configmaps?watch=true`));
    act(play, { kind: 'http-cancel', request: lastId, program: 'op' });
    act(play, request('op', 'POST', '/apis/coordination.k8s.io/v1/namespaces/default/leases', lease));
    const responses = play.trace.hops.filter(({ to, verb }) => to === 'external/op' && /^\d/.test(verb));
    expect(responses.map(({ verb }) => verb)).toEqual(['200', '200', '201']);
    expect([
      storyOf(play.trace, 3).length,
      bookmarksOf(play.trace).length,
      play.trace.foreground.length,
    ]).toEqual(before);
  },
);

test.each([1, 2, 3] as const)(
  "at depth %i, a program's own write is not told as the user's or kubectl's",
  (depth) => {
    const play = openStoryHarness();
    const pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'web' },
      spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] },
    };
    const tell = () =>
      play.tell(request('curl', 'POST', `${CORE}/pods`, pod), depth).map((step) => play.read(step, depth));
    const [first, second] = [tell(), tell()];
    expect(first[0]).toContain('curl (external) asks to create Pod web.');
    expect(first.at(-1)).toContain('Pod web is Running.');
    expect(second.at(-1)).toContain('gets the response: 409. [refused]');
    expect([...first, ...second].join('\n')).not.toMatch(/\bYou\b|kubectl (?!describe)|terminal/);
  },
);

test('a recorded request without a program is still sent by kubectl', () => {
  const play = openStoryHarness();
  act(play, request(undefined, 'GET', `${CORE}/pods`));
  expect(
    play.trace.hops.findLast(({ label, verb }) => verb === 'GET' && label === `${CORE}/pods`),
  ).toMatchObject({
    from: 'kubectl',
    background: false,
  });
});

test('a stopped component is not waited for while the real one is connected', () => {
  const play = openStoryHarness();
  act(play, { kind: 'fault', fault: { kind: 'stop', part: 'kube-controller-manager/cp-1' } });
  const waitsAfter = (name: string) => {
    const told = storyOf(play.trace, 1).length;
    act(
      play,
      { kind: 'kubectl', session: 't1', line: `kubectl create deployment ${name} --image=nginx:1.27` },
      SECOND,
    );
    return storyOf(play.trace, 1)
      .slice(told)
      .some(({ what }) => what.code.includes('wait-controller'));
  };
  act(play, request('kube-controller-manager', 'GET', '/apis/apps/v1/deployments?watch=true'));
  expect(waitsAfter('a')).toBe(false);
  act(play, { kind: 'http-cancel', request: lastId, program: 'kube-controller-manager' });
  expect(waitsAfter('b')).toBe(true);
});
