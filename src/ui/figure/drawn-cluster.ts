/** Lays out the whole cluster without a page. */
import type { Topology } from '../cluster-model/components/topology.ts';
import type { StepCards } from '../cluster-model/steps/story-frame.ts';
import type { Canvas } from '../pictures/canvas-size.ts';
import { clusterFrameOf, placesFor } from '../pictures/cluster/layout/cluster-layout.ts';
import type { Scene } from '../scene/use-scene.ts';
import type { ClusterPose } from '../shapes/poses/cluster-pose.ts';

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
