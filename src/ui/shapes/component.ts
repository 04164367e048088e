/** The card of the API client or of a control-plane component in a step. Callers supply its contents. */
import { type Box, type BoxOptions, type Child, column, row } from '../diagram/box.ts';
import type { Target } from '../diagram/frame.ts';
import { reasonBox } from './control-plane/reason.ts';
import type { CloseUp } from './poses/close-up-pose.ts';
import type { CardView, Emphasis } from './poses/cluster-pose.ts';
import type { Component, Cues, Note } from './poses/pose.ts';
import type { Pose } from './poses/step-pose.ts';
import { panelPaint, panelTitle } from './things/panel.ts';
import { centred, countdownBox, type Fit, INK, QUIET, type Scale, SMALL, word } from './basics.ts';
import { cardOptions, cardTitle, wrappedNote } from './card.ts';
import type { IconName } from './icons.ts';
import { limitsBox } from './control-plane/limits.ts';
import { slotsBox } from './control-plane/slots.ts';
import { spanOf } from './timing.ts';

type CardId = 'client' | 'etcd' | 'apiserver' | 'controllers' | 'scheduler';

/** The least room that a step gives to each place: the most that any step of its story needs. */
export interface StoryPlan {
  /** On either side of kube-apiserver. */
  readonly inlet: number;
  readonly outlet: number;
  readonly gapBelow: number;
  /** Of the controller manager and the scheduler. */
  readonly lowerHeight: number;
  /** If it is 0, the scheduler folds for a controller. */
  readonly schedulerWidth: number;
  readonly nodesWidth: number;
  /** By the ID of a node's card. */
  readonly nodeHeights: ReadonlyMap<string, number>;
  /** The first records leave room for their dependents. */
  readonly isTreeDeep: boolean;
}

export interface StepStyle extends Fit {
  readonly plan?: StoryPlan | undefined;
  readonly pose: Pose;
  readonly closeUp: CloseUp | undefined;
  readonly cues: Cues;
  /** If it is 0, the contents decide. */
  readonly width: number;
  /** The width that a Reason inside a card may fill. */
  readonly reasonWidth?: number;
  /** See `Canvas.panel`. */
  readonly panel?: { readonly etcdFooter: number } | undefined;
  /** The picture is a strip above the Evidence panel. */
  readonly isLow?: boolean;
  /** The height to keep free in kube-scheduler while it writes. */
  readonly scoresHeight?: number;
}

/** The Evidence panel has taken the width that a roomy step would have. */
export const isBesidePanel = ({ panel, isRoomy, isStacked, isLow, closeUp }: StepStyle): boolean =>
  panel !== undefined && !isRoomy && !isStacked && !isLow && !closeUp;

export interface CloseUpStyle extends StepStyle {
  readonly closeUp: CloseUp;
}

export const isCloseUp = (style: StepStyle): style is CloseUpStyle => style.closeUp !== undefined;

export const targetOf = ({ part, name, fault }: Component): Target => ({
  kind: 'part',
  id: part,
  label: fault === undefined ? name : `${name}, ${fault}`,
});

export function titleBox(symbol: IconName, title: string, isActive: boolean, scale: Scale): Box {
  const [size, colour] = isActive ? [scale.subject, INK] : [scale.label, QUIET];
  return panelTitle(symbol, title, size, { colour });
}

function insideBox(
  inside: NonNullable<Component['inside']>,
  { scale, pose, reasonWidth = 0 }: StepStyle,
): Box {
  switch (inside.kind) {
    case 'reason':
      // The write starts at the verdict.
      return reasonBox(
        inside,
        scale,
        reasonWidth,
        spanOf(Math.max(0, pose.trails.length - 1), pose.trails.length || 1)[0],
      );
    case 'slots':
      return slotsBox(inside, scale);
    case 'limits':
      return limitsBox(inside, scale);
    case 'countdown':
      return countdownBox(inside, scale, true);
  }
}

/** In a close-up, the subject is the component that has the Pod. */
function hasPod(id: CardId, { trails }: Pose, { draft, isQueued }: CloseUp): boolean {
  if (draft)
    return id === { sender: draft.place, entrance: 'apiserver', exit: 'apiserver', etcd: 'etcd' }[draft.to];
  if (trails.length > 2) return id === 'apiserver';
  return id === 'etcd' ? trails.some(({ kind }) => kind === 'write') : id === 'scheduler' && isQueued;
}

function emphasisOf(id: CardId, pose: Pose, hasNote: boolean): Emphasis {
  const { trails, passage, closeUp } = pose;
  const hasTrail = trails.some(({ place }) => [place, 'apiserver', 'etcd'].includes(id));
  if (closeUp === undefined)
    return hasTrail || pose[id].inside || id === 'apiserver' || (id === 'client' && passage)
      ? 'subject'
      : 'muted';
  if (hasPod(id, pose, closeUp)) return 'subject';
  return hasTrail || hasNote || closeUp.draft?.to === 'sender' ? 'normal' : 'muted';
}

export function cardOf(id: CardId, pose: Pose): CardView {
  const { name, title, fault } = pose[id];
  const notes: Partial<Record<CardId, Note>> = pose.closeUp?.notes ?? {};
  const note = notes[id] ?? (fault === undefined ? undefined : { text: fault, tone: 'bad', icon: 'fault' });
  return {
    target: targetOf(pose[id]),
    // A close-up's card is too narrow for the names of both a controller and its manager.
    name: pose.closeUp ? name : (title ?? name),
    icon: id,
    note,
    replicas: [],
    instances: [],
    emphasis: emphasisOf(id, pose, note !== undefined),
  };
}

/** The pointer often rests on a large panel, so only its title takes it. */
const isLarge = (id: CardId, { closeUp }: StepStyle): boolean =>
  id === 'etcd' || (id === 'apiserver' && closeUp !== undefined);

export function panelOptions(id: CardId, view: CardView, style: StepStyle): BoxOptions {
  const { target: _, ...panel } = cardOptions(id, view, { ...style, isLow: false });
  const emphasis = view.emphasis === 'muted' ? 'muted' : undefined;
  return {
    ...panel,
    ...(!isLarge(id, style) && { target: view.target }),
    // Outside a close-up, several cards are subjects, so none gets the strong outline.
    ...(!style.closeUp && { paint: panelPaint({ emphasis, isBroken: view.note?.tone === 'bad' }) }),
  };
}

export const titleTarget = (id: CardId, { target }: CardView, title: Box): Box => ({
  ...title,
  id: `${id}-title`,
  target,
});

export function card(id: CardId, style: StepStyle, options: BoxOptions, ...content: readonly Child[]): Box {
  const { pose, scale, cues, width } = style;
  const [view, { name, inside }] = [cardOf(id, pose), pose[id]];
  const inner = width === 0 ? Number.POSITIVE_INFINITY : width - 2 * scale.padding;
  const title = cardTitle(view, scale, inner);
  return column(
    { ...panelOptions(id, view, style), ...options },
    row(
      { gap: 12 },
      isLarge(id, style) ? titleTarget(id, view, title) : title,
      view.name !== name && scale !== SMALL && word(name, scale.label - 1),
    ),
    view.note && centred({ grow: 1 }, wrappedNote(view.note, scale.subject, inner)),
    inside &&
      column(
        {
          id: `${id} ${inside.kind}`,
          grow: 1,
          justify: 'centre',
          ...(['slots', 'limits'].includes(inside.kind) && { cue: cues.inside }),
        },
        insideBox(inside, style),
      ),
    ...content,
  );
}
