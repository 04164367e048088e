import { describe, expect, test } from 'vitest';
import { bottomOf, boundsOf, inflate, type Rect, rightOf } from '../../../diagram/geometry.ts';
import { viewportFor, visibleRectOf } from '../../../diagram/camera.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import { openStoryHarness } from '../../../narration/story/testing/story-harness.ts';
import { GATE_XS, PLACES } from '../../layout.ts';
import { clusterLayoutOf, extentOf } from '../layout.ts';
import { pathViaHub } from './anchors.ts';
import { recordIn } from './message-record.ts';
import { placeMessages } from './messages.ts';
import { podInsideAt } from './pod-inside.ts';
import { nodeOf } from './pod-view.ts';
import { cameraAt } from './shots.ts';
import { hopOf, lightOf, type StoryFrame, storyReader } from './story-frame.ts';
import { APISERVER, CONTROLLERS, topologyOf } from './topology.ts';
import { trailsAt } from './trails.ts';

const SCREEN = { width: 1280, height: 400 } as const;
const POD = 'pods/default/web';

const contains = (outer: Rect, inner: Rect): boolean => {
  const grown = inflate(outer, 0.01);
  return (
    grown.x <= inner.x &&
    grown.y <= inner.y &&
    rightOf(grown) >= rightOf(inner) &&
    bottomOf(grown) >= bottomOf(inner)
  );
};

function runPod(preset: string) {
  const { trace, roster, tell } = openStoryHarness(42, preset);
  const steps = tell({ kind: 'kubectl', session: 't1', line: 'kubectl run web --image=nginx' }, 2);
  const topology = topologyOf(roster, []);
  const layout = clusterLayoutOf(topology, 'wide');
  const places = {
    topology,
    layout,
    detail: { textSize: 15, isOpen: true },
    hasBalancer: false,
    tileOf: () => undefined,
  };
  const read = storyReader({ trace, topology, layout });
  const frameAt = (us: number) => read(steps, us) as StoryFrame;
  const whole = visibleRectOf(viewportFor(extentOf(layout, false), SCREEN), SCREEN);
  const camera = (us: number, wholeAtUs?: number) =>
    cameraAt(frameAt(us), {
      layout,
      screen: SCREEN,
      whole,
      controls: [{ width: 340, height: 90 }],
      wholeAtUs,
    });
  const stepOf = (name: string) => steps.find(({ what }) => what.code.includes(name)) as StoryStep;
  return { trace, steps, places, frameAt, whole, camera, stepOf };
}

describe.each(['standard', 'nodes-10'])('the steps of a new Pod in %s', (preset) => {
  const { steps, places, frameAt, whole, camera } = runPod(preset);

  test('each has time for a motion, which starts where the previous one ended', () => {
    expect(steps.length).toBeGreaterThan(14);
    for (const [i, step] of steps.entries()) {
      expect(frameAt(step.atUs).progress).toBe(0);
      expect(camera(step.atUs)).toEqual(i === 0 ? whole : camera(steps[i - 1]?.standUs ?? 0));
    }
  });

  test('the camera holds on what each is about, and ends on the whole cluster', () => {
    for (const { standUs } of steps.slice(0, -1)) {
      const boxes = frameAt(standUs).current.framed.map((id) => places.layout.cards.get(id) as Rect);
      expect(contains(camera(standUs), boundsOf(boxes))).toBe(true);
    }
    expect(steps.filter(({ standUs }) => camera(standUs).width < whole.width).length).toBeGreaterThan(10);
    expect(camera(steps.at(-1)?.standUs ?? 0)).toEqual(whole);
  });
});

describe('a new Pod', () => {
  const { trace, steps, places, frameAt, whole, camera, stepOf } = runPod('standard');
  const post = hopOf(trace, stepOf('kubectl-create'));
  const xAt = (us: number) =>
    placeMessages(post ? [post] : [], places, {
      trace,
      us,
      frame: frameAt(us),
      pinned: [],
      isStill: false,
    })[0]?.at.x ?? 0;

  test('its request travels to kube-apiserver, and then from gate to gate', () => {
    const { atUs, standUs } = stepOf('kubectl-create');
    expect([xAt(atUs), xAt(standUs)]).toEqual([rightOf(PLACES.client), PLACES.apiserver.x]);
    const passed = (name: string) => GATE_XS.filter((x) => x < xAt(stepOf(name).standUs)).length;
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
    const path = pathViaHub(places.layout, APISERVER, CONTROLLERS);
    expect(path.filter(({ x, y }) => y < bottomOf(PLACES.apiserver) && x <= GATE_XS[2])).toEqual([]);
  });

  test('only the cards that take part in a step are lit', () => {
    const litIn = (name: string) =>
      [...places.layout.cards.keys()].filter((id) => lightOf(frameAt(stepOf(name).standUs), id) === 1);
    expect(litIn('fsync')).toEqual(['etcd']);
    expect(litIn('Filter')).toEqual(['kube-scheduler', 'machine/node-1', 'machine/node-2', 'machine/node-3']);
  });

  test('Fit shows the whole cluster for one step', () => {
    const [fitted, next] = [stepOf('authentication'), stepOf('authorization')];
    expect(camera(fitted.standUs, fitted.atUs)).toEqual(whole);
    expect(camera(next.standUs, fitted.atUs)).toEqual(camera(next.standUs));
  });

  test('the latest messages leave numbered trails, until the story ends', () => {
    const trailsIn = ({ standUs }: StoryStep) =>
      trailsAt(trace, steps, frameAt(standUs), places).filter(({ opacity }) => opacity > 0);
    const trails = trailsIn(stepOf('watch-kubelet'));
    expect(trails.map(({ hop }) => hop.verb)).toEqual(['POST', 'ADDED']);
    expect(trails.map(({ number }) => number - (trails[0]?.number ?? 0))).toEqual([0, 1]);
    expect(trailsIn(steps.at(-1) as StoryStep)).toEqual([]);
  });

  test('on its node, it gets a sandbox, then an image, then a running container', () => {
    const insideAt = (us: number) =>
      places.topology.machines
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
