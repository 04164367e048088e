/** From one step to the next, only the subject moves. */
import { expect, test } from 'vitest';
import { isCard } from '../diagram/crossing.ts';
import type { Frame, Item } from '../diagram/frame.ts';
import { encloses, inflate, overlaps, type Rect } from '../diagram/geometry.ts';
import { MOVED_AT, tween } from '../diagram/tween.ts';
import { translatorFor } from '../kit/i18n.ts';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../pictures/cluster/layout/form-places.ts';
import { replayFrameOf } from '../pictures/replay/layout.ts';
import { makeUntidy, perform } from '../scene/testing/cases.ts';
import { AREAS } from '../scene/testing/story-problems.ts';
import { isDrawnStep, isStageStep } from '../story/stage-step.ts';
import { actionStory } from './action-story.ts';

const t = translatorFor('en');
const harness = openStoryHarness(42, 'standard+dns');
makeUntidy(harness);

function framesOf(line: string): readonly Frame[] {
  return actionStory(harness.trace, perform(harness, line), t).flatMap((step) => {
    if (isStageStep(step)) return replayFrameOf(step.pose(), AREAS.wide);
    return isDrawnStep(step) ? drawingFrameOf(step.draw, AREAS.wide, true) : [];
  });
}

const STORIES = {
  create: framesOf('kubectl create deployment web --image=nginx:1.26 --replicas=3'),
  expose: framesOf('kubectl expose deployment web --port=80 --type=NodePort'),
  replace: framesOf('kubectl delete $(kubectl get pods -l app=web -o name | head -1)'),
  rollout: framesOf('kubectl set image deployment/web nginx=nginx:1.27'),
  drain: framesOf('kubectl drain node-2 --ignore-daemonsets --force'),
};

const rectsOf = ({ items }: Frame, ids: RegExp): readonly (readonly [string, string])[] =>
  items
    .filter(({ id }) => ids.test(id))
    .map(({ id, rect: { x, y, width, height } }) => [id, [x, y, width, height].map(Math.round).join()]);

test('between the command and the Outcome of a new Deployment, no place moves', () => {
  const [first = [], ...rest] = STORIES.create
    .slice(1, -1)
    .map((frame) => rectsOf(frame, /^(?:client|etcd|apiserver|controllers|scheduler|node:node-\d)$/));
  expect(first).toHaveLength(8);
  expect(rest).toEqual([first, first, first, first]);
});

test('when clients use a node port, the rules and the Pods stay, and the Service stays in etcd', () => {
  const [written, entered] = STORIES.expose.filter(({ items }) =>
    items.some(({ id }) => id === 'kernel:node-1'),
  );
  const cards = /^(?:kernel|pod):\S+$/;
  expect(rectsOf(entered as Frame, cards)).toEqual(rectsOf(written as Frame, cards));
  const rectOf = (id: string) => entered?.items.find((item) => item.id === id)?.rect as Rect;
  expect(encloses(rectOf('etcd'), rectOf('record:services/default/web'))).toBe(true);
});

test("a ReplicaSet's Pods keep the order of their rows", () => {
  const orders = STORIES.replace.map(({ items }) =>
    items
      .filter(
        ({ id }) =>
          /^record:pods\/\S+$/.test(id) && items.some((one) => one.id.startsWith('record:replicasets')),
      )
      .toSorted((a, b) => a.rect.y - b.rect.y)
      .map(({ id }) => id),
  );
  const longest = orders.toSorted((a, b) => b.length - a.length)[0] ?? [];
  expect(longest).toHaveLength(4);
  for (const order of orders) expect(order).toEqual(longest.filter((id) => order.includes(id)));
});

/** Pairs of fully visible cards that cover each other. */
function coveringOf({ items }: Frame): readonly string[] {
  const cards = items.filter((item: Item) => isCard(item) && (item.opacity ?? 1) === 1);
  return cards.flatMap((a, i) =>
    cards.slice(i + 1).flatMap((b) => (overlaps(inflate(a.rect, -3), b.rect) ? `${a.id} ${b.id}` : [])),
  );
}

test.each(Object.entries(STORIES))('no card crosses another in the story %s', (_name, frames) => {
  for (const [i, to] of frames.slice(1).entries()) {
    const from = frames[i] as Frame;
    const nested = new Set([from, to].flatMap(coveringOf));
    const film = [0.3, 0.45, 0.6, 0.75].map((share) => tween(from, to)(share * MOVED_AT));
    expect(film.flatMap(coveringOf).filter((pair) => !nested.has(pair))).toEqual([]);
  }
});

test("an Outcome shows a Pod's node and status only when their writes arrive", () => {
  const [from, to] = STORIES.create.slice(-2) as [Frame, Frame];
  const saysAt = (progress: number, text: string) =>
    tween(
      from,
      to,
    )(progress).items.some(({ id, parent }) => parent.startsWith('outcome:') && id.includes(text));
  const arrivalOf = (index: number) =>
    to.wires.find(({ id }) => id.startsWith(`hop:${index}:`))?.span?.[1] ?? 0;
  const [bind, report] = [arrivalOf(6), arrivalOf(9)];
  expect([bind, report, 1].map((at) => saysAt(at - 0.01, '"node-1"'))).toEqual([false, true, true]);
  expect([bind, report, 1].map((at) => saysAt(at - 0.01, '"Running"'))).toEqual([false, false, true]);
});
