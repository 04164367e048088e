/** The locator beside a form: the map in small, with the form's place lit. */
import { arrange, type Box, type Child, column, row, wrapped } from '../../../diagram/box.ts';
import { type Item, mix, type Target } from '../../../diagram/frame.ts';
import { type Rect, rect } from '../../../diagram/geometry.ts';
import { wrapText } from '../../../diagram/measure-text.ts';
import { bold, centred, GROUND, icon, INK, QUIET, surface, TONES, word } from '../../../shapes/basics.ts';
import type { IconName } from '../../../shapes/icons.ts';
import type { ClusterPose } from '../../../shapes/poses/cluster-pose.ts';
import type { Note } from '../../../shapes/poses/pose.ts';
import type { Location } from '../../../shapes/sketch.ts';
import { nodeId } from '../../../shapes/things/node.ts';

export const LOCATOR_ID = 'locator';
export const LOCATOR_WIDTH = 96;

const LIT = 'var(--w-http)';
const GAP = 4;
const CELL = 26;
const INNER_WIDTH = LOCATOR_WIDTH - 2 * GAP;
const NODES_PER_ROW = 3;
const TEXT_IN_PX = 13;

const PLANE = {
  etcd: 'etcd',
  apiserver: 'kube-apiserver',
  controllers: 'kube-controller-manager',
  scheduler: 'kube-scheduler',
} as const;

const ON_NODE: readonly (readonly [place: string, icon: IconName])[] = [
  ['kubelet', 'kubelet'],
  ['runtime', 'container'],
  ['pod', 'program'],
  ['kernel', 'proxy'],
];

/** A component that the form draws itself has its ID and its target there. */
interface Stand {
  readonly id: string;
  readonly target: Target;
  readonly isBroken: boolean;
}

const standOf = (id: string, target: Target, notes: readonly (Note | undefined)[]): Stand => ({
  id,
  target,
  isBroken: notes.some((note) => note?.tone === 'bad'),
});

interface Context {
  readonly location: Location;
  readonly drawn: ReadonlySet<string>;
}

function cell({ drawn }: Context, stand: Stand | string, isLit: boolean, ...children: readonly Child[]): Box {
  const { id, target, isBroken } =
    typeof stand === 'string' ? { id: stand, target: undefined, isBroken: false } : stand;
  const stroke = isBroken ? TONES.bad : isLit ? LIT : 'var(--line2)';
  return row(
    {
      // It is too small to stand for a lesson's subject.
      ...(target && !drawn.has(id) ? { id, target: { ...target, keys: [] } } : { id: `locator ${id}` }),
      grow: 1,
      gap: 3,
      width: CELL,
      height: CELL,
      justify: 'centre',
      paint: surface(isLit ? LIT : GROUND, { stroke, strokeWidth: isBroken ? 2 : 1.2 }),
    },
    ...children,
  );
}

const inkOf = (isLit: boolean): string => (isLit ? 'var(--pill-ink)' : QUIET);

const symbolOf = (name: IconName, isLit: boolean, isBroken = false): Box =>
  icon(isBroken ? 'fault' : name, 15, isBroken && !isLit ? TONES.bad : inkOf(isLit));

const zone = (id: string, title: string, ...children: readonly Child[]): Box =>
  column(
    { id: `locator ${id}`, gap: GAP, padding: GAP, paint: surface('var(--map-zone)', { radius: 9 }) },
    row({ justify: 'centre' }, word(title, TEXT_IN_PX, 'var(--t2)')),
    ...children,
  );

function planeBox(pose: ClusterPose, context: Context): Box {
  const { place, planeTitle } = context.location;
  const cellOf = (id: keyof typeof PLANE, name?: string) => {
    const { icon: symbol, target, note } = pose[id];
    const [isLit, stand] = [place === PLANE[id] || place === 'control-plane', standOf(id, target, [note])];
    const label = name !== undefined && bold(name, TEXT_IN_PX, inkOf(isLit));
    return cell(context, stand, isLit, symbolOf(symbol, isLit, stand.isBroken), label);
  };
  return zone(
    'plane',
    planeTitle,
    cellOf('etcd', 'etcd'),
    cellOf('apiserver', 'API'),
    row({ gap: GAP }, cellOf('controllers'), cellOf('scheduler')),
  );
}

/** The first node is open, as on the map. */
function nodesBox({ nodes }: ClusterPose, context: Context, rowCount: number): Box {
  const { place, nodesTitle, addOnsTitle, isAddOn } = context.location;
  const [first, ...others] = nodes.map(({ name, target, notes }) => standOf(nodeId(name), target, notes));
  const contents = ON_NODE.map(([own, name]) =>
    centred(
      { width: 19, height: 20, paint: surface(own === place ? LIT : 'none', { radius: 4 }) },
      symbolOf(name, own === place),
    ),
  );
  const folded = others
    .slice(0, rowCount * NODES_PER_ROW)
    .map((node) => cell(context, node, false, symbolOf('node', false, node.isBroken)));
  return zone(
    'nodes',
    nodesTitle,
    first && cell(context, first, false, ...contents),
    folded.length > 0 && wrapped(INNER_WIDTH, GAP, folded),
    isAddOn && cell(context, 'add-ons', true, bold(addOnsTitle, TEXT_IN_PX, inkOf(true))),
  );
}

function locatorBox(pose: ClusterPose, context: Context, rowCount: number, hasHeading: boolean): Box {
  const { place, heading, name } = context.location;
  const lines = wrapText(name, { size: TEXT_IN_PX, isBold: true }, LOCATOR_WIDTH + TEXT_IN_PX, 2);
  const isClient = place === 'kubectl';
  return column(
    { id: LOCATOR_ID, gap: GAP, width: LOCATOR_WIDTH },
    hasHeading &&
      column(
        { id: 'locator place', align: 'centre' },
        row({ gap: 2 }, icon('zone', 14, LIT), word(heading, TEXT_IN_PX, mix(LIT, INK, 0.2))),
        ...lines.map((line) => bold(line.trimEnd(), TEXT_IN_PX)),
      ),
    isClient && cell(context, 'client', true, symbolOf('client', true)),
    planeBox(pose, context),
    nodesBox(pose, context, rowCount),
  );
}

/** At the bottom of `area`. In a low one, it has fewer nodes, and then no heading. */
export function locatorItems(
  pose: ClusterPose,
  location: Location,
  drawn: readonly Item[],
  area: Rect,
): readonly Item[] {
  const context = { location, drawn: new Set(drawn.map(({ id }) => id)) };
  const box =
    [3, 1]
      .map((rowCount) => locatorBox(pose, context, rowCount, true))
      .find(({ height }) => height <= area.height) ?? locatorBox(pose, context, 1, false);
  const y = area.y + area.height - box.height;
  return y < 0 ? [] : arrange(box, rect(area.x, y, box.width, box.height));
}
