import { beforeAll, describe, expect, test } from 'vitest';
import { setUpLab, verifyLab } from '../../../scripts/check/labs/verify-lab.ts';
import { describeObservation } from '../../labs/observations/describe.ts';
import { labOf } from '../../labs/testing/lab-of.ts';
import { checkLab } from './grader.ts';
import type { HiddenBranch } from './hidden-branch.ts';

const CLUSTER = `
world: nodes-1
setup:
  - secret=hidden; kubectl apply -f app.yaml
  - kubectl expose deployment web --port=80
starts-after: 15s`;
const APP = `--- app.yaml
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers: [{ name: web, image: nginx:1.27, resources: { limits: { cpu: 500m } } }]`;
const WEB = 'object: deployments.apps/default/web';

const labWith = (check: string, rest = 'solutions: [ls]') =>
  labOf(`${CLUSTER}\nchecks:\n  it: ${check}\n${rest}\n${APP}`);

let start: HiddenBranch;
beforeAll(() => {
  start = setUpLab(labWith(`{ expect: { ${WEB} } }`));
});

function after(...lines: readonly string[]): HiddenBranch {
  const branch = start.fork();
  for (const line of lines) branch.run({ kind: 'kubectl', session: 't1', line }, 60e6);
  return branch;
}

function observe(check: string, { world, timeline, nowUs } = start, isFinal = false): readonly string[] {
  const { checks, startUs } = labWith(check);
  return checkLab(world, timeline, { checks, startUs, atUs: nowUs, isFinal }).map(
    (result) =>
      `${result.passed ? 'pass' : 'fail'}: ${describeObservation(result, 'en').replaceAll('`', '')}`,
  );
}

test.each([
  [`{ ${WEB}, ready: true }`, 'pass: 2 of 2 replicas ready'],
  [`{ ${WEB}, has: { spec.replicas: '> 2' } }`, 'fail: deployments/web: spec.replicas is 2'],
  [`{ ${WEB}, has: { spec.replicas: [1, '<= 2'] } }`, 'pass: deployments/web: spec.replicas is 2'],
  [`{ ${WEB}, lacks: { spec.paused: '*' } }`, 'pass: deployments/web: spec.paused is not set'],
  [
    "{ object: pods/default/*, where: { 'spec.containers[*].resources.limits.cpu': 0.5 }, count: 2 }",
    'pass: Found 2 matching pods',
  ],
  ['{ object: pods/default/*, labels: { app: db } }', 'fail: Found 0 matching pods'],
  ['{ object: services/default/web, endpoints: 3 }', 'fail: 2 ready endpoints'],
  ['{ any: [{ object: nodes/gone }, { object: nodes/node-1, ready: true }] }', 'pass: nodes/node-1 is ready'],
  ['[{ object: nodes/gone }, { object: nodes/node-1 }]', 'fail: nodes/gone does not exist'],
  ['{ run: echo a b, prints: a*b, omits: c }', 'pass: a b'],
  ['{ run: "echo bad; echo end", omits: bad }', 'fail: bad'],
  ['{ run: "false" }', 'fail: No output, exit code 1'],
  ["{ run: sleep 99, exit: '*' }", 'fail: No result after 30 s'],
  ["{ responses: '200' }", 'fail: No request has finished yet'],
])('%s → %s', (condition, expected) => {
  expect(observe(`{ expect: ${condition} }`)).toEqual([expected]);
});

test('conditions can compare with the start, and with all the time since', () => {
  const scale = (n: number) => `kubectl scale deployment web --replicas=${n}; sleep 10`;
  const branch = after(scale(0), scale(2), 'kubectl set env deployment/web A=1');
  const endpoints = (when: string, n: string) =>
    observe(`{ expect: { object: services/default/web, endpoints: '${n}', when: ${when} } }`, branch);
  expect(endpoints('always', '>= 1')).toEqual(['fail: Earlier in the lab: 0 ready endpoints']);
  expect(endpoints('once', '0')).toEqual(['pass: Earlier in the lab: 0 ready endpoints']);
  expect(observe(`{ expect: { ${WEB}, unchanged: [spec.replicas, spec.template] } }`, branch)).toEqual([
    'fail: deployments/web: spec.template has changed',
  ]);
});

test('"while" limits a condition to the times at which another one holds', () => {
  const [cordon, empty] = ['kubectl cordon node-1', 'kubectl scale deployment web --replicas=0; sleep 10'];
  const check = `{ expect: { object: pods/default/*, count: 0, when: once, while: { object: nodes/node-1, has: { spec.unschedulable: true } } } }`;
  expect(observe(check, after(cordon, empty, 'kubectl uncordon node-1'))).toEqual([
    expect.stringMatching(/^pass: Earlier/),
  ]);
  expect(observe(check, after(cordon, 'kubectl uncordon node-1', empty))).toEqual([
    'fail: nodes/node-1: spec.unschedulable is not set',
  ]);
});

test('an experiment runs only on Submit, and leaves the run as it was', () => {
  const check = `{ experiment: [{ power-off: node-1 }], within: 2m, expect: { ${WEB}, has: { status.unavailableReplicas: 2 } } }`;
  const before = start.timeline.simulator.stateHash();
  expect(observe(check)).toEqual([]);
  expect(observe(check, start, true)).toEqual(['pass: deployments/web: status.unavailableReplicas is 2']);
  expect(start.timeline.simulator.stateHash()).toBe(before);
});

test('a live check shows the present, and gets its extra time only on Submit', () => {
  const branch = after(`kubectl patch deployment web -p '{"spec":{"replicas":3,"minReadySeconds":50}}'`);
  const check = `{ within: 1m, expect: { ${WEB}, has: { status.availableReplicas: 3 } } }`;
  expect(observe(check, branch)[0]).toMatch(/^fail/);
  expect(observe(check, branch, true)).toEqual(['pass: deployments/web: status.availableReplicas is 3']);
});

test("the student's shell and kubeconfig do not reach the checks, and the setup's do not reach the student", () => {
  const branch = after(
    'kubectl() { echo fake; }',
    'command kubectl config set-context --current --namespace=x',
  );
  expect(observe('{ expect: { run: kubectl get deployment web -o name } }', branch)).toEqual([
    'pass: deployment.apps/web',
  ]);
  expect(start.fork().run({ kind: 'kubectl', session: 't1', line: 'echo "[$secret]"; ls' }, 1e6).output).toBe(
    '[]',
  );
});

describe('npm run labs', () => {
  test('reports a solution that fails and a cheat that passes', () => {
    const [right, wrong] = ['[kubectl scale deployment web --replicas=3]', '[kubectl get pods]'];
    const check = `{ expect: { ${WEB}, has: { spec.replicas: 3 } } }`;
    expect(verifyLab(labWith(check, `solutions: ${right}\ncheats: ${wrong}`))).toEqual([]);
    expect(verifyLab(labWith(check, `solutions: ${wrong}\ncheats: ${right}`))).toEqual([
      'solution 1 does not pass: it: `deployments/web`: `spec.replicas` is `2`',
      'cheat 1 of "" passes',
    ]);
  });

  test('reports a lab that is solved at the start, and a setup that fails', () => {
    expect(verifyLab(labWith(`{ expect: { ${WEB} } }`))).toContain('doing nothing scores 100 points');
    const broken = labOf(
      `setup: [kubectl delete pod x]\nchecks:\n  it: { expect: { ${WEB} } }\nsolutions: [ls]`,
    );
    expect(verifyLab(broken)).toEqual([expect.stringContaining('pods "x" not found')]);
  });
});
