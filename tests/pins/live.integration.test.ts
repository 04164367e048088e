/** What a user sees in the Playground, where no lesson or replay directs the picture. */
import { test } from 'vitest';
import type { Frame } from '../../src/ui/diagram/frame.ts';
import { showForm } from '../../src/ui/narration/direction.ts';
import { openStoryHarness } from '../../src/ui/narration/story/testing/story-harness.ts';
import { topologyOf } from '../../src/ui/cluster-model/components/topology.ts';
import { relatedForms } from '../../src/ui/forms/related-forms.ts';
import { clusterReader } from '../../src/ui/pictures/cluster/pose/cluster-reader.ts';
import { DEFAULT_VIEWING, type Viewing } from '../../src/ui/pictures/cluster/pose/moment.ts';
import { drawCluster } from '../../src/ui/scene/testing/cluster-frames.ts';
import { outlineOf } from './picture-text.ts';
import { expectPin, PINNED, type PinnedStep, pinOf } from './pin-file.ts';

const SECOND_IN_US = 1_000_000;

/** After each command, the object's menu is open. Then each of its forms is. */
const SESSION: readonly (readonly [line: string, seconds: number, key: string])[] = [
  ['create deployment web --image=nginx:1.26 --replicas=3', 8, 'deployments.apps/default/web'],
  ['expose deployment web --port=80 --type=NodePort', 2, 'services/default/web'],
  ['create service externalname db --external-name=db.example.com', 1, 'services/default/db'],
  ['set resources deployment/web --requests=cpu=500m', 14, 'nodes/node-1'],
  ['set image deployment/web nginx=nginx:1.27', 5, ''],
  ['set image deployment/web nginx=nginx:nope', 5, 'deployments.apps/default/web'],
  ['run typo --image=nginx:nope', 20, 'pods/default/typo'],
  ['run crash --image=busybox:1.36 -- false', 20, 'pods/default/crash'],
  ['create job report --image=busybox:1.36 -- false', 15, 'jobs.batch/default/report'],
  ['drain node-2 --ignore-daemonsets --force --timeout=5s', 6, 'nodes/node-2'],
];

test('live/playground matches its pin', () => {
  const { trace, roster, act, runTo } = openStoryHarness(42, 'standard+dns+single-cp');
  const topology = topologyOf(roster, []);
  const read = clusterReader(trace, topology, PINNED.t);
  const frameOf = (viewing: Partial<Viewing>): Frame =>
    drawCluster(read(trace.frontierUs, { ...DEFAULT_VIEWING, ...viewing }), topology, PINNED.area).frame;
  const [clusters, forms]: [PinnedStep[], PinnedStep[]] = [[], []];
  for (const [line, seconds, key] of SESSION) {
    act({ kind: 'kubectl', session: 't1', line: `kubectl ${line}` });
    runTo(trace.frontierUs + seconds * SECOND_IN_US);
    clusters.push({ title: line, notes: [], outline: outlineOf(frameOf({ controls: 'slots', menu: key })) });
    for (const form of relatedForms({ trace, t: PINNED.t, topology, us: trace.frontierUs }, key, key)) {
      const outline = outlineOf(frameOf({ form: showForm(form.name, form.key) }));
      forms.push({ title: `${form.name}:${form.key}`, notes: [line], outline });
    }
  }
  expectPin('live/playground', pinOf([...clusters, ...forms]));
});
