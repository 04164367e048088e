/** Karmada's control plane: the objects in its API server, and the components that write them. */
import { type Box, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rect, rowOf } from '../../diagram/geometry.ts';
import { bold, centred, code, icon, INK, inkOf, QUIET, surface, word } from '../../shapes/basics.ts';
import { recordPaint, slotSurface } from '../../shapes/things/record.ts';
import {
  cueOf,
  drawWire,
  hubBox,
  hubName,
  numberBox,
  PATH_COLOUR,
  programBox,
  type Scene,
} from './federation-parts.ts';
import type { FederationStage, MemberPose } from './federation-pose.ts';
import { band, DIM_INK, HUB, mono, ON_HUB, PAPER, plain, strong, UNBUILT, ZONE } from './look.ts';

const SLOTS_MAX = 8;
const SOFT = 'var(--t2)';

/** One small sheet for each replica, and their count. */
function replicasBox({ colour, sketch: { isNarrow } }: Scene, count: number): Box {
  const slot = row({ width: 17, height: 21, paint: slotSurface(colour, true) });
  const slots = Array.from({ length: isNarrow || count > SLOTS_MAX ? 0 : count }, () => slot);
  return row(
    { gap: 3 },
    ...slots,
    slots.length > 0 && row({ width: 2 }),
    bold(slots.length > 0 ? String(count) : `×${count}`, isNarrow ? 15 : 19),
  );
}

/** Its kind is beside its contents, or above them on a phone. */
function sheetBox(
  scene: Scene,
  id: string,
  kind: string,
  stage: FederationStage,
  colour: string,
  ...contents: readonly Child[]
): Box {
  const { isNarrow } = scene.sketch;
  const own = {
    id,
    padding: [0, isNarrow ? 7 : 14],
    paint: recordPaint({ colour }),
    ...cueOf(scene, stage),
  } as const;
  return isNarrow
    ? column({ ...own, justify: 'centre' }, word(kind, 13, SOFT), row({ gap: 5 }, ...contents))
    : row(
        { ...own, gap: 9, justify: stage === 'work' ? 'centre' : 'start' },
        word(kind, 16, SOFT),
        ...contents,
      );
}

const outlineBox = (id: string, kind: string, size: number): Box =>
  centred({ id: `${id} outline`, paint: UNBUILT }, word(kind, size, DIM_INK));

function drawRecords(scene: Scene, [inputs, binding, works]: readonly [Rect, Rect, Rect]): void {
  const { sketch, template, policy, colour, members } = scene;
  const size = sketch.isNarrow ? 14 : 18;
  const [left, right] = rowOf(inputs, 2, 8) as [Rect, Rect];
  const name = mono(template.name, left.width / 3, size, inkOf(colour));
  sketch.fill(
    sheetBox(
      scene,
      'template',
      template.kind,
      'template',
      colour,
      name,
      replicasBox(scene, template.replicas),
    ),
    left,
  );
  if (policy !== undefined) {
    const rule = strong(policy.rule, right.width - (sketch.isNarrow ? 14 : 200), size, INK);
    sketch.fill(sheetBox(scene, 'policy', policy.kind, 'template', QUIET, rule), right);
  }
  const shareOf = ({ name: member }: MemberPose, count: number) =>
    row({ gap: 7 }, code(member, size), replicasBox(scene, count));
  const shares = members.flatMap((member) =>
    member.assigned === undefined
      ? []
      : row({ grow: 1, justify: sketch.isNarrow ? 'start' : 'centre' }, shareOf(member, member.assigned)),
  );
  sketch.fill(
    shares.length > 0
      ? sheetBox(scene, 'binding', 'ResourceBinding', 'divide', QUIET, ...shares)
      : outlineBox('binding', 'ResourceBinding', size - 1),
    binding,
  );
  for (const [i, area] of rowOf(works, members.length, 8).entries()) {
    const member = members[i] as MemberPose;
    const id = `work ${member.name}`;
    sketch.fill(
      member.inWork === undefined
        ? outlineBox(id, 'Work', size - 1)
        : sheetBox(scene, id, 'Work', 'work', colour, shareOf(member, member.inWork)),
      area,
    );
  }
}

/** Returns the places of its three rows of records. */
function drawStore(scene: Scene, area: Rect): readonly [Rect, Rect, Rect] {
  const { sketch, t } = scene;
  const head = sketch.isNarrow ? 26 : 30;
  // On a wide canvas, the name is a tab beside Karmada's title.
  const [left, top] = sketch.isNarrow ? [0, 0] : [area.width / 3, head - 2];
  const body = rect(area.x, area.y + top, area.width, area.height - top);
  sketch.paint('store', surface(PAPER, { radius: 12, stroke: HUB, strokeWidth: 2 }), body);
  sketch.fill(
    hubBox(
      'karmada hub',
      icon('apiserver', head - 14, ON_HUB),
      hubName('karmada-apiserver', 200, sketch.isNarrow ? 15 : 19),
      plain(t('map.federation.stores'), 170, ON_HUB, sketch.isNarrow ? 13 : 15),
    ),
    rect(area.x + left, area.y, area.width - 2 * left, head),
  );
  const pitch = (area.height - head - 6) / 3;
  const rowAt = (i: number) => rect(area.x + 8, area.y + head + 6 + i * pitch, area.width - 16, pitch - 6);
  const rows = [rowAt(0), rowAt(1), rowAt(2)] as const;
  drawRecords(scene, rows);
  return rows;
}

function drawNumber(scene: Scene, stage: FederationStage, { x, y }: Rect): void {
  const box = numberBox(scene, stage);
  if (box) scene.sketch.label(`number ${stage}`, box, point(x - (scene.sketch.isNarrow ? 3 : 0), y));
}

function drawWriter(scene: Scene, stage: 'divide' | 'work', area: Rect): void {
  const { sketch, reached, t } = scene;
  const [name, symbol] =
    stage === 'divide'
      ? (['karmada-scheduler', 'scheduler'] as const)
      : (['karmada-controller-manager', 'controllers'] as const);
  const own = { id: name, name, isLit: reached.includes(stage), width: area.width };
  sketch.fill(
    sketch.isNarrow
      ? programBox({ ...own, size: 13 })
      : programBox({ ...own, symbol, size: 16 }, band(t(`map.federation.${stage}`), 230, PATH_COLOUR, false)),
    area,
  );
  drawNumber(scene, stage, area);
}

/** Returns the place of karmada-controller-manager, which calls the members. */
export function drawKarmada(scene: Scene, zone: Rect): Rect {
  const { sketch, t } = scene;
  const { isNarrow } = sketch;
  sketch.paint('karmada zone', surface(ZONE, { radius: 17 }), zone);
  const title = row({ gap: 6 }, numberBox(scene, 'join'), bold('Karmada', isNarrow ? 16 : 20));
  const role = word(t('map.federation.role'), isNarrow ? 13 : 15, SOFT);
  sketch.place(
    'karmada name',
    row({ gap: 8 }, title, role, SPACER),
    point(zone.x + (isNarrow ? 12 : 28), zone.y + 4),
    [0, 0],
  );
  const store = isNarrow
    ? rect(zone.x + 6, zone.y + 28, zone.width - 12, zone.height - 84)
    : rect(zone.x + 6, zone.y + 5, zone.width - 12, zone.height - 62);
  const [inputs] = drawStore(scene, store);
  drawNumber(scene, 'template', inputs);
  const [scheduler, manager] = isNarrow
    ? [
        rect(store.x + 4, bottomOf(store) + 20, 140, 30),
        rect(store.x + 156, bottomOf(store) + 20, store.width - 156, 30),
      ]
    : [
        rect(centreOf(store).x - 500, bottomOf(store) + 19, 420, 33),
        rect(centreOf(store).x - 30, bottomOf(store) + 19, 530, 33),
      ];
  for (const [stage, from] of [
    ['divide', scheduler],
    ['work', manager],
  ] as const) {
    const { x } = centreOf(from);
    drawWriter(scene, stage, from);
    drawWire(scene, `writes ${stage}`, stage, [point(x, from.y), point(x, bottomOf(store))]);
  }
  return manager;
}
