import { describe, expect, test } from 'vitest';
import { bottomOf, rightOf, type Size } from '../../diagram/geometry.ts';
import { translatorFor } from '../../kit/i18n.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { clusterReader } from '../../pictures/cluster/pose/cluster-reader.ts';
import { DEFAULT_VIEWING } from '../../pictures/cluster/pose/moment.ts';
import { gateId, GATES } from '../../shapes/control-plane/apiserver.ts';
import { clusterProblems, drawCluster } from '../../scene/testing/cluster-frames.ts';
import { AREAS } from '../../scene/testing/story-problems.ts';
import { recordIn } from '../messages/message-record.ts';
import { placeMessages } from '../../pictures/cluster/messages/messages.ts';
import { podInsideAt } from '../pods/pod-inside.ts';
import { nodeOf } from '../pods/pod-view.ts';
import { hopOf, type StoryFrame, storyReader } from './story-frame.ts';
import { APISERVER, CONTROLLERS, topologyOf } from '../components/topology.ts';
import { trailsAt } from '../../pictures/cluster/messages/trails.ts';

const POD = 'pods/default/web';

function runPod(preset: string) {
  const { trace, roster, tell } = openStoryHarness(42, preset);
  const steps = tell({ kind: 'kubectl', session: 't1', line: 'kubectl run web --image=nginx' }, 2);
  const topology = topologyOf(roster, []);
  const read = storyReader({ trace, topology });
  const frameAt = (us: number) => read(steps, us) as StoryFrame;
  const poseAt = clusterReader(trace, topology, translatorFor('en'));
  const draw = (us: number, area: Size = AREAS.wide) =>
    drawCluster(
      poseAt(us, { ...DEFAULT_VIEWING, isLive: false, isOpen: true }, frameAt(us).current),
      topology,
      area,
    );
  const { routes } = draw(trace.frontierUs);
  const stepOf = (name: string) => steps.find(({ what }) => what.code.includes(name)) as StoryStep;
  return { trace, steps, routes, frameAt, draw, stepOf };
}

test.each(['standard', 'nodes-10'])(
  'every step of a new Pod in %s is a legible motion, and the control plane keeps its place',
  (preset) => {
    const { steps, routes, frameAt, draw } = runPod(preset);
    expect(steps.length).toBeGreaterThan(14);
    for (const { atUs, standUs } of steps) {
      expect(frameAt(atUs).progress).toBe(0);
      expect(Object.values(AREAS).flatMap((area) => clusterProblems(draw(standUs, area)))).toEqual([]);
      expect(draw(standUs).routes.hub).toEqual(routes.hub);
    }
  },
);

describe('a new Pod', () => {
  const { trace, steps, routes, frameAt, stepOf } = runPod('standard');
  const post = hopOf(trace, stepOf('kubectl-create'));
  const xAt = (us: number) =>
    placeMessages(post ? [post] : [], routes, {
      trace,
      us,
      frame: frameAt(us),
      pinned: [],
      isStill: false,
    })[0]?.at.x ?? 0;

  test('its request travels to kube-apiserver, and then from gate to gate', () => {
    const { atUs, standUs } = stepOf('kubectl-create');
    expect([xAt(atUs), xAt(standUs)]).toEqual([
      rightOf(routes.rectOf('client')),
      routes.rectOf('apiserver').x,
    ]);
    const passed = (name: string) =>
      GATES.filter((gate) => routes.rectOf(gateId(gate)).x < xAt(stepOf(name).standUs)).length;
    expect(['authentication', 'authorization', 'validation', 'fsync'].map(passed)).toEqual([0, 1, 2, 3]);
  });

  test('its Binding names the node', () => {
    const hop = hopOf(trace, stepOf('.bind'));
    expect(hop && recordIn(trace, hop)).toMatchObject({
      kind: `Binding · ${nodeOf(trace.objectAt(POD, trace.frontierUs)?.object)}`,
      name: 'web',
    });
  });

  test('a watch event reaches the controllers without passing the gates', () => {
    const path = routes.viaHub(APISERVER, CONTROLLERS);
    expect(
      path.filter(
        ({ x, y }) =>
          y < bottomOf(routes.rectOf('apiserver')) && x <= rightOf(routes.rectOf(gateId('admission'))),
      ),
    ).toEqual([]);
  });

  test('only the cards that take part in a step are lit', () => {
    const litIn = (name: string) => {
      const { cards, passed = [] } = frameAt(stepOf(name).standUs).current;
      return [...new Set([...cards, ...passed.toSorted()])];
    };
    expect(litIn('fsync')).toEqual(['etcd']);
    expect(litIn('Filter')).toEqual(['kube-scheduler', 'machine/node-1', 'machine/node-2', 'machine/node-3']);
  });

  test('the latest messages leave numbered trails, until the story ends', () => {
    const trailsIn = ({ standUs }: StoryStep) =>
      trailsAt(trace, steps, frameAt(standUs), routes).filter(({ opacity }) => opacity > 0);
    const trails = trailsIn(stepOf('watch-kubelet'));
    expect(trails.map(({ hop }) => hop.verb)).toEqual(['POST', 'ADDED']);
    expect(trails.map(({ number }) => number - (trails[0]?.number ?? 0))).toEqual([0, 1]);
    expect(trailsIn(steps.at(-1) as StoryStep)).toEqual([]);
  });

  test('on its node, it gets a sandbox, then an image, then a running container', () => {
    const insideAt = (us: number) =>
      routes.topology.machines
        .map((machine) => podInsideAt(trace, us, machine, POD))
        .filter(({ sandbox }) => sandbox !== 'none');
    expect(insideAt(stepOf('watch-kubelet').standUs)).toEqual([]);
    expect(insideAt(stepOf('sandbox').standUs)).toMatchObject([{ sandbox: 'creating', ip: '' }]);
    const pulled = (us: number) => insideAt(us)[0]?.containers[0]?.pulled ?? -1;
    const { standUs } = stepOf('image');
    expect(pulled(standUs + 1_000_000)).toBeGreaterThan(pulled(standUs));
    expect(insideAt(trace.frontierUs)).toEqual([
      {
        sandbox: 'ready',
        ip: expect.stringMatching(/^10\.244\./),
        containers: [{ name: 'web', state: 'Running', pulled: null }],
      },
    ]);
  });
});
