/** The contents of first-pose.json and first-motion.json, which first-pose.integration.test.ts computes with the engine. */
import type { Pose } from '../../ui/shapes/poses/step-pose.ts';

/** It includes its words, because the scene's translation files load later. */
export interface RecordedPose {
  readonly pose: Pose;
  readonly label: string;
  readonly guessTag: string;
}

/** The motion from the first pose to the second. */
export interface RecordedMotion {
  readonly opening: Pose | undefined;
  readonly pose: Pose;
  readonly seconds: number;
}

export function withGuess({ pose, guessTag }: RecordedPose, guess: string): Pose {
  if (pose.closeUp === undefined) return pose;
  const nodes = pose.closeUp.nodes.map((node) => (node.name === guess ? { ...node, guess: guessTag } : node));
  return { ...pose, closeUp: { ...pose.closeUp, nodes } };
}
