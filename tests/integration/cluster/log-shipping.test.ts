import { expect, test } from 'vitest';
import type { ViewState, LogAgentDetail, LogstashDetail } from '../../../src/protocol/view-state.ts';
import { logShippingObjects } from '../../../src/engine/addons/logs/pipeline-manifests.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

interface Shipped {
  readonly message: string;
  readonly kubernetes?: { readonly labels: Readonly<Record<string, string>> };
}

const talker = (script: string) => `apiVersion: apps/v1
kind: Deployment
metadata: { name: talker }
spec:
  selector: { matchLabels: { app: talker } }
  template:
    metadata: { labels: { app: talker } }
    spec:
      nodeName: node-1
      terminationGracePeriodSeconds: 1
      containers:
      - name: sh
        image: busybox
        command: [sh, -c, ${JSON.stringify(script)}]
`;
const COUNTS = 'i=0; while true; do i=$((i+1)); echo turn $i; sleep 1; done';
/** A line of 160 KiB ten times a second: a file is full after seven seconds. */
const SHOUTS =
  'x=0123456789; for i in 1 2 3 4 5 6 7 8 9 10 11 12 13 14; do x=$x$x; done; while true; do echo $x; sleep 0.1; done';

/** A cluster with shippers, whose Logstash prints what it gets. `settings` are put below those of Filebeat. */
function shipping(settings = '', without = '') {
  const world = terminal('standard+dns+single-cp');
  const pipeline = 'input { beats { port => 5044 } } output { stdout { codec => json_lines } }';
  const objects = logShippingObjects().map(({ object }) => {
    const data = object['data'] as Readonly<Record<string, string>> | undefined;
    if (data === undefined) return object;
    if (data['logstash.conf'] !== undefined) return { ...object, data: { 'logstash.conf': pipeline } };
    const text = data['filebeat.yml'];
    return text === undefined
      ? object
      : { ...object, data: { 'filebeat.yml': `${text.replace(without, '')}${settings}` } };
  });
  world.type('kubectl create namespace logging');
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects });
  world.type('kubectl apply -f all.json', 1, { 'all.json': list });
  const turns = () =>
    world
      .type('kubectl logs -n logging deploy/logstash')
      .split('\n')
      .filter((line) => line.startsWith('{"'))
      .map((line) => JSON.parse(line) as Shipped)
      .filter(({ kubernetes }) => kubernetes?.labels['app'] === 'talker')
      .map(({ message }) => message);
  const detailOf = <K extends 'log-agent' | 'logstash'>(kind: K, machine = '') => {
    const { simulator } = world.timeline;
    const [number, part] = simulator
      .present()
      .find(([, one]) => one.kind === kind && (machine === '' || one.machine === machine)) as ReturnType<
      typeof simulator.present
    >[number];
    const viewState: ViewState = part.viewState(simulator.states[number], simulator.nowUs);
    return viewState.detail as K extends 'log-agent' ? LogAgentDetail : LogstashDetail;
  };
  const agentOn = (machine: string) =>
    world.timeline.simulator
      .present()
      .find(([, one]) => one.kind === 'log-agent' && one.machine === machine)?.[1].id ?? '';
  return { ...world, turns, detailOf, agentOn };
}

const firstTurns = (count: number) => Array.from({ length: count }, (_, i) => `turn ${i + 1}`);

test('every line arrives once, with the labels of its Pod, though agents and Pods come and go', () => {
  const { apply, type, wait, turns } = shipping();
  apply(talker(COUNTS));
  wait(80);
  const before = turns();
  expect(before.length).toBeGreaterThan(70);
  expect(before).toEqual(firstTurns(before.length));
  // The next agent goes on where this one has stopped.
  type('kubectl delete pod -n logging -l app.kubernetes.io/name=filebeat');
  wait(25);
  const after = turns();
  expect(after.length).toBeGreaterThan(before.length + 15);
  expect(after).toEqual(firstTurns(after.length));
  type('kubectl delete deployment talker');
  wait(15);
  const last = turns();
  expect(last).toEqual(firstTurns(last.length));
  wait(30);
  expect(turns()).toEqual(last);
});

test('an agent that crashed and a node that lost its power go on where they were', () => {
  const { act, apply, wait, turns, agentOn, timeline } = shipping();
  apply(talker(COUNTS));
  wait(70);
  act({ kind: 'fault', fault: { kind: 'crash', part: agentOn('node-1') } });
  wait(20);
  const first = turns();
  expect(first.length).toBeGreaterThan(75);
  expect(first).toEqual(firstTurns(first.length));
  act({ kind: 'fault', fault: { kind: 'power-off', machine: 'node-1' } });
  wait(5);
  for (const { id } of timeline.simulator.faults.active) act({ kind: 'heal', fault: id });
  wait(60);
  // The container has begun anew. All that its first process has said arrives; what had arrived just before the cut comes twice.
  const all = turns();
  const again = all.lastIndexOf('turn 1');
  expect(again).toBeGreaterThan(first.length);
  const before = new Set(all.slice(0, again));
  expect([...before]).toEqual(firstTurns(before.size));
  expect(again - before.size).toBeLessThan(5);
  expect(all.slice(again)).toEqual(firstTurns(all.length - again));
});

test('without Logstash the queue fills, nothing more is read, and rotated files are lost', () => {
  const { apply, type, wait, detailOf } = shipping('queue.mem: { events: 20, flush.timeout: 1s }\n');
  type('kubectl scale -n logging deployment logstash --replicas=0');
  apply(talker(SHOUTS));
  wait(30);
  const full = detailOf('log-agent', 'node-1');
  expect(full).toMatchObject({ queue: { events: 20, max: 20 }, ackedEvents: 0, lostLines: 0 });
  wait(170);
  const agent = type(
    'kubectl get pods -n logging -l app.kubernetes.io/name=filebeat --field-selector spec.nodeName=node-1 -o name',
  );
  const run = (line: string) => type(`kubectl exec -n logging ${agent} -- ${line}`);
  const folder = run('ls /var/log/pods')
    .split('\n')
    .find((name) => name.includes('talker'));
  expect(run(`ls /var/log/pods/${folder}/sh`)).toMatch(
    /^0\.log\n(?:0\.log\.\d{8}-\d{6}\.gz\n)+0\.log\.\d{8}-\d{6}$/,
  );
  const { lostLines, lostInBytes } = detailOf('log-agent', 'node-1');
  expect(lostLines).toBeGreaterThan(100);
  expect(lostInBytes).toBeGreaterThan(10 * 2 ** 20);
  type('kubectl scale -n logging deployment logstash --replicas=1');
  wait(80);
  expect(detailOf('log-agent', 'node-1').ackedEvents).toBeGreaterThan(20);
  expect(detailOf('logstash').inEvents).toBeGreaterThan(20);
});

test('with fingerprints, which are the default, a file is not read before it has 1,024 bytes', () => {
  const { apply, wait, turns } = shipping('', 'fingerprint.enabled: false');
  apply(talker('echo quiet; sleep 70; for i in $(seq 30); do echo turn $i; done; sleep 3600'));
  wait(65);
  expect(turns()).toEqual([]);
  wait(40);
  expect(turns()).toEqual(['quiet', ...firstTurns(30)]);
});
