import { beforeAll, describe, expect, test } from 'vitest';
import { setUpLab, verifyLab } from '../../../scripts/check/labs/verify-lab.ts';
import type { GradedCheck } from '../../labs/format/lab.ts';
import { describeFailure, describeObservation, type Withheld } from '../../labs/observations/describe.ts';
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
  ['{ any: [{ object: nodes/gone }, { run: "false" }] }', 'fail: nodes/gone does not exist'],
  ['[{ object: nodes/node-1 }, { run: echo a }]', 'pass: a'],
  ['[{ object: nodes/gone }, { object: nodes/node-1 }]', 'fail: nodes/gone does not exist'],
  ['[{ object: nodes/node-1 }, { object: nodes/gone }]', 'fail: nodes/gone does not exist'],
  ['{ run: echo a b, prints: a*b, omits: c }', 'pass: a b'],
  ['{ run: "echo bad; echo end", omits: bad }', 'fail: bad'],
  ['{ run: "echo one; echo two; echo end", prints: [one, two], omits: [bad, worse] }', 'pass: one'],
  ['{ run: "echo one; echo end", prints: [one, two] }', 'fail: end'],
  ['{ run: "echo worse; echo end", omits: [bad, worse] }', 'fail: worse'],
  ['{ run: "echo bad >&2", omits: b*d }', 'fail: bad'],
  ['{ run: "echo one; false", prints: one }', 'fail: one'],
  ['{ run: kubectl get -f app.yaml -o name, prints: apps/web }', 'pass: deployment.apps/web'],
  ['{ run: "echo why; exit 1" }', 'fail: why'],
  ["{ no-changes: '*/*' }", 'pass: Nothing was changed or deleted'],
  ["{ no-new-permissions: '*' }", 'pass: No extra permission was granted'],
  ["{ no-new-connections: '*' }", 'pass: No extra traffic is allowed'],
  ["{ no-lost-connections: '*' }", 'pass: No other traffic is blocked'],
  ['{ run: "true" }', 'pass: No output, exit code 0'],
  ['{ run: "false" }', 'fail: No output, exit code 1'],
  ['{ run: "false", exit: [1, 2] }', 'pass: No output, exit code 1'],
  [`{ run: "true", exit: '> 0' }`, 'fail: No output, exit code 0'],
  ['{ run: sleep 29 }', 'pass: No output, exit code 0'],
  ["{ run: sleep 99, exit: '*' }", 'fail: No result after 30 s'],
  ["{ responses: '200' }", 'fail: No request has finished yet'],
])('%s → %s', (condition, expected) => {
  expect(observe(`{ expect: ${condition} }`)).toEqual([expected]);
});

describe('a failed check says what was tried, what was expected and what happened', () => {
  function explain(fields: string, withheld?: Withheld): readonly string[] {
    const { checks, startUs } = labWith(`{ ${fields} }`);
    return checkLab(start.world, start.timeline, { checks, startUs, atUs: start.nowUs, isFinal: true })
      .flatMap((result) => Object.values(describeFailure(checks[0] as GradedCheck, result, 'en', withheld)))
      .map((text) => text.replaceAll('`', ''));
  }
  const LOOKUP = 'Looked up deployments/web in namespace default';
  const CURL = 'kubectl exec deployment/web -- curl -s localhost/gone';

  test.each([
    [
      '{ run: echo connected, prints: blocked }',
      ['Ran echo connected', 'The output contains blocked', 'The output was connected'],
    ],
    [
      `{ run: ${CURL}, prints: Welcome }`,
      [`Ran ${CURL}`, 'The output contains Welcome', 'The output was 404 Not Found'],
    ],
    ["{ run: seq 3, omits: '2' }", ['Ran seq 3', 'The output does not contain 2', 'The output was 2']],
    [
      '{ run: seq 99, prints: x }',
      ['Ran seq 99', 'The output contains x', '99 lines of output, ending with 99'],
    ],
    ['{ run: seq 2 | grep 3, shows: seq 2 }', ['Ran seq 2', 'The command succeeds', 'The output was 1 ↵ 2']],
    [
      `{ ${WEB}, has: { spec.replicas: [1, '>= 3'] }, when: once }`,
      [
        LOOKUP,
        'spec.replicas is 1 or at least 3, at some point in the lab',
        'That never happened. Now: deployments/web: spec.replicas is 2',
      ],
    ],
    [
      '{ any: [{ object: nodes/gone }, { run: "false" }] }',
      ['Looked up nodes/gone', 'It exists (or an equivalent)', 'nodes/gone does not exist'],
    ],
  ])('%s', (condition, expected) => {
    expect(explain(`expect: ${condition}`)).toEqual(expected);
  });

  test('for a step of its experiment', () => {
    expect(explain(`experiment: ["echo no; false"], expect: { ${WEB} }`)).toEqual([
      'Ran echo no; false',
      'The command succeeds',
      'The command failed, with the output no',
    ]);
  });

  test('without giving away the answer', () => {
    const withheld = { values: true, commands: true };
    for (const condition of [
      'run: echo a | grep secret, prints: secret',
      `${WEB}, has: { kind: secret }`,
      `${WEB}, where: { kind: secret }`,
    ]) {
      expect(explain(`expect: { ${condition} }`).join()).toContain('secret');
      expect(explain(`expect: { ${condition} }`, withheld).join()).not.toContain('secret');
    }
  });
});

describe('conditions on the time since the start', () => {
  const scale = (n: number) => `kubectl scale deployment web --replicas=${n}; sleep 10`;
  const [CORDON, UNCORDON] = ['kubectl cordon node-1', 'kubectl uncordon node-1'];
  const CORDONED = 'while: { object: nodes/node-1, has: { spec.unschedulable: true } }';
  const SERVICE = 'object: services/default/web';
  let branch: HiddenBranch;
  beforeAll(() => {
    branch = after(
      scale(3),
      CORDON,
      scale(1),
      scale(0),
      'kubectl annotate node node-1 a=b',
      scale(1),
      UNCORDON,
      scale(2),
    );
  });

  test.each([
    [`${SERVICE}, endpoints: 2`, 'pass: 2 ready endpoints'],
    [`${SERVICE}, endpoints: '<= 3', when: always`, 'pass: 2 ready endpoints'],
    [`${SERVICE}, endpoints: '>= 1', when: always`, 'fail: Earlier in the lab: 0 ready endpoints'],
    [`${SERVICE}, endpoints: 0, when: once`, 'pass: Earlier in the lab: 0 ready endpoints'],
    [`${SERVICE}, endpoints: 4, when: once`, 'fail: 2 ready endpoints'],
    [`${WEB}, unchanged: [spec.replicas]`, 'pass: deployments/web is unchanged'],
    [`${WEB}, unchanged: [metadata.generation]`, 'fail: deployments/web: metadata.generation has changed'],
    [
      `${WEB}, unchanged: [spec.replicas], when: always`,
      'fail: Earlier in the lab: deployments/web: spec.replicas has changed',
    ],
    [
      `${WEB}, has: { spec.replicas: 0 }, when: once, ${CORDONED}`,
      'pass: Earlier in the lab: deployments/web: spec.replicas is 0',
    ],
    [
      `${WEB}, has: { spec.replicas: 2 }, when: once, ${CORDONED}`,
      'fail: nodes/node-1: spec.unschedulable is not set',
    ],
    [
      `${WEB}, lacks: { spec.replicas: 2 }, when: always, ${CORDONED}`,
      'pass: nodes/node-1: spec.unschedulable is not set',
    ],
    // This is so from the write to the node on, not from a write to the Deployment.
    [
      `${WEB}, lacks: { spec.replicas: 3 }, when: always, ${CORDONED}`,
      'fail: Earlier in the lab: deployments/web: spec.replicas is 3',
    ],
  ])('%s → %s', (condition, expected) => {
    expect(observe(`{ expect: { ${condition} } }`, branch)).toEqual([expected]);
  });

  test('what happened during the setup does not count', () => {
    expect(observe(`{ expect: { ${WEB}, ready: true, when: always } }`)).toEqual([
      'pass: 2 of 2 replicas ready',
    ]);
    expect(observe(`{ expect: { ${SERVICE}, count: 0, when: once } }`)).toEqual([
      'fail: services/web exists',
    ]);
  });

  test('deleting an object counts, even if it is created again', () => {
    const recreated = after('kubectl delete service web', 'kubectl expose deployment web --port=80');
    expect(observe(`{ expect: { ${SERVICE}, when: always } }`, recreated)).toEqual([
      'fail: Earlier in the lab: services/web does not exist',
    ]);
  });

  test('the latest write counts too', () => {
    const changed = after('kubectl create configmap late');
    const check = (fields: string) =>
      observe(`{ expect: { object: configmaps/default/late, ${fields} } }`, changed);
    expect(check('when: once')).toEqual(['pass: configmaps/late exists']);
    expect(check('count: 0, when: always')).toEqual(['fail: configmaps/late exists']);
  });
});

describe('responses', () => {
  let served: HiddenBranch;
  let broken: HiddenBranch;
  beforeAll(() => {
    const nodePort = '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30080}]}}';
    served = after(`kubectl patch service web -p '${nodePort}'; sleep 3`);
    const traffic = { url: 'http://192.0.2.10:30080/', perSecond: 1, keptConnections: 0, headers: [] };
    served.play([{ kind: 'act', action: { kind: 'traffic', traffic } }], 't1');
    served.wait(12e6);
    broken = served.fork();
    broken.run(
      { kind: 'kubectl', session: 't1', line: 'kubectl set selector service web a=b; sleep 4' },
      60e6,
    );
  });

  test.each([
    ["responses: '200'", /^pass: (\d+) of \1 requests got the expected response$/],
    ["responses: '5*'", /^fail: (\d+) of \1 requests ended with 200$/],
    ["responses: '5*', percent: 0", /^pass: (\d+) of \1 requests ended with 200$/],
  ])('%s, when every request succeeds', (condition, expected) => {
    expect(observe(`{ expect: { ${condition} } }`, served)[0]).toMatch(expected);
  });

  test.each([
    ["responses: '2*'", /^fail: \d of \d+ requests ended with ECONNREFUSED$/],
    ["responses: '2*', percent: '>= 60'", /^pass/],
    ["responses: '2*', percent: '>= 90'", /^fail/],
    ["responses: ['2*', ECONNREFUSED]", /^pass/],
  ])('%s, when a quarter of the requests are refused', (condition, expected) => {
    expect(observe(`{ expect: { ${condition} } }`, broken)[0]).toMatch(expected);
  });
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

test('Submit lets the cluster settle, so a Pod that is only briefly ready fails', () => {
  const branch = after(
    'kubectl run brief --image=nginx:1.27 --restart=Never --command -- sleep 25',
    'kubectl wait pod/brief --for=condition=Ready',
  );
  const check = '{ expect: { object: pods/default/brief, ready: true } }';
  expect(observe(check, branch)).toEqual(['pass: pods/brief is ready']);
  expect(observe(check, branch, true)).toEqual(['fail: pods/brief is not ready']);
});

test('"within" counts from the end of the experiment', () => {
  const patch = `kubectl patch deployment web -p '{"spec":{"replicas":3,"minReadySeconds":30}}'`;
  const available = `expect: { ${WEB}, has: { status.availableReplicas: 3 } }`;
  const within = (time: string) =>
    observe(`{ experiment: [${JSON.stringify(patch)}], within: ${time}, ${available} }`, start, true);
  expect(within('20s')).toEqual(['fail: deployments/web: status.availableReplicas is 2']);
  expect(within('40s')).toEqual(['pass: deployments/web: status.availableReplicas is 3']);
});

test("one check's experiment and commands do not reach the next check", () => {
  const checks = [
    '{ experiment: [kubectl delete service web], expect: { object: services/default/web, count: 0 } }',
    '  command: { expect: { run: kubectl delete service web } }',
    '  next: { expect: { object: services/default/web } }',
  ];
  expect(observe(checks.join('\n'), start, true)).toEqual([
    'pass: services/web does not exist',
    'pass: service "web" deleted from default namespace',
    'pass: services/web exists',
  ]);
});

test('Submit also reports whether each check passed at the start', () => {
  const { world, timeline, nowUs } = after('kubectl scale deployment web --replicas=3');
  const replicas = (pattern: string) => `{ expect: { ${WEB}, has: { spec.replicas: '${pattern}' } } }`;
  const { checks, startUs } = labWith(`${replicas('3')}\n  lost: ${replicas('2')}\n  kept: ${replicas('*')}`);
  expect(checkLab(world, timeline, { checks, startUs, atUs: nowUs, isFinal: true })).toMatchObject([
    { passed: true, passedAtStart: false },
    { passed: false, passedAtStart: true },
    { passed: true, passedAtStart: true },
  ]);
});

test.each([
  ['"echo broken; false"', 'fail: broken'],
  ['{ run: "echo broken; false", may-fail: true }', 'pass: deployments/web exists'],
])('an experiment with the step %s → %s', (step, expected) => {
  expect(observe(`{ experiment: [${step}], expect: { ${WEB} } }`, start, true)).toEqual([expected]);
});

test('a heal step ends the faults of its targets only', () => {
  const branch = start.fork();
  const stop = (part: string) =>
    ({ kind: 'act', action: { kind: 'fault', fault: { kind: 'stop', part } } }) as const;
  branch.play(
    [stop('kubelet/node-1'), stop('kube-scheduler/cp-1'), { kind: 'heal', targets: ['kubelet/node-1'] }],
    't1',
  );
  expect(branch.timeline.simulator.faults.active).toMatchObject([{ fault: { part: 'kube-scheduler/cp-1' } }]);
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

describe('readiness on Submit', () => {
  const create = (script: string) =>
    `kubectl create deployment app --image=nginx:1.27 -- sh -c "${script}"; kubectl rollout status deployment/app`;
  const submit = (line: string, condition: string) =>
    observe(`{ experiment: ['${line}'], expect: ${condition} }`, start, true).join();

  test.each([
    '{ object: deployments.apps/default/app, ready: true }',
    '{ object: pods/default/app-*, ready: true }',
    '{ object: deployments.apps/default/app, has: { status.readyReplicas: 1 } }',
    '{ any: [{ object: pods/default/app-*, ready: true }] }',
  ])('%s does not hold for a container that is about to crash', (condition) => {
    expect(submit(create('sleep 2; exit 1'), condition)).toMatch(/^fail/);
    expect(submit(create('sleep 999'), condition)).toMatch(/^pass/);
  });

  test('a crash elsewhere does not matter', () => {
    expect(submit(create('sleep 2; exit 1'), `{ ${WEB}, ready: true }`)).toMatch(/^pass/);
  });
});
