/** The frames of the whole cluster and what is wrong with them, without a browser. */

import { frameProblems } from '../../diagram/testing/frame-problems.ts';
import { shapeIdsOf } from '../../narration/direction.ts';
import { asLessonStep, playsInside } from '../../narration/story-step.ts';
import { subjectEnds } from '../../widgets/subjects/subject-keys.ts';
import type { StepCards } from '../../cluster-model/steps/story-frame.ts';
import { TRACKS } from '../../cluster-model/steps/subjects.ts';
import type { Topology } from '../../cluster-model/components/topology.ts';
import type { Scene } from '../use-scene.ts';
import type { ClusterPose } from '../../shapes/poses/cluster-pose.ts';
import type { Canvas } from '../../pictures/canvas-size.ts';
import { clusterFrameOf, placesFor } from '../../pictures/cluster/layout/cluster-layout.ts';
import { arrangementOf } from '../../pictures/cluster/layout/cluster-places.ts';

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

/** A form draws its own subjects, and a wire between replicas has several names, so only a browser finds those. */
export function clusterProblems({ frame, canvas, routes, focus, pose }: DrawnCluster): readonly string[] {
  const isChecked =
    focus !== undefined &&
    pose.form === undefined &&
    !asLessonStep(focus.step)?.hasEvidence &&
    !playsInside(focus.step) &&
    arrangementOf(canvas) !== 'stacked';
  const missing = subjectEnds(isChecked ? shapeIdsOf(focus.step) : []).filter(
    (key) => key !== TRACKS && routes.find(key) === undefined,
  );
  const unmarked = pose.premises.flatMap(({ about }) =>
    frame.labels.some(({ id }) => id === `premise:${about}`) ? [] : about,
  );
  return [...frameProblems(frame, canvas), ...[...missing, ...unmarked].map((key) => `${key} is not drawn`)];
}
