/** A topic is a part of the scene that opens for certain subjects, such as a packet's path. */
import type { Rect } from '../../../diagram/geometry.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import type { ClusterLayout } from '../layout.ts';
import type { Topology } from './topology.ts';

export interface SceneContext {
  readonly trace: TraceWindow;
  readonly layout: ClusterLayout;
  readonly topology: Topology;
}

export interface TopicShot {
  /** These are lit. The users and the Services are the card `USERS`. */
  readonly cards: readonly string[];
  /** These fade out. So does `USERS`, unless it is lit. */
  readonly covered?: readonly string[];
  /** What the camera shows. */
  readonly area: Rect;
  /** On a phone, the camera follows the motion through this before it settles on `area`. */
  readonly passedArea?: Rect | undefined;
  /** For a topic that opens inside one card, and so needs a closer camera. */
  readonly zoomMax?: number;
}

/** Undefined for a step that is not about the topic. Otherwise the topic draws the step's messages itself. */
export type ShotOf = (step: StoryStep, context: SceneContext) => TopicShot | undefined;
