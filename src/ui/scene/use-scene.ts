/** Lays out what the playhead shows: a step of a replay, or else the whole cluster. */
import { type RefObject, useCallback, useMemo } from 'react';
import type { ActionOutcome } from '../../protocol/preview.ts';
import { offsetBy, type PlacedCards } from '../diagram/card-offsets.ts';
import { boundsOf, inflate, type Rect, scaled } from '../diagram/geometry.ts';
import { useText } from '../kit/i18n.ts';
import { DETAIL_BELOW_SPEED } from '../playback/detail-loader.ts';
import { isOpenOnCanvas } from '../session/canvas.ts';
import { useAtPlayhead, useSession, useSessionState, useStoryStep } from '../session/hooks.ts';
import { futureColoursOf } from '../widgets/objects/app-colour.ts';
import { useCardMoves } from '../canvas/input/use-card-moves.ts';
import type { Story } from '../canvas/input/use-story.ts';
import { FlightPlan } from '../cluster-model/messages/flights.ts';
import type { StepCards } from '../cluster-model/steps/story-frame.ts';
import { isNodeCard, type Topology } from '../cluster-model/components/topology.ts';
import { withMenu } from '../hands-on/menus/menu-frame.ts';
import { withOutcome } from '../hands-on/preview/outcome.ts';
import { type Canvas, MARGIN } from '../pictures/canvas-size.ts';
import { type ClusterFrame, clusterFrameOf, placesFor } from '../pictures/cluster/layout/cluster-layout.ts';
import type { Placed } from '../pictures/cluster/layout/cluster-places.ts';
import type { Layout } from '../pictures/clip.ts';
import { layout, replayFrameOf } from '../pictures/replay/layout.ts';
import { cardRectsOf } from '../pictures/cluster/layout/routes.ts';
import { lazy } from '../../base/lazy.ts';
import { clusterReader } from '../pictures/cluster/pose/cluster-reader.ts';
import type { Viewing } from '../pictures/cluster/pose/moment.ts';
import { stagedStep } from '../story/lesson-close-ups.ts';
import { isStageStep, type StageStep } from '../story/stage-step.ts';
import { useClusterPose } from '../canvas/use-cluster-pose.ts';
import type { Room } from '../canvas/use-room.ts';
import { useStable } from '../canvas/use-stable.ts';

/** At a higher speed, a flight would be over in a few frames. */
const MOTION_SPEED_MAX = 2;
const NO_CARDS: PlacedCards = { cards: new Map(), nodesFrame: null };

export interface Scene extends ClusterFrame {
  readonly placed: Placed;
  readonly focus: StepCards | undefined;
}

/** In the picture's units at rest. The stacked arrangement has no room to spare. */
function movableCardsOf(placed: Placed | undefined, zoom: number): PlacedCards {
  if (placed === undefined || placed.arrangement === 'stacked' || 'wires' in placed) return NO_CARDS;
  const cards = new Map([...cardRectsOf(placed.items)].map(([id, box]) => [id, scaled(box, 1 / zoom)]));
  const nodes = [...cards].filter(([id]) => isNodeCard(id)).map(([, box]) => box);
  return { cards, nodesFrame: nodes.length > 4 ? boundsOf(nodes) : null };
}

interface SceneSettings {
  readonly root: RefObject<HTMLElement | null>;
  readonly topology: Topology;
  readonly story: Story;
  readonly room: Room;
  readonly viewing: Viewing;
  readonly detailZoom: number;
  /** Of the gesture that the user points at. */
  readonly outcome: ActionOutcome | null;
  readonly isStill: boolean;
  readonly isFixed: boolean;
}

export interface Shown {
  /** Exactly one of the two is set. */
  readonly step: StageStep | undefined;
  readonly scene: Scene | undefined;
  readonly previous: StepCards | undefined;
  /** Set if the previous step was a motion too. */
  readonly stepBefore: StageStep | undefined;
  /** The whole cluster as the previous step left it. It is laid out when it is first needed. */
  readonly sceneBefore: () => Scene;
  readonly canvas: Canvas;
  /** Set while objects travel in Live. */
  readonly flights: FlightPlan | undefined;
  readonly cards: PlacedCards;
  readonly hasMoves: boolean;
  /** What must be visible. */
  readonly extent: Rect;
  /** The same picture on another canvas. */
  readonly layOut: Layout;
}

const ownPictureOf = (step: StageStep, isShown: boolean): StageStep | undefined =>
  isShown ? step : undefined;

export function useScene({
  root,
  topology,
  story,
  room,
  viewing,
  outcome,
  detailZoom,
  isStill,
  isFixed,
}: SceneSettings): Shown {
  const t = useText();
  const session = useSession();
  const { trace, playhead } = session;
  // Beside an inside view, the whole cluster points at the open component.
  const isAlone = useSessionState((state) => !isOpenOnCanvas(state, 'inside'));
  const isReplay = useSessionState(({ replay }) => replay !== null || isStill) && isAlone;
  const told = useStoryStep();

  const [focus, previous] = [useAtPlayhead(() => story()?.current), useAtPlayhead(() => story()?.previous)];
  const [staged, stepBefore] = useMemo(
    () => [stagedStep(trace, t, focus, previous?.step), stagedStep(trace, t, previous)],
    [trace, t, focus, previous],
  );
  const lessonStep = isAlone ? staged : undefined;
  const step = isStageStep(told) ? ownPictureOf(told, isReplay) : lessonStep;
  const isMoving = useSessionState(
    ({ isLive, speed, reducedMotion }) =>
      isLive && speed >= DETAIL_BELOW_SPEED && speed <= MOTION_SPEED_MAX && !reducedMotion,
  );
  const plan = useMemo(
    () => new FlightPlan(trace, topology.cardOf, () => session.state.player.returnedAtUs),
    [session, trace, topology],
  );
  const flights = isMoving ? plan : undefined;
  const reader = useMemo(() => clusterReader(trace, topology, t), [trace, topology, t]);
  // A paused picture shows the true state, whatever is still in flight.
  const read = useCallback(
    (us: number) => reader(us, viewing, focus, playhead.playing ? flights?.at(us) : []),
    [reader, viewing, focus, playhead, flights],
  );
  const actual = useClusterPose(step ? undefined : read, isStill);
  const pose = useMemo(
    () => (actual && outcome ? withOutcome(actual, outcome, t, futureColoursOf(trace)) : actual),
    [actual, outcome, t, trace],
  );
  const zoom = pose === undefined || pose.form ? 1 : detailZoom;
  const canvas = useStable({ ...room.canvasOf(told), zoom });
  const placed = useMemo(() => pose && placesFor(pose, canvas), [pose, canvas]);
  const cards = useMemo(() => movableCardsOf(placed, zoom), [placed, zoom]);
  const { offsets, settled } = useCardMoves(cards, root, !isStill && !isFixed, zoom);
  const scene = useMemo(
    () =>
      pose &&
      placed && {
        ...withMenu(clusterFrameOf(pose, placed, topology, offsets), pose, viewing.menu),
        placed,
        focus,
      },
    [pose, placed, topology, offsets, focus, viewing.menu],
  );
  const moves = useStable([...offsets]);
  const startUs = told?.atUs ?? 0;
  const sceneBefore = useMemo(
    () =>
      lazy((): Scene => {
        const old = reader(startUs, viewing, previous);
        const places = placesFor(old, { ...room.canvasOf(previous?.step), zoom });
        return {
          ...clusterFrameOf(old, places, topology, new Map(moves)),
          placed: places,
          focus: previous,
        };
      }),
    [reader, startUs, viewing, previous, room, zoom, topology, moves],
  );
  const { size } = step ? replayFrameOf(step.pose(), canvas) : (placed as Placed);
  const moved = [...settled].map(([id, offset]) =>
    inflate(offsetBy(cards.cards.get(id) as Rect, offset), MARGIN),
  );
  const extent = useStable(boundsOf([scaled({ x: 0, y: 0, ...size }, 1 / zoom), ...moved]));
  const layOut = (area: Canvas) =>
    pose
      ? { wires: [], labels: [], ...placesFor(pose, { ...area, zoom: 1 }) }
      : layout((step as StageStep).pose(), area);
  return {
    layOut,
    step,
    stepBefore,
    scene,
    previous,
    sceneBefore,
    canvas,
    flights,
    cards,
    extent,
    hasMoves: settled.size > 0,
  };
}
