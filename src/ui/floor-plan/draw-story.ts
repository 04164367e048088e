/** Turns the pictures of a story into drawings whose places stay where they are from step to step. */
import { memoizeRecent } from '../../base/collections/memo.ts';
import { row } from '../diagram/box.ts';
import { elbowBetween } from '../diagram/elbow.ts';
import { bottomOf, centreOf, encloses, inflate, point, type Rect, rect } from '../diagram/geometry.ts';
import { FLOOR, type Scale, SMALL, TONES } from '../shapes/basics.ts';
import type { Drawing, Sketch } from '../shapes/sketch.ts';
import { type FloorLayout, layOutStory } from './layout.ts';
import type { Density, End, FloorPicture, PictureSource } from './picture.ts';
import { WireDrawer } from './wires.ts';

const PLANE = 'plane';
/** One for each scale, with and without stacking. */
const PLANS_KEPT = 12;

interface StoryPlan extends FloorLayout {
  readonly pictures: readonly FloorPicture[];
}

/** Smaller text comes before folding. */
function planStory(
  sources: readonly PictureSource[],
  area: Rect,
  scale: Scale,
  isNarrow: boolean,
  isBesidePanel: boolean,
): StoryPlan {
  const foldMax = scale.subject <= SMALL.subject ? 3 : 0;
  for (let fold = 0; ; fold += 1) {
    const density = { scale, isNarrow, isBesidePanel, fold } as Density;
    const pictures = sources.map((source) => source(density));
    const layout = layOutStory(pictures, density, area);
    if (layout.fits || fold === foldMax) return { ...layout, pictures };
  }
}

/** The connections to kube-apiserver that no message or note of this picture stands for. */
function drawIdleWires(
  sketch: Sketch,
  picture: FloorPicture,
  { rects }: StoryPlan,
  drawer: WireDrawer,
): void {
  const { client, etcd, apiserver, controllers, scheduler, nodes, messages, links } = picture;
  const server = rects.get(apiserver.id) as Rect;
  const isIn = (place: Rect, end: End | undefined) => {
    const at = drawer.rectOf(end);
    return at !== undefined && encloses(inflate(place, 0.5), at);
  };
  const used = [
    ...messages.map(({ from, via, to }) => [from, via, to]),
    ...links.map(({ a, b }) => [a, b]),
  ].filter((ends) => ends.some((end) => isIn(server, end)));
  const middle = rect(server.x, centreOf(server).y - 1, server.width, 2);
  for (const place of [client, etcd, controllers, scheduler, ...(sketch.isNarrow ? [] : nodes)]) {
    const at = rects.get(place.id);
    if (at === undefined || used.some((ends) => ends.some((end) => isIn(at, end)))) continue;
    const isBeside = !sketch.isNarrow && (place === client || nodes.includes(place));
    const look =
      place.isCutOff || apiserver.isCutOff
        ? { colour: TONES.bad, width: 2.4, isDotted: true }
        : { width: 1.4 };
    const x = Math.max(server.x + 18, centreOf(at).x);
    const [near, far] = at.y < server.y ? [bottomOf(at), server.y] : [at.y, bottomOf(server)];
    const path = isBeside ? elbowBetween(at, middle, 'sideways') : [point(x, near), point(x, far)];
    sketch.wire(`wire:${place.id}`, path, look);
    // A label there would say that something gets through.
    if (place.isCutOff) drawer.keepLabelsOff(path);
  }
}

function overflow(sketch: Sketch): void {
  sketch.fill(row({ id: 'overflow' }), { ...sketch.area, height: sketch.area.height + 1 });
}

function draw(sketch: Sketch, plan: StoryPlan, index: number): void {
  const picture = plan.pictures[index] as FloorPicture;
  sketch.paint(PLANE, FLOOR, plan.floor);
  for (const [id, box] of plan.boxes[index] ?? []) sketch.fill({ ...box, id }, plan.rects.get(id));
  if (!plan.fits) {
    // All steps then go on to the next scale together, even one that would fit by itself.
    overflow(sketch);
    if (sketch.scale.subject > SMALL.subject) return;
  }
  const drawer = new WireDrawer(sketch, PLANE);
  drawIdleWires(sketch, picture, plan, drawer);
  for (const [i, message] of picture.messages.entries())
    drawer.message(
      message,
      `message:${i}:${message.from[0]}:${message.to[0]}:${message.verb}:`,
      picture.messages,
    );
  for (const link of picture.links) drawer.link(link, `link:${link.a[0]}:${link.b[0]}:`);
}

/** One drawing for each picture. */
export function drawStory(sources: readonly PictureSource[]): readonly Drawing[] {
  const planOf = memoizeRecent(PLANS_KEPT, (key: string) =>
    planStory(sources, ...(JSON.parse(key) as [Rect, Scale, boolean, boolean])),
  );
  return sources.map((_, index) => (sketch) => {
    const { area, scale, isNarrow, isBesidePanel } = sketch;
    const plan = planOf(JSON.stringify([area, scale, isNarrow, isBesidePanel]));
    // A Service or the network needs a fourth column, for which the Evidence panel leaves no room.
    const needsColumn = plan.pictures.some(({ users }) => users?.role === 'open');
    if (isBesidePanel && !isNarrow && needsColumn) overflow(sketch);
    else draw(sketch, plan, index);
  });
}
