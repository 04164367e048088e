import { expect, test } from 'vitest';
import { stepPictures } from '../../scripts/screens/step-pictures.ts';
import type { ReleaseContent } from '../../src/protocol/helm.ts';
import { loadCatalog } from '../../src/ui/kit/catalog.ts';
import { translatorFor } from '../../src/ui/kit/i18n.ts';
import { commandSteps } from '../../src/ui/narration/replay-steps.ts';
import { openStoryHarness } from '../../src/ui/narration/story/testing/story-harness.ts';
import { perform } from '../../src/ui/scene/testing/cases.ts';
import { storyProblems } from '../../src/ui/scene/testing/story-problems.ts';
import { transcriptOf } from '../../src/ui/scene/testing/transcript.ts';
import { actionStory } from '../../src/ui/replay/action-story.ts';
import { expectPin, PINNED, pinnedStepOf, pinOf } from './pin-file.ts';

await loadCatalog('zh-CN');

const LINES = [
  'helm install web orrery/nginx --version 1.0.0 --set replicaCount=2 --wait',
  'helm upgrade web orrery/nginx --version 1.1.0 --set image.tag=1.28',
  'helm rollback web 1',
  'helm list',
  'helm install web orrery/nginx',
  'helm upgrade web orrery/nginx --set replicaCount=-1',
  'helm uninstall web',
  'helm template web orrery/redis | kubectl apply -f -',
];

const harness = openStoryHarness();
const { trace } = harness;
const actions = LINES.map((line) => perform(harness, line));

test('replays/helm-release and transcripts/helm-release match the life of a release', () => {
  const transcripts = (['en', 'zh-CN'] as const).flatMap((locale) => {
    const t = translatorFor(locale);
    const stories = actions.map((action) => actionStory(trace, action, t));
    if (t.locale === PINNED.t.locale) {
      const pictures = stories.flatMap((steps) => stepPictures(harness, steps, PINNED));
      expectPin('replays/helm-release', pinOf(pictures.map(pinnedStepOf)));
    }
    expect(stories.flatMap((steps) => storyProblems(steps, t))).toEqual([]);
    return stories.map((steps, i) => transcriptOf(LINES[i] ?? '', steps, t));
  });
  expectPin('transcripts/helm-release', transcripts.join('\n'));
});

test.each([1, 2, 3] as const)('at depth %i, only the requests of kubectl are called its own', (depth) => {
  const t = translatorFor('en');
  const namesKubectl = actions.map(({ id }) =>
    commandSteps(trace, depth, id).steps.some(({ what }) => t.say(what).startsWith('kubectl')),
  );
  expect(namesKubectl).toEqual(LINES.map((line) => line.includes('kubectl')));
});

test('the steps in the client point at the values and the manifest of their revision', () => {
  const [install, upgrade, rollback] = actions.map((action) => {
    const steps = actionStory(trace, action, translatorFor('en'));
    const note = trace.eventById(steps.find(({ form }) => form?.name === 'release')?.event ?? 0);
    return note?.kind === 'note' ? (note.data as ReleaseContent) : undefined;
  });
  expect(install?.values).toEqual([{ path: 'replicaCount', value: '2', chartDefault: '1' }]);
  expect(install?.manifest).toContain('replicas: 2');
  expect(upgrade?.values).toEqual([{ path: 'image.tag', value: '"1.28"', chartDefault: '""' }]);
  expect(upgrade?.previous).toBe(install?.manifest);
  expect(rollback).toEqual({ ...install, previous: upgrade?.manifest });
});
