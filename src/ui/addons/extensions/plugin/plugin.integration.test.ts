/** The examples, and what the editor, the scene and Compare show for them, in a session on the real engine. */
import './texts.ts';
import { expect, test } from 'vitest';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Comparison, Placement } from '../../../../protocol/addons/scheduler-plugins.ts';
import { translatorFor } from '../../../kit/i18n.ts';
import { storyOf } from '../../../narration/story.ts';
import { PodStory } from '../../../story/pod-story.ts';
import { TimedSession } from '../../../session/testing/timed-session.ts';
import { webhookView } from '../webhook/view.ts';
import { annotationsOf } from './annotations.ts';
import { sideOf } from './comparison.ts';
import { EXAMPLES } from './examples.ts';
import { shownDecisionAt } from './shown-decision.ts';

const t = translatorFor('en');

async function withPlugin(source: string) {
  const page = await TimedSession.open();
  const { session } = page;
  const run = async (line: string, files?: Readonly<Record<string, string>>) => {
    await session.kubectl(line, 't1', files);
    await page.wait(3, 500);
  };
  await run('orrery load mine.js', { 'mine.js': source });
  const shown = (us = session.playhead.us, pod: string | null = null) =>
    shownDecisionAt(session.trace, us, pod);
  /** One line of text for each annotation. */
  const editor = (us?: number, pod?: string) =>
    annotationsOf(t, { name: 'mine', kind: 'plugin', source }, shown(us, pod)).map(
      ({ line, note, chips }) => `${line}: ${note ?? chips?.map(({ value }) => value || '?').join(' ')}`,
    );
  const story = () => new PodStory(`pods/${shown()?.decision.pod}`, t).storySteps(session.trace);
  const captions = () =>
    story()
      .map(({ what, why }) => `${t.say(what)} ${t.say(why)}`)
      .join('\n');
  const compare = (wantsSample = false) =>
    new Promise<Comparison>((resolve) => {
      const question = {
        atUs: Math.floor(session.playhead.us),
        scheduler: 'kube-scheduler/cp-1',
        plugin: 'mine',
        wantsSample,
      };
      session.ask({ kind: 'compare-plugin', question }, (update) => {
        if (update.kind === 'plugin-comparison') resolve(update.answer as Comparison);
        return update.kind === 'plugin-comparison';
      });
    });
  const podsPerNode = () => {
    const nodes = session.trace
      .objectsAt(session.playhead.us, 'pods/')
      .map(({ object }) => (object as Pod).spec.nodeName);
    return ['node-1', 'node-2', 'node-3', undefined].map(
      (name) => nodes.filter((node) => node === name).length,
    );
  };
  return { session, run, editor, story, captions, compare, podsPerNode };
}

async function withExample(name: string) {
  const { source = '', trials = [] } = EXAMPLES.find((example) => example.name === name) ?? {};
  const cluster = await withPlugin(source);
  for (const { line, files } of trials.slice(0, -1)) await cluster.run(line, files);
  return cluster;
}

function figuresOf(comparison: Comparison) {
  return [comparison.withoutPlugin, comparison.withPlugin as Placement].map((placement) => {
    const { nodesUsed, pending, mostOnOneNode } = sideOf(comparison, placement);
    return [nodesUsed, pending, mostOnOneNode];
  });
}

test('bin packing: the editor follows the playhead, and Compare agrees with the run', async () => {
  const { editor, story, captions, compare, podsPerNode } = await withExample('bin-packing');
  expect(podsPerNode().toSorted((a, b) => a - b)).toEqual([0, 0, 3, 4]);
  const sorted = (line = '') => line.split(' ').toSorted().join(' ');
  expect([editor()[1], editor()[3]].map(sorted)).toEqual(['4: false true true', '19 56 9: –']);
  const step = (code: string) => story().find(({ what }) => what.code.startsWith(`scene.schedule.${code}`));
  const { atUs = 0, standUs = 0, subject } = step('filter') ?? {};
  expect(editor(Math.floor((atUs + standUs) / 2), subject)[1]).toMatch(/^4: \w+ \? \?$/);
  expect(editor(standUs, subject)).toEqual(editor().slice(0, 2));
  expect(editor(step('score')?.standUs, subject)).toEqual(editor());
  expect(captions()).toMatch(/rejects one node\.\n.*its weight, 20,.*/);
  expect(captions()).toMatch(/node-\d wins because of your plugin\. Without mine\.js/);
  expect(figuresOf(await compare())).toEqual([
    [3, 0, 3],
    [2, 0, 4],
  ]);
  expect(figuresOf(await compare(true))).toEqual([
    [3, 1, 4],
    [2, 0, 11],
  ]);
});

test('the replica limit prints for each node, and gives its reason', async () => {
  const { editor, podsPerNode } = await withExample('replica-limit');
  expect(podsPerNode()).toEqual([2, 2, 2, 1]);
  expect(editor().slice(1)).toEqual(['6: 2 2 2', '8: "node(s) had two demo Pods"', '8: "…" "…" "…"']);
});

test('the cheapest node is filled first', async () => {
  const { podsPerNode } = await withExample('cheapest-node');
  expect(podsPerNode()[1]).toBe(5);
});

test('“Try it” can be pressed twice, and leaves the user’s objects alone', async () => {
  const { session, run } = await withPlugin('export const score = () => 1;');
  await run('kubectl create deployment web --image=nginx');
  const own = () => session.trace.objectsAt(session.playhead.us, 'deployments.apps/default/web');
  await run('kubectl rollout status deployment web');
  const before = own();
  const all = [...EXAMPLES, ...webhookView.examples].flatMap(({ trials }) => trials);
  for (const { line, files } of new Set(all)) {
    await run(line, files);
    await run(line, files);
  }
  expect(before).toHaveLength(1);
  expect(own()).toEqual(before);
  const pods = session.trace.objectsAt(session.playhead.us, 'pods/default/demo-');
  expect(pods.filter(({ object }) => !(object as Pod).metadata.ownerReferences)).toHaveLength(8);
});

test('with one feasible node, the editor and the caption say that score is not called', async () => {
  const { run, editor, captions } = await withPlugin(
    `export const filter = (pod, node) => node.name === 'node-2';\nexport const score = () => 1;`,
  );
  await run('kubectl run web --image=nginx');
  expect(editor()).toEqual([
    '1: for web',
    '1: false true false',
    '2: Not called: only one node fits',
    '2: – – –',
  ]);
  expect(captions()).toContain('your score is not called');
});

test('the nodes before an exception keep their verdicts', async () => {
  const { run, editor } = await withPlugin(
    `export const filter = (pod, node) => node.name === 'node-3' && pod.no.field;`,
  );
  await run('kubectl run web --image=nginx');
  expect(editor().at(-1)).toBe('1: false false error');
});

test('an error is shown at its line, in the story, and in place of the comparison', async () => {
  const { session, run, editor, captions, compare } = await withPlugin(
    `export function score(pod, node) {\n  if (node.name === 'node-2') throw new Error('no');\n  return 1;\n}`,
  );
  expect((await compare()).withPlugin).toEqual({
    message: expect.stringMatching(/mine\.js:2:\d+: Error: no$/),
  });
  await run('kubectl run web --image=nginx');
  expect(editor()).toEqual(['1: for web', '2: Error: no', '3: – error –']);
  expect(captions()).toContain('Your score failed, so web stays Pending.');
  expect(storyOf(session.trace, 1).map(({ what }) => t.say(what))).toContainEqual(
    expect.stringContaining('Your plugin failed'),
  );
});
