/** Measures the architecture: clients, the control plane, the nodes, and what is outside. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { type Box, type Child, column, firstFitting, row, SPACER, wrapped } from '../../diagram/box.ts';
import type { Size } from '../../diagram/geometry.ts';
import { FLOOR, standsFor } from '../../forms/parts/panels.ts';
import type { NamedPod } from '../../shapes/poses/cluster-pose.ts';
import { bold, centred, INK, LINE, surface, word } from '../../shapes/basics.ts';
import { TRAY_SURFACE } from '../../shapes/card.ts';
import { stacked } from '../../shapes/pods/named-pod.ts';
import { etcdShape, etcdTitle } from '../../shapes/things/etcd.ts';
import { isInControlPlane } from '../focus.ts';
import { ADD_ON_KINDS, type ComponentKind } from '../model/components.ts';
import type { ArchitecturePose, CardPose } from './pose.ts';
import {
  chipBox,
  emblemBox,
  gatesBox,
  memberBox,
  NOTE_SIZE,
  noteOf,
  panelOptions,
  podTile,
  sheetBox,
  sizeOf,
  type Style,
  titleBox,
} from './shapes.ts';

interface Form extends Style {
  /** Replicas share a tile, and the least relevant Pods are only counted. */
  readonly mayFold: boolean;
  /** A node's Pods may take several rows. */
  readonly mayWrap: boolean;
  readonly isStacked: boolean;
  /** The control plane is beside the point, or has no room. */
  readonly isPlaneFolded: boolean;
}

const STACKED_BELOW = 760;
const GUTTER = 34;
const TILE_GAP = 6;
const REST_WIDTH = 44;

export const CLIENT_KINDS: readonly ComponentKind[] = ['karmada', 'member', 'kubectl', 'load-balancer'];
const OUTSIDE_KINDS: readonly ComponentKind[] = [
  'browser',
  'users',
  'cloud-load-balancer',
  'kibana',
  'more-nodes',
];

const ofKinds = ({ cards }: ArchitecturePose, ...kinds: readonly ComponentKind[]) =>
  cards.filter(({ kind }) => kinds.includes(kind));

const heading = (title: string): Box =>
  column(
    { gap: 2 },
    centred({}, bold(title, 15, 'var(--t2)')),
    row({ height: 1.5, paint: surface(LINE) }),
    row({ height: 2 }),
  );

function etcdBox(pose: ArchitecturePose, form: Form): Box {
  const members = ofKinds(pose, 'etcd');
  const { emphasis = 'normal', pairs = [] } =
    members.find((one) => one.emphasis === 'subject') ?? members[0] ?? {};
  const tiles = members.map((member) => memberBox(member, form, !form.isPlaneFolded));
  const hasRaft = pose.trails.some(
    ({ stops }) => stops.length > 1 && stops.every((id) => id.startsWith('etcd')),
  );
  return column(
    {
      ...etcdShape({ emphasis: emphasis === 'subject' ? 'normal' : emphasis }),
      gap: 6,
      padding: [7, 9],
      justify: 'centre',
      grow: 1,
      target: { ...standsFor('etcd'), keys: pairs.flat() },
    },
    row(
      { id: 'etcd title', gap: 8 },
      etcdTitle(sizeOf({ emphasis }, form), { colour: emphasis === 'muted' ? 'var(--t2)' : INK }),
      SPACER,
      ...pose.records.map((record) => sheetBox(record, form, false)),
    ),
    form.isPlaneFolded && !form.isStacked
      ? wrapped(members.length > 3 ? 170 : 0, 4, tiles)
      : members.length > 3
        ? wrapped(340, 6, tiles)
        : row({ gap: hasRaft && !form.isStacked ? 30 : 6, align: 'stretch' }, ...tiles),
    hasRaft && row({ height: 18 }),
  );
}

function apiserverBox(pose: ArchitecturePose, form: Form): Child {
  const [card, ...replicas] = ofKinds(pose, 'apiserver');
  const chips = replicas.length > 0 && row({ gap: 3 }, ...replicas.map((replica) => chipBox(replica, form)));
  const isNarrow = form.isPlaneFolded && !form.isStacked;
  return (
    card &&
    column(
      { ...panelOptions(card), justify: 'centre' },
      row({ gap: 6 }, titleBox(card, form), SPACER, !isNarrow && (noteOf(card, 14) ?? chips)),
      isNarrow && (noteOf(card, 14) ?? chips),
      !(form.isStacked && form.isPlaneFolded) && gatesBox(form, !form.isPlaneFolded),
    )
  );
}

function managersBox(pose: ArchitecturePose, form: Form): Box {
  const isNarrow = form.isPlaneFolded && !form.isStacked;
  const boxes = (['controller-manager', 'scheduler'] as const).flatMap((kind) =>
    ofKinds(pose, kind).map((card) => {
      const [waiting] = kind === 'scheduler' ? ofKinds(pose, 'unscheduled') : [];
      const content =
        noteOf(card, 14) ??
        (card.copy
          ? row({}, sheetBox(card.copy, form, true))
          : waiting
            ? row({}, chipBox(waiting, form))
            : !form.isPlaneFolded && word(card.role, NOTE_SIZE + 1, 'var(--t2)'));
      return column(
        { ...panelOptions(card), grow: 1, justify: 'centre' },
        titleBox(card, form, !form.isPlaneFolded || form.isStacked),
        content,
      );
    }),
  );
  return isNarrow
    ? column({ gap: 12 }, ...boxes)
    : row({ gap: form.isStacked ? 6 : 10, align: 'stretch' }, ...boxes);
}

function planeBox(pose: ArchitecturePose, form: Form): Box {
  const isAside = pose.cards.every((card) => !isInControlPlane(card) || card.emphasis !== 'subject');
  const lane = row({ height: form.isStacked ? (isAside ? 4 : 24) : form.isPlaneFolded ? 12 : 36, grow: 1 });
  return column(
    {
      id: 'plane',
      grow: 1,
      padding: form.isStacked ? 5 : 8,
      paint: FLOOR,
      target: standsFor('control-plane'),
    },
    etcdBox(pose, form),
    lane,
    apiserverBox(pose, form),
    lane,
    managersBox(pose, form),
  );
}

function withStacks(apps: readonly CardPose[]): readonly CardPose[] {
  return [...groupBy(apps, ({ emphasis, isAwaited, id }) => (isAwaited ? id : emphasis)).values()].flatMap(
    (alike) =>
      stacked(alike.map(({ block }) => block as NamedPod)).map((block) => ({
        ...(alike.find(({ id }) => id === block.key) as CardPose),
        block,
        keys: ['app', ...block.keys],
      })),
  );
}

/** Add-ons are on the left. The Ingress controller is on the right, where requests enter, and the apps are next to it. */
function podsBox(given: readonly CardPose[], form: Form, width: number): Box {
  const height = form.isStacked ? 35 : 46;
  const tile = (card: CardPose) => podTile(card, form, height);
  // A phone has room only for the Pods that take part.
  const hidden =
    form.isStacked && form.mayFold
      ? given.filter(({ emphasis, block }) => emphasis === 'muted' && block?.state !== 'failing')
      : [];
  const pods = given.filter((pod) => !hidden.includes(pod));
  const addOns = ADD_ON_KINDS.flatMap((kind) => pods.filter((pod) => pod.kind === kind));
  const [left, right] = [
    addOns.filter(({ kind }) => kind !== 'ingress').map(tile),
    addOns.filter(({ kind }) => kind === 'ingress').map(tile),
  ];
  const all = pods.filter(({ kind }) => kind === 'app');
  const apps = form.mayFold ? withStacks(all) : all;
  const isIngressLit = pods.some(({ kind, emphasis }) => kind === 'ingress' && emphasis === 'subject');
  const rankOf = ({ emphasis, block }: CardPose) =>
    emphasis === 'subject' ? 0 : block?.state === 'failing' ? 1 : 2;
  const ranked = apps.toSorted((a, b) => rankOf(a) - rankOf(b));
  const trayOf = (count: number) => {
    const kept = apps.filter((app) => ranked.indexOf(app) < count);
    const rest = [...hidden, ...ranked.slice(count)].flatMap(({ block }) => block?.keys ?? []);
    const more =
      rest.length > 0 &&
      centred(
        {
          id: `${given[0]?.node} rest`,
          width: REST_WIDTH,
          height: pods.length === 0 ? 18 : height,
          paint: TRAY_SURFACE,
          target: {
            kind: 'pod',
            id: rest[0] ?? '',
            keys: rest,
            label: form.t('canvas.story.more', { n: rest.length }),
          },
        },
        bold(`+${rest.length}`, NOTE_SIZE),
      );
    const tiles = [...kept.map(tile), ...(more ? [more] : [])];
    return form.mayWrap
      ? wrapped(width, hidden.length > 0 ? 30 : 3, [
          ...(more ? [more] : []),
          ...left,
          ...kept.map(tile),
          ...right,
        ])
      : row(
          { gap: TILE_GAP, height },
          ...left,
          SPACER,
          ...tiles.toReversed(),
          ...right.flatMap((box) => [row({ width: isIngressLit ? 40 : 0 }), box]),
        );
  };
  const most = form.mayFold ? Math.min(apps.length, 12) : apps.length;
  const counts = form.mayFold ? Array.from({ length: Math.max(1, most) }, (_, i) => most - i) : [most];
  return firstFitting(counts, { width, height: 2 * height + 4 }, trayOf);
}

function nodeBox({ cards }: ArchitecturePose, node: CardPose, form: Form, width: number): Box {
  const own = cards.filter((card) => card.node === node.id && card !== node);
  const header = (look: 'named' | 'mixed' | 'lit' | 'icons') => {
    const chips = own
      .filter(({ block, emphasis }) => !block && (look !== 'lit' || emphasis === 'subject'))
      .map((card) =>
        chipBox(card, form, look === 'named' || (look !== 'icons' && card.emphasis === 'subject')),
      );
    return row(
      { gap: form.isStacked ? 2 : 6 },
      titleBox(node, { ...form, size: Math.min(18, form.size) }),
      ...chips.flatMap((chip) => [SPACER, chip]),
    );
  };
  const padding = form.isStacked ? 5 : 10;
  const inner = width - 2 * padding;
  const isLit = node.emphasis === 'subject';
  return column(
    { ...panelOptions(node), grow: 1, gap: 0, padding: [padding - 1, padding] },
    form.mayWrap
      ? firstFitting(['named', 'mixed', 'lit', 'icons'] as const, { width: inner }, header)
      : header('named'),
    row(
      { grow: 1, height: form.isStacked && !isLit ? 3 : 28 },
      node.note && row({ id: `${node.id} note` }, noteOf(node, form.isStacked ? 36 : 60)),
    ),
    podsBox(
      own.filter(({ block }) => block),
      form,
      inner,
    ),
  );
}

function wideBox(pose: ArchitecturePose, form: Form, { width }: Size): Box {
  const emblems = (kinds: readonly ComponentKind[]) =>
    ofKinds(pose, ...kinds).map((card) => emblemBox(card, form, pose.responses, false));
  const clients = row({
    id: 'clients column',
    width: Math.max(...emblems(CLIENT_KINDS).map((box) => box.width)),
  });
  const plane = column({}, heading(pose.planeTitle), planeBox(pose, form));
  const outside = column(
    {},
    heading(form.t('architecture.outside')),
    SPACER,
    ...emblems(OUTSIDE_KINDS).flatMap((box) => [box, row({ grow: 1, height: 12 })]),
  );
  const gutters = [24, GUTTER, form.isPlaneFolded ? 2 * GUTTER : GUTTER].map((own) => row({ width: own }));
  const room = width - row({}, clients, plane, outside, ...gutters).width;
  const nodes = ofKinds(pose, 'node').map((node, i, all) => {
    const box = nodeBox(pose, node, form, room);
    // A node that takes no part leaves room for the trails between its neighbours.
    const isPassed =
      form.isPlaneFolded &&
      node.emphasis === 'muted' &&
      [all[i - 1], all[i + 1]].every((one) => one?.emphasis === 'subject');
    return isPassed ? row({ grow: 1, align: 'stretch' }, { ...box, grow: 0 }) : box;
  });
  const spare = nodes.length < 3 && row({ grow: (3 - nodes.length) / 2 });
  return row(
    { align: 'stretch' },
    clients,
    gutters[0],
    plane,
    gutters[1],
    column(
      { grow: 1 },
      heading(form.t('architecture.nodes')),
      column({ grow: 1, gap: 16 }, spare, ...nodes, spare),
    ),
    gutters[2],
    outside,
  );
}

function stackedBox(pose: ArchitecturePose, form: Form, { width }: Size): Box {
  const hasTrails = pose.trails.length > 0;
  // Trails run in the margins.
  const [margin, gap] = hasTrails ? [14, 8] : [0, 5];
  const inner = width - 2 * margin;
  const emblems = (kinds: readonly ComponentKind[]) =>
    wrapped(
      inner,
      hasTrails ? 34 : 6,
      ofKinds(pose, ...kinds)
        .filter(({ isAbsent, emphasis }) => !(isAbsent && emphasis === 'muted'))
        .map((card) => emblemBox(card, form, pose.responses, true)),
    );
  const isLit = (kinds: readonly ComponentKind[]) =>
    hasTrails && ofKinds(pose, ...kinds).some(({ emphasis }) => emphasis === 'subject');
  return column(
    { gap, padding: [0, margin] },
    emblems(CLIENT_KINDS),
    isLit(CLIENT_KINDS) && row({}),
    planeBox(pose, form),
    // Requests enter at the first node.
    isLit(['users']) && column({}, emblems(OUTSIDE_KINDS), row({ height: 20 })),
    ...ofKinds(pose, 'node').map((node) => nodeBox(pose, node, form, inner)),
    !isLit(['users']) && column({}, row({ height: isLit(OUTSIDE_KINDS) ? gap : 0 }), emblems(OUTSIDE_KINDS)),
  );
}

/** The largest text with which everything fits. Pods fold before it gets smaller than 16 px. */
export function architectureBox(pose: ArchitecturePose, area: Size, style: Omit<Style, 'size'>): Box {
  const isStacked = area.width < STACKED_BELOW;
  const plane = pose.cards.filter(isInControlPlane);
  const isAside = pose.trails.length > 0 && plane.every(({ emphasis }) => emphasis === 'muted');
  const forms = [isAside, true].flatMap((isPlaneFolded) =>
    (
      [
        [20, false],
        [18, false],
        [16, false],
        [15, false],
        [14, false],
        [16, true],
        [13, false],
        [13, true],
      ] as const
    ).map(
      ([size, mayFold]): Form => ({ ...style, size, mayFold, isStacked, isPlaneFolded, mayWrap: isStacked }),
    ),
  );
  const last = { ...(forms.at(-1) as Form), mayWrap: true };
  return firstFitting([...forms, last], area, (form) => (isStacked ? stackedBox : wideBox)(pose, form, area));
}
