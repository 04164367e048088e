/** The scene's shapes in their smallest named forms, so that one screen has room for every system. */
import { type Box, type BoxOptions, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { type Target } from '../../diagram/frame.ts';
import { elide } from '../../diagram/measure-text.ts';
import { outcomeMark } from '../../forms/parts/marks.ts';
import type { Translate } from '../../kit/i18n.ts';
import { gateBox, GATES } from '../../shapes/control-plane/apiserver.ts';
import {
  bold,
  centred,
  code,
  icon,
  INK,
  inkOf,
  LINE,
  noteBox,
  QUIET,
  SMALL,
  surface,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { partId } from '../../shapes/card.ts';
import type { IconName } from '../../shapes/icons.ts';
import { nodeId } from '../../shapes/things/node.ts';
import { panelPaint } from '../../shapes/things/panel.ts';
import { closedPod, podId, podInk } from '../../shapes/things/pod.ts';
import { recordId, recordPaint, recordTitle } from '../../shapes/things/record.ts';
import { ETCD_LAYERS } from '../focus.ts';
import type { ComponentKind } from '../model/components.ts';
import type { CardPose, SheetView } from './pose.ts';

export interface Style {
  /** The font size of what is lit. */
  readonly size: number;
  /** When the trail that changes something arrives. */
  readonly cue: number;
  readonly t: Translate;
}

export const NOTE_SIZE = SMALL.label;
const SOFT = 'var(--t2)';

/** The IDs that the same things have in the cluster's picture, so that they move from one to the other. */
const SHARED_IDS: Partial<Record<ComponentKind, string>> = {
  kubectl: 'client',
  scheduler: 'scheduler',
  'controller-manager': 'controllers',
  users: 'users',
};

export function itemIdOf({ kind, id, name, block, isReplica }: CardPose): string {
  if (block) return podId(id);
  if (kind === 'apiserver' && !isReplica) return 'apiserver';
  return kind === 'node' ? nodeId(name) : (SHARED_IDS[kind] ?? partId(id));
}

const ICONS: Partial<Record<ComponentKind, IconName>> = {
  kubectl: 'client',
  'load-balancer': 'balancer',
  'cloud-load-balancer': 'balancer',
  apiserver: 'apiserver',
  scheduler: 'scheduler',
  'controller-manager': 'controllers',
  node: 'node',
  kubelet: 'kubelet',
  runtime: 'container',
  'kube-proxy': 'proxy',
  kernel: 'kernel',
  users: 'users',
  browser: 'browser',
  kibana: 'search',
  karmada: 'system',
  member: 'cluster',
};

/** These are not simulated parts, so they cannot be broken. */
const PICTURED = new Set<ComponentKind>([
  'node',
  'kibana',
  'karmada',
  'member',
  'unscheduled',
  'more-nodes',
  'cloud-load-balancer',
]);

const targetOf = ({ id, kind, label, keys, block }: CardPose): Target => ({
  id,
  label,
  keys,
  card: id,
  kind: block ? 'pod' : PICTURED.has(kind) ? 'object' : 'part',
  isBreakable: true,
});

const isBroken = ({ note }: CardPose): boolean => note?.tone === 'bad';

export const sizeOf = ({ emphasis }: Pick<CardPose, 'emphasis'>, { size }: Style): number =>
  emphasis === 'muted' ? NOTE_SIZE : size;

const inkFor = (card: CardPose): string =>
  isBroken(card) ? inkOf(TONES.bad) : card.emphasis === 'muted' ? SOFT : INK;

/** A long name breaks at its last hyphen or space. */
function linesOf(title: string): readonly string[] {
  if (title === 'Elasticsearch') return ['Elastic-', 'search'];
  return title.length > 11
    ? (/^(.+[- ])(.+)$/
        .exec(title)
        ?.slice(1)
        .map((line) => line.trim()) ?? [title])
    : [title];
}

const symbolOf = (card: CardPose, size: number): Child => {
  const name = isBroken(card) ? 'fault' : card.isLeader ? 'leader' : ICONS[card.kind];
  return name && icon(name, size, card.isLeader && !isBroken(card) ? 'var(--w-raft)' : inkFor(card));
};

export const titleBox = (card: CardPose, style: Style, isWrapped = false): Box =>
  row(
    { id: `${itemIdOf(card)} title`, gap: 6 },
    symbolOf(card, Math.min(18, sizeOf(card, style) + 1)),
    column(
      {},
      ...(isWrapped ? linesOf(card.title) : [card.title]).map((line) =>
        bold(line, sizeOf(card, style), inkFor(card)),
      ),
    ),
  );

export const panelOptions = (card: CardPose): BoxOptions => ({
  id: itemIdOf(card),
  target: targetOf(card),
  gap: 4,
  padding: [7, 9],
  paint: {
    ...panelPaint({
      emphasis: card.kind === 'node' && card.emphasis === 'subject' ? 'normal' : card.emphasis,
      isBroken: isBroken(card),
    }),
    isDashed: card.isAbsent === true,
  },
});

export const noteOf = ({ note }: CardPose, lettersMax = 40): Child =>
  note && row({}, noteBox(note, NOTE_SIZE, lettersMax));

const chipSurface = (card: CardPose) =>
  surface(card.emphasis === 'muted' ? 'none' : 'var(--s3)', {
    stroke: isBroken(card) ? TONES.bad : card.emphasis === 'subject' ? INK : LINE,
    strokeWidth: card.emphasis === 'subject' || isBroken(card) ? 1.8 : 1,
  });

/** A program on a node, or a replica. */
export function chipBox(card: CardPose, style: Style, hasName = true): Box {
  const size = card.isReplica ? NOTE_SIZE : Math.min(18, sizeOf(card, style));
  return row(
    {
      id: itemIdOf(card),
      target: targetOf(card),
      paint: chipSurface(card),
      padding: [2, 6],
      gap: 5,
      justify: 'centre',
    },
    (isBroken(card) || !hasName) && symbolOf(card, size + 2),
    hasName && bold(card.title, size, inkFor(card)),
    ...[...new Set(card.services)].map((service) =>
      row(
        { padding: [1, 7], gap: 4, paint: recordPaint({ colour: 'var(--w-packet)', role: 'source' }) },
        word('Service', NOTE_SIZE, SOFT),
        code(elide(service.replace(/-controller$/, ''), 13), NOTE_SIZE + 1),
      ),
    ),
  );
}

/** An etcd member, with the four layers that a write passes. */
export function memberBox(card: CardPose, style: Style, hasLayers: boolean): Box {
  const layers = ETCD_LAYERS.map((layer) =>
    centred({ grow: 1, width: 40 }, word(style.t(`architecture.etcd.${layer}`), NOTE_SIZE, SOFT)),
  );
  return column(
    {
      id: itemIdOf(card),
      target: targetOf(card),
      paint: chipSurface(card),
      padding: [3, 5],
      grow: 1,
      justify: 'centre',
    },
    row({ justify: 'centre' }, titleBox(card, { ...style, size: Math.min(16, style.size) })),
    card.note && hasLayers
      ? centred(
          { height: NOTE_SIZE * 2.5 },
          bold(elide(card.note.text, 14), NOTE_SIZE, inkOf(TONES[card.note.tone])),
        )
      : hasLayers && column({}, row({ gap: 3 }, ...layers.slice(0, 2)), row({ gap: 3 }, ...layers.slice(2))),
  );
}

export function podTile(card: CardPose, style: Style, height: number): Box {
  const { block, emphasis, kind } = card;
  if (block === undefined) return SPACER;
  const state = isBroken(card) && block.state === 'ready' ? 'failing' : block.state;
  const own = kind === 'app' ? block.colour : emphasis === 'subject' ? SOFT : QUIET;
  const look = { state, colour: own, isMuted: emphasis === 'muted' };
  const ink = podInk(look);
  const size = kind === 'app' ? sizeOf(card, style) : Math.min(16, sizeOf(card, style));
  const status = block.words.at(-1) ?? card.note?.text;
  const name = `${elide(block.app, 12)}${block.keys.length > 1 ? ` ×${block.keys.length}` : ''}`;
  const tile = closedPod(
    card.id,
    look,
    { target: targetOf(card), height, width: size * 2.8, padding: [1, 6], cue: style.cue },
    ...(kind === 'app'
      ? [code(name, size, ink)]
      : (status ? [card.title] : linesOf(card.title)).map((line) => bold(line, size, ink))),
    status !== undefined && bold(elide(status, 14), NOTE_SIZE, ink),
  );
  return card.isAwaited ? placeholder(tile) : tile;
}

export const placeholderId = (id: string): string => `awaited:${id}`;

const placeholder = ({ id = '', width, height }: Box): Box => row({ id: placeholderId(id), width, height });

export function sheetBox(sheet: SheetView, { size, cue }: Style, isCopy: boolean): Box {
  const { key, kind, name, field, colour } = sheet;
  const box = column(
    {
      id: isCopy ? `copy:${key}` : recordId(key),
      cue,
      padding: [2, 7],
      width: 96,
      paint: recordPaint({ colour, isCopy }),
    },
    recordTitle(
      { kind, name: elide(name, 8), colour },
      { subject: Math.min(16, size), label: NOTE_SIZE },
      true,
    ),
    field !== '' && code(elide(field, 14), NOTE_SIZE + 1),
  );
  return sheet.isAwaited ? placeholder(box) : box;
}

export function gatesBox({ t, size }: Style, isLarge: boolean): Box {
  return row(
    { id: 'gates', justify: 'centre' },
    ...GATES.map((gate) =>
      centred(
        { grow: 1, gap: 2, width: isLarge ? 70 : 30 },
        gateBox(gate, 'plain', isLarge ? Math.min(18, size) : 13),
        isLarge && word(t(`architecture.gate.${gate}`), NOTE_SIZE, SOFT),
      ),
    ),
  );
}

/** A client, or something outside the cluster. */
export function emblemBox(card: CardPose, style: Style, responses: readonly boolean[], isLow: boolean): Box {
  const size = Math.min(18, sizeOf(card, style));
  const lines = linesOf(card.title).map((line) => bold(line, size, inkFor(card)));
  if (isLow)
    return row(
      { ...panelOptions(card), padding: [4, 6] },
      isBroken(card) && symbolOf(card, size),
      bold(card.title, size, inkFor(card)),
    );
  return centred(
    { ...panelOptions(card), gap: 2, padding: [7, 6] },
    symbolOf(card, 20),
    column({ align: 'centre' }, ...lines),
    card.kind === 'users' &&
      row(
        { gap: 2, height: 13, width: 73, justify: 'centre' },
        ...responses.map((isOk) => outcomeMark(isOk, 13)),
      ),
    noteOf(card, 9),
  );
}
