/** The Outcome of an outage in the control plane: the changes that wait, beside the Pods that still answer. */
import { isPodReady } from '../../../kube/pods/pod-status.ts';
import { appOf } from '../../../kube/relations/app.ts';
import { type Box, column, row, SPACER } from '../../diagram/box.ts';
import { bottomOf, centreOf, lerpPoint, point, rightOf } from '../../diagram/geometry.ts';
import { pill } from '../../forms/parts/marks.ts';
import { FLOOR } from '../../forms/parts/panels.ts';
import { bold, centred, clipped, INK, noteBox, TONES, word } from '../../shapes/basics.ts';
import { ANCHORS } from '../../shapes/sketch.ts';
import { nodeId } from '../../shapes/things/node.ts';
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import { closedPod, podId, podInk, podTarget } from '../../shapes/things/pod.ts';
import { spanOf } from '../../shapes/timing.ts';
import { chipPaint, workBox } from './cards.ts';
import { recordNotesOf } from './node-card.ts';
import { verdictBox } from './picture.ts';
import { badgesOf, bandOptions, nameOf } from './plane-bands.ts';
import { slotBox } from './plane-records.ts';
import { linkStateOf, type Plane } from './plane-states.ts';
import { planeStrip } from './plane-strip.ts';
import { type Tier, TIERS } from './plane-view.ts';
import { podsOn } from './pods.ts';
import { shownNodesOf } from './wires.ts';

/** Examples of a change: the Pods that it keeps, and how many new ones it needs. */
const CHANGES = [
  ['scaling', ['Pod'], 2],
  ['rollout', ['v1', 'v1'], 1],
  ['replacement', ['Pod', 'Pod'], 1],
] as const;

function tierRow(plane: Plane, tier: Tier): Box {
  const { link, role, isCompact, sketch } = plane;
  const cut = link && role === tier && linkStateOf(plane, link.a, link.b);
  const [badge] = cut && cut.text ? [noteBox(cut, sketch.scale.label)] : badgesOf(plane, tier);
  return row(
    { ...bandOptions(plane, tier), gap: 6, grow: 1, padding: [2, sketch.scale.gap] },
    panelTitle(tier, nameOf(plane, tier), sketch.scale.label, { hasIcon: !isCompact }),
    SPACER,
    badge,
    !(badge && sketch.isNarrow) && workBox(plane, tier),
  );
}

function changeRow(plane: Plane, [name, kept, count]: (typeof CHANGES)[number]): Box {
  const { outages, t, sketch } = plane;
  // The controllers still create Pods while only the scheduler is missing.
  const isCreated = outages?.[0]?.need === 'schedule';
  const text = isCreated ? 'Pending' : t(`replay.fault.${name}.missing`);
  const width = sketch.scale.subject * 6.2;
  return row(
    { id: `change:${name}`, gap: 5, grow: 1 },
    bold(t(`replay.fault.${name}.change`), sketch.scale.subject),
    SPACER,
    ...kept.map((one) => slotBox(plane, one, true, width)),
    ...Array.from({ length: count }, () => slotBox(plane, text, isCreated, width)),
  );
}

const servingOn = (plane: Plane, node: string) =>
  podsOn(plane, node).filter(({ key, object }) => isPodReady(object) && plane.health.runs(key, object));

const podsMaxOf = ({ isCompact }: Plane): number => (isCompact ? 1 : 3);

function nodeBox(plane: Plane, node: string, width: number): Box {
  const { cluster, t, sketch } = plane;
  const [{ subject, label }, pods] = [sketch.scale, servingOn(plane, node)];
  const more = pods.length - podsMaxOf(plane);
  const blocks = pods.slice(0, podsMaxOf(plane)).map(({ key, object }) => {
    const look = { colour: cluster.colourOf(object), state: 'ready' } as const;
    const name = clipped(appOf(object).name, subject, width - 28, podInk(look), true);
    return closedPod(
      key,
      look,
      { padding: [plane.isCompact ? 4 : subject * 0.6, 4], target: podTarget(key) },
      name,
    );
  });
  return column(
    { id: nodeId(node), width, grow: 1, gap: 5, padding: 8, paint: panelPaint({ emphasis: 'normal' }) },
    row(
      {},
      panelTitle('node', node, subject, { lettersMax: 12 }),
      SPACER,
      more > 0 && word(`+${more}`, label),
    ),
    ...recordNotesOf(plane, node, false).map((note) => noteBox(note, label)),
    centred({ id: `kubelet:${node}`, padding: 2, paint: chipPaint(undefined) }, bold('kubelet', label)),
    row({ height: label * 2.8 }),
    ...(blocks.length > 0 ? blocks : [clipped(t('replay.fault.noPods'), label, width - 16)]),
  );
}

/** A user's request to one Pod, and the restart that a kubelet would still do for another. */
function drawTrails(plane: Plane, nodes: readonly string[]): void {
  const { outages = [], t, sketch } = plane;
  const sound = nodes.filter(
    (node) => servingOn(plane, node)[0] && outages.every((one) => one.node !== node),
  );
  const [asked, kept] = [sound[0], sound.at(-1)];
  if (asked === undefined || kept === undefined) return;
  const podOn = (node: string, i: number) =>
    sketch.rectOf(podId(servingOn(plane, node).slice(0, podsMaxOf(plane)).at(i)?.key ?? ''));
  const [pod, { y }, top] = [podOn(asked, -1), sketch.rectOf('users'), podOn(kept, 0)];
  const [left, right, middle] = [pod.x + pod.width * 0.22, rightOf(pod) - pod.width * 0.22, centreOf(top).x];
  const trails = [
    ['request', INK, point(left, y), point(left, bottomOf(pod))],
    ['response', TONES.good, point(right, bottomOf(pod)), point(right, y)],
    ['restarts', INK, point(middle, bottomOf(sketch.rectOf(`kubelet:${kept}`))), point(middle, top.y)],
  ] as const;
  for (const [i, [name, colour, from, to]] of trails.entries()) {
    const span = spanOf(i, trails.length);
    const at =
      i < 2 ? point(from.x, (y + bottomOf(sketch.rectOf(nodeId(asked)))) / 2) : lerpPoint(from, to, 0.4);
    const verb = pill(colour, sketch.scale, t(`replay.fault.${name}`));
    sketch.wire(name, [from, to], { colour, width: 3.5, hasArrow: true, span });
    sketch.label(name, { ...verb, cue: span[0] }, at, ANCHORS.centre);
  }
}

export function drawOutage(plane: Plane): void {
  const { isCompact, outages, t, sketch } = plane;
  const { area, scale } = sketch;
  const waiting = column(
    { id: 'plane', gap: 4, padding: 6, paint: FLOOR, width: isCompact ? 0 : area.width * 0.45 },
    ...TIERS.map((tier) => tierRow(plane, tier)),
    row(
      { height: scale.label * 1.7, align: 'end' },
      word(t('replay.fault.changes'), scale.label, 'var(--t2)'),
    ),
    ...CHANGES.map((change) => changeRow(plane, change)),
  );
  const nodes = shownNodesOf(plane).slice(0, sketch.isNarrow ? 2 : undefined);
  const [gap, hasPods] = [isCompact ? 6 : 34, nodes.some((node) => servingOn(plane, node).length > 0)];
  const width = Math.floor((area.width - (isCompact ? 0 : waiting.width + gap)) / nodes.length) - 6;
  const users = panelTitle('users', t('replay.fault.users'), scale.subject);
  const serving = column(
    { grow: 1 },
    row({ gap: 6, align: 'stretch', grow: 2 }, ...nodes.map((node) => nodeBox(plane, node, width))),
    hasPods && row({ height: scale.label * 3.4, grow: 1 }),
    hasPods && centred({ id: 'users', padding: scale.gap, paint: panelPaint({ emphasis: 'normal' }) }, users),
  );
  const body = (isCompact ? column : row)({ gap, grow: 1, align: 'stretch' }, waiting, serving);
  sketch.fill(column({ gap: 8 }, verdictBox(plane), body, !isCompact && planeStrip(plane)));
  drawTrails(plane, nodes);
  if (isCompact) return;
  const server = sketch.rectOf('apiserver');
  const ends = [rightOf(server), rightOf(sketch.rectOf('plane')) + gap].map((x) =>
    point(x, centreOf(server).y),
  );
  const look = outages?.[0]?.need === 'api' ? { colour: TONES.bad, width: 3, isDotted: true } : {};
  sketch.wire('wire:nodes', ends, look);
}
