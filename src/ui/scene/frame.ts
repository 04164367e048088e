/** Everything that one frame of the scene is drawn from. */
import type { Decision, ResourceAmounts } from '../../protocol/view-state.ts';
import { ramp } from '../diagram/easing.ts';
import { bottomOf, lerp, lerpRect, type Rect, type Size } from '../diagram/geometry.ts';
import type { Translate } from '../kit/i18n.ts';
import type { AppColours } from '../widgets/objects/app-colour.ts';
import {
  NARROW_BELOW_IN_PX,
  NARROW_NODE,
  narrowViewOf,
  type NodePlace,
  nodePlacesOf,
  SCHEDULER_VIEW,
  TRACK_WIDTH,
  trackOf,
} from './layout.ts';
import { largestOf, type SceneNode, type ScenePod, scenePodOf } from './model/cluster.ts';
import { relevanceTo } from './model/constraints.ts';
import { type DecisionFrame, decisionFrameOf, WHAT_IF_SWITCH } from './model/decision-frame.ts';
import { blockSlots, isCpuTheSubject, type NodeSlots, tileSlots } from './model/node-slots.ts';
import { rawScoreOf } from './model/scores.ts';
import type { Motion } from './story/motion.ts';
import type { Timeline } from './timeline.ts';

export interface PlacedNode extends SceneNode, NodePlace {}

export interface Frame {
  readonly timeline: Timeline;
  readonly canvas: Size;
  /** The camera shows close-ups, and verdicts and scores are below their node. */
  readonly isNarrow: boolean;
  /** The scheduler's view when it is open. */
  readonly view: Rect;
  readonly t: Translate;
  readonly colours: AppColours;
  /** The Pod of the story, and its colour. */
  readonly subject: ScenePod;
  readonly colour: string;
  readonly isRelevant: (pod: ScenePod) => boolean;
  readonly nodes: readonly PlacedNode[];
  /** The node that the Pod goes to. It may be known before the playhead gets there. */
  readonly ownNode: PlacedNode | undefined;
  readonly largest: ResourceAmounts;
  /** Pods are blocks whose width is their CPU request, instead of tiles. */
  readonly showsCpu: boolean;
  /** The Pods fade out and in again while tiles become blocks. */
  readonly podOpacity: number;
  /** Whether any Pod requests CPU or memory. */
  readonly hasRequests: boolean;
  readonly deciding: DecisionFrame | undefined;
  readonly runtimeOf: (node: string) => string;
}

export interface FrameInput extends Pick<Frame, 'timeline' | 'canvas' | 't' | 'colours' | 'runtimeOf'> {
  readonly nodes: readonly SceneNode[];
  readonly alternative: Decision | null;
}

function ownNodeNameOf(motions: readonly Motion[]): string | undefined {
  const motion = motions.findLast(
    (one) => one.kind === 'store' || one.kind === 'bind' || one.kind === 'choose',
  );
  return motion?.kind === 'choose' ? motion.decision.chosen : motion?.record.node;
}

/** Undefined if the timeline is empty. */
export function frameOf({ nodes, alternative, ...input }: FrameInput): Frame | undefined {
  const { timeline, colours } = input;
  const submit = timeline.latest('submit');
  if (submit === undefined) return undefined;
  const subject = scenePodOf(submit.motion.pod);
  const places = nodePlacesOf(nodes.length);
  const hasBlocks = isCpuTheSubject(timeline.motions);
  const ownName = ownNodeNameOf(timeline.motions);
  const deciding = decisionFrameOf(timeline, alternative);
  const isNarrow = input.canvas.width < NARROW_BELOW_IN_PX;
  const grown = isNarrow ? (deciding?.openness ?? 0) : 0;
  const placed = nodes.map((node, i): PlacedNode => {
    const { box, wire } = places[i] as NodePlace;
    return { ...node, wire, box: grown > 0 ? lerpRect(box, { ...box, ...NARROW_NODE }, grown) : box };
  });
  return {
    ...input,
    isNarrow,
    view: isNarrow ? narrowViewOf(nodes.length) : SCHEDULER_VIEW,
    subject,
    colour: colours(subject.app),
    isRelevant: relevanceTo(subject),
    nodes: placed,
    ownNode: placed.find(({ name }) => name === ownName),
    largest: largestOf(nodes),
    // What if is about dragging the request, so there width always means CPU.
    showsCpu: hasBlocks || timeline.whatIf > WHAT_IF_SWITCH,
    podOpacity: hasBlocks ? 1 : ramp(Math.abs(timeline.whatIf - WHAT_IF_SWITCH), 0, 0.2),
    hasRequests: [subject, ...nodes.flatMap(({ pods }) => pods)].some(
      ({ requests }) => requests.milliCpu + requests.memoryInBytes > 0,
    ),
    deciding,
  };
}

/** A node's track. As a CPU track, it is shorter on a smaller node. */
export function trackIn({ showsCpu, largest }: Frame, node: PlacedNode): Rect {
  const share = showsCpu ? node.allocatable.milliCpu / largest.milliCpu : 1;
  return { ...trackOf(node.box), width: TRACK_WIDTH * share };
}

/** In the scheduler's view, tiles also take the row below, unless it shows resources, a cached image or the verdict. */
function tileAreaIn({ deciding, hasRequests, isNarrow }: Frame, { box }: PlacedNode): Rect {
  const track = trackOf(box);
  const hasImage = deciding?.decision.nodes.some((node) => rawScoreOf(node, 'ImageLocality') > 0);
  const grown = hasRequests || hasImage || isNarrow ? 0 : (deciding?.openness ?? 0);
  return { ...track, height: lerp(track.height, bottomOf(box) - 12 - track.y, grown) };
}

/** `without` leaves out Pods, such as the victims of a preemption. */
export function slotsIn(frame: Frame, node: PlacedNode, without: readonly string[] = []): NodeSlots {
  const { subject, showsCpu, largest, deciding, isRelevant } = frame;
  const pods = node.pods.filter(({ key }) => !without.includes(key));
  if (!showsCpu) return tileSlots(tileAreaIn(frame, node), pods, subject.key, isRelevant);
  const { milliCpu } = deciding?.decision.asks ?? subject.requests;
  return blockSlots(trackOf(node.box), TRACK_WIDTH / largest.milliCpu, pods, { key: subject.key, milliCpu });
}
