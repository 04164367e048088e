/** The paper card of one object, with the tags of the lessons that added it and its fields. */
import { counted } from '../../../../protocol/evidence.ts';
import { type Box, type Child, column, firstFitting, row, SPACER } from '../../../diagram/box.ts';
import { measureText, wrapText } from '../../../diagram/measure-text.ts';
import type { Translate } from '../../../kit/i18n.ts';
import {
  bold,
  centred,
  clipped,
  code,
  GROUND,
  INK,
  inkOf,
  LINE,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../../shapes/basics.ts';
import { fittedCode } from '../../../shapes/fitted-code.ts';
import { recordShape, slotSurface } from '../../../shapes/things/record.ts';
import { keepTop } from '../../parts/fold.ts';
import { HIGHLIGHT, ON_AMBER, outlinedIf } from '../../parts/marks.ts';
import { fittedCode as fittedValue, tag as labelTag } from '../manifest/pieces.ts';
import type { CardField, LessonTag } from './card-fields.ts';
import type { Card } from './read-cards.ts';
import { SPANS } from './timing.ts';

export interface CardStyle {
  /** Font sizes. */
  readonly name: number;
  readonly text: number;
  readonly small: number;
  /** A workload has a frame around its Pod template. */
  readonly isRoomy: boolean;
  readonly fieldsMax: number;
  readonly t: Translate;
}

const SHORT_KINDS: Readonly<Record<string, string>> = {
  HorizontalPodAutoscaler: 'HPA',
  PersistentVolumeClaim: 'PVC',
  PodDisruptionBudget: 'PDB',
};
/** Kept free for the paper's folded corner. */
const CORNER = 12;
const SLOTS_MAX = 10;
const FRAME_PADDING = 4;

export const labelId = (key: string): string => `app:label:${key}`;

const paddingOf = ({ text }: CardStyle): number => (text > 13 ? text * 0.55 : 5);

function lessonTag(tag: LessonTag | undefined, { small, t }: CardStyle): Box {
  if (tag === undefined) return row({});
  const [content, padding] = [t('app-step.lesson', { n: tag.lesson }), [0, small > 13 ? 7 : 4] as const];
  return tag.isNew
    ? row({ padding, paint: surface('var(--barrier)', { radius: small }) }, bold(content, small, ON_AMBER))
    : row(
        { padding, paint: surface(GROUND, { stroke: LINE, strokeWidth: 1, radius: small }) },
        word(content, small, 'var(--t2)'),
      );
}

function fieldLine({ name, text, tag }: CardField, width: number, style: CardStyle): Box {
  const [mark, gap] = [lessonTag(tag, style), style.text > 13 ? 6 : 2];
  const room = width - mark.width - 3 * gap - 4;
  const valueWidth = measureText(text, { size: style.text, isMono: true });
  const label = clipped(
    name,
    Math.max(style.small, style.text - 1),
    Math.max(room * 0.7, room - valueWidth),
    'var(--t2)',
  );
  return row(
    {
      gap,
      padding: [style.isRoomy ? 3 : 0.5, 2],
      grow: 1,
      ...(tag?.isNew && { paint: HIGHLIGHT, cue: SPANS.store[1] }),
    },
    label,
    SPACER,
    fittedValue(text, style.text, room - label.width, INK),
    tag && mark,
  );
}

const priorityOf = ({ tag, name }: CardField): number =>
  tag ? 2 + Number(tag.isNew) : Number(name === 'image');

/** Only the fields with a comment are counted if they have no room. */
function shownFields(
  { fields, isFolded }: Card,
  { fieldsMax, small, t }: CardStyle,
): readonly [readonly CardField[], Child] {
  const shown = keepTop(
    isFolded ? fields.filter(({ name }) => name === 'image') : fields,
    fieldsMax,
    priorityOf,
  );
  const n = fields.filter((field) => field.tag && !shown.includes(field)).length;
  return [shown, n > 0 && word(t('app-step.moreFields', { n }), small, 'var(--t2)')];
}

const noteLines = ({ lines }: Card, width: number, { text, small }: CardStyle): readonly Box[] =>
  lines.flatMap(({ text: content, tone }) => {
    const [colour, isBold] = tone === 'plain' ? [INK, false] : [inkOf(TONES[tone]), true];
    const size = measureText(content, { size: text, isBold }) <= width ? text : small;
    const parts =
      measureText(content, { size, isBold }) <= width
        ? [content]
        : wrapText(content, { size, isBold }, width, 2);
    return parts.map((part) => clipped(part, size, width, colour, isBold));
  });

function sheet(card: Card, width: number, style: CardStyle, ...content: readonly Child[]): Box {
  const { key, kind, name, colour, object, tag, lines, evidence } = card;
  const isFailing = lines.some(({ tone }) => tone === 'bad');
  const box = column(
    {
      ...recordShape(key, { colour, evidence, isFailing, state: object ? 'stored' : 'gone' }),
      ...(object && { target: { kind: 'record', id: key, label: `${name} (${kind})` } }),
      ...(tag?.isNew && { cue: SPANS.store[1] }),
      width,
      grow: 1,
      justify: 'centre',
      gap: style.isRoomy ? style.text * 0.25 : 0,
      padding: [style.isRoomy ? style.text * 0.5 : 3, paddingOf(style)],
    },
    ...content,
  );
  return outlinedIf(tag?.isNew === true && object !== undefined, box);
}

const nameBox = ({ name, colour, object }: Card, width: number, style: CardStyle): Box =>
  fittedCode(name, style.name, width, object ? inkOf(colour) : QUIET);

function kindBox({ kind }: Card, width: number, { text, small }: CardStyle): Box {
  const size = [text, small, 13].find((one) => measureText(kind, { size: one }) <= width);
  return clipped(size ? kind : (SHORT_KINDS[kind] ?? kind), size ?? small, width, 'var(--t2)');
}

/** Any object but a workload. One that has a workload's height to itself also shows its details. */
export function plainCard(card: Card, width: number, style: CardStyle, isTall = false): Box {
  const [room, mark] = [width - 2 * paddingOf(style), lessonTag(card.tag, style)];
  const [fields, more] = shownFields(card, style);
  return sheet(
    card,
    width,
    style,
    kindBox(card, room - CORNER, style),
    row({}, nameBox(card, room - mark.width - 5, style), SPACER, mark),
    ...noteLines(card, room, style),
    ...[...fields, ...(isTall ? card.details : [])].map((field) => ({
      ...fieldLine(field, room, style),
      grow: 0,
    })),
    more,
  );
}

const presentPodsOf = ({ pods }: Card): Card['pods'] =>
  pods.filter(({ state }) => state !== 'terminating' && state !== 'finished');

const framePaintOf = ({ colour }: Card) =>
  surface(GROUND, { stroke: tint(colour, 0.6), strokeWidth: 1.3, radius: 8 });

/** One sheet for each wanted Pod, filled if that Pod exists. With room, it has the Pod's name. */
function replicasBox(card: Card, width: number, { text, small, isRoomy }: CardStyle): Child {
  const { replicas, colour } = card;
  if (replicas === undefined) return undefined;
  const present = presentPodsOf(card);
  const slot = (i: number, isNamed: boolean) => {
    const pod = present[i];
    const size = isNamed
      ? { height: text * (isRoomy ? 1.8 : 1.4), width: small * 3, padding: [0, 9] as const }
      : { width: text * 1.1, height: text * 1.1 };
    const paint = slotSurface(colour, pod !== undefined);
    return centred(
      { ...size, evidence: pod?.evidence, paint: isNamed && pod ? { ...paint, fill: GROUND } : paint },
      isNamed && pod && code(pod.name, small, inkOf(colour)),
    );
  };
  const forms = [...((isRoomy || width > 340) && replicas > 0 ? ['named'] : []), 'slots', 'digits', 'bare'];
  return firstFitting(replicas > SLOTS_MAX ? forms.slice(-2) : forms, { width }, (form) =>
    row(
      { gap: text * 0.25, grow: isRoomy ? 1 : 0, padding: [0, 2] },
      form !== 'bare' && word('replicas', Math.max(small, text - 1), 'var(--t2)'),
      code(form === 'bare' ? `×${replicas}` : String(replicas), text),
      SPACER,
      ...(form === 'named' || form === 'slots'
        ? Array.from({ length: replicas }, (_, i) => slot(i, form === 'named'))
        : []),
    ),
  );
}

/** What a selector matches: the Pods, with their label and the template's fields. */
function podsFrame(card: Card, label: Box, width: number, style: CardStyle, fields: readonly Child[]): Box {
  const { text, t } = style;
  const n = presentPodsOf(card).length;
  const count = {
    ...bold(t('app-step.pods', { n }), text, inkOf(card.colour)),
    evidence: counted(presentPodsOf(card)),
  };
  const slots = Array.from({ length: Math.max(n, card.replicas ?? 0) }, (_, i) =>
    row({ width: text * 0.9, height: text * 1.1, paint: slotSurface(card.colour, i < n) }),
  );
  const head = firstFitting([slots, []], { width: width - 2 * FRAME_PADDING }, (own) =>
    row({ gap: 4, grow: 1 }, label, SPACER, count, row({}), ...own),
  );
  return column({ grow: 1, padding: [2, FRAME_PADDING], paint: framePaintOf(card) }, head, ...fields);
}

function workloadTitle(card: Card, room: number, style: CardStyle): Box {
  const [{ text }, mark] = [style, lessonTag(card.tag, style)];
  const kind = kindBox(card, room * 0.45, style);
  const name = nameBox(card, room - kind.width - mark.width - CORNER - 20, style);
  return row(
    { gap: text > 13 ? 5 : 3 },
    kind,
    row({}),
    name,
    SPACER,
    row({}, mark, row({ width: text > 13 ? CORNER : CORNER - 2 })),
  );
}

const labelBox = ({ key, label, colour }: Card, room: number, { text, isRoomy }: CardStyle): Box =>
  row(
    { id: labelId(key) },
    labelTag(
      label,
      { size: isRoomy ? text : Math.max(13, text - 1), widthMax: room * 0.55 },
      colour,
      'hollow',
    ),
  );

/** A workload whose Pods a selector matches. The beam comes from the left, and ends at their label. */
export function selectedCard(card: Card, width: number, style: CardStyle): Box {
  // The smallest text has no room for a frame.
  if (card.kind === 'Pod' || card.label === '' || style.text <= 13) return workloadCard(card, width, style);
  const room = width - 2 * paddingOf(style);
  const [fields, more] = shownFields(card, style);
  const linesOf = (isInside: boolean, within: number) =>
    fields
      .filter(({ isInTemplate }) => isInTemplate === isInside)
      .map((one) => fieldLine(one, within, style));
  return sheet(
    card,
    width,
    style,
    workloadTitle(card, room, style),
    ...linesOf(false, room),
    podsFrame(card, labelBox(card, room * 0.8, style), room, style, [
      ...linesOf(true, room - 2 * FRAME_PADDING),
      more,
    ]),
    row({ height: 2 }),
    ...noteLines(card, room, style),
  );
}

export function workloadCard(card: Card, width: number, style: CardStyle): Box {
  const { text, small, isRoomy, t } = style;
  const room = width - 2 * paddingOf(style);
  const title = workloadTitle(card, room, style);
  const [fields, more] = shownFields(card, style);
  const linesOf = (own: readonly CardField[], within: number) =>
    own.map((field) => fieldLine(field, within, style));
  const label = card.label !== '' && labelBox(card, room, style);
  const hasReplicasRow = fields.some((field) => field.name === 'replicas');
  const replicas =
    !hasReplicasRow && replicasBox(card, room - (label && !isRoomy ? label.width + 4 : 0), style);
  const notes = noteLines(card, room, style);
  if (!isRoomy || card.kind === 'Pod' || card.object === undefined)
    return sheet(
      card,
      width,
      style,
      title,
      row({ grow: label || replicas ? 1 : 0, padding: [1, 0] }, label, SPACER, replicas),
      ...linesOf(fields, room),
      more,
      ...notes,
    );
  const heading = clipped(t('manifest-step.template'), small, room * 0.45 - text - 8, 'var(--t2)', true);
  const template = column(
    {
      grow: 3,
      gap: 2,
      padding: [text * 0.35, text * 0.4],
      paint: framePaintOf(card),
    },
    row({ grow: 1, gap: 4 }, heading, SPACER, label),
    ...linesOf(
      fields.filter(({ isInTemplate }) => isInTemplate),
      room - text * 0.8,
    ),
  );
  const own = linesOf(
    fields.filter(({ isInTemplate }) => !isInTemplate),
    room,
  );
  return sheet(card, width, style, title, replicas, ...own, template, more, ...notes);
}
