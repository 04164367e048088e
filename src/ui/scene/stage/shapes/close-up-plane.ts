/** The client and the control plane around one record. Its trails run in lanes on the right. */

import {
  type Box,
  type BoxOptions,
  type Child,
  column,
  firstFitting,
  row,
  SPACER,
  wrapped,
} from '../../../diagram/box.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { MOVED_AT } from '../../../diagram/tween.ts';
import type { CloseUp, Stop } from '../close-up-pose.ts';
import type { CardView } from '../cluster-pose.ts';
import type { Note, Passage, Place, Trail } from '../pose.ts';
import type { Pose } from '../step-pose.ts';
import { gateBox, GATES } from './apiserver.ts';
import {
  bold,
  centred,
  clipped,
  type CloseUpForm,
  INK,
  inkOf,
  LARGE,
  MEDIUM,
  SMALL,
  TONES,
  word,
} from './basics.ts';
import {
  cardHeader,
  cardOptions,
  type CardStyle,
  cardTitle,
  innerWidthOf,
  TRAY_SURFACE,
  wrappedNote,
} from './card.ts';
import { CARGO, paperBox } from './cargo.ts';
import { targetOf } from './component.ts';
import { commandBox, loopsBox } from './control-plane-cards.ts';
import { appSheet } from './etcd.ts';
import { enlarged, recordBox } from './record.ts';
import { decidingTarget, feedbackBox, copyTarget, resultBox, VIEW_SURFACE } from './scheduler-view.ts';
import { WELL_SURFACE } from './track.ts';

type Own = 'client' | 'etcd' | 'apiserver' | 'controllers' | 'scheduler';

export interface PlaneStyle extends CloseUpForm {
  readonly pose: Pose;
  readonly closeUp: CloseUp;
  readonly width: number;
}

export const stopId = (stop: Stop): string => `stop:${stop}`;

/** How far the nth trail's lane is from kube-apiserver's right edge. */
export function laneInset(index: number, count: number, { scale, isRoomy }: CloseUpForm): number {
  const pitch = scale.subject * (isRoomy ? 3 : 2);
  return (count > 2 ? pitch * 0.9 : scale.subject * 2.8) + (Math.max(1, count) - 1 - index) * pitch;
}

function isActive(id: Own, { pose: { trails }, closeUp: { draft, isQueued } }: PlaneStyle): boolean {
  if (draft)
    return id === { sender: draft.place, entrance: 'apiserver', exit: 'apiserver', etcd: 'etcd' }[draft.to];
  if (trails.length > 2) return id === 'apiserver';
  return id === 'etcd' ? trails.some(({ kind }) => kind === 'write') : id === 'scheduler' && isQueued;
}

function cardOf(id: Own, style: PlaneStyle): CardView {
  const {
    pose,
    closeUp: { notes, draft },
  } = style;
  const { name, fault } = pose[id];
  const note =
    (notes as Partial<Record<Own, Note>>)[id] ??
    (fault === undefined ? undefined : { text: fault, tone: 'bad', icon: 'fault' });
  const takesPart =
    draft?.to === 'sender' ||
    note !== undefined ||
    pose.trails.some(({ place }) => [place, 'apiserver', 'etcd'].includes(id));
  return {
    target: targetOf(pose[id]),
    name,
    icon: id,
    note,
    replicas: [],
    replicaCount: 1,
    emphasis: isActive(id, style) ? 'subject' : takesPart ? 'normal' : 'muted',
  };
}

/** The pointer often rests on these large panels, so only their titles take it. */
const isLarge = (id: Own): boolean => id === 'etcd' || id === 'apiserver';

function panelOptions(id: Own, view: CardView, style: CardStyle): BoxOptions {
  const { target: _, ...panel } = cardOptions(id, view, style);
  return isLarge(id) ? panel : { ...panel, target: view.target };
}

const titleTarget = (id: Own, { target }: CardView, title: Box): Box =>
  isLarge(id) ? row({}, { ...title, id: `${id}-title`, target }) : title;

function card(id: Own, style: PlaneStyle, options: BoxOptions, ...content: readonly Child[]): Box {
  const [view, own] = [cardOf(id, style), { ...style, isLow: false }];
  return column(
    { ...panelOptions(id, view, own), ...options },
    titleTarget(id, view, cardTitle(view, style.scale, innerWidthOf(own))),
    view.note && centred({ grow: 1 }, wrappedNote(view.note, style.scale.subject, innerWidthOf(own))),
    ...content,
  );
}

const draftAt = (place: Place, { closeUp: { draft, pod, words }, scale, isRoomy }: PlaneStyle): Child =>
  draft?.to === 'sender' &&
  draft.place === place &&
  paperBox(
    CARGO.draft,
    pod,
    isRoomy && place === 'client' && pod.name.length < 7 ? enlarged(scale) : scale,
    place === 'client' ? words.cpu : '',
  );

export function closeUpClient(style: PlaneStyle): Box {
  const {
    closeUp: { command },
    scale,
    width,
    isStacked,
    fold,
  } = style;
  const [view, draft] = [cardOf('client', style), draftAt('client', style)];
  if (isStacked) {
    const title = cardTitle(view, scale, width / 2);
    return row(
      { ...cardOptions('client', view, { ...style, isLow: true }), gap: 12 },
      title,
      SPACER,
      draft ||
        clipped(
          command.replace(/^kubectl /, ''),
          scale.label,
          width - title.width - 2 * scale.padding - 26,
          'var(--t2)',
        ),
    );
  }
  const lines = command !== '' && fold < 2 && commandBox(command, scale.label, width - 2 * scale.padding, 2);
  return card('client', style, { gap: scale.gap, padding: scale.padding }, draft || lines);
}

function shelfBox({ apps }: Pose, size: number, width: number): Box {
  const shown = apps
    .toSorted((a, b) => Math.sign(b.failingCount) - Math.sign(a.failingCount))
    .slice(0, Math.max(0, Math.floor(width / (size + 5))));
  return row(
    { id: 'shelf', gap: 5 },
    ...shown.map(({ colour, failingCount }) => appSheet(colour, failingCount > 0, size)),
  );
}

/** The record is largest in the step that stores it. */
function storedRecord(
  {
    pose: {
      records: [record],
    },
    closeUp: { draft },
    scale,
    fold,
  }: PlaneStyle,
  width: number,
  cue: number,
): Box | undefined {
  const large = [
    { ...enlarged(scale), subject: scale.subject * 1.7, label: scale.label * 1.6 },
    enlarged(scale),
    LARGE,
  ];
  const sizes = [...(draft && fold < 2 ? large : []), scale, MEDIUM, SMALL, { ...SMALL, lettersMax: 14 }];
  return record && firstFitting(sizes, { width }, (size) => recordBox(record, 'fields', size, cue));
}

function etcdCardOf(style: PlaneStyle, cue: number): Box {
  const {
    pose,
    closeUp: { draft },
    scale: usual,
    width,
    fold,
    isRoomy,
    isStacked,
  } = style;
  const isOpen = draft?.to === 'etcd';
  const scale = isOpen && isRoomy ? enlarged(usual) : usual;
  const view = cardOf('etcd', style);
  const own = panelOptions('etcd', view, { scale, width, isLow: false });
  const inner = width - 2 * scale.padding;
  const paper = storedRecord(style, inner - scale.subject * 4, cue);
  const free = inner - (paper?.width ?? 0) - scale.gap;
  const header = titleTarget('etcd', view, cardHeader(view, scale, free));
  const label = row({}, pose.apps.length > 0 && word(pose.appsLabel, Math.max(SMALL.label, usual.label - 2)));
  if (!paper && (pose.passage || isStacked || fold > 0))
    return row(own, header, SPACER, isRoomy && label, shelfBox(pose, scale.subject * 0.8, free / 3));
  return row(
    { ...own, align: 'stretch', grow: isOpen ? 8 : 1, height: usual.subject * (6.3 - fold) },
    column(
      { grow: 1, gap: 2, padding: [3, 0] },
      header,
      SPACER,
      label.width <= free && label,
      shelfBox(pose, scale.subject * 1.3, free),
    ),
    paper && centred({}, paper),
  );
}

/** The request's record waits in front of the gates, and each turns green as it passes. */
function openApiserver(style: PlaneStyle, { gates }: Passage): Box {
  const {
    closeUp: { draft, pod, words },
    scale: usual,
    isRoomy,
    fold,
  } = style;
  const scale = isRoomy ? { ...enlarged(usual), padding: usual.padding } : usual;
  const hasPassed = draft?.to === 'exit';
  const paper = paperBox(
    CARGO.draft,
    pod,
    pod.name.length < 7 && fold === 0 ? { ...scale, label: usual.label + 2, gap: usual.gap } : usual,
    isRoomy ? words.cpu : '',
  );
  const stop = (at: Stop) =>
    centred(
      {
        id: stopId(at),
        width: Math.max(paper.width, laneInset(0, 1, style) * 2 - 2 * scale.padding),
        height: paper.height,
      },
      draft?.to === at && { ...paper, target: { ...copyTarget(pod), kind: 'group' } },
    );
  const [nameSize, gateSize] = isRoomy
    ? [usual.subject * (fold === 0 ? 1.15 : 0.9), usual.subject * 2.7]
    : [SMALL.label, usual.subject * (2 - fold * 0.3)];
  const stations = gates.map(({ id, name, result }, i) => {
    const verdict = word(
      elide(result, isRoomy ? 20 : 17),
      Math.max(SMALL.label, nameSize * 0.85),
      inkOf(TONES.good),
    );
    return centred(
      { grow: 1, gap: usual.gap, width: verdict.width },
      row({ ...(hasPassed && { cue: 0.46 + i * 0.1 }) }, gateBox(id, hasPassed ? 'good' : 'plain', gateSize)),
      bold(name, nameSize, hasPassed ? INK : 'var(--t2)'),
      row({ height: verdict.height, cue: 0.46 + i * 0.1 }, hasPassed && verdict),
    );
  });
  const level = (at: Stop) => isRoomy && row({ height: gateSize * 1.75 }, stop(at));
  return card(
    'apiserver',
    { ...style, scale },
    { grow: 8 },
    SPACER,
    !isRoomy && row({}, stop('entrance'), SPACER, stop('exit')),
    row({ align: 'start', gap: isRoomy ? 8 : 3 }, level('entrance'), ...stations, level('exit')),
    SPACER,
  );
}

function apiserverCardOf(style: PlaneStyle): Box {
  const {
    pose,
    closeUp: { draft },
    scale,
    width,
    fold,
    isStacked,
  } = style;
  if (pose.passage) return openApiserver(style, pose.passage);
  const lanes = laneInset(0, pose.trails.length, style);
  const room = Math.max(width - lanes, bold(pose.apiserver.name, scale.subject).width + 2 * scale.padding);
  const size = Math.min(
    room / 7,
    scale.subject * (fold > 0 || draft?.to === 'etcd' || isStacked ? 0.9 : 1.3),
  );
  return card(
    'apiserver',
    { ...style, width: room },
    { width: room + lanes, grow: 1, align: 'start' },
    row(
      { grow: 1, width: room - 2 * scale.padding, padding: [fold > 0 ? 0 : scale.gap, 0] },
      ...GATES.map((id) => centred({ grow: 1 }, gateBox(id, draft?.to === 'etcd' ? 'good' : 'plain', size))),
    ),
  );
}

function lowerCards(style: PlaneStyle): Box {
  const {
    pose,
    closeUp: { draft, isQueued, pod, words, notes },
    scale,
    width,
    fold,
    isStacked,
  } = style;
  const lane = pose.trails.findIndex(({ place }) => place === 'scheduler');
  const own = Math.max(
    width * (isStacked ? 0.46 : 0.42),
    lane < 0 ? 0 : laneInset(lane, pose.trails.length, style) + 20,
  );
  const rest = width - own - scale.padding;
  const isLow = fold > 0 || (draft !== undefined && (draft.to !== 'sender' || isStacked));
  const copy = paperBox(CARGO.copy, pod, scale);
  const queue = centred(
    { id: 'queue', grow: 1, height: copy.height + 8, paint: WELL_SURFACE },
    isQueued ? copy : word(words.queue, scale.label),
  );
  const sent = draftAt('controllers', style);
  return row(
    { id: 'lower', gap: scale.padding, align: 'stretch', grow: isLow ? 0 : 0.5 },
    card(
      'controllers',
      { ...style, width: rest },
      {},
      sent
        ? centred({ grow: 1 }, sent)
        : !isLow &&
            rest > 120 &&
            loopsBox([false, false, false, false, false], Math.min(38, (rest - 2 * scale.padding) / 5 - 4)),
    ),
    card('scheduler', { ...style, width: own }, {}, (isQueued || (!isLow && !notes.scheduler)) && queue),
  );
}

export function closeUpPlane(outer: PlaneStyle, cue: number): Box {
  const {
    pose: { trails },
    closeUp: { words },
    scale,
    fold,
    isRoomy,
  } = outer;
  const padding = isRoomy ? scale.padding : 4;
  const style = { ...outer, width: outer.width - 2 * padding };
  const gapOf = (hasLabel: boolean) =>
    hasLabel || (fold === 0 && isRoomy) ? scale.label + (fold === 2 ? 16 : 28) : 22 - fold * 7;
  const isBelow = ({ place }: Trail) => place === 'scheduler' || place === 'controllers';
  return column(
    { id: 'control-plane', grow: 1, padding, paint: { ...TRAY_SURFACE, radius: 18, stroke: 'var(--line)' } },
    etcdCardOf(style, cue),
    row(
      { height: gapOf(!trails.every(isBelow)), padding: [0, 4] },
      fold === 0 && word(words.plane, scale.label, 'var(--t2)'),
    ),
    apiserverCardOf(style),
    row({ height: gapOf(trails.some(isBelow)) }),
    lowerCards(style),
  );
}

/** Beside the scheduler's view or an open node. The record stays in sight. */
export function foldedPlane(style: PlaneStyle): Box {
  const {
    pose,
    closeUp: { decision, pod },
    scale,
    width,
    fold,
  } = style;
  const small = { ...style, scale: { ...MEDIUM, label: 16 } };
  const [record] = pose.records;
  const feedback = decision && feedbackBox(decision, scale.label, width);
  const paper =
    record &&
    !feedback &&
    firstFitting(
      [MEDIUM, SMALL, { ...SMALL, lettersMax: 11 }],
      { width: width - 2 * MEDIUM.padding },
      (size) => recordBox({ ...record, role: 'source', notes: [] }, 'fields', size, MOVED_AT),
    );
  const wire = row({ height: 14, grow: 1 });
  const lower = decision
    ? card(
        'scheduler',
        style,
        {
          paint: VIEW_SURFACE,
          padding: scale.padding,
          gap: scale.gap * 2,
          target: decidingTarget(pose.scheduler, decision),
        },
        wrapped(width - 2 * scale.padding, scale.gap * 2, [
          { ...paperBox(CARGO.copy, pod, scale), target: copyTarget(pod) },
          row({}, !decision.slider && resultBox(decision, scale.subject)),
        ]),
      )
    : row(
        { gap: 8 },
        ...(['controllers', 'scheduler'] as const).map((id) =>
          card(
            id,
            { ...style, scale: SMALL, width: id === 'scheduler' ? 80 : width - 88 },
            { justify: 'centre', height: 48 },
          ),
        ),
      );
  return column(
    { id: 'control-plane', width, grow: 1 },
    feedback,
    feedback && wire,
    card('etcd', small, {}, paper),
    wire,
    card(
      'apiserver',
      small,
      {},
      fold < 2 && row({ gap: 10, padding: 4 }, ...GATES.map((id) => gateBox(id, 'plain', 16))),
    ),
    wire,
    lower,
  );
}
