/** A topic is a picture for certain subjects, such as a packet's path. The layout gives it a box. */

import type { ComponentType } from 'react';
import type { Rect } from '../../../diagram/geometry.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import type { Topology } from './topology.ts';

export interface SceneContext {
  readonly trace: TraceWindow;
  readonly topology: Topology;
  /** The canvas is a phone's. */
  readonly isNarrow: boolean;
}

/** Its rectangles are in the topic's own coordinates. */
export interface TopicPlan {
  /** The cards that it is about. */
  readonly cards: readonly string[];
  readonly area: Rect;
  /** On a phone, the box follows the motion through this before it settles on `area`. */
  readonly passedArea?: Rect | undefined;
  /** The other cards are icons on the left or right, or the whole control plane. */
  readonly side: 'left' | 'right' | 'plane' | 'none';
  /** Where the layout puts the scene's own cards. */
  readonly slots?: Readonly<Record<string, Rect>>;
  /** The cards that the topic draws itself. They grow to these places first. */
  readonly opens?: Readonly<Record<string, Rect>>;
}

export interface TopicProps extends Omit<SceneContext, 'trace'> {
  readonly step: StoryStep;
  /** Set if the previous step has the same topic. */
  readonly previous: StoryStep | undefined;
  readonly progress: number;
}

export interface Topic {
  /** Undefined for a step that is not about the topic. */
  readonly planOf: (step: StoryStep, context: SceneContext) => TopicPlan | undefined;
  readonly View: ComponentType<TopicProps>;
}
