/** etcd with the app's records: each workload on the right, and the objects that are about it on its left. */
import { counted } from '../../../../protocol/evidence.ts';
import { ETCD } from '../../../cluster-model/components/topology.ts';
import { type Box, column, firstFitting, row, SPACER, wrapped } from '../../../diagram/box.ts';
import { bottomOf, centreOf, point, rightOf } from '../../../diagram/geometry.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { bold, inkOf, tint } from '../../../shapes/basics.ts';
import { ANCHORS, type Sketch } from '../../../shapes/sketch.ts';
import { etcdShape, etcdTitle } from '../../../shapes/things/etcd.ts';
import { panelPaint } from '../../../shapes/things/panel.ts';
import { recordId } from '../../../shapes/things/record.ts';
import { arrow } from '../../parts/connect.ts';
import { keepTop } from '../../parts/fold.ts';
import { standsFor } from '../../parts/panels.ts';
import type { Layout } from './layout.ts';
import type { Card, Link } from './read-cards.ts';
import { type CardStyle, labelId, plainCard, selectedCard, workloadCard } from './record-cards.ts';
import { SPANS } from './timing.ts';

const SIZES = [
  { name: 30, text: 22, small: 17, isRoomy: true },
  { name: 26, text: 19, small: 15, isRoomy: true },
  { name: 26, text: 20, small: 15, isRoomy: false },
  { name: 24, text: 18, small: 15, isRoomy: false },
  { name: 22, text: 17, small: 14, isRoomy: false },
  { name: 20, text: 16, small: 13, isRoomy: false },
  { name: 20, text: 15, small: 13, isRoomy: false },
  { name: 18, text: 14, small: 13, isRoomy: false },
  { name: 15, text: 13, small: 13, isRoomy: false },
] as const;
/** A workload's card is at least this many times as wide as its text is high. */
const CARD_WIDTH_IN_EM = 18;
const CARDS_MAX = 12;
const VERB_ORDER: readonly (Link['verb'] | undefined)[] = ['selects', 'scales', 'mounts', 'uses'];

interface Fit extends CardStyle {
  readonly cardsMax: number;
}

function urgencyOf({ tag, fields, lines, pods }: Card): number {
  const isNew = [tag, ...fields.map((field) => field.tag)].some((one) => one?.isNew);
  const hasProblem =
    lines.some(({ tone }) => tone !== 'plain') || pods.some(({ state }) => state === 'failing');
  return 4 * Number(isNew) + 3 * Number(hasProblem);
}

/** A workload comes before the cards beside it, and those come before the cards that are linked to nothing. */
function priorityOf(card: Card, cards: readonly Card[]): number {
  const beside = cards.filter(({ link }) => link?.to === card.key);
  const rank = beside.length > 0 ? 3 : card.link ? 2 : Number(card.isWorkload);
  return Math.max(...[card, ...beside].map(urgencyOf)) + rank / 2;
}

function columnsOf(width: number, cards: readonly Card[]) {
  if (!cards.some(({ link }) => link)) return { side: 0, lane: 0, main: width };
  const [side, lane] = width < 480 ? [width * 0.385, 10] : [width * 0.335, 64];
  return { side, lane, main: width - side - lane };
}

function records(cards: readonly Card[], width: number, style: CardStyle): readonly Box[] {
  const { side, lane, main } = columnsOf(width, cards);
  const gap = style.text > 13 ? 7 : 5;
  const workloads = cards.filter(({ isWorkload }) => isWorkload);
  const groups = workloads.map((workload) => {
    const beside = cards
      .filter(({ link }) => link?.to === workload.key)
      .toSorted((a, b) => VERB_ORDER.indexOf(a.link?.verb) - VERB_ORDER.indexOf(b.link?.verb));
    return row(
      { align: 'stretch', grow: 1, gap: beside.length > 0 ? lane : 0 },
      column(
        { gap },
        ...beside.map((card) => plainCard(card, side, style, beside.length === 1 && style.text > 13)),
      ),
      (beside[0]?.link?.verb === 'selects' ? selectedCard : workloadCard)(
        workload,
        beside.length > 0 ? main : width,
        style,
      ),
    );
  });
  const loose = cards.filter(
    ({ isWorkload, link }) => !isWorkload && !workloads.some(({ key }) => key === link?.to),
  );
  const across = Math.max(1, Math.min(loose.length, Math.floor(width / (style.text * 12))));
  const others = loose.map((card) => plainCard(card, (width - gap * (across - 1)) / across - 0.01, style));
  return loose.length > 0 ? [...groups, wrapped(width, gap, others)] : groups;
}

/** First the text shrinks, then the fields without a comment go, then the cards, and last the other fields. */
function fitsOf(cards: readonly Card[], width: number, t: Translate): readonly Fit[] {
  const count = Math.min(CARDS_MAX, cards.length);
  const tagged = Math.max(1, ...cards.map(({ fields }) => fields.filter(({ tag }) => tag).length));
  const whole = { t, cardsMax: count, fieldsMax: Math.max(5, tagged + 1) };
  const smallest = { ...whole, ...(SIZES.at(-1) ?? SIZES[0]) };
  const sizes = SIZES.filter(({ text }) => text * CARD_WIDTH_IN_EM <= columnsOf(width, cards).main);
  const fewer = Array.from({ length: count }, (_, i) => count - i);
  return [
    ...sizes.map((size) => ({ ...whole, ...size })),
    smallest,
    ...fewer.map((cardsMax) => ({ ...smallest, cardsMax, fieldsMax: tagged })),
    ...[8, 5, 3, 1].map((fieldsMax) => ({ ...smallest, cardsMax: 1, fieldsMax })),
  ];
}

function drawLink(
  sketch: Sketch,
  { key, colour, tag }: Card,
  { to, verb, evidence }: Link,
  t: Translate,
): void {
  const [own, workload, label] = [recordId(key), recordId(to), labelId(to)].map(
    (id) => sketch.items.find((item) => item.id === id)?.rect,
  );
  if (own === undefined || workload === undefined) return;
  const isLevel = verb === 'selects' && label && label.y > own.y && bottomOf(label) < bottomOf(own);
  const { y } = centreOf(isLevel ? label : own);
  const points = [point(rightOf(own), y), point(isLevel ? label.x : workload.x, y)];
  const [id, span] = [`app:link:${key}`, tag?.isNew ? SPANS.watch : undefined];
  const isNamed = workload.x - rightOf(own) > 50;
  const look = { colour, width: 2.5, ...(span && { span }), evidence, isHeadless: !isNamed };
  if (verb === 'selects')
    sketch.wire(id, points, { ...look, colour: tint(colour, 0.45), width: 7, isHeadless: true });
  else arrow(sketch, id, verb === 'scales' ? points : points.toReversed(), look);
  if (!isNamed) return;
  const name = {
    ...bold(t(`app-step.link.${verb}`), 14, inkOf(colour)),
    evidence,
    ...(span && { cue: span[0] }),
  };
  sketch.label(id, name, point((rightOf(own) + workload.x) / 2, y - 6), ANCHORS.bottom);
}

export function drawEtcd(
  sketch: Sketch,
  { etcd, size, isStacked }: Layout,
  cards: readonly Card[],
  t: Translate,
): void {
  const padding = isStacked ? 5 : 9;
  const width = etcd.width - 2 * padding;
  const priorities = new Map(cards.map((card) => [card, priorityOf(card, cards)]));
  const panel = firstFitting(fitsOf(cards, width, t), { height: etcd.height }, (fit) => {
    const shown = keepTop(cards, fit.cardsMax, (card) => priorities.get(card) ?? 0);
    const folded = cards.filter((card) => !shown.includes(card));
    const n = folded.length;
    const more = n > 0 && {
      ...bold(t('app-step.moreObjects', { n }), 14, 'var(--t2)'),
      evidence: counted(folded),
    };
    return column(
      {
        ...etcdShape({}),
        paint: { ...panelPaint({}), stroke: 'var(--w-etcd)', strokeWidth: 2 },
        target: standsFor(ETCD),
        padding: [padding - 3, padding],
        gap: 2,
      },
      row({ padding: [0, 3] }, etcdTitle(size + 1), SPACER, more),
      column({ grow: 1, gap: isStacked ? 6 : 9, padding: [2, 0] }, ...records(shown, width, fit)),
    );
  });
  sketch.fill(panel, etcd);
  for (const card of cards) if (card.link) drawLink(sketch, card, card.link, t);
}
