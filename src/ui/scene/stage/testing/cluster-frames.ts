/** The frames of the whole cluster and what is wrong with them, without a browser. */

import type { Size } from '../../../diagram/geometry.ts';
import { frameProblems } from '../../../diagram/testing/frame-problems.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { Session } from '../../../session/session.ts';
import { subjectEnds } from '../../../widgets/subjects/subject-keys.ts';
import type { StepCards } from '../../cluster/model/story-frame.ts';
import { type Topology, topologyOf } from '../../cluster/model/topology.ts';
import type { Scene } from '../canvas/use-scene.ts';
import type { ClusterPose } from '../cluster-pose.ts';
import { clusterFrameOf, placesFor } from '../layout/cluster-layout.ts';
import { arrangementOf, type Canvas } from '../layout/cluster-places.ts';
import { clusterReader } from '../overview/cluster-reader.ts';
import { DEFAULT_VIEWING } from '../overview/moment.ts';

/** About what a lesson's evidence and inside view leave of a wide canvas. */
const WIDTH_SHARES = { evidence: 0.52, inside: 0.21 } as const;

export interface DrawnCluster extends Scene {
  readonly pose: ClusterPose;
  readonly canvas: Canvas;
}

export function drawCluster(
  pose: ClusterPose,
  topology: Topology,
  canvas: Canvas,
  focus?: StepCards,
): DrawnCluster {
  const placed = placesFor(pose, canvas);
  return { ...clusterFrameOf(pose, placed, topology), placed, pose, canvas, focus };
}

/** Returns a function that draws a step of the lesson that a session has played. */
export function lessonDrawer(
  { trace, state }: Session,
  t: Translate,
  area: Size,
): (focus: StepCards | undefined, us: number) => DrawnCluster {
  const topology = topologyOf(state.roster, state.links);
  const read = clusterReader(trace, topology, t);
  return (focus, us) => {
    const share = focus?.step.isInside
      ? WIDTH_SHARES.inside
      : focus?.step.hasEvidence
        ? WIDTH_SHARES.evidence
        : 1;
    const canvas = { ...area, width: area.width * (arrangementOf(area) === 'wide' ? share : 1) };
    return drawCluster(
      read(us, { ...DEFAULT_VIEWING, isLive: false, systemPods: 'always' }, focus),
      topology,
      canvas,
      focus,
    );
  };
}

/** A topic draws its own subjects, and a wire between replicas has several names, so only a browser finds those. */
export function clusterProblems({ frame, canvas, routes, focus }: DrawnCluster): readonly string[] {
  const isChecked =
    focus !== undefined &&
    !focus.topic &&
    !focus.step.hasEvidence &&
    !focus.step.isInside &&
    arrangementOf(canvas) !== 'stacked';
  const missing = subjectEnds(isChecked ? (focus.step.subjects ?? []) : []).filter(
    (key) => routes.find(key) === undefined,
  );
  return [...frameProblems(frame, canvas), ...missing.map((key) => `${key} is not drawn`)];
}
