import { expect, test } from 'vitest';
import { loadCatalog } from '../kit/catalog.ts';
import { translatorFor } from '../kit/i18n.ts';
import { FILES, randomCommands } from '../narration/story/testing/random-commands.ts';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { topologyOf } from '../cluster-model/components/topology.ts';
import { clusterReader } from '../pictures/cluster/pose/cluster-reader.ts';
import { DEFAULT_VIEWING } from '../pictures/cluster/pose/moment.ts';
import { actionStory } from '../replay/action-story.ts';
import { PodStory } from '../story/pod-story.ts';
import { isStageStep } from '../story/stage-step.ts';
import { perform } from './testing/cases.ts';
import { clusterProblems, drawCluster } from './testing/cluster-frames.ts';
import { AREAS, storyProblems } from './testing/story-problems.ts';

await loadCatalog('zh-CN');

const SEEDS = Array.from({ length: Number(process.env['SCENE_SEEDS'] ?? 4) }, (_, i) => i + 5);
const PRESETS = ['standard', 'nodes-6', 'ha+dns', 'nodes-2'];

test.each(SEEDS)('the replays of random commands are true and legible (seed %i)', (seed) => {
  const harness = openStoryHarness(42, PRESETS[seed % PRESETS.length]);
  const { trace } = harness;
  const t = translatorFor(seed % 3 === 0 ? 'zh-CN' : 'en');
  const stories = randomCommands(seed).flatMap((line) => {
    if (line !== 'heal') return [{ line, steps: actionStory(trace, perform(harness, line, FILES), t) }];
    harness.act({ kind: 'heal-all' });
    return [];
  });
  expect(stories.some(({ steps }) => steps.some(isStageStep))).toBe(true);
  for (const { line, steps } of stories) expect(storyProblems(steps, t), line).toEqual([]);
  const pods = new Set(
    trace.objectWrites
      .map(({ key }) => key)
      .filter((key) => key.startsWith('pods/') && !key.startsWith('pods/kube-system/')),
  );
  for (const pod of [...pods].filter((_, i) => i % Math.ceil(pods.size / 3) === 0))
    expect(storyProblems(new PodStory(pod, t).storySteps(trace), t), pod).toEqual([]);

  const topology = topologyOf(harness.roster, []);
  const read = clusterReader(trace, topology, t);
  for (const { line, steps } of stories) {
    const pose = read(steps.at(-1)?.standUs ?? 0, DEFAULT_VIEWING);
    expect(
      Object.values(AREAS).flatMap((area) => clusterProblems(drawCluster(pose, topology, area))),
      `Live after ${line}`,
    ).toEqual([]);
  }
});
