import { describe, expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import { testSize } from '../../base/testing/test-size.ts';
import { overlaps, type Point, type Rect } from '../diagram/geometry.ts';
import { faultHeight } from './cards/card-size.ts';
import type { Folding } from './graph/fold.ts';
import { NOTE_OVERHANG } from './layout/types.ts';
import type { Scene } from './scene.ts';
import { objectOf, randomObjects } from './testing/random-objects.ts';
import { sceneOf } from './testing/scene-of.ts';

const segment = (a: Point, b: Point): Rect => ({
  x: Math.min(a.x, b.x),
  y: Math.min(a.y, b.y),
  width: Math.abs(a.x - b.x),
  height: Math.abs(a.y - b.y),
});

/** The cards and the notes under them. */
function obstaclesOf({ cards, layout }: Scene): readonly (Rect & { readonly id: string })[] {
  return cards.flatMap(({ id, content }) => {
    const card = { id, ...(layout.cards.get(id) as Rect) };
    const width = card.width + NOTE_OVERHANG;
    const height = faultHeight(content.faults ?? [], width, (text) => text.length * 7) - 6;
    return height < 0
      ? [card]
      : [
          card,
          { id: `note of ${id}`, x: card.x - NOTE_OVERHANG, y: card.y + card.height + 6, width, height },
        ];
  });
}

function defectsOf(scene: Scene): readonly string[] {
  const { cards, edges, layout } = scene;
  const obstacles = obstaclesOf(scene);
  const hits = (rect: Rect) =>
    obstacles.filter((other) => other !== rect && overlaps(rect, other)).map(({ id }) => id);
  const isOutside = ({ x, y, width, height }: Rect) =>
    !(x >= 0 && y >= 0 && x + width <= layout.width && y + height <= layout.height);
  return [
    ...obstacles.flatMap((rect) => hits(rect).map((id) => `${rect.id} overlaps ${id}`)),
    ...obstacles.filter(isOutside).map(({ id }) => `${id} is outside the graph`),
    ...cards.flatMap(({ id, size }) =>
      (layout.cards.get(id)?.width ?? 0) < size.width ? [`${id} is cut`] : [],
    ),
    ...edges.flatMap(({ id }) => {
      const points = layout.routes.get(id)?.points ?? [];
      const segments = points.slice(1).map((point, i) => segment(points[i] as Point, point));
      if (segments.length === 0 || segments.some(({ width, height }) => width > 0 && height > 0))
        return [`${id} has no orthogonal route`];
      return segments.flatMap(hits).map((other) => `${id} crosses ${other}`);
    }),
  ];
}

const SEEDS = Array.from({ length: testSize('OBJECTS_SEEDS', 20, 600) }, (_, i) => i + 1);
const randomOf = (seed: number) => new WordStream(Int32Array.from(streamSeed(seed, 'objects')), 0);

describe('the layout of random clusters', () => {
  test.each(['wide', 'narrow', 'bare'] as const)(
    'has no overlapping cards, and no edge crosses a card: %s',
    (form) => {
      for (const seed of SEEDS) {
        const random = randomOf(seed);
        const objects = randomObjects(random);
        const foldings: readonly Folding[] = ['expanded', 'normal', 'stacked', 'collapsed'];
        const chosen = sceneOf(objects).lanes.filter(() => random.next() < 0.5);
        const scene = sceneOf(objects, {
          choices: new Map(chosen.map(({ id }) => [id, random.pick(foldings)])),
          pinned: new Set([random.pick(objects).key]),
          room: { width: random.pick([960, 3000]), height: 400 },
          form,
          hasChain: random.next() < 0.5,
          filter: { around: random.next() < 0.2 ? random.pick(objects).key : null },
        });
        expect(defectsOf(scene), `seed ${seed}`).toEqual([]);
      }
    },
  );

  test('shows every object, and a pinned one on its own card', () => {
    for (const seed of SEEDS) {
      const random = randomOf(seed);
      const objects = randomObjects(random);
      const { key } = random.pick(objects);
      const choices = new Map(sceneOf(objects).lanes.map(({ id }) => [id, 'collapsed'] as const));
      const { cardOf } = sceneOf(objects, { choices, pinned: new Set([key]) });
      expect(
        objects.filter((entry) => !cardOf.has(entry.key)),
        `seed ${seed}`,
      ).toEqual([]);
      expect(cardOf.get(key), `seed ${seed}`).toBe(key);
    }
  });

  test('keeps the order of the workloads and Pods when objects are added', () => {
    for (const seed of SEEDS) {
      const random = randomOf(seed);
      const objects = randomObjects(random);
      const choices = new Map(sceneOf(objects).lanes.map(({ id }) => [id, 'expanded'] as const));
      const earlier = objects.slice(0, random.between(1, objects.length));
      const [before, after] = [sceneOf(earlier, { choices }), sceneOf(objects, { choices })];
      for (const kind of ['Pod', 'ReplicaSet', 'Deployment', 'StatefulSet']) {
        const keys = earlier.filter(({ object }) => object.kind === kind).map(({ key }) => key);
        const orderIn = ({ layout }: Scene) =>
          keys.toSorted((a, b) => Number(layout.cards.get(a)?.y) - Number(layout.cards.get(b)?.y));
        expect(orderIn(after), `seed ${seed}`).toEqual(orderIn(before));
      }
    }
  });
});

test('unused columns take no room', () => {
  const { layout } = sceneOf([objectOf('Pod', 'default', 'web', { spec: { containers: [] } })]);
  expect(layout.width).toBeLessThan(300);
});

test('objects without edges fill their grid from left to right', () => {
  const objects = ['a', 'b', 'c'].map((name) => objectOf('ConfigMap', 'default', name));
  const { cards } = sceneOf(objects).layout;
  const xs = objects.map(({ key }) => Number(cards.get(key)?.x));
  expect(xs).toEqual([...new Set(xs)].sort((a, b) => a - b));
});

test("the user's namespaces are above those of the system", () => {
  const system = objectOf(
    'Pod',
    'kube-system',
    'etcd',
    { spec: { containers: [] } },
    { labels: { tier: 'control-plane' } },
  );
  const { layout } = sceneOf([system, objectOf('ConfigMap', 'dev', 'settings')], { showSystem: true });
  expect([...layout.headings.keys()]).toEqual(['dev', 'kube-system']);
});

test('a long name wraps and loses nothing', () => {
  const name = `${'a'.repeat(70)}-config.example`;
  const [card] = sceneOf([objectOf('ConfigMap', 'default', name)]).cards;
  expect(card?.size.nameLines.join('')).toBe(name);
  expect(card?.size.width).toBeLessThan(340);
});

test('a Service explains a target port on which nothing listens', () => {
  const { cards, edges } = sceneOf(
    [
      objectOf('Pod', 'default', 'web', { spec: { containers: [] } }, { labels: { app: 'web' } }),
      objectOf('Service', 'default', 'web', {
        spec: { selector: { app: 'web' }, ports: [{ port: 80, targetPort: 8080 }] },
      }),
    ],
    { ports: () => [80] },
  );
  expect(cards.at(-1)?.content.faults).toEqual([
    'Nothing listens on targetPort `8080`',
    'The Pods listen on `80`',
  ]);
  expect(edges).toMatchObject([{ to: 'pods/default/web', broken: { reason: 'no-port' } }]);
});

test('a name that does not exist gets a card with the closest name', () => {
  const containers = [{ envFrom: [{ configMapRef: { name: 'app-confg' } }] }];
  const { cards } = sceneOf([
    objectOf('ConfigMap', 'default', 'app-config'),
    objectOf('Pod', 'default', 'web', { spec: { containers } }),
  ]);
  expect(cards.at(-1)?.content).toMatchObject({
    kind: 'ConfigMap',
    name: 'app-confg',
    lines: [{ status: { word: 'Not found' } }, { text: 'Closest: app-config' }],
  });
});

test('an HTTPRoute lists its paths, and links to its Gateway and its Service', () => {
  const gatewayObject = (kind: string, spec: object) => ({
    key: `${kind.toLowerCase()}s.gateway.networking.k8s.io/default/shop`,
    object: {
      apiVersion: 'gateway.networking.k8s.io/v1',
      kind,
      metadata: { name: 'shop', namespace: 'default' },
      spec,
    },
  });
  const rules = [{ matches: [{ path: { value: '/api' } }], backendRefs: [{ name: 'api', port: 80 }] }];
  const route = gatewayObject('HTTPRoute', {
    parentRefs: [{ name: 'shop' }],
    hostnames: ['shop.test'],
    rules,
  });
  const gateway = gatewayObject('Gateway', {});
  const scene = sceneOf([gateway, route]);
  expect(scene.cards[1]?.content.paths).toMatchObject([
    { host: 'shop.test', path: '/api', status: { word: 'Not found' } },
  ]);
  expect(scene.edges.map(({ to }) => to)).toEqual([gateway.key, 'services/default/api']);
  expect(defectsOf(scene)).toEqual([]);
});
