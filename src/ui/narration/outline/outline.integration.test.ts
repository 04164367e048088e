import { expect, test } from 'vitest';
import { type Locale, translatorFor } from '../../kit/i18n.ts';
import { loadCatalog } from '../../kit/catalog.ts';
import { openStoryHarness } from '../story/testing/story-harness.ts';
import { type Outline, outlineOf, writePathOf } from './outline.ts';

await loadCatalog('zh-CN');

const WEB = 'kubectl create deployment web --image=nginx:1.27 --replicas=3';
const LINES = [
  WEB,
  'kubectl expose deployment web --port=80',
  'kubectl set image deploy/web nginx=nginx:1.28',
  'kubectl scale deployment web --replicas=2',
  'kubectl run box --image=busybox:1.36 -- sleep 3600',
  'kubectl exec box -- wget -qO- web',
  'kubectl delete pod box',
  'kubectl set image deploy/web nginx=nginx:nope',
  'kubectl get pods',
  'kubectl create configmap held',
  `kubectl patch configmap held -p '{"metadata":{"finalizers":["example.com/backup"]}}'`,
  'kubectl delete configmap held --wait=false',
];

const harness = openStoryHarness(42, 'standard+dns');
const { trace } = harness;
const roots = LINES.map((line) => {
  const [first] = harness.tell({ kind: 'kubectl', session: 't1', line }, 1);
  harness.runTo(trace.frontierUs + 16_000_000);
  return first?.root ?? 0;
});
const outlines = roots.map((root) => outlineOf(trace, root));

const TILES = { ready: '■', starting: '□', terminating: '×' };

function transcript({ chapters }: Outline, locale: Locale): readonly string[] {
  const t = translatorFor(locale);
  return chapters.flatMap(({ title, lines, pods }) => [
    `${t.say(title)} ${pods.map(({ state, isOld }) => (isOld && state === 'ready' ? '▪' : TILES[state])).join('')}`.trim(),
    ...lines.map(
      ({ kind, step }) => `  ${kind === 'step' ? '-' : '>'} ${t.say(step.what)} ${t.say(step.why)}`,
    ),
  ]);
}

test.each(['en', 'zh-CN'] as const)('the outlines read as in the %s transcript', async (locale) => {
  const text = outlines
    .flatMap((outline, i) => [`$ ${LINES[i]}`, ...transcript(outline, locale), ''])
    .join('\n');
  expect(text).not.toMatch(/outline\.|\{[a-zA-Z]+\}/);
  await expect(text).toMatchFileSnapshot(`transcripts/${locale}/outlines.txt`);
});

test('an outline has at most seven chapters, and its steps follow one another', () => {
  for (const { chapters, steps } of outlines) {
    expect(chapters.length).toBeLessThanOrEqual(7);
    expect(
      steps.filter((step, i) => step.atUs <= (steps[i - 1]?.standUs ?? 0) || step.standUs < step.atUs),
    ).toEqual([]);
  }
});

test('the write path expands to the stages of kube-apiserver and etcd', () => {
  const t = translatorFor('en');
  const steps = writePathOf(trace, roots[2] ?? 0, outlines[2] as Outline);
  expect(steps.map(({ what }) => t.say(what)).join('\n')).toMatch(/authenticat[^]*etcd/i);
});
