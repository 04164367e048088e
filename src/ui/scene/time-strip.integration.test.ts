import { expect, test } from 'vitest';
import { textsOf } from '../diagram/testing/frame-problems.ts';
import { translatorFor } from '../kit/i18n.ts';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { topologyOf } from '../cluster-model/components/topology.ts';
import { clusterReader } from '../pictures/cluster/pose/cluster-reader.ts';
import { DEFAULT_VIEWING } from '../pictures/cluster/pose/moment.ts';
import { clusterProblems, drawCluster } from './testing/cluster-frames.ts';
import { timeStripOf } from '../cluster-model/history/read-strip.ts';
import { SECOND_IN_US, type Span } from '../cluster-model/history/strip.ts';

const t = translatorFor('en');
const CANVASES = [
  { width: 1280, height: 514 },
  { width: 760, height: 560 },
  { width: 390, height: 560 },
];

function openCluster() {
  const { trace, roster, act, runTo } = openStoryHarness(42, 'standard');
  const topology = topologyOf(roster, []);
  const wait = (seconds: number) => runTo(trace.frontierUs + seconds * SECOND_IN_US);
  const waitsOf = (key: string): readonly Span[] =>
    (timeStripOf({ trace, t, us: trace.frontierUs }, key)?.lanes ?? []).flatMap(({ spans }) =>
      spans.filter(({ kind }) => kind === 'wait'),
    );
  /** Checks the frames in every size and language, and returns the texts of the first. */
  const open = (menu: string) =>
    [t, translatorFor('zh-CN')].flatMap((translate) =>
      CANVASES.map((canvas) => {
        const pose = clusterReader(
          trace,
          topology,
          translate,
        )(trace.frontierUs, { ...DEFAULT_VIEWING, menu });
        const drawn = drawCluster(pose, topology, canvas);
        expect(clusterProblems(drawn)).toEqual([]);
        return textsOf(drawn.frame);
      }),
    )[0];
  const run = (line: string) => act({ kind: 'kubectl', session: 't1', line });
  return { trace, act, run, wait, waitsOf, open };
}

const secondsOf = ({ fromUs, toUs }: Span): number => Math.round((toUs - fromUs) / SECOND_IN_US);

test('a lost node has two waits, and its Pod is evicted at the deadline that was drawn', () => {
  const { trace, act, run, wait, waitsOf, open } = openCluster();
  run('kubectl create deployment shop --image=nginx:1.27 --replicas=3');
  wait(40);
  expect(open('nodes/node-1')).not.toContain('Heartbeats');
  act({ kind: 'fault', fault: { kind: 'power-off', machine: 'node-1' } });
  wait(100);
  const waits = waitsOf('nodes/node-1');
  expect(waits.map(secondsOf)).toEqual([50, 300]);
  expect(open('nodes/node-1')).toEqual(
    expect.arrayContaining(['Heartbeats', 'NotReady', '300 s toleration']),
  );
  wait(300);
  const eviction = trace.objectWrites.find(
    ({ key, object }) =>
      key.startsWith('pods/default/') && JSON.stringify(object).includes('deletionTimestamp'),
  );
  expect(Math.abs((eviction?.atUs ?? 0) - (waits[1] as Span).toUs)).toBeLessThan(SECOND_IN_US);
  expect(open('nodes/node-1')).toContain('new');
});

test('the back-off doubles for a crashing container, a failing pull and a failing Job', () => {
  const { run, wait, waitsOf, open } = openCluster();
  run(
    "kubectl run crash --image=busybox:1.36 -- sh -c 'sleep 4; exit 1'; kubectl run typo --image=nginx:1.82; kubectl create job report --image=busybox:1.36 -- false",
  );
  for (let i = 0; i < 6; i += 1) {
    wait(25);
    for (const key of ['pods/default/crash', 'pods/default/typo', 'jobs.batch/default/report']) open(key);
  }
  for (const key of ['pods/default/crash', 'pods/default/typo', 'jobs.batch/default/report'])
    expect(
      waitsOf(key)
        .slice(0, 3)
        .map(({ texts }) => texts[1]),
      key,
    ).toEqual(['10 s', '20 s', '40 s']);
  expect(waitsOf('jobs.batch/default/report').slice(0, 3).map(secondsOf)).toEqual([10, 20, 40]);
  expect(open('pods/default/crash')).toEqual(expect.arrayContaining(['Container', 'Back-off']));
});
