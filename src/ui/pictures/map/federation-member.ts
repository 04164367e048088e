/** A member cluster: the map in small, with its own Deployment and Pods. */
import { counted } from '../../../protocol/evidence.ts';
import { type Box, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rightOf, rowOf } from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { keepTop } from '../../forms/parts/fold.ts';
import { bold, centred, icon, inkOf, surface, word } from '../../shapes/basics.ts';
import { nodeShape } from '../../shapes/things/node.ts';
import type { Cell } from './board.ts';
import {
  API_COLOUR,
  blockBox,
  hubBox,
  nameBox,
  outlineOf,
  replicasBox,
  sheetOptions,
  SOFT,
  stackOf,
  STORAGE_COLOUR,
} from './board-shapes.ts';
import { cueOf, drawLine, drawNumber, isReached, type Scene, SPANS } from './federation-parts.ts';
import type { MemberNode, MemberPose } from './federation-pose.ts';
import { DIM_INK, mono, plain, strong, ZONE } from './look.ts';

const MEMBERS_MAX = 3;
const NODES_MAX = 3;
/** From one member to the next: down on a wide canvas, and to the right on a phone. */
const PITCH = { wide: 183, narrow: 122 };

/** The first member's cells. */
const CELLS = {
  zone: [
    [730, 0, 550, 174],
    [0, 352, 116, 196],
  ],
  store: [
    [844, 6, 196, 56],
    [4, 414, 108, 42],
  ],
  hub: [
    [742, 78, 298, 30],
    [4, 376, 108, 24],
  ],
  writers: [
    [742, 124, 298, 44],
    [4, 460, 108, 20],
  ],
  nodes: [
    [1084, 6, 188, 162],
    [4, 484, 108, 60],
  ],
} as const satisfies Record<string, readonly [Cell, Cell]>;

type Places = Readonly<Record<keyof typeof CELLS, Rect>>;

function placesOf({ board }: Scene, index: number): Places {
  const areaOf = ([wide, narrow]: readonly [Cell, Cell]) =>
    board.area(
      [wide[0], wide[1] + index * PITCH.wide, wide[2], wide[3]],
      [narrow[0] + index * PITCH.narrow, narrow[1], narrow[2], narrow[3]],
    );
  const { zone, store, hub, writers, nodes } = CELLS;
  return {
    zone: areaOf(zone),
    store: areaOf(store),
    hub: areaOf(hub),
    writers: areaOf(writers),
    nodes: areaOf(nodes),
  };
}

function storeBox(scene: Scene, { name, deployed }: MemberPose): Box {
  const { board, template, colour } = scene;
  const isDim = deployed === undefined;
  const record =
    deployed &&
    column(
      {
        ...sheetOptions(board, { key: name, kind: '', name, colour, evidence: deployed.evidence }),
        id: `${name} deployment`,
        gap: 0,
        padding: [0, board.pick(9, 5)],
        ...cueOf(scene, 'propagate'),
      },
      word(template.kind, board.pick(14, 13), SOFT),
      row(
        { gap: 5 },
        mono(template.name, board.pick(52, 34), board.pick(17, 13), inkOf(colour)),
        replicasBox(deployed.replicas, colour, board.pick(17, 13)),
      ),
    );
  const title = (isDim ? row : column)(
    { gap: isDim ? 5 : 0, align: 'centre', justify: 'centre', grow: Number(isDim) },
    icon('etcd', 16, isDim ? DIM_INK : STORAGE_COLOUR),
    isDim ? word('etcd', board.pick(16, 13), DIM_INK) : bold('etcd', 14),
  );
  const paint = { ...outlineOf({ isDim }), radius: 9, ...(!isDim && { stroke: STORAGE_COLOUR }) };
  return row(
    { id: `${name} store`, gap: 7, padding: board.pick([4, 6] as const, [3, 3]), align: 'stretch', paint },
    (isDim || !board.isNarrow) && title,
    record,
  );
}

/** More than one Pod of the Deployment is a count. */
function nodeBox(scene: Scene, member: string, { name, pods }: MemberNode, area: Rect): Box {
  const { board, template, colour } = scene;
  const isDim = !isReached(scene, 'run');
  const label = pods.length > 1 ? `${template.name}×${pods.length}` : template.name;
  const block =
    pods[0] &&
    blockBox(
      { key: pods[0].key, name: label, colour, evidence: pods.length > 1 ? counted(pods) : pods[0].evidence },
      board.pick(pods.length > 1 ? 15 : 20, 13),
      {
        height: area.height - board.pick(10, 2),
        padding: [0, board.pick(8, 4)],
        ...cueOf(scene, 'run'),
      },
    );
  return row(
    {
      ...nodeShape(name, { emphasis: isDim ? 'muted' : 'normal', isSmall: true }),
      id: `${member} ${name}`,
      padding: [0, board.pick(7, 4)],
    },
    nameBox({ id: name, name, isDim, symbol: board.isNarrow ? undefined : 'node' }, board.pick(16, 13)),
    SPACER,
    block,
  );
}

function drawNodes(scene: Scene, { name, nodes }: MemberPose, { hub, nodes: area }: Places): void {
  const { board } = scene;
  const shown = keepTop(nodes, NODES_MAX, ({ pods }) => Math.sign(pods.length));
  for (const [i, place] of stackOf(area, shown.length, board.pick(4, 1)).entries()) {
    board.put(nodeBox(scene, name, shown[i] as MemberNode, place), place);
    if (board.isNarrow) continue;
    const [start, end, x] = [point(rightOf(hub), centreOf(hub).y), centreOf(place).y, rightOf(hub) + 17];
    const bends =
      Math.abs(end - start.y) < 14
        ? [point(place.x, start.y)]
        : [point(x, start.y), point(x, end), point(place.x, end)];
    drawLine(scene, `${name} watch ${i}`, 'run', [start, ...bends], {
      evidence: shown[i]?.watch,
      isDotted: true,
      width: 3,
      span: SPANS.effect,
    });
  }
}

function drawWriters(scene: Scene, { name, messages }: MemberPose, { hub, writers }: Places): void {
  const [{ board }, isDim] = [scene, !isReached(scene, 'run')];
  const kinds = board.pick(['controllers', 'scheduler'] as const, ['scheduler']);
  for (const [i, area] of rowOf(writers, kinds.length, 6).entries()) {
    const kind = kinds[i] ?? 'scheduler';
    const look = {
      id: `${name} ${kind}`,
      name: board.t(`map.federation.${kind}`),
      accent: API_COLOUR,
      isDim,
    };
    const action: Child =
      !isDim &&
      !board.isNarrow &&
      strong(board.t(`map.federation.${kind}.action`), area.width - 8, 14, API_COLOUR);
    const paint = { ...outlineOf(look), radius: 8, strokeWidth: isDim ? 1.4 : 2 };
    board.put(centred({ id: look.id, paint }, nameBox(look, board.pick(14, 13)), action), area);
    if (!board.isNarrow)
      drawLine(scene, `${look.id} writes`, 'run', wayBetween(area, hub), {
        evidence: messages[kind],
        width: 3,
      });
  }
  drawNumber(scene, `${name} run`, 'run', point(writers.x + board.pick(2, 6), centreOf(writers).y));
}

function drawTitle({ board, isExample }: Scene, { name, isOwn }: MemberPose, { zone, store }: Places): void {
  const role = isOwn && !isExample ? 'own' : 'member';
  const note = board.t(`map.federation.${role}`).split('\n');
  const width = store.x - zone.x - 16;
  board.put(
    column(
      {
        id: `${name} zone`,
        padding: board.pick([6, 12] as const, [3, 7]),
        paint: surface(ZONE, {
          radius: board.pick(15, 10),
          stroke: role === 'own' ? SOFT : 'var(--line3)',
          strokeWidth: role === 'own' ? 2 : 1,
        }),
      },
      nameBox({ id: name, name, symbol: board.isNarrow ? undefined : 'cluster' }, board.font.title),
      ...(board.isNarrow ? [] : note.map((line) => plain(line, width, SOFT))),
    ),
    zone,
  );
}

/** Returns the place of each member's kube-apiserver. */
export function drawMembers(scene: Scene): readonly (readonly [member: MemberPose, hub: Rect])[] {
  const { board, latest } = scene;
  const isCalled = latest === 'join' || isReached(scene, 'propagate');
  return keepTop(scene.members, MEMBERS_MAX, ({ isOwn }) => Number(isOwn)).map((member, i) => {
    const [places, { name }] = [placesOf(scene, i), member];
    const { hub, store } = places;
    drawTitle(scene, member, places);
    board.put(storeBox(scene, member), store);
    board.put(
      hubBox({ id: `${name} hub`, name: 'kube-apiserver', isDim: !isCalled }, board.pick(17, 13)),
      hub,
    );
    const x = centreOf(store).x;
    const way = board.isNarrow ? wayBetween(hub, store) : [point(x, hub.y), point(x, bottomOf(store))];
    drawLine(scene, `${name} stores`, 'propagate', way, {
      evidence: member.messages.store,
      colour: STORAGE_COLOUR,
      width: 3,
      span: SPANS.effect,
    });
    drawWriters(scene, member, places);
    drawNodes(scene, member, places);
    return [member, hub];
  });
}
