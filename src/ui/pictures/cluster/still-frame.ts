/** The frame that a lesson step with this direction would hold at the end of a run. */
import type { RosterEntry } from '../../../protocol/update.ts';
import type { Frame } from '../../diagram/frame.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Direction } from '../../narration/direction.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import type { ClusterPose } from '../../shapes/poses/cluster-pose.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { storyReader } from '../../cluster-model/steps/story-frame.ts';
import { topologyOf } from '../../cluster-model/components/topology.ts';
import type { Canvas } from '../canvas-size.ts';
import { clusterFrameOf, placesFor } from './layout/cluster-layout.ts';
import { clusterReader } from './pose/cluster-reader.ts';
import { DEFAULT_VIEWING } from './pose/moment.ts';

export interface Run {
  readonly trace: TraceWindow;
  readonly roster: readonly RosterEntry[];
  readonly us: number;
  /** A form marks what has changed since. */
  readonly sinceUs?: number;
}

export function stillPoseOf(
  { trace, roster, us, sinceUs = us }: Run,
  direction: Direction,
  t: Translate,
): ClusterPose {
  const topology = topologyOf(roster, []);
  const none = { code: '', sources: {} };
  const step: StoryStep = {
    kind: 'lesson',
    atUs: sinceUs,
    standUs: us,
    what: none,
    why: none,
    event: 0,
    lights: [],
    chapter: 'end',
    subject: '',
    ...direction,
    position: { step: 1, of: 1 },
    isInside: false,
    hasEvidence: false,
    asksForCard: false,
    hops: [],
    motionInSeconds: 0,
  };
  const focus = storyReader({ trace, topology })([step], us)?.current;
  return clusterReader(trace, topology, t)(
    us,
    { ...DEFAULT_VIEWING, isLive: false, systemPods: 'always' },
    focus,
  );
}

export function stillFrameOf(run: Run, direction: Direction, canvas: Canvas, t: Translate): Frame {
  const pose = stillPoseOf(run, direction, t);
  return clusterFrameOf(pose, placesFor(pose, canvas), topologyOf(run.roster, [])).frame;
}
