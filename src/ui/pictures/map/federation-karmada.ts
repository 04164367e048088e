/** Karmada's control plane: the objects in its API server, and the components that write them. */
import { type Box, type Child, column, row, SPACER } from '../../diagram/box.ts';
import {
  bottomOf,
  centreOf,
  type Point,
  point,
  type Rect,
  rect,
  rightOf,
  rowOf,
} from '../../diagram/geometry.ts';
import { bold, centred, code, icon, INK, inkOf, QUIET, surface, word } from '../../shapes/basics.ts';
import { recordPaint } from '../../shapes/things/record.ts';
import {
  cueOf,
  drawHalf,
  drawWire,
  hubBox,
  hubName,
  isStageLit,
  numberBox,
  PATH_COLOUR,
  programBox,
  replicasBox,
  type Scene,
} from './federation-parts.ts';
import type { FederationStage } from './federation-pose.ts';
import { band, DIM_INK, DIM_LINE, HUB, mono, ON_HUB, PAPER, plain, strong, UNBUILT, ZONE } from './look.ts';

const GAP = 5;
const GUTTER = 28;
const SOFT = 'var(--t2)';

/** The places of the records. On a wide canvas, each stage has a column. */
interface Places {
  readonly template: Rect;
  readonly policy: Rect;
  readonly binding: Rect;
  readonly works: readonly Rect[];
}

/** Its kind is beside its contents, or above those that need the whole width. */
function sheetBox(
  scene: Scene,
  id: string,
  kind: string,
  stage: FederationStage,
  colour: string,
  ...details: readonly Child[]
): Box {
  const { isNarrow } = scene.sketch;
  // A dimmed record keeps only its name.
  const contents = isStageLit(scene, stage) ? details : [];
  const own = {
    id,
    padding: [0, isNarrow ? 7 : 14],
    paint: recordPaint({ colour }),
    ...cueOf(scene, stage),
  } as const;
  return isNarrow || id === 'policy'
    ? column(
        { ...own, justify: 'centre' },
        word(kind, isNarrow ? 13 : 17, SOFT),
        row({ gap: 5 }, ...contents),
      )
    : row(
        { ...own, gap: 9 },
        word(kind, 17, SOFT),
        id !== 'template' && SPACER,
        ...contents,
        row({ width: 4 }),
      );
}

const outlineBox = (id: string, kind: string, size: number): Box =>
  centred({ id: `${id} outline`, paint: UNBUILT }, word(kind, size, DIM_INK));

const shareBox = (scene: Scene, member: string, count: number): Box =>
  row({ gap: 7 }, code(member, scene.sketch.isNarrow ? 14 : 20), replicasBox(scene, count));

function drawInputs(scene: Scene, places: Places): void {
  const { sketch, template, policy, colour } = scene;
  const size = sketch.isNarrow ? 14 : 20;
  const name = mono(template.name, places.template.width / 5, size, inkOf(colour));
  const replicas = replicasBox(scene, template.replicas);
  sketch.fill(
    sheetBox(scene, 'template', template.kind, 'template', colour, name, replicas),
    places.template,
  );
  if (policy === undefined) return;
  const rule = strong(
    sketch.isNarrow ? policy.short : policy.rule,
    places.policy.width - (sketch.isNarrow ? 14 : 40),
    size - 2,
    INK,
  );
  const sheet = sheetBox(scene, 'policy', policy.kind, 'template', QUIET, rule);
  sketch.fill(sheet, places.policy);
}

function drawBinding(scene: Scene, { binding, works }: Places): void {
  const { sketch, members } = scene;
  const shares = members.map(
    ({ name, assigned }) => assigned !== undefined && shareBox(scene, name, assigned),
  );
  if (!shares.some(Boolean))
    return void sketch.fill(outlineBox('binding', 'ResourceBinding', sketch.isNarrow ? 13 : 17), binding);
  // Each share is level with its Work.
  const contents = sketch.isNarrow
    ? shares.map((share) => row({ grow: 1 }, share))
    : [column({ gap: GAP }, ...shares.map((one, i) => row({ height: works[i]?.height ?? 0 }, SPACER, one)))];
  sketch.fill(sheetBox(scene, 'binding', 'ResourceBinding', 'divide', QUIET, ...contents), binding);
}

function drawWorks(scene: Scene, { works }: Places): void {
  const { sketch, members, colour, template } = scene;
  const contentsOf = (name: string, count: number) =>
    sketch.isNarrow
      ? [shareBox(scene, name, count)]
      : [
          word(template.kind, 13, SOFT),
          mono(template.name, 50, 17, inkOf(colour)),
          replicasBox(scene, count),
        ];
  for (const [i, { name, inWork }] of members.entries())
    sketch.fill(
      inWork === undefined
        ? outlineBox(`work ${name}`, 'Work', sketch.isNarrow ? 13 : 17)
        : sheetBox(
            scene,
            `work ${name}`,
            sketch.isNarrow ? 'Work' : scene.t('map.federation.workFor', { name }),
            'work',
            QUIET,
            ...contentsOf(name, inWork),
          ),
      works[i],
    );
}

/** Each record is made from those on its left. */
function drawSources(scene: Scene, places: Places): void {
  const { sketch, policy } = scene;
  const draw = (id: string, stage: FederationStage, from: Rect, to: Rect, { y }: Point) =>
    sketch.wire(id, [point(rightOf(from), y), point(to.x, y)], {
      colour: isStageLit(scene, stage) ? SOFT : DIM_LINE,
      hasArrow: true,
    });
  for (const [i, from] of [places.template, ...(policy ? [places.policy] : [])].entries())
    draw(`source ${i}`, 'divide', from, places.binding, centreOf(from));
  for (const [i, to] of places.works.entries()) draw(`share ${i}`, 'work', places.binding, to, centreOf(to));
}

function stackOf({ x, y, width, height }: Rect, count: number): readonly Rect[] {
  const pitch = (height + GAP) / count;
  return Array.from({ length: count }, (_, i) => rect(x, y + i * pitch, width, pitch - GAP));
}

/** It leaves room for a line on its left. */
const indented = (area: Rect): Rect => ({ ...area, x: area.x + GUTTER, width: area.width - GUTTER });

/** The binding's column is narrower than the two beside it. */
function columnsOf(area: Rect): readonly Rect[] {
  const side = area.width * 0.33;
  const middle = { ...area, x: area.x + side + 40, width: area.width - 2 * side - 84 };
  return [{ ...area, width: side }, middle, { ...area, x: rightOf(area) - side, width: side }];
}

function placesIn(area: Rect, scene: Scene): Places {
  const [{ isNarrow }, { members }] = [scene.sketch, scene];
  const [inputs = area, binding = area, works = area] = isNarrow ? stackOf(area, 3) : columnsOf(area);
  const split = (whole: Rect, count: number) => (isNarrow ? rowOf(whole, count, 8) : stackOf(whole, count));
  const [template = area, policy = area] = split(isNarrow ? inputs : indented(inputs), 2);
  const beside = isNarrow ? indented(works) : { ...works, x: works.x - 8, width: works.width + 8 - GUTTER };
  return {
    template,
    policy,
    binding,
    works: split(beside, members.length),
  };
}

function drawStore(scene: Scene, area: Rect): Places {
  const { sketch, t } = scene;
  const [head, inset] = sketch.isNarrow ? [26, 6] : [30, 12];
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
  const places = placesIn(
    rect(area.x + inset + 2, area.y + head + 8, area.width - 2 * inset - 4, area.height - head - 8 - inset),
    scene,
  );
  drawHalf(scene, !isStageLit(scene, 'template'), () => drawInputs(scene, places));
  drawHalf(scene, scene.latest === 'propagate', () => drawBinding(scene, places));
  drawWorks(scene, places);
  if (!sketch.isNarrow) drawSources(scene, places);
  return places;
}

function drawNumber(scene: Scene, stage: FederationStage, { x, y }: Rect): void {
  const box = numberBox(scene, stage);
  if (box) scene.sketch.label(`number ${stage}`, box, point(x - (scene.sketch.isNarrow ? 3 : 0), y));
}

const WRITERS = {
  template: ['kubectl', 'client'],
  divide: ['karmada-scheduler', 'scheduler'],
  work: ['karmada-controller-manager', 'controllers'],
} as const;

/** A client of Karmada's API, with its lines to the records that it writes. */
function drawWriter(
  scene: Scene,
  stage: keyof typeof WRITERS,
  area: Rect,
  ...ways: readonly (readonly Point[])[]
): void {
  const [{ sketch, t }, [name, symbol]] = [scene, WRITERS[stage]];
  // It then reads the Works that it has written.
  const isPushing = stage === 'work' && scene.latest === 'propagate';
  const own = { id: name, name, isLit: isStageLit(scene, stage), width: area.width };
  const action = !isPushing && band(t(`map.federation.${stage}`), 230, PATH_COLOUR, false);
  sketch.fill(
    sketch.isNarrow ? programBox({ ...own, size: 13 }) : programBox({ ...own, symbol, size: 17 }, action),
    area,
  );
  // kubectl's lines leave at its left end.
  drawNumber(scene, stage, {
    ...area,
    x: stage === 'template' ? rightOf(area) : area.x - (sketch.isNarrow ? 0 : 6),
  });
  for (const [i, way] of ways.entries()) {
    const points = [point(way[0]?.x ?? 0, area.y), ...way];
    drawWire(scene, `writes ${stage} ${i}`, stage, isPushing ? points.toReversed() : points);
  }
}

const footOf = (area: Rect): readonly Point[] => [point(centreOf(area).x, bottomOf(area))];

/** It comes up left of the record. */
function sideOf(area: Rect): readonly Point[] {
  const { y } = centreOf(area);
  return [point(area.x - GUTTER + 2, y), point(area.x, y)];
}

function rightSideOf(area: Rect): readonly Point[] {
  const [x, { y }] = [rightOf(area), centreOf(area)];
  return [point(x + GUTTER - 4, y), point(x, y)];
}

/** At the first stop, Karmada is only a client of its members. */
function drawClosed({ sketch, t }: Scene, zone: Rect): Rect {
  const [width, size] = sketch.isNarrow ? [zone.width - 40, 16] : [520, 20];
  const box = centred(
    {
      id: 'karmada closed',
      gap: 6,
      paint: surface(PAPER, { radius: 17, stroke: PATH_COLOUR, strokeWidth: 2.5 }),
    },
    icon('system', size * 2, PATH_COLOUR),
    bold('Karmada', size * 1.6),
    word(t('map.federation.purpose'), size, SOFT),
  );
  return sketch.fill(box, rect(centreOf(zone).x - width / 2, zone.y + 40, width, zone.height - 64));
}

function drawTitles(scene: Scene, zone: Rect): void {
  const { sketch, t, latest, isExample } = scene;
  const { isNarrow } = sketch;
  const title = bold('Karmada', isNarrow ? 16 : 20);
  if (latest !== 'join')
    sketch.place('karmada name', title, point(zone.x + (isNarrow ? 12 : 18), zone.y + 4), [0, 0]);
  if (isExample && (!isNarrow || latest === 'join')) {
    const note = word(t('map.federation.example'), isNarrow ? 13 : 15, SOFT);
    sketch.place('example', note, point(rightOf(zone) - 16, zone.y + 7), [1, 0]);
  }
}

/** Returns where the calls to the members start: at karmada-controller-manager, if it is drawn. */
export function drawKarmada(scene: Scene, zone: Rect): Rect {
  const { sketch } = scene;
  const { isNarrow } = sketch;
  const [top, foot] = [isNarrow ? 28 : 5, isNarrow ? 56 : 61];
  const store = rect(zone.x + 6, zone.y + top, zone.width - 12, zone.height - top - foot);
  // kubectl is outside Karmada.
  const left = isNarrow ? 0 : 268;
  const ground = surface(ZONE, { radius: 17 });
  if (scene.latest === 'join') {
    drawTitles(scene, zone);
    return drawClosed(scene, zone);
  }
  sketch.paint('karmada zone', ground, { ...zone, height: bottomOf(store) + 6 - zone.y });
  sketch.paint('karmada components', ground, { ...zone, x: zone.x + left, width: zone.width - left });
  drawTitles(scene, zone);
  const { template, policy, binding, works } = drawStore(scene, store);
  if (isNarrow) drawNumber(scene, 'template', template);
  const [work = binding, y] = [works.at(-1), bottomOf(store) + 20];
  const [scheduler, manager] = isNarrow
    ? [rect(store.x + 4, y, 140, 30), rect(store.x + 156, y, store.width - 156, 30)]
    : [rect(centreOf(binding).x - 330, y, 390, 35), rect(rightOf(store) - 500, y, 500, 35)];
  if (!isNarrow)
    drawWriter(scene, 'template', rect(store.x + 4, y, 226, 35), sideOf(template), sideOf(policy));
  drawWriter(scene, 'divide', scheduler, footOf(isNarrow ? { ...binding, width: GUTTER } : binding));
  drawWriter(scene, 'work', manager, ...(isNarrow ? [footOf(work)] : works.map(rightSideOf)));
  return manager;
}
