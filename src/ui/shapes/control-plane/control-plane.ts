/** The client and the control plane of a step. */
import { type Box, type Child, column, firstFitting, row, SPACER, wrapped } from '../../diagram/box.ts';
import { clamp } from '../../diagram/geometry.ts';
import { elide, MONO_ADVANCE_IN_EM } from '../../diagram/measure-text.ts';
import { MOVED_AT } from '../../diagram/tween.ts';
import type { Place, Trail } from '../poses/pose.ts';
import { apiserverBox, gateBox, GATES, laneInset } from './apiserver.ts';
import {
  bold,
  centred,
  clipped,
  failureMark,
  faultBox,
  icon,
  INK,
  MEDIUM,
  QUIET,
  SMALL,
  word,
} from '../basics.ts';
import { cardTitle, TRAY_SURFACE } from '../card.ts';
import { CARGO, copyTarget, paperBox } from '../cargo.ts';
import {
  card,
  cardOf,
  type CloseUpStyle,
  isBesidePanel,
  isCloseUp,
  panelOptions,
  type StepStyle,
  type StoryPlan,
} from '../component.ts';
import { slotWidthOf, TERMINAL_SLOT, terminalBox } from './client-terminal.ts';
import { commandBox, loopsBox } from './control-plane-cards.ts';
import { etcdBoxes, withFooter } from './etcd.ts';
import { enlarged, recordBox } from '../records/record.ts';
import { decidingTarget, feedbackBox, resultBox, VIEW_SURFACE } from '../scheduling/scheduler-view.ts';
import { WELL_SURFACE } from '../nodes/track.ts';
import { trailLabel } from '../trail-label.ts';

export const SCORES_SLOT = 'scores-slot';

/** A card that is only as large as its contents, which leaves the room to the records. */
function compactCard(id: Exclude<Place, 'nodes'>, style: StepStyle, isIcon = false): Box {
  const { pose, scale } = style;
  const [view, { name, inside, fault }] = [cardOf(id, pose), pose[id]];
  const own = { ...panelOptions(id, view, style), padding: [scale.gap + 2, scale.padding] } as const;
  if (isIcon) return centred(own, icon(id, scale.label, QUIET), fault !== undefined && failureMark(14));
  if (id === 'controllers' || inside) return card(id, style, { ...own, grow: 1, justify: 'centre' });
  const isWriting = pose.trails.some(({ place, kind }) => place === id && kind === 'write');
  if (id === 'scheduler' && isWriting && style.scoresHeight)
    return card(id, style, own, row({ id: SCORES_SLOT, grow: 1, height: style.scoresHeight }));
  const isActive = view.emphasis === 'subject';
  const colour = isActive ? INK : QUIET;
  return (style.isLow ? row : centred)(
    style.isLow ? { ...own, gap: 5 } : own,
    icon(id, scale.subject, colour),
    bold(elide(name, 26), isActive && name.length < 16 ? scale.subject : scale.label, colour),
    faultBox(fault, scale.label),
  );
}

const draftAt = (place: Place, { closeUp: { draft, pod, words }, scale, isRoomy }: CloseUpStyle): Child =>
  draft?.to === 'sender' &&
  draft.place === place &&
  paperBox(
    CARGO.draft,
    pod,
    isRoomy && place === 'client' && pod.name.length < 7 ? enlarged(scale) : scale,
    place === 'client' ? words.cpu : '',
  );

export const longestWordOf = (command: string): number =>
  Math.max(1, ...command.split(/[\s=/]/).map(({ length }) => length));

export function clientBox(style: StepStyle): Box {
  if (!isCloseUp(style)) {
    const box = compactCard('client', { ...style, width: 0 });
    return { ...box, width: Math.max(box.width, isBesidePanel(style) ? 0 : 98), height: 80 };
  }
  const { pose, closeUp, scale, width, isStacked, fold } = style;
  const { command } = closeUp;
  const [view, draft] = [cardOf('client', pose), draftAt('client', style)];
  if (isStacked) {
    const title = cardTitle(view, scale, width / 2);
    return row(
      { ...panelOptions('client', view, style), gap: 12 },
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
  const room = width - 2 * scale.padding;
  // A long file name is set smaller before it is broken.
  const size = clamp(room / longestWordOf(command) / MONO_ADVANCE_IN_EM - 0.01, SMALL.label, scale.label);
  const lines = command !== '' && fold < 2 && commandBox(command, size, room, 2);
  return card('client', style, { gap: scale.gap, padding: scale.padding }, draft || lines);
}

/** The room beside kube-apiserver for the labels of trails. */
function insetFor(place: Place, style: StepStyle): number {
  const { pose, scale, isRoomy, plan } = style;
  const { trails, passage, client } = pose;
  const verbs = trails.filter((trail) => trail.place === place).map(({ verb }) => verb);
  if (passage && place === 'client' && scale !== SMALL) verbs.push(passage.request);
  const tight = isBesidePanel(style) ? 36 : 14;
  return Math.max(
    (place === 'client' ? plan?.inlet : plan?.outlet) ?? 0,
    isRoomy && !passage && (place === 'client' || !client.terminal) ? 124 : 14,
    ...verbs.map(
      (verb) => trailLabel(0, verb, INK, scale, undefined).width + (passage ? 24 : isRoomy ? 4 : tight),
    ),
  );
}

/** Without a column of its own, the client appears beside kube-apiserver while it sends. */
const smallClient = (style: StepStyle, isIcon: boolean): Box =>
  centred(
    { ...panelOptions('client', cardOf('client', style.pose), style), padding: isIcon ? 2 : 4 },
    isIcon ? icon('client', 14, INK) : bold(elide(style.pose.client.name, 8), SMALL.label),
  );

/** kube-apiserver between the labels of its trails. In a full row, their margins pay for the client's icon. */
function middleRow(style: StepStyle): Box {
  const { pose, isRoomy, isStacked, isLow } = style;
  const has = (wanted: Place) => pose.trails.some(({ place }) => place === wanted);
  const hasClient = !isRoomy && !isBesidePanel(style) && has('client');
  const isFull = hasClient && isStacked && (pose.passage !== undefined || has('nodes'));
  const inset = (place: Place) => row({ width: insetFor(place, style) - (isFull ? 9 : 0) });
  return row(
    { grow: pose.passage ? 1 : 0, align: 'stretch' },
    hasClient && smallClient(style, isFull),
    (hasClient || !isLow) && inset('client'),
    apiserverBox(style),
    inset('nodes'),
  );
}

/** Either component below kube-apiserver folds for the other. */
function compactRows(style: StepStyle): readonly [middle: Box, lower: Box] {
  const { pose, scale, isRoomy, plan } = style;
  const isActive = (id: 'controllers' | 'scheduler') => cardOf(id, pose).emphasis === 'subject';
  const isIcon = (own: 'controllers' | 'scheduler', other: typeof own): boolean =>
    isRoomy
      ? !isActive(own) &&
        !plan?.schedulerWidth &&
        ['limits', 'reason'].includes(pose[other].inside?.kind ?? '')
      : pose[other].inside !== undefined || (!isActive(own) && isActive(other));
  const [hidesControllers, hidesScheduler] = [
    isIcon('controllers', 'scheduler'),
    isIcon('scheduler', 'controllers'),
  ];
  const [scheduler, inset] = [compactCard('scheduler', style, hidesScheduler), insetFor('nodes', style)];
  // It reaches under kube-apiserver, so that its trails are straight.
  const reach = !hidesScheduler && (isRoomy || isActive('scheduler')) ? inset + 52 : 0;
  return [
    middleRow(style),
    row(
      {
        id: 'lower',
        grow: pose.passage || plan ? 0 : 1,
        height: plan?.lowerHeight ?? 0,
        gap: scale.gap + 2,
        align: 'stretch',
      },
      compactCard('controllers', style, hidesControllers),
      {
        ...scheduler,
        width: Math.max(scheduler.width, reach, plan?.schedulerWidth ?? 0),
        grow: Number(hidesControllers),
      },
    ),
  ];
}

/** The controllers' loops and the scheduler's queue. */
function queueRow(style: CloseUpStyle): Box {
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

/** The heights above and below kube-apiserver, which hold the labels of trails. */
function gapsOf({
  pose: { trails },
  closeUp,
  scale,
  fold,
  isRoomy,
  isLow,
  plan,
  panel,
}: StepStyle): readonly [number, number] {
  const isBelow = ({ place }: Trail) => place === 'scheduler' || place === 'controllers';
  // A clicked label has a ring.
  const below = trails.some(isBelow) ? scale.subject * 1.4 + (panel ? 26 : 22) : scale.label;
  if (isLow) return [10, trails.some(isBelow) ? 40 : 12];
  if (!closeUp) return [scale.label + 2, Math.max(below, plan?.gapBelow ?? 0)];
  const gapOf = (hasLabel: boolean) =>
    hasLabel || (fold === 0 && isRoomy) ? scale.label + (fold === 2 ? 16 : 28) : 22 - fold * 7;
  return [gapOf(!trails.every(isBelow)), gapOf(trails.some(isBelow))];
}

/** The width that a Reason may fill, in a control plane of `width`. */
const reasonWidthOf = ({ width, scale, plan }: StepStyle): number =>
  width -
  2 * scale.padding -
  scale.gap -
  12 -
  Math.max(2 * scale.padding + scale.label, plan?.schedulerWidth ?? 0);

/** What a step needs below etcd. */
export function rowNeedsOf(
  outer: StepStyle,
): Pick<StoryPlan, 'inlet' | 'outlet' | 'gapBelow' | 'lowerHeight' | 'schedulerWidth'> {
  const style = { ...outer, reasonWidth: reasonWidthOf(outer), width: 0 };
  const [, lower] = compactRows(style);
  return {
    inlet: insetFor('client', style),
    outlet: insetFor('nodes', style),
    gapBelow: gapsOf(style)[1],
    lowerHeight: lower.height,
    schedulerWidth: style.isRoomy ? (lower.children[1]?.width ?? 0) : 0,
  };
}

/** The control plane for each folding of etcd. The other cards are built only once. */
export function* controlPlanes(outer: StepStyle): Generator<Box> {
  const { closeUp, scale, fold, isRoomy, plan } = outer;
  const padding = closeUp ? (isRoomy ? scale.padding : 4) : 0;
  // The cards of a close-up fill its width. Otherwise the records decide how wide they are.
  const style = {
    ...outer,
    reasonWidth: reasonWidthOf(outer),
    width: closeUp ? outer.width - 2 * padding : 0,
  };
  const paint = { ...TRAY_SURFACE, ...(closeUp ? { radius: 18, stroke: 'var(--line)' } : { radius: 13 }) };
  const [above, below] = gapsOf(style);
  const [middle, lower] = isCloseUp(style) ? [apiserverBox(style), queueRow(style)] : compactRows(style);
  const name = closeUp && fold === 0 && word(closeUp.words.plane, scale.label, 'var(--t2)');
  const tray = { id: 'control-plane', grow: 1, padding, paint };
  const rows = [middle, row({ height: below }), lower];
  const width = slotWidthOf(outer);
  const beside =
    width > 0 &&
    row(
      { grow: plan ? 0 : 0.5, gap: 14, align: 'stretch' },
      row({ id: TERMINAL_SLOT, width, height: terminalBox(outer, width).height }),
      column(tray, ...rows),
    );
  for (const own of etcdBoxes({ ...style, reasonWidth: reasonWidthOf({ ...outer, plan: undefined }) })) {
    const etcd = withFooter(plan ? { ...own, grow: 1 } : own, outer.panel?.etcdFooter ?? 0);
    yield beside
      ? column({ grow: 1, gap: above + (plan ? 0 : 6) }, etcd, beside)
      : column(tray, etcd, row({ height: above, padding: [0, 4] }, name), ...rows);
  }
}

/** Beside the scheduler's view or an open node. The record stays in sight. */
export function foldedPlane(style: CloseUpStyle): Box {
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
      [MEDIUM, SMALL, { ...SMALL, lettersMax: 20 }, { ...SMALL, lettersMax: 11 }],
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
