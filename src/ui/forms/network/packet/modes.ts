/** How each of kube-proxy's modes finds the request's Service among those of the cluster: by a scan, or in one lookup. */
import { lastWriteOf } from '../rule-sync.ts';
import { allOf, type Evidence, inferred, observed, observedAll } from '../../../../protocol/evidence.ts';
import { type Box, column, row, SPACER } from '../../../diagram/box.ts';
import { ramp } from '../../../diagram/easing.ts';
import { centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { Connection } from '../../../trace/traffic/connection.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  paragraph,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { panelPaint } from '../../../shapes/things/panel.ts';
import { envelope } from '../../parts/marks.ts';
import { nodePanel, panel } from '../../parts/panels.ts';
import type { Reading } from './declaration.ts';
import { PACKET_COLOUR } from '../../parts/traffic.ts';
import { capsuleBox, requestCapsule } from './capsule.ts';
import { type ServiceTable, serviceTableAt, syncedAtUs } from '../kernel-tables.ts';
import { type Mode, MODES } from './packet-step.ts';
import { drawTrail, pointOn } from './paths.ts';
import type { PacketPicture } from './picture.ts';
import type { Scene } from './scene.ts';

const NAMES = { iptables: 'iptables', ipvs: 'IPVS', nftables: 'nftables' } as const;
const WRITER_ID = 'mode-writer';
const CELLS_MAX = 40;
/** With more entries, only the request's own has room for its name. */
const NAMED_MAX = 4;

interface Lookup extends ServiceTable {
  /** How many cells are drawn, and which is the request's. */
  readonly count: number;
  readonly own: number;
  /** The mode that the request's node runs in, its kube-proxy's latest write, and the request. */
  readonly mode: string;
  readonly write: Evidence | undefined;
  readonly request: Evidence;
}

/** The node runs in one mode. What the others would do follows from the same Services. */
const searchEvidenceOf = (mode: Mode, lookup: Lookup): Evidence =>
  mode === lookup.mode ? lookup.request : inferred('illustration', lookup.services);

/** The modes before the step's own have been played. */
function shareOf({ step, reading, progress }: Scene, mode: Mode): number {
  if (reading.has('hide:checks')) return 0;
  if (step.views.includes(mode)) return ramp(progress, 0, mode === 'iptables' ? 0.95 : 0.4);
  return Number(MODES.indexOf(mode) < MODES.indexOf(step.part as Mode));
}

function cellBoxes(scene: Scene, mode: Mode, { names, index, count, own }: Lookup): readonly Box[] {
  const [{ scale, t, colour }, share] = [scene, shareOf(scene, mode)];
  return Array.from({ length: count }, (_, i) => {
    const [isFound, isRead] = [i === own && share === 1, mode === 'iptables' && i + 1 <= share * (own + 1)];
    const name = names[i === own ? index : i] ?? t('packet.nodePorts');
    const fill = isFound ? inkOf(colour) : isRead ? tint(PACKET_COLOUR, 0.35) : tint(QUIET, 0.1);
    return centred(
      {
        id: `cell:${mode}:${i === own ? 'own' : i}`,
        grow: 1,
        height: scale.subject * 2,
        paint: surface(fill, { radius: 4, stroke: i === own ? colour : LINE }),
      },
      (i === own || count <= NAMED_MAX) &&
        row({ padding: [0, 3] }, code(elide(name, 10), scale.label, isFound ? GROUND : INK)),
    );
  });
}

function laneBox(scene: Scene, mode: Mode, lookup: Lookup): Box {
  const { scale, t, step, isStacked } = scene;
  const [{ subject, label, gap }, share] = [scale, shareOf(scene, mode)];
  const isLit = step.views.includes(mode);
  const name = (isStacked ? row : column)(
    { width: subject * 6, gap: isStacked ? gap * 2 : 0 },
    bold(NAMES[mode], subject * 1.15, isLit ? INK : TONES.plain),
    word(t(`packet.mode.${mode}`), label, TONES.plain),
  );
  const cost =
    mode === 'iptables'
      ? t('packet.checks', { n: Math.ceil(share * (lookup.index + 1)) })
      : t('packet.lookups', { n: 1 });
  const result = row(
    { id: `cost:${mode}`, width: subject * 6.4, justify: 'end', evidence: searchEvidenceOf(mode, lookup) },
    bold(share > 0 ? cost : '?', subject * 1.15, isLit ? PACKET_COLOUR : TONES.plain),
  );
  const cells = column(
    { grow: Number(!isStacked) },
    row({ id: `rail:${mode}`, height: subject * 1.4 }),
    row({ gap: isStacked ? 2 : 4 }, ...cellBoxes(scene, mode, lookup)),
  );
  return panel(
    {
      id: `mode:${mode}`,
      grow: 1,
      justify: 'centre',
      paint: panelPaint(isLit ? { outline: PACKET_COLOUR } : { emphasis: 'muted' }),
    },
    scale,
    ...(isStacked ? [row({}, name, SPACER, result), cells] : [row({ gap }, name, cells, result)]),
  );
}

/** The mode is its setting. It stands beside the lanes, because no packet passes through it. */
function writerBox({ scale, t }: Scene, node: string): Box {
  const name = bold('kube-proxy', scale.subject, INK);
  return panel(
    {
      id: WRITER_ID,
      justify: 'centre',
      align: 'centre',
      target: { kind: 'part', id: `kube-proxy/${node}`, label: `kube-proxy, ${node}` },
    },
    scale,
    icon('proxy', scale.subject * 1.5, INK),
    name,
    paragraph(t('packet.mode.writer'), scale.label, name.width, TONES.plain),
  );
}

function drawWrite(scene: Scene, mode: Mode, lookup: Lookup): void {
  const [writer, lane] = [scene.sketch.rectOf(WRITER_ID), scene.sketch.rectOf(`mode:${mode}`)];
  const { y } = centreOf(lane);
  const path = [point(rightOf(writer), y), point(lane.x, y)];
  const evidence = mode === lookup.mode ? lookup.write : inferred('illustration');
  drawTrail(scene, `write:${mode}`, path, { colour: scene.colour, evidence });
}

function drawSearch(scene: Scene, mode: Mode, lookup: Lookup): void {
  const { own } = lookup;
  const [{ sketch }, drawn] = [scene, shareOf(scene, mode)];
  const [rail, goal] = [sketch.rectOf(`rail:${mode}`), sketch.rectOf(`cell:${mode}:own`)];
  const checks = Array.from({ length: mode === 'iptables' ? own : 0 }, (_, i) =>
    sketch.rectOf(`cell:${mode}:${i}`),
  );
  const [{ x }, y] = [centreOf(goal), rail.y + 4];
  const path = [
    ...checks.flatMap((cell) => [point(cell.x, y), point(centreOf(cell).x, cell.y)]),
    point(checks.length > 0 ? goal.x : rail.x, y),
    point(x, y),
    point(x, goal.y),
  ];
  drawTrail(scene, `search:${mode}`, path, {
    drawn,
    width: 2.5,
    evidence: searchEvidenceOf(mode, lookup),
    isHeadless: drawn < 1,
  });
  if (drawn > 0 && drawn < 1)
    sketch.label(
      `search:${mode}`,
      envelope(`envelope:${mode}`, PACKET_COLOUR, sketch.scale.label),
      point(pointOn(path, drawn).x, y),
    );
}

export function modesDrawing(
  reading: Reading,
  { rows }: PacketPicture,
  { node, destination, first }: Connection,
): (scene: Scene) => void {
  const { trace, t } = reading;
  const tableOn = (name: string) => serviceTableAt(trace, destination, syncedAtUs(trace, name, first.atUs));
  const table = tableOn(node);
  const entries = Math.max(table.names.length, table.index + 1);
  const count = Math.min(CELLS_MAX, entries);
  const lookup: Lookup = {
    ...table,
    count,
    own: Math.floor((table.index * count) / entries),
    mode: rows.find((one) => one.node === node)?.mode || 'iptables',
    write: observedAll([lastWriteOf(trace, `kube-proxy/${node}`, first.atUs)]),
    request: allOf(observed(first), ...table.services),
  };
  const sizes = (reading.has('with:nodes') ? rows.map((one) => one.node) : [node]).map((name) => ({
    name,
    ...tableOn(name),
  }));
  return (scene) => {
    const { sketch, scale, isStacked } = scene;
    const nodes = sizes.map(({ name, names, services: [service, ...others] }) =>
      nodePanel(
        name,
        scale,
        { gap: 0, padding: [scale.gap, isStacked && sizes.length > 1 ? 4 : scale.padding] },
        {
          ...word(t('packet.ports', { n: names.length }), scale.label, TONES.plain),
          evidence: service && allOf(service, ...others),
        },
      ),
    );
    const packet =
      !(isStacked && nodes.length > 1) &&
      row(
        { id: 'lookup', evidence: observed(first) },
        capsuleBox(requestCapsule([t('packet.to'), destination]), scale),
      );
    const lanes = MODES.map((mode) => laneBox(scene, mode, lookup));
    const withWriter = () =>
      row(
        { grow: 1, gap: scale.subject * 1.5, align: 'stretch' },
        writerBox(scene, node),
        column({ grow: 1, gap: scale.gap * 1.5 }, ...lanes),
      );
    sketch.fill(
      column(
        { gap: scale.gap * 1.5 },
        row({ gap: scale.gap }, ...nodes, SPACER, packet),
        ...(isStacked ? lanes : [withWriter()]),
      ),
    );
    for (const mode of MODES) {
      drawSearch(scene, mode, lookup);
      if (!isStacked && scene.step.views.includes(mode)) drawWrite(scene, mode, lookup);
    }
  };
}
