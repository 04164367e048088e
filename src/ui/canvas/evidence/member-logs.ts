/** Draws etcd's members, with the end of their logs, into the free room of a picture's etcd. */
import { arrange, type Box, column, row, SPACER } from '../../diagram/box.ts';
import type { Frame, Item } from '../../diagram/frame.ts';
import { bottomOf, encloses, inflate, overlaps, type Rect, rect, rightOf } from '../../diagram/geometry.ts';
import { segmentsOf } from '../../diagram/wiring.ts';
import { bold, centred, code, GROUND, icon, INK, LINE, QUIET, surface } from '../../shapes/basics.ts';
import type { MemberLog, ReplicatedEntry } from './panel-link.ts';

/** What a step's layout keeps free for them, at the bottom of etcd. */
export const MEMBERS_HEIGHT = 80;

const RAFT = 'var(--w-raft)';
const GAP = 8;
const FORMS = [
  { size: 17, cells: 3 },
  { size: 15, cells: 3 },
  { size: 13, cells: 3 },
  { size: 13, cells: 2 },
  { size: 13, cells: 1 },
] as const;

type Form = (typeof FORMS)[number];

function cellBox({ entry, lastIndex }: MemberLog, index: number, isOwn: boolean, size: number): Box {
  const isThere = isOwn ? entry !== 'missing' : index <= lastIndex;
  const isSolid = isOwn && entry === 'counted';
  const number = code(String(index), Math.max(13, size - 2), isSolid ? GROUND : isOwn ? RAFT : QUIET);
  const outline = surface(GROUND, { stroke: isThere ? RAFT : LINE, strokeWidth: 1.6, isDashed: true });
  const paint = isSolid ? surface(RAFT) : isThere && !isOwn ? surface('var(--s3)') : outline;
  return centred(
    { grow: 1, width: number.width + size * 0.7, height: size * 1.7, paint: { ...paint, radius: 4 } },
    isThere && number,
  );
}

function memberBox(member: MemberLog, index: number, { size, cells }: Form): Box {
  const { part, name, isLeader, entry, evidence } = member;
  const indexes = Array.from({ length: Math.min(cells, index) }, (_, i) => index - i).toReversed();
  return column(
    {
      id: `log:${part}`,
      evidence,
      padding: [size * 0.35, size * 0.5],
      gap: size * 0.3,
      paint: surface(GROUND, { stroke: entry === 'counted' ? RAFT : LINE, strokeWidth: 1.6, radius: 9 }),
    },
    row({ gap: 2 }, bold(name, size), SPACER, isLeader && icon('leader', size, INK)),
    row({ gap: 3 }, ...indexes.map((one) => cellBox(member, one, one === index, size))),
  );
}

/** From left to right, stepping over what is in the way. Undefined if the row is too short. */
function placedInRow(
  boxes: readonly Box[],
  band: Rect,
  obstacles: readonly Rect[],
): readonly Item[] | undefined {
  const ahead = obstacles.filter((one) => overlaps(one, band)).sort((a, b) => a.x - b.x);
  const items: Item[] = [];
  let { x } = band;
  for (const box of boxes) {
    for (const one of ahead) if (one.x < x + box.width && rightOf(one) > x) x = rightOf(one);
    if (x + box.width > rightOf(band)) return undefined;
    items.push(...arrange(box, { ...band, x, width: box.width }));
    x += box.width + GAP;
  }
  return items;
}

/** Empty if the picture has the members already, or has no room for them. */
export function memberLogsIn(
  { items = [], wires = [], labels = [] }: Partial<Frame>,
  { index, members }: ReplicatedEntry,
): readonly Item[] {
  const etcd = items.find(({ id }) => id === 'etcd')?.rect;
  const isDrawn = items.some(({ id }) => members.some(({ part }) => id.endsWith(`:${part}`)));
  if (etcd === undefined || isDrawn) return [];
  const obstacles = [
    ...[...items, ...labels].flatMap((item) => (item.paint && !encloses(item.rect, etcd) ? item.rect : [])),
    ...wires.flatMap(({ points }) => segmentsOf(points)).map((segment) => inflate(segment, 5)),
  ].map((one) => inflate(one, 5));
  const room = inflate(etcd, -10);
  for (const form of FORMS) {
    const boxes = members.map((member) => memberBox(member, index, form));
    const height = Math.max(...boxes.map((box) => box.height));
    for (let y = bottomOf(room) - height; y >= room.y; y -= GAP) {
      const placed = placedInRow(boxes, rect(room.x, y, room.width, height), obstacles);
      if (placed !== undefined) return placed;
    }
  }
  return [];
}
