import { expect, test } from 'vitest';
import { frameProblems, textsOf } from '../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { parseSubjects } from '../../lesson-state/parse-subjects.ts';
import { stillFrameOf } from '../../pictures/cluster/still-frame.ts';
import { playCase } from '../../scene/testing/cases.ts';
import { AREAS } from '../../scene/testing/story-problems.ts';

const HUGE =
  '{"spec":{"containers":[{"name":"a","image":"nginx:1.27","resources":{"requests":{"cpu":"64"}}}]}}';

const CROWDED = [
  'kubectl create deployment a-storefront-with-a-long-name --image=nginx:1.27 --replicas=45',
  'kubectl create poddisruptionbudget most --selector=app=a-storefront-with-a-long-name --max-unavailable=10%',
  'kubectl create poddisruptionbudget unused --selector=app=absent --min-available=2',
  'kubectl taint node node-2 example.com/dedicated-to-a-team=payments:NoSchedule',
];

function spreadPod(name: string, topologyKey: string, minDomains?: number): string {
  const labelSelector = { matchLabels: { run: name } };
  const constraint = {
    topologyKey,
    minDomains,
    maxSkew: 1,
    whenUnsatisfiable: 'DoNotSchedule',
    labelSelector,
  };
  const overrides = JSON.stringify({ spec: { topologySpreadConstraints: [constraint] } });
  return `kubectl run ${name} --image=nginx:1.27 --overrides='${overrides}'`;
}

const RUNS = {
  crowded: playCase({ lines: CROWDED }),
  oversized: playCase({
    lines: [
      'kubectl run small --image=nginx:1.27',
      `kubectl run huge --image=nginx:1.27 --overrides='${HUGE}'`,
      [
        spreadPod('by-node', 'kubernetes.io/hostname'),
        spreadPod('by-os', 'kubernetes.io/os'),
        spreadPod('too-few', 'kubernetes.io/os', 2),
      ].join('; '),
    ],
  }),
};

test.each([
  ['crowded', 'placement:nodes', 'too-big'],
  ['crowded', 'placement:nodes/node-2', 'taints'],
  ['crowded', 'placement:deployments.apps/default/a-storefront-with-a-long-name', '45'],
  ['crowded', 'placement:pods/default/absent', 'node-1'],
  ['crowded', 'budget:poddisruptionbudgets.policy/default/most', 'at least 40'],
  ['crowded', 'budget:poddisruptionbudgets.policy/default/unused', '0 ready'],
  ['oversized', 'placement:pods/default/huge', 'Insufficient cpu'],
  ['oversized', 'placement:pods/default/small', 'small'],
] as const)('in the %s cluster, %s fits and shows "%s"', (name, subject, text) => {
  const { trace, roster } = RUNS[name];
  const [wide, phone] = [AREAS.wide, AREAS.phone].map((area) => {
    const frame = stillFrameOf(
      { trace, roster, us: trace.frontierUs },
      parseSubjects([subject]),
      area,
      translatorFor('en'),
    );
    return { texts: textsOf(frame), problems: frameProblems(frame, area) };
  });
  expect([wide?.problems, phone?.problems]).toEqual([[], []]);
  expect(wide?.texts).toContain(text);
});

test.each([
  ['by-node', '0 on the emptiest node'],
  ['by-os', 'in the emptiest domain'],
  ['too-few', '0 (minDomains not met)'],
])('the spread limit of Pod %s starts from "%s"', (name, text) => {
  const { trace, roster } = RUNS.oversized;
  const subjects = parseSubjects([`placement:pods/default/${name}`]);
  const frame = stillFrameOf(
    { trace, roster, us: trace.frontierUs },
    subjects,
    AREAS.wide,
    translatorFor('en'),
  );
  expect(frameProblems(frame, AREAS.wide)).toEqual([]);
  expect(textsOf(frame).join(' ')).toContain(text);
});
