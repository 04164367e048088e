/** Karmada's control plane, which is arranged like a cluster's. */
import { allOf, type Evidence } from '../../../protocol/evidence.ts';
import { type Box, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, rightOf, rowOf } from '../../diagram/geometry.ts';
import { wayBetween } from '../../forms/parts/connect.ts';
import { bold, centred, code, icon, inkOf, surface, word } from '../../shapes/basics.ts';
import {
  API_COLOUR,
  cargoBox,
  drawStore,
  hubBox,
  nameBox,
  outlineOf,
  programBox,
  replicasBox,
  sheetOptions,
  SOFT,
  STORAGE_COLOUR,
} from './board-shapes.ts';
import { cueOf, drawLine, drawNumber, isReached, type Scene, SPANS } from './federation-parts.ts';
import type { FederationStage } from './federation-pose.ts';
import { band, DIM_INK, mono, strong, UNBUILT, ZONE } from './look.ts';

/** A record, or its dashed place until `stage` writes it. */
function drawRecord(
  scene: Scene,
  id: string,
  stage: FederationStage,
  area: Rect,
  [kind, colour, evidence]: readonly [kind: string, colour: string, evidence: Evidence | undefined],
  contents: (title: Box) => Box,
): void {
  const { board } = scene;
  const size = board.pick(16, 13);
  const isStored = isReached(scene, stage) && evidence !== undefined;
  if (!isStored || scene.latest === stage)
    board.put(centred({ id: `${id} outline`, paint: UNBUILT }, !isStored && word(kind, size, DIM_INK)), area);
  if (!isStored) return;
  const own = {
    ...sheetOptions(board, { key: id, kind, name: '', colour, evidence }),
    id,
    padding: [0, board.pick(id === 'policy' ? 12 : 18, 8)] as const,
    ...cueOf(scene, stage),
  };
  board.put(column(own, contents(word(kind, size, SOFT))), area);
}

const shareBox = ({ board, colour }: Scene, member: string, count: number): Box =>
  row({ gap: 6 }, code(member, board.pick(18, 13)), replicasBox(count, colour, board.pick(19, 13)));

/** Returns the places of the Deployment and its policy. */
function drawInputs(scene: Scene): readonly Rect[] {
  const { board, template, policy, colour } = scene;
  const [first, second] = [
    board.area([174, 76, 246, 64], [16, 50, 188, 40]),
    board.area([428, 76, 190, 64], [210, 50, 134, 40]),
  ];
  drawRecord(scene, 'template', 'template', first, [template.kind, colour, template.evidence], (title) =>
    column(
      {},
      row({ gap: 6 }, title, mono(template.name, first.width / 2.5, board.font.value, inkOf(colour))),
      replicasBox(template.replicas, colour, board.pick(19, 13)),
    ),
  );
  if (policy === undefined) return [first];
  drawRecord(scene, 'policy', 'template', second, [policy.kind, SOFT, policy.evidence], (title) =>
    column({}, title, strong(policy.rule, second.width - 20, board.pick(18, 13), 'var(--t1)')),
  );
  return [first, second];
}

/** The Deployment and its policy become a ResourceBinding, and that becomes one Work for each member. */
function drawRecords(scene: Scene): void {
  const { board, members, template, policy, colour } = scene;
  const decided = members[0]?.assigned?.evidence;
  const inputs = drawInputs(scene);
  const binding = board.area([174, 162, 444, 64], [16, 102, 328, 40]);
  const works = rowOf(board.area([174, 248, 444, 62], [16, 154, 328, 40]), members.length, board.pick(8, 5));
  drawRecord(scene, 'binding', 'divide', binding, ['ResourceBinding', colour, decided], (title) =>
    column(
      {},
      title,
      row(
        {},
        ...members.map(({ name, assigned }, i) =>
          row(
            { width: (works[i + 1]?.x ?? 0) - (works[i]?.x ?? 0) },
            shareBox(scene, name, assigned?.replicas ?? 0),
          ),
        ),
      ),
    ),
  );
  const derive = (id: string, stage: FederationStage, from: Rect, to: Rect, other: Evidence | undefined) =>
    drawLine(scene, id, stage, wayBetween(from, to), {
      evidence: decided && other && allOf(decided, other),
      colour: SOFT,
      width: 2,
      span: SPANS.effect,
    });
  for (const [i, input] of inputs.entries())
    derive(`source ${i}`, 'divide', input, binding, [template, policy][i]?.evidence);
  for (const [i, { name, inWork }] of members.entries()) {
    const area = works[i] ?? binding;
    drawRecord(scene, `work ${name}`, 'work', area, ['Work', colour, inWork?.evidence], (title) =>
      column(
        {},
        row({ gap: 6 }, title, mono(template.name, area.width / 2, board.pick(16, 13), inkOf(colour))),
        shareBox(scene, name, inWork?.replicas ?? 0),
      ),
    );
    derive(`share ${i}`, 'work', binding, area, inWork?.evidence);
  }
  for (const [stage, area] of [
    ['template', inputs[0]],
    ['divide', binding],
    ['work', works[0]],
  ] as const)
    if (area)
      drawNumber(
        scene,
        `${stage} record`,
        stage,
        point(area.x - board.pick(6, 4), centreOf(area).y),
        cueOf(scene, stage),
      );
}

const actionBox = (scene: Scene, stage: FederationStage, { width }: Rect): Child =>
  isReached(scene, stage) &&
  band(scene.board.t.say({ code: `map.federation.${stage}` }), width - 10, API_COLOUR);

/** It watches Karmada's API server, and writes its stage's records there. */
function drawWriter(scene: Scene, stage: 'divide' | 'work', area: Rect, hub: Rect): void {
  const { board, colour } = scene;
  const [name, symbol] =
    stage === 'divide'
      ? (['karmada-scheduler', 'scheduler'] as const)
      : (['karmada-controller-manager', 'controllers'] as const);
  const look = { id: name, name, accent: API_COLOUR, isDim: !isReached(scene, stage) };
  board.put(
    centred(
      { id: name, gap: 2, paint: outlineOf(look) },
      !board.isNarrow && icon(symbol, 20, look.isDim ? DIM_INK : API_COLOUR),
      nameBox(look, board.pick(16, 13)),
      actionBox(scene, stage, area),
    ),
    area,
  );
  const [x, gap] = [Math.max(centreOf(area).x, hub.x + 30), board.pick(13, 9)];
  const [top, bottom] = [bottomOf(hub), area.y];
  const verb = (code: 'map.watch' | 'map.write') =>
    !board.isNarrow && scene.latest === stage && { verb: board.t(code) };
  drawLine(scene, `${stage} watch`, stage, [point(x - gap, top), point(x - gap, bottom)], {
    ...verb('map.watch'),
    evidence: scene.messages[stage].watch,
    isDotted: true,
    side: 'left',
    span: SPANS.watch,
  });
  drawLine(scene, `${stage} write`, stage, [point(x + gap, bottom), point(x + gap, top)], {
    ...verb('map.write'),
    evidence: scene.messages[stage].write,
    ...(scene.latest === stage && { cargo: cargoBox(colour) }),
  });
  drawNumber(
    scene,
    stage,
    stage,
    board.isNarrow && stage === 'work'
      ? point(rightOf(area) - 6, area.y - 9)
      : point(area.x + 4, area.y - board.pick(0, 5)),
  );
}

/** At the first stop, Karmada is only a client. Returns its place and kubectl's. */
export function drawClients({ board, members }: Scene): Readonly<Record<'kubectl' | 'karmada', Rect>> {
  const { t, font } = board;
  const clustersBox = (count: number, code: 'oneCluster' | 'purpose') =>
    (board.isNarrow ? centred : row)(
      { gap: 8 },
      row({ gap: 3 }, ...Array.from({ length: count }, () => icon('cluster', font.title, SOFT))),
      word(t(`map.federation.${code}`), font.value, SOFT),
    );
  const kubectl = board.area([40, 40, 490, 130], [0, 30, 104, 190]);
  const karmada = board.area([40, 200, 490, 340], [116, 30, 244, 190]);
  board.label(
    'clients',
    bold(t('map.clients'), board.pick(18, 14), SOFT),
    board.pick(board.at(285, 16), board.at(180, 10)),
  );
  board.put(
    programBox(
      board,
      { id: 'kubectl', name: 'kubectl', symbol: 'client', accent: API_COLOUR },
      clustersBox(1, 'oneCluster'),
    ),
    kubectl,
  );
  board.put(
    centred(
      { id: 'karmada zone', gap: 6, paint: outlineOf({ accent: API_COLOUR }) },
      icon('system', font.title * 2.6, API_COLOUR),
      bold('Karmada', font.title * 1.6),
      clustersBox(members.length, 'purpose'),
    ),
    karmada,
  );
  return { kubectl, karmada };
}

/** Returns the place of karmada-controller-manager, which calls the members. */
export function drawKarmada(scene: Scene): Rect {
  const { board, latest, colour } = scene;
  const [zone, store] = [
    board.area([150, 0, 492, 540], [0, 0, 360, 204]),
    board.area([160, 34, 472, 286], [6, 24, 348, 176]),
  ];
  const ground = surface(ZONE, { radius: board.pick(17, 12) });
  board.put(
    column(
      { id: 'karmada zone', paint: ground },
      row(
        { height: store.y - zone.y, padding: [0, 14] },
        bold(board.t('map.federation.plane'), board.pick(18, 14), SOFT),
        SPACER,
        scene.isExample && word(board.t('map.federation.example'), board.pick(15, 13), SOFT),
      ),
    ),
    zone,
  );
  // On a phone, the ground leaves out kubectl's corner.
  if (board.isNarrow) board.put(row({ id: 'karmada ground', paint: ground }), board.area([96, 180, 264, 76]));
  if (board.isNarrow) board.put(row({ id: 'karmada floor', paint: ground }), board.area([0, 256, 360, 62]));
  drawStore(board, store);
  drawRecords(scene);
  const hub = board.area([160, 348, 472, 50], [110, 216, 244, 30]);
  const kubectl = board.area([0, 320, 116, 106], [4, 208, 82, 44]);
  board.put(hubBox({ id: 'karmada hub', name: 'karmada-apiserver' }, board.font.title), hub);
  board.put(
    programBox(
      board,
      { id: 'kubectl', name: 'kubectl', symbol: 'client', accent: API_COLOUR },
      actionBox(scene, 'template', kubectl),
    ),
    kubectl,
  );
  drawNumber(scene, 'template', 'template', point(rightOf(kubectl) - 4, kubectl.y));
  drawLine(scene, 'apply', 'template', wayBetween(kubectl, hub), {
    evidence: scene.messages.template.write,
    ...(latest === 'template' && { cargo: cargoBox(colour) }),
  });
  const storing = latest === 'divide' || latest === 'work' ? latest : 'template';
  drawLine(scene, 'store', storing, wayBetween(hub, store), {
    evidence: scene.messages[storing].store,
    colour: STORAGE_COLOUR,
    span: SPANS.effect,
  });
  const manager = board.area([372, 440, 260, 92], [156, 266, 198, 48]);
  drawWriter(scene, 'divide', board.area([160, 440, 200, 92], [6, 266, 144, 48]), hub);
  drawWriter(scene, 'work', manager, hub);
  return manager;
}
