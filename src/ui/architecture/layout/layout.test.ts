import { expect, test } from 'vitest';
import { inventoryOf } from '../model/inventory.ts';
import { legsBetween } from '../model/links.ts';
import { isWireCut, wiresOf } from '../scene.ts';
import { randomCluster, randomStream } from '../testing/random-cluster.ts';
import { type Box, bottomOf, box, rightOf, segmentsOf } from './geometry.ts';
import { fitPicture, layOut } from './layout.ts';

const PICTURES = Array.from({ length: 150 }, (_, seed) => {
  const random = randomStream(seed);
  const input = randomCluster(random);
  const size = fitPicture(
    { width: random.between(600, 2400), height: random.between(380, 1000) },
    seed % 2 === 0,
  );
  return { seed, input, layout: layOut(inventoryOf(input), size, input.pinned) };
});

const overlap = (a: Box, b: Box): boolean =>
  a.x < rightOf(b) && b.x < rightOf(a) && a.y < bottomOf(b) && b.y < bottomOf(a);

test('cards stay inside the picture and off each other', () => {
  const problems = PICTURES.flatMap(({ seed, layout: { cards, width, height, legend } }) =>
    cards.flatMap((card, i) => {
      const isOutside = card.x < 0 || card.y < 0 || rightOf(card) > width || bottomOf(card) > height;
      const isCovered = [legend, ...cards.slice(i + 1)].some((other) => overlap(card, other));
      return isOutside || isCovered ? [`${seed}: ${card.id}`] : [];
    }),
  );
  expect(problems).toEqual([]);
});

test('every possible wire is orthogonal and crosses no card or label', () => {
  const problems = PICTURES.flatMap(({ seed, layout }) => {
    const { cards, index, nodes, controlPlane, legend } = layout;
    const links = cards.flatMap((a) => cards.flatMap((b) => legsBetween([a.id, b.id], 'request', index)));
    const headers = [controlPlane.frame, ...nodes.map(({ frame }) => frame)].map((at) => ({
      ...at,
      height: 21,
    }));
    const obstacles = [...cards, ...headers, controlPlane.apiLabel, legend];
    return wiresOf(layout, links, [])
      .filter(({ points }) =>
        segmentsOf(points).some(([[x0, y0], [x1, y1]]) => {
          const line = box(Math.min(x0, x1), Math.min(y0, y1), Math.abs(x1 - x0), Math.abs(y1 - y0));
          return (x0 !== x1 && y0 !== y1) || obstacles.some((obstacle) => overlap(line, obstacle));
        }),
      )
      .map(({ id }) => `${seed}: ${id}`);
  });
  expect(problems.slice(0, 10)).toEqual([]);
});

test('a pinned Pod that has a node is never folded away', () => {
  for (const { input, layout } of PICTURES) {
    const [key = ''] = input.pinned;
    expect([key, 'unscheduled']).toContain(layout.index.get(key)?.id);
  }
});

test('names grow with the room, but never at the cost of folding a Pod', () => {
  const onScreen = (width: number, height: number) => {
    const { fontSize, scale } = fitPicture({ width, height }, true);
    return Math.floor(fontSize * scale);
  };
  expect([onScreen(870, 400), onScreen(1280, 416), onScreen(1280, 520)]).toEqual([12, 14, 15]);
  const folding = PICTURES.filter(({ layout }) => layout.cards.some(({ kind }) => kind === 'more-pods'));
  expect(new Set(folding.map(({ layout }) => layout.podFontSize))).toEqual(new Set([12]));
  expect(PICTURES.some(({ layout }) => layout.podFontSize > 12)).toBe(true);
});

test("kubectl's wire ends at the side of a single API server", () => {
  const single = PICTURES.filter(({ layout }) => !layout.index.has('load-balancer'));
  expect(single).not.toEqual([]);
  for (const { layout } of single) {
    const points = wiresOf(layout, [], []).find(({ from }) => from === 'kubectl')?.points;
    expect(points?.map(([x]) => x).slice(1)).toEqual([layout.index.get('kube-apiserver/cp-1')?.x]);
  }
});

test('users reach the nodes only through the cloud load balancer, where there is one', () => {
  for (const { input, layout } of PICTURES) {
    const targets = wiresOf(layout, [], []).flatMap(({ from, to }) => (from === 'clients' ? to : []));
    const kernels = layout.cards.filter(({ kind }) => kind === 'kernel').map(({ id }) => id);
    expect(targets).toEqual(input.hasCloudBalancer ? ['cloud-load-balancer'] : kernels);
  }
});

test("isolating one API server cuts its own wires, and not its clients'", () => {
  const wires = PICTURES.filter(({ layout }) => layout.index.has('load-balancer'))
    .slice(0, 1)
    .flatMap(({ layout }) => wiresOf(layout, [], []));
  const cut = wires.filter((wire) => isWireCut(wire, [{ kind: 'isolate', part: 'kube-apiserver/cp-2' }]));
  expect(cut.map(({ id }) => id)).toEqual([
    'api load-balancer kube-apiserver/cp-2',
    'etcd kube-apiserver/cp-2 etcd-2',
  ]);
});

test("the subject kubectl~kube-apiserver names kubectl's existing wires, and adds none", () => {
  const subject = 'kubectl~kube-apiserver';
  for (const { layout } of PICTURES) {
    const wires = wiresOf(layout, [], [subject]);
    expect(wires.map(({ id }) => id)).toEqual(wiresOf(layout, [], []).map(({ id }) => id));
    expect(wires.some(({ subjects }) => subjects.includes(subject))).toBe(true);
  }
});
