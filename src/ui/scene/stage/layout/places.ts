/** The places in their fixed order, at the largest scale and with the least folding that fits. */
import { type Box, column, row } from '../../../diagram/box.ts';
import type { Size } from '../../../diagram/geometry.ts';
import { cheapest } from '../../../diagram/wiring.ts';
import { flatten, type Place } from '../pose.ts';
import { apiserverBox } from '../shapes/apiserver.ts';
import {
  icon,
  INK,
  LARGE,
  MEDIUM,
  paragraph,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
} from '../shapes/basics.ts';
import { TRAY_SURFACE } from '../shapes/card.ts';
import { componentBox, type ComponentForm } from '../shapes/component.ts';
import { etcdBox } from '../shapes/etcd.ts';
import type { TreeFold } from '../shapes/record-tree.ts';
import { trailLabel } from '../shapes/trail-label.ts';
import type { Pose } from '../step-pose.ts';
import { nodesBox } from './nodes.ts';
import { type Cues, cuesOf } from './timing.ts';

export const MARGIN = 6;
/** In a narrower area, the nodes go below the control plane. */
const BESIDE_FROM_WIDTH = 640;
/** In a narrower area, requests come in from the left edge, where the terminal is. */
export const ROOMY_FROM_WIDTH = 1000;

const WHOLE: readonly TreeFold[] = [
  { namedMax: 5, cards: 'all', opens: true },
  { namedMax: 5, cards: 'single' },
  { namedMax: 4, cards: 'single' },
];
const PARTIAL: readonly TreeFold[] = [
  { namedMax: 3, cards: 'single' },
  { namedMax: 4, cards: 'single', drops: 'owners' },
  { namedMax: 1, cards: 'single' },
  { namedMax: 3, cards: 'none', drops: 'owners' },
  { namedMax: 1, cards: 'none', drops: 'owners' },
  { namedMax: 0, cards: 'single' },
  { namedMax: 0, cards: 'none', drops: 'owners' },
];
const INDENTED: readonly TreeFold[] = [4, 1].map((namedMax) => ({
  namedMax,
  cards: 'none',
  isIndented: true,
}));
const SUBJECTS: readonly TreeFold[] = [
  { namedMax: 1, cards: 'none', drops: 'owners', isIndented: true },
  { namedMax: 4, cards: 'none', drops: 'all' },
  { namedMax: 2, cards: 'none', drops: 'all' },
  { namedMax: 2, cards: 'all', drops: 'all', isIndented: true },
];
const ATTEMPTS: readonly (readonly [Scale, readonly TreeFold[]])[] = [
  [LARGE, [...WHOLE, ...PARTIAL]],
  [MEDIUM, [...WHOLE, ...INDENTED, ...PARTIAL, ...SUBJECTS]],
  [SMALL, [...WHOLE, ...INDENTED, ...PARTIAL, ...SUBJECTS]],
];

/** `corner` is how far the page's controls reach into the top left corner. */
type Area = Size & { readonly corner?: Size | undefined };

export interface Places {
  readonly root: Box;
  readonly scale: Scale;
  readonly isStacked: boolean;
  /** It is placed afterwards, level with kube-apiserver. */
  readonly client: Box | undefined;
}

const isActive = (pose: Pose, place: Exclude<Place, 'nodes'>): boolean =>
  pose.trails.some((trail) => trail.place === place) ||
  pose[place].inside !== undefined ||
  (place === 'client' && pose.passage !== undefined);

/** The room beside kube-apiserver for the labels of trails. */
function insetFor({ trails, passage }: Pose, place: Place, scale: Scale, isRoomy: boolean): number {
  const verbs = trails.filter((trail) => trail.place === place).map(({ verb }) => verb);
  if (passage && place === 'client' && scale !== SMALL) verbs.push(passage.request);
  return Math.max(
    isRoomy && !passage ? 124 : 14,
    ...verbs.map((verb) => trailLabel(0, verb, INK, scale).width + (passage ? 24 : isRoomy ? 4 : 14)),
  );
}

function lowerRow(pose: Pose, scale: Scale, cues: Cues, inset: number, isRoomy: boolean): Box {
  const formOf = (own: 'controllers' | 'scheduler', other: 'controllers' | 'scheduler'): ComponentForm => {
    if (!isRoomy && pose[other].inside) return 'icon';
    if (isActive(pose, own)) return 'active';
    const needsRoom = isRoomy ? pose[other].inside?.kind === 'limits' : isActive(pose, other);
    return needsRoom ? 'icon' : 'idle';
  };
  const forms = [formOf('controllers', 'scheduler'), formOf('scheduler', 'controllers')] as const;
  const scheduler = componentBox('scheduler', pose.scheduler, forms[1], scale, cues.inside);
  // It reaches under kube-apiserver, so that its trails are straight.
  const width =
    forms[1] === 'active' || (isRoomy && forms[1] === 'idle')
      ? Math.max(scheduler.width, inset + 52)
      : scheduler.width;
  return row(
    { id: 'lower', grow: pose.passage ? 0 : 1, gap: scale.gap + 2, align: 'stretch' },
    componentBox('controllers', pose.controllers, forms[0], scale, cues.inside),
    { ...scheduler, width, grow: Number(forms[0] === 'icon') },
  );
}

export function impactBox(impact: string | undefined, scale: Scale, width: number): Box | false {
  return (
    impact !== undefined &&
    row(
      { id: 'impact', gap: 6, padding: scale.gap, paint: surface(tint(TONES.bad)) },
      icon('bad', scale.label, TONES.bad),
      paragraph(impact, scale.label, width - 40, INK),
    )
  );
}

/** Everything but etcd depends only on the scale. */
function placesAround(pose: Pose, area: Area, scale: Scale): (fold: TreeFold) => Places {
  const cues = cuesOf(pose);
  const [isStacked, isRoomy] = [area.width < BESIDE_FROM_WIDTH, area.width >= ROOMY_FROM_WIDTH];
  const [left, right] = [insetFor(pose, 'client', scale, isRoomy), insetFor(pose, 'nodes', scale, isRoomy)];
  const hasLabels = pose.trails.some(({ place }) => place === 'controllers' || place === 'scheduler');
  const rest = [
    row({ height: scale.label + 2 }),
    row(
      { grow: pose.passage ? 1 : 0, align: 'stretch' },
      row({ width: left }),
      apiserverBox(pose, scale),
      row({ width: right }),
    ),
    row({ height: hasLabels ? scale.subject * 1.4 + 22 : scale.label }),
    lowerRow(pose, scale, cues, right, isRoomy),
  ];
  const planeOf = (fold: TreeFold) =>
    column(
      { id: 'control-plane', grow: 1, paint: { ...TRAY_SURFACE, radius: 13 } },
      etcdBox(pose, fold, scale, cues.records),
      ...rest,
    );
  const width = isStacked ? area.width - 2 * MARGIN : scale.subject * 5 + 122;
  const impact = impactBox(pose.impact, scale, width);
  const height = (isStacked ? area.height / 3 : area.height - 2 * MARGIN) - (impact ? impact.height + 4 : 0);
  const nodes = column(
    { gap: 4 },
    { ...nodesBox(pose.nodes, { width, height }, scale, cues.nodes, isStacked), grow: 1 },
    impact,
  );
  const card = componentBox('client', pose.client, isActive(pose, 'client') ? 'active' : 'idle', scale, 0);
  const client = isRoomy ? { ...card, width: Math.max(card.width, 98), height: 80 } : undefined;
  return (fold) => ({
    scale,
    isStacked,
    client,
    root: isStacked
      ? column(
          { padding: MARGIN, gap: 22 },
          row({ grow: 1, align: 'stretch' }, planeOf(fold), row({ width: 8 })),
          nodes,
        )
      : row(
          { padding: MARGIN, align: 'stretch' },
          client && row({ width: Math.max(client.width + 16, area.corner?.width ?? 0) }),
          planeOf(fold),
          row({ width: isRoomy ? 50 : 36 }),
          nodes,
        ),
  });
}

/** etcd keeps one form through all the steps of a rollout. */
function suits({ namedMax, cards }: TreeFold, { controllers, records }: Pose): boolean {
  // A subject never folds to a sheet to keep its context large.
  if (namedMax === 0 && flatten(records).some(({ kind, role }) => kind === 'Pod' && role === 'subject'))
    return false;
  return controllers.inside?.kind !== 'limits' || (namedMax <= 2 && cards !== 'single');
}

/** If nothing fits, the result is larger than the area, and the canvas zooms out. */
export function placesOf(pose: Pose, area: Area): Places {
  const excessOf = ({ root }: Places) => Math.max(root.width / area.width, root.height / area.height);
  const tried: Places[] = [];
  for (const [scale, folds] of ATTEMPTS.slice(
    Number(area.width < ROOMY_FROM_WIDTH) + Number(area.width < BESIDE_FROM_WIDTH),
  )) {
    const around = placesAround(pose, area, scale);
    for (const fold of folds.filter((one) => suits(one, pose))) {
      const places = around(fold);
      if (excessOf(places) <= 1) return places;
      tried.push(places);
    }
  }
  return cheapest(tried, excessOf);
}
