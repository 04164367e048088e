/** The open node, and the folded ones below it. */
import { countWord } from '../../shapes/count.ts';
import { type Cited, counted } from '../../../protocol/evidence.ts';
import { type Box, type BoxOptions, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { mix } from '../../diagram/frame.ts';
import { bottomOf, type Point, point, type Rect, rightOf } from '../../diagram/geometry.ts';
import { centred, icon, INK, noteBox, QUIET, surface, TONES } from '../../shapes/basics.ts';
import { nodeShape } from '../../shapes/things/node.ts';
import { BRANCH_ENDS } from './lines.ts';
import {
  band,
  DIM_FILL,
  DIM_INK,
  DIM_LINE,
  mono,
  ON_FILL,
  PAPER,
  plain,
  PURPOSES,
  strong,
  UNBUILT,
  ZONE,
} from './look.ts';
import type { Chip, MapNode } from './map-pose.ts';
import type { Painter } from './painter.ts';

const GAP = 3;
/** The add-ons whose steps in the tour are about where their Pods run. */
const POINTED_OUT = ['dashboard', 'filebeat'];
const BRANCH_GAP = 14;
const ADD_ON_SIDE = 22;
/** The lines to the kubelet pass just right of the open node's name. */
const NAME_WIDTH_MAX = 62;

function shapeOf({ name, target, note }: MapNode, painter: Painter): BoxOptions {
  const { isLit, isDim, colour = painter.colour } = painter.lightOn(target.id);
  const outline = note ? TONES[note.tone] : isLit && colour;
  return { ...nodeShape(name, { emphasis: isDim ? 'muted' : 'normal', outline }), target };
}

function titleOf({ name }: MapNode, { plan }: Painter, width: number): Box {
  return row(
    { gap: 4 },
    !plan.isCompact && icon('node', 17, 'var(--t2)'),
    strong(name, width, plan.isCompact ? 14 : 16, INK),
  );
}

function agentBox({ target, icon: name = 'program', isDown }: Chip, painter: Painter): Box {
  const { isLit, isDim, colour = painter.colour } = painter.lightOnChip(target);
  const stroke = isDown ? TONES.bad : isLit ? colour : isDim ? DIM_LINE : 'var(--line2)';
  const paint = surface(PAPER, { radius: 7, stroke, strokeWidth: isDown || isLit ? 2 : 1.25 });
  return centred(
    { id: `chip ${target.id}`, target, width: 27, height: 27, paint },
    icon(isDown ? 'fault' : name, 16, isDown ? TONES.bad : isDim ? 'var(--line2)' : PURPOSES.api.colour),
  );
}

function addOnBox(
  { target, evidence, purpose = 'system', icon: symbol, isDown }: Chip,
  painter: Painter,
): Box {
  const own = painter.lightOnChip(target);
  const { isLit } = own;
  const look = PURPOSES[purpose];
  const resting = own.isDim ? mix(PAPER, look.fill, 0.45) : look.fill;
  const lit = painter.pose.light?.cargo ? painter.colour : look.colour;
  const fill = isDown ? TONES.bad : isLit ? lit : resting;
  const ink = isDown || isLit ? ON_FILL : own.isDim ? 'var(--line3)' : look.colour;
  return centred(
    {
      id: `chip ${target.id}`,
      target,
      evidence,
      width: ADD_ON_SIDE,
      height: ADD_ON_SIDE,
      paint: surface(fill, { radius: 5 }),
    },
    icon(isDown ? 'cross' : (symbol ?? look.icon), 14, ink),
  );
}

function appBox(
  { title, target, evidence, colour = QUIET, isDown, isDashed }: Chip,
  painter: Painter,
  isSmall = false,
): Box {
  const { isDim, number } = painter.lightOnChip(target);
  const fill = isDown || isDashed ? PAPER : isDim ? mix(ZONE, 'var(--line2)', 0.35) : colour;
  const dashes = isDashed ? { stroke: isDim ? DIM_LINE : colour, strokeWidth: 2, isDashed } : {};
  const paint = surface(fill, isDown ? { stroke: TONES.bad, strokeWidth: 2 } : dashes);
  const options = { id: `chip ${target.id}`, target, evidence, paint };
  if (painter.plan.isCompact) return row({ ...options, width: 14, height: 14 });
  const ink = isDown ? TONES.bad : isDim ? QUIET : isDashed ? INK : ON_FILL;
  const content = number === undefined ? title : `${number} ${title}`;
  if (isSmall)
    return centred({ ...options, height: ADD_ON_SIDE, padding: [0, 4] }, mono(content, 64, 13, ink));
  return centred({ ...options, height: 27, padding: [0, 6] }, mono(content, 80, 15, ink));
}

/** As many boxes as fit a width, and a count of the other chips. */
function fitting(boxes: readonly Box[], width: number, chips: readonly Chip[]): Box {
  const rowOf = (count: number) => {
    const shown = boxes.slice(0, count);
    const others = chips.filter((chip) => !shown.some(({ target }) => target === chip.target));
    return row({ gap: GAP }, ...shown, others.length > 0 && countWord('+', others, 13, QUIET));
  };
  let count = Math.min(boxes.length, Math.floor(width / 14));
  while (count > 0 && rowOf(count).width > width) count -= 1;
  return rowOf(count);
}

function drawNote({ name, note, target, graceShare }: MapNode, area: Rect, painter: Painter): void {
  const { action, cue } = painter.lightOn(target.id);
  if (note === undefined && action !== undefined) {
    const mark = { ...band(action, 160, painter.colour, false), id: `${name} mark`, ...(cue && { cue }) };
    painter.label(mark, point(rightOf(area) - 10, area.y - 2), 1);
  }
  if (note === undefined) return;
  const { isCompact } = painter.plan;
  const parts = note.text.split(' · ');
  // The stopped component's own station says so, which leaves the node's status.
  const isTold = Object.values(painter.pose.stations).some(({ fault }) => fault !== undefined);
  const text = isCompact ? (parts[0] ?? '') : parts.slice(isTold && parts.length > 1 ? 1 : 0).join(' · ');
  const box = { ...noteBox({ ...note, text }, 13, isCompact ? 16 : 40), id: `${name} note` };
  if (isCompact) painter.label(box, point(rightOf(area) - 10, area.y - 2), 1);
  else
    painter.label(row({ id: `${name} status`, gap: 6 }, box, graceBar(graceShare)), belowKubelet(painter), 0);
}

const GRACE_BAR = { width: 70, height: 10 };

/** What is left of the time until the node becomes NotReady. */
const graceBar = (share: number | undefined): Child =>
  share !== undefined &&
  row(
    { ...GRACE_BAR, paint: surface(DIM_LINE, { radius: 5 }) },
    row({
      ...GRACE_BAR,
      width: Math.max(4, GRACE_BAR.width * share),
      paint: surface(TONES.bad, { radius: 5 }),
    }),
  );

/** No line runs there. */
function belowKubelet({ plan: { stations } }: Painter): Point {
  const { kubelet, 'kube-proxy': proxy } = stations;
  return point(kubelet.x, (bottomOf(kubelet) + proxy.y) / 2);
}

/** A Pod that a fault keeps from starting. */
function waitingBox({ title, target, evidence, colour = QUIET }: Chip, width: number): Box {
  const paint = surface(PAPER, { stroke: colour, strokeWidth: 2, isDashed: true });
  const status = strong('Pending', 56, 13, 'var(--st-pending)');
  return row(
    { id: `chip ${target.id}`, target, evidence, gap: 3, height: 26, padding: [0, 4], paint },
    mono(title, Math.max(24, width - status.width - 11), 13, INK),
    status,
  );
}

function drawOpenNode(node: MapNode, painter: Painter): void {
  const { openNode, tray, isCompact } = painter.plan;
  const title = row(
    { height: isCompact ? 26 : 40, padding: [0, 10] },
    titleOf(node, painter, NAME_WIDTH_MAX + 4),
  );
  painter.put(column(shapeOf(node, painter), title), openNode);
  drawNote(node, openNode, painter);
  if (tray && painter.isBuilt('front') && !painter.isCovered(tray)) drawTray(node, tray, painter);
}

/** Its heading has the Pods that have no slot. */
function drawTray(node: MapNode, tray: Rect, painter: Painter): void {
  const isDim = painter.lightOn('front').isDim && painter.lightOn('back').isDim;
  const addOns = addOnsOf(node, painter);
  const heading = painter.pose.built
    ? painter.say('podsAlone')
    : painter.t('map.pods', { n: node.pods.length });
  const { built } = painter.pose;
  const added = built && featuredOn(node, painter).find(({ purpose }) => purpose !== undefined);
  const waiting =
    painter.pose.waiting?.length && !built ? node.apps.find(({ isDashed }) => isDashed) : undefined;
  const name = isDim ? plain(heading, 56, DIM_INK, 15) : strong(heading, 56, 15, INK);
  const room = tray.width - name.width - 14;
  const litCount = node.addOns.filter(({ target }) => painter.lightOnChip(target).isLit).length;
  const apps = node.apps.toSorted((a, b) => Number(b.isDashed === true) - Number(a.isDashed === true));
  const others = addOns.toSpliced(litCount, 0, ...apps.map((chip) => appBox(chip, painter, true)));
  const named = added && featuredBox(added, painter);
  const pods = named ?? fitting(others, room - 3, [...node.addOns, ...apps]);
  const head = [
    built ? name : { ...name, evidence: counted(node.pods) },
    SPACER,
    waiting ? waitingBox(waiting, room) : pods,
  ];
  const paint = surface('var(--map-well)', { radius: 11, stroke: DIM_LINE, strokeWidth: 1 });
  painter.put(
    column({ id: 'tray', paint }, row({ height: 36, padding: [0, waiting ? 5 : 7] }, ...head)),
    tray,
  );
}

const builtAddOnsOf = ({ addOns }: MapNode, painter: Painter): readonly Chip[] =>
  addOns.filter(({ station }) => painter.pose.built === undefined || (station && painter.isBuilt(station)));

/** The Pod that acts comes first, so that it is never folded away. */
const addOnsOf = (node: MapNode, painter: Painter): readonly Box[] =>
  builtAddOnsOf(node, painter)
    .toSorted(
      (a, b) => Number(painter.lightOnChip(b.target).isLit) - Number(painter.lightOnChip(a.target).isLit),
    )
    .map((chip) => addOnBox(chip, painter));

/** The programs that a step is about on a node: the add-on whose Pods the tour points out, and the end of a lit branch. */
function featuredOn(
  { agents, addOns }: MapNode,
  { pose: { light, subject, built } }: Painter,
): readonly Chip[] {
  const [end] = light?.hasBranches ? light.lines.flatMap(({ id }) => BRANCH_ENDS[id] ?? []) : [];
  const find = (chips: readonly Chip[], id: string | undefined) =>
    chips.filter(({ station, isDown }) => id !== undefined && station === id && !isDown).slice(0, 1);
  return [
    ...find(addOns, built && POINTED_OUT.includes(subject ?? '') ? subject : undefined),
    ...find([...agents, ...addOns], end),
  ];
}

/** An add-on is a solid block, like any Pod. A component is outlined. */
function featuredBox(
  { target, evidence, station, purpose, icon: symbol = 'program' }: Chip,
  painter: Painter,
): Box {
  const { colour, pose } = painter;
  const title = (station && pose.stations[station]?.title) ?? '';
  const options = { id: `chip ${target.id}`, target, gap: 4, height: 27, padding: [0, 5] } as const;
  if (purpose === undefined)
    return row(
      { ...options, paint: surface(PAPER, { radius: 7, stroke: colour, strokeWidth: 2 }) },
      icon(symbol, 16, colour),
      strong(title, 110, 14, INK),
    );
  return row(
    { ...options, evidence, paint: surface(colour) },
    strong(station === 'dashboard' ? painter.t('map.podOf', { name: title }) : title, 120, 14, ON_FILL),
  );
}

/** A phone has room only for the icon of what the tour adds. */
function compactContentsOf(node: MapNode, width: number, painter: Painter): readonly Child[] {
  const [{ built, subject }, { colour }] = [painter.pose, painter];
  const chip =
    built &&
    (featuredOn(node, painter)[0] ?? node.agents.find(({ station }) => subject && station === subject));
  if (!chip) return contentsOf(node, width, painter);
  const mark = centred(
    { width: 22, height: 20, paint: surface(colour, { radius: 5 }) },
    icon(chip.icon ?? PURPOSES[chip.purpose ?? 'api'].icon, 15, ON_FILL),
  );
  return [SPACER, { ...mark, id: `chip ${chip.target.id}`, target: chip.target, evidence: chip.evidence }];
}

/** The featured programs have their names. Add-ons are the last of the Pods, where a branch leaves the node. */
function withFeatured(node: MapNode, width: number, painter: Painter): readonly Child[] {
  if (painter.plan.isCompact) return compactContentsOf(node, width, painter);
  const chips = featuredOn(node, painter);
  const [components, addOns] = [true, false].map((isComponent) =>
    chips
      .filter(({ purpose }) => (purpose === undefined) === isComponent)
      .map((chip) => featuredBox(chip, painter)),
  ) as [Box[], Box[]];
  const without = (all: readonly Chip[]) => all.filter((one) => !chips.includes(one));
  const rest = { ...node, agents: without(node.agents), addOns: without(node.addOns) };
  // The components keep their places. The branch comes down before the first.
  const before = components.length > 0 ? [row({ width: BRANCH_GAP }), ...components] : [];
  const taken = [...before, ...addOns].reduce((sum, box) => sum + box.width + 7, 0);
  return [...before, ...contentsOf(rest, width - taken, painter), ...addOns];
}

function contentsOf(node: MapNode, width: number, painter: Painter): readonly Child[] {
  const chips = painter.isBuilt('front') ? node.apps : [];
  const apps = chips.map((chip) => appBox(chip, painter));
  if (painter.plan.isCompact) return [SPACER, fitting(apps, width, chips)];
  const agents = node.agents.filter(({ station }) => station === undefined || painter.isBuilt(station));
  const own = row({ gap: GAP }, ...agents.map((chip) => agentBox(chip, painter)));
  const pods = fitting(apps, width - own.width - (node.addOns.length > 0 ? 46 : 14), chips);
  const room = width - own.width - pods.width - 24;
  return [own, fitting(addOnsOf(node, painter), room, builtAddOnsOf(node, painter)), SPACER, pods];
}

function drawFoldedNode(node: MapNode, area: Rect, painter: Painter): void {
  const title = titleOf(node, painter, NAME_WIDTH_MAX + 8);
  const width = area.width - title.width - 28;
  const note =
    node.note &&
    (painter.plan.isCompact ? icon('warning', 15, TONES[node.note.tone]) : noteBox(node.note, 13, 22));
  painter.put(
    row(
      {
        ...shapeOf(node, painter),
        gap: painter.plan.isCompact ? 3 : 7,
        padding: [0, 8],
      },
      title,
      ...(note && !painter.plan.isCompact
        ? [
            note,
            SPACER,
            fitting(
              node.apps.map((chip) => appBox(chip, painter)),
              width - note.width - 14,
              node.apps,
            ),
          ]
        : [note, ...withFeatured(node, width - (note?.width ?? 0), painter)]),
    ),
    area,
  );
}

function drawMoreNodes(nodes: readonly Cited[], area: Rect, painter: Painter): void {
  const label = painter.t('map.moreNodes', { n: nodes.length });
  const paint = surface(DIM_FILL, { radius: 13, stroke: 'var(--line3)', strokeWidth: 1.4, isDashed: true });
  const target = { ...painter.pose.allNodes.target, label };
  painter.put(
    centred(
      { id: 'more nodes', target, evidence: counted(nodes), paint },
      strong(label, area.width - 12, 15, 'var(--t2)'),
    ),
    area,
  );
}

/** Returns how many rows below the open node are in use. */
export function drawNodes(painter: Painter): number {
  const { nodes, allNodes } = painter.pose;
  const { foldedNodes, openNode, isCompact } = painter.plan;
  const [open, ...others] = nodes;
  if (open === undefined) return 0;
  if (!painter.isBuilt('kubelet')) {
    for (const [i, area] of [
      openNode,
      ...foldedNodes.slice(0, others.length).map(({ rect }) => rect),
    ].entries())
      painter.put(
        column(
          { id: `node outline ${i}`, padding: [4, 10], paint: UNBUILT },
          plain(nodes[i]?.name ?? '', 100, DIM_INK),
        ),
        area,
      );
    return 0;
  }
  if (!isCompact || !painter.isCovered({ ...openNode, height: 30 })) drawOpenNode(open, painter);
  const rows = foldedNodes.slice(0, allNodes.kubelets.length - 1);
  const isCounted = allNodes.kubelets.length - 1 > rows.length;
  for (const [i, { rect: area }] of rows.entries()) {
    const node = others[i];
    if (painter.isCovered(area)) return 0;
    if (node === undefined || (isCounted && i === rows.length - 1))
      drawMoreNodes(allNodes.kubelets.slice(i + 1), area, painter);
    else drawFoldedNode(node, area, painter);
  }
  return rows.length;
}
