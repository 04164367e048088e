import { beforeAll, expect, test } from 'vitest';
import { architectureClips, clipPictures } from '../../scripts/screens/step-pictures.ts';
import { MAP_LAYERS } from '../../src/protocol/step-view.ts';
import type { Wire } from '../../src/ui/diagram/frame.ts';
import type { Point } from '../../src/ui/diagram/geometry.ts';
import { frameProblems, textsOf } from '../../src/ui/diagram/testing/frame-problems.ts';
import { loadCatalog } from '../../src/ui/kit/catalog.ts';
import { translatorFor } from '../../src/ui/kit/i18n.ts';
import { expectPin, PINNED, pinnedStepOf, pinOf } from './pin-file.ts';

/** What the toolbar and the caption leave of a 1280×720 window. */
const LAPTOP = { width: 1240, height: 482 };
const PHONE = { width: 390, height: 560 };
let clips: Awaited<ReturnType<typeof architectureClips>>;

beforeAll(async () => {
  await loadCatalog('zh-CN');
  clips = await architectureClips();
}, 240_000);

test.each([...MAP_LAYERS, 'tour', 'stopped'])(
  'architecture/%s fits a laptop and a phone, and matches its pin',
  (name) => {
    const pictures = (clips.get(name)?.(PINNED.t) ?? []).flatMap((one) => clipPictures(one, PINNED));
    expectPin(`architecture/${name}`, pinOf(pictures.map(pinnedStepOf)));
    const problems = (['en', 'zh-CN'] as const).flatMap((locale) => {
      const steps = clips.get(name)?.(translatorFor(locale)) ?? [];
      expect(steps.length).toBeGreaterThan(3);
      return steps.flatMap(({ step, clip }) =>
        [LAPTOP, PHONE].flatMap((area) =>
          frameProblems(clip.frameOn(area), area).map(
            (problem) => `${step.what.code} (${locale}, ${area.width}): ${problem}`,
          ),
        ),
      );
    });
    expect(problems).toEqual([]);
  },
);

const framesOf = (name: string) =>
  (clips.get(name)?.(translatorFor('en')) ?? []).map(({ clip }) => clip.frameOn(LAPTOP));

test('the tour opens every component, and returns to the map after each', () => {
  const isMap = framesOf('tour').map(({ zoom }) => zoom?.level === 1);
  expect(isMap).toEqual(isMap.map((_, i) => i % 2 === 0));
});

test('the tour’s pictures show what their captions name', () => {
  const texts = framesOf('tour').map(textsOf);
  expect(texts[5]?.filter((text) => text === 'replicate')).toHaveLength(2);
  expect(texts[9]).toEqual(expect.arrayContaining(['Filter', 'no room', 'Score', 'Free capacity', 'Bind']));
  expect(texts[11]?.filter((text) => text === 'no event')).toHaveLength(2);
  expect(texts[13]).toEqual(expect.arrayContaining(['RunPodSandbox', 'StartContainer', 'containerd']));
  expect(texts[31]).toContain('6 = 2 + 2 + 2');
  expect(texts[29]).toContain('2 of these 3 match');
  expect(texts[21]).toEqual(expect.arrayContaining(['/api', 'no match', 'match', 'proxy']));
  expect(texts[23]).toContain('kube-apiserver');
  expect(texts[27]).toEqual(expect.arrayContaining(['stdout', 'containerd', 'write', 'read']));
  expect(texts[15]?.filter((text) => text === 'new')).toHaveLength(2);
  expect(texts[19]).toEqual(expect.arrayContaining(['query: api', 'CoreDNS']));
  expect(texts[25]?.join()).toMatch(/http_requests_total \d+/);
  expect(texts[17]).toEqual(expect.arrayContaining(['GET /api/v1/pods', 'viewer', '200']));
});

test('from the controller to the runtime, the tour follows one Pod', () => {
  const texts = framesOf('tour').map(textsOf);
  const [, suffix = '?'] = /^api-(\w{5})$/m.exec(texts[13]?.join('\n') ?? '') ?? [];
  for (const step of [7, 9, 11]) expect(texts[step]?.join()).toContain(suffix);
});

test('a layer moves no component', () => {
  const placesOf = (name: string) =>
    framesOf(name).map(({ items }) =>
      items
        .filter(({ id }) => ['etcd', 'kubelet', 'kernel', 'ingress', 'logstash'].includes(id))
        .map(({ rect }) => rect),
    );
  const [atRest] = placesOf('overview');
  expect(atRest).toHaveLength(5);
  for (const places of ['control', 'traffic', 'metrics', 'logs'].flatMap(placesOf))
    expect(places).toEqual(atRest);
});

type Segment = readonly [Point, Point];

const segmentsOf = ({ points }: Wire): readonly Segment[] =>
  points.slice(1).map((to, i) => [points[i] ?? to, to]);
const isBetween = (value: number, a: number, b: number) =>
  value > Math.min(a, b) + 1 && value < Math.max(a, b) - 1;
/** The first is horizontal, and the second vertical. */
const crosses = ([a, b]: Segment, [c, d]: Segment) =>
  isBetween(c.x, a.x, b.x) && c.x === d.x && isBetween(a.y, c.y, d.y) && a.y === b.y;

test('at rest, no lines cross', () => {
  const wires = framesOf('overview')[0]?.wires ?? [];
  const crossings = wires.flatMap((one) =>
    wires.flatMap((other) =>
      segmentsOf(one).some((a) => segmentsOf(other).some((b) => crosses(a, b)))
        ? `${one.id}, ${other.id}`
        : [],
    ),
  );
  expect(wires.length).toBeGreaterThan(25);
  expect(crossings).toEqual([]);
});
