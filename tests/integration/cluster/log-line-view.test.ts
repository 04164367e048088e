import { expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';
import { answerAddOnQuery } from '../../../src/engine/world/world.ts';
import type { LogLineAnswer } from '../../../src/protocol/addons/logs.ts';
import { lineJourneyOf } from '../../../src/ui/addons/logs/xray/line-model.ts';

const SECOND = 1_000_000;
const SHOP = `apiVersion: v1
kind: Pod
metadata: { name: shop }
spec:
  nodeName: node-1
  terminationGracePeriodSeconds: 1
  containers:
  - name: shop
    image: busybox
    command: [sh, -c, "n=0; while true; do n=$((n+1)); echo INFO order $n; sleep 1; done"]
`;

function shop(manifest = SHOP) {
  const world = terminal('standard+dns+logs+single-cp');
  const { timeline } = world;
  world.wait(40);
  world.apply(manifest);
  world.wait(30);
  const printed = () =>
    timeline.simulator.trace
      .events(0)
      .flatMap((event) => (event.kind === 'log' && event.source === 'pods/default/shop/shop' ? [event] : []));
  const follow = (
    { atUs, text }: { atUs: number; text: string } = { atUs: 0, text: '' },
    us = timeline.simulator.nowUs,
  ) => {
    const question = {
      atUs: us,
      node: 'node-1',
      line: { pod: 'default/shop', container: 'shop', atUs, text },
    };
    const answer = timeline.at(
      us,
      (simulator) => answerAddOnQuery({ kind: 'ask-log-line', question }, simulator).answer,
    ) as LogLineAnswer;
    const journey = lineJourneyOf(answer);
    const here = Object.entries(journey.positions).find(([, position]) => position === 'here')?.[0];
    return { ...answer, ...journey, here };
  };
  return { ...world, printed, follow };
}

test('a line moves from the file to the search result, and outlives its Pod there', () => {
  const { printed, follow, type } = shop();
  const line = printed()[15] as { atUs: number; text: string };
  const places = Array.from({ length: 24 }, (_, i) => follow(line, line.atUs + 1 + (i * SECOND) / 4).here);
  expect([...new Set(places)].filter((place) => place !== 'logstash')).toEqual([
    'file',
    'filebeat',
    'shard',
    'search',
  ]);
  const arrived = follow(line);
  expect(arrived.onNode?.text).toMatch(/Z stdout F INFO order 16$/);
  expect(arrived.fields).toContainEqual(['kubernetes.pod.name', 'shop']);
  expect(arrived.fields).toContainEqual(['log.level', 'info']);
  expect(arrived.stored?.copies).toMatchObject([
    { isPrimary: true, hasLine: true },
    { isPrimary: false, hasLine: true },
  ]);
  expect(arrived.blocked).toEqual([]);
  type('kubectl delete pod shop', 70);
  expect(follow(line)).toMatchObject({ here: 'search', onNode: { files: [], text: null }, isLost: false });
});

test('new lines wait in the stage before a stopped one', () => {
  const { printed, follow, type } = shop();
  type('kubectl scale -n logging statefulset/elasticsearch --replicas=0', 90);
  expect(follow(printed().at(-8))).toMatchObject({ here: 'logstash', blocked: ['logstash'], isLost: false });
  type('kubectl scale -n logging deployment/logstash --replicas=0', 90);
  const waiting = follow(printed().at(-8));
  expect(waiting).toMatchObject({ here: 'filebeat', logstash: null });
  expect(waiting.blocked).toContain('filebeat');
  expect(waiting.filebeat?.queue.events).toBeGreaterThan(20);
});

test('a line that Filebeat never read is lost with its Pod', () => {
  const { printed, follow, type } = shop();
  type('kubectl delete -n logging daemonset/filebeat', 40);
  const line = printed().at(-1);
  expect(follow(line)).toMatchObject({ here: 'file', blocked: ['file'], isLost: false });
  type('kubectl delete pod shop', 70);
  expect(follow(line)).toMatchObject({ here: undefined, isLost: true });
});

test('rotation moves a line to a renamed file, and then compresses it', () => {
  const flood =
    'x=0123456789; for i in 1 2 3 4 5 6 7 8 9 10 11 12 13 14; do x=$x$x; done; sleep 60; echo first; sleep 1; while true; do echo $x; sleep 0.1; done';
  const { printed, follow, type, wait } = shop(SHOP.replace(/"n=0.*"/, () => `"${flood}"`));
  type('kubectl delete -n logging daemonset/filebeat', 60);
  wait(25);
  const line = printed()[0] as { atUs: number; text: string };
  const fileAt = (seconds: number) =>
    follow(line, line.atUs + seconds * SECOND)
      .onNode?.files.find(({ hasLine }) => hasLine)
      ?.path.split('/')
      .at(-1)
      ?.replace(/\d+-\d+/, 'TIME');
  expect([...new Set([10, 80, 150].map(fileAt))]).toEqual(['0.log', '0.log.TIME', undefined]);
});
