import { expect, test } from 'vitest';
import { explainPod } from '../../../scheduling/explain.ts';
import { pendingIn, remediesFor } from '../../../snapshot/pending.ts';
import { listText, sampleObjects } from '../../../snapshot/sample.ts';
import { open } from '../../../snapshot/testing/open.ts';
import { frameProblems, textsOf } from '../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { TraceWindow } from '../../trace/trace-window.ts';
import { fitPoseOf } from './fit-pose.ts';
import { groupFrameOf, GROUPS_FROM_WIDTH } from './group-frame.ts';

test.each([0.1, 1, 4])(
  'the groups of the sample at scale %d fit their width, with long node names',
  async (scale) => {
    const text = listText(sampleObjects(scale)).replace(
      /"((?:apps|batch|gpu)-\d+)"/g,
      '"$1.eu-west-1.compute.internal"',
    );
    const snapshot = await open([text]);
    const explanations = pendingIn(snapshot).flatMap(([pod]) => [
      explainPod(snapshot.cluster, pod),
      ...remediesFor(snapshot, pod).map(({ after }) => after),
    ]);
    for (const t of [translatorFor('en'), translatorFor('zh-CN')])
      for (const explanation of explanations)
        for (const width of [GROUPS_FROM_WIDTH, 696, 1000]) {
          const pose = fitPoseOf(explanation, {
            t,
            trace: new TraceWindow(),
            colour: 'red',
            isOverview: true,
          });
          const frame = groupFrameOf(pose, { width, height: 490 });
          expect(frameProblems(frame, { ...frame.size, width })).toEqual([]);
          expect(textsOf(frame)).toEqual(expect.arrayContaining(pose.rows.map(({ group }) => group?.title)));
        }
  },
);
