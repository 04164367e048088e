/** The frames of the whole cluster and what is wrong with them, without a browser. */

import { frameProblems } from '../../diagram/testing/frame-problems.ts';
import { shapeIdsOf } from '../../narration/direction.ts';
import { asLessonStep, playsInside } from '../../narration/story-step.ts';
import { subjectEnds } from '../../widgets/subjects/subject-keys.ts';
import { TRACKS } from '../../cluster-model/steps/subjects.ts';
import { arrangementOf } from '../../pictures/cluster/layout/cluster-places.ts';
import { type DrawnCluster, drawCluster } from '../../figure/drawn-cluster.ts';

export { type DrawnCluster, drawCluster };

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
