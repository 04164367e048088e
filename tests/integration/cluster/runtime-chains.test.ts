import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';

import { streamSeed, WordStream } from '../../../src/base/hashing/random-stream.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';
import { parseScenario } from '../../../src/engine/world/scenario-file/scenario.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';
import { createTimeline, createWorld, type Timeline } from '../../../src/engine/world/world.ts';

const BEFORE_IN_US = 13_000_000;
const NODES = ['node-1', 'node-2', 'node-3', 'node-4'] as const;

/** The scenario of one web server a node, up to an instant at which all of them run. */
function begun(preset?: string, untilUs = BEFORE_IN_US): Timeline {
  const text = readFileSync(
    join(import.meta.dirname, '../../../src/engine/world/scenarios/runtimes.yaml'),
    'utf8',
  );
  const scenario = parseScenario(text);
  const timeline = createTimeline(createWorld(preset ?? scenario.preset, 42));
  const [first] = scenario.steps;
  if (first === undefined) throw new Error('the scenario begins with an act');
  timeline.run(first.atUs);
  timeline.act(first.atUs, first.action);
  timeline.run(untilUs);
  return timeline;
}

interface Seen {
  readonly container: string;
  readonly ip: string;
  readonly restarts: number;
  readonly status: string;
  readonly image: string;
  readonly isReady: boolean;
}

const NOBODY: Seen = { container: '', ip: '', restarts: -1, status: '', image: '', isReady: false };

/** What the API server knows of the web server on a node. */
function webOn(timeline: Timeline, node: string): Seen {
  const found = new Map<string, Pod>();
  for (const event of timeline.simulator.trace.events())
    if (event.kind === 'object' && event.key.startsWith('pods/default/'))
      found.set(event.key, timeline.simulator.trace.payloadOf(event.id) as Pod);
  const status = [...found.values()].find(({ spec }) => spec.nodeName === node)?.status;
  const [container] = status?.containerStatuses ?? [];
  if (status === undefined || container === undefined) return NOBODY;
  const {
    containerID = '',
    restartCount: restarts = 0,
    imageID: image = '',
    ready: isReady = false,
  } = container;
  const { podIP: ip = '', phase = '' } = status;
  return { container: containerID, ip, restarts, status: phase, image, isReady };
}

/** Who has what after a process of each node that has it was restarted or ended. */
function after(fault: 'restart' | 'crash', part: string, preset?: string, untilUs = 60_000_000) {
  const timeline = begun(preset);
  const before = NODES.map((node) => webOn(timeline, node));
  for (const node of NODES)
    if (timeline.simulator.hasPart(`${part}/${node}`))
      timeline.act(BEFORE_IN_US, { kind: 'fault', fault: { kind: fault, part: `${part}/${node}` } });
  if (fault === 'crash') {
    timeline.run(BEFORE_IN_US + 3_000_000);
    timeline.act(timeline.frontierUs, { kind: 'heal-all' });
  }
  timeline.run(untilUs);
  return NODES.flatMap((node, i) => {
    const [was, is] = [before[i] as Seen, webOn(timeline, node)];
    expect(is.status).toBe(is.container === '' ? '' : 'Running');
    if (is.container === '') return [];
    return [
      was.container === is.container ? 'lives on' : was.ip === is.ip ? 'new' : 'new, with another address',
    ];
  });
}

const ENDS = 'new, with another address';
const LIVES = 'lives on';

describe('four roads to a container', () => {
  let timeline: Timeline;
  beforeAll(() => {
    timeline = begun();
  });

  test('end in the same image', () => {
    const seen = NODES.map((node) => webOn(timeline, node));
    expect(seen.map(({ status }) => status)).toEqual(Array(4).fill('Running'));
    expect(new Set(seen.map(({ image }) => image)).size).toBe(1);
    expect(seen.map(({ container }) => container.split(':')[0])).toEqual([
      'docker',
      'docker',
      'containerd',
      'cri-o',
    ]);
  });
});

test.each([
  ['restart', 'dockerd', undefined, [ENDS, ENDS, LIVES, LIVES]],
  ['crash', 'dockerd', undefined, [ENDS, ENDS, LIVES, LIVES]],
  ['restart', 'containerd', undefined, [LIVES, LIVES, LIVES, LIVES]],
  ['crash', 'containerd', undefined, [LIVES, LIVES, LIVES, LIVES]],
  ['restart', 'cri-o', undefined, [LIVES, LIVES, LIVES, LIVES]],
  ['restart', 'conmon', undefined, [LIVES, LIVES, LIVES, LIVES]],
  ['restart', 'shim', undefined, [ENDS, ENDS, ENDS, LIVES]],
  ['restart', 'kubelet', undefined, [LIVES, LIVES, LIVES, LIVES]],
  ['restart', 'cri-dockerd', undefined, [LIVES, LIVES, LIVES, LIVES]],
  ['restart', 'dockerd', 'standard+docker-live-restore', [LIVES, LIVES, LIVES]],
  ['crash', 'dockerd', 'standard+docker-live-restore', [LIVES, LIVES, LIVES]],
] as const)('%s %s in %s', (fault, part, preset, expected) => {
  expect(after(fault, part, preset)).toEqual(expected);
});

describe('a terminal on a node with Docker', () => {
  const { apply, type, wait } = terminal('standard+runtimes');
  const rows = (text: string) => text.split('\n').slice(1).filter(Boolean);

  test('shows containers as Docker, CRI and the API server know them', () => {
    apply(
      'apiVersion: v1\nkind: Pod\nmetadata: { name: web }\nspec: { nodeName: node-2, containers: [{ name: web, image: "nginx:1.27" }] }',
    );
    wait(12);
    const [server, pause] = rows(type('ssh node-2 docker ps'));
    expect(server).toMatch(
      /^[0-9a-f]{12} +nginx:1.27 +"\/docker-entrypoint…?.*Up \d+ seconds +k8s_web_web_default_/,
    );
    expect(pause).toMatch(/registry.k8s.io\/pause:3.10 +"\/pause" .*k8s_POD_web_default_/);
    expect(rows(type('ssh node-2 crictl ps'))[0]?.slice(0, 12)).toBe(server?.slice(0, 12));
    expect(type('ssh node-2 docker images')).toMatch(/^REPOSITORY +TAG +IMAGE ID +CREATED +SIZE\n/);
    expect(type('ssh node-2 docker logs $(ssh node-2 docker ps -q | head -1)', 3)).toContain('start worker');
  });

  test('a container that Docker restarts is the same; without its pause container there is another', () => {
    const id = () => type('ssh node-2 docker ps -q').split('\n')[0] ?? '';
    const before = id();
    expect(type(`ssh node-2 docker restart ${before}`, 3)).toBe(before);
    expect(id()).toBe(before);
    type('ssh node-2 docker kill $(ssh node-2 docker ps -q | tail -1)', 3);
    wait(20);
    expect(id()).not.toBe(before);
    expect(type('kubectl get events')).toContain('SandboxChanged');
  });

  test('says what is wrong in the words of docker', () => {
    expect(type('ssh node-3 docker ps')).toBe('bash: docker: command not found');
    expect(type('ssh node-2 docker inspect abc')).toBe('Error response from daemon: No such container: abc');
    expect(type('ssh node-2 docker fly')).toContain("'fly' is not a docker command");
    expect(type('ssh node-2 docker logs')).toContain('requires at least 1 argument');
  });
});

/** Whatever is stopped, killed or restarted on the way while containers begin: when all is well again, they run. */
test.each([1, 2, 3, 4])('after any faults on the roads all containers run in the end, seed %i', (seed) => {
  const random = new WordStream(Int32Array.from(streamSeed(seed, 'roads')), 0);
  const timeline = begun(undefined, 4_400_000);
  const stations = createWorld('standard+runtimes', 42)
    .roster.map(({ id }) => id)
    .filter((id) => /^(dockershim|cri-dockerd|dockerd|containerd|cri-o|shim|conmon|runc|kubelet)\//.test(id));
  for (let atUs = 4_400_000; atUs < 25_000_000; atUs += random.between(40_000, 2_500_000)) {
    timeline.run(atUs);
    const kind = random.pick(['restart', 'crash', 'stop'] as const);
    timeline.act(atUs, { kind: 'fault', fault: { kind, part: random.pick(stations) } });
    if (random.between(0, 1) === 1) timeline.act(atUs, { kind: 'heal-all' });
  }
  timeline.act(25_000_000, { kind: 'heal-all' });
  timeline.run(420_000_000);
  expect(NODES.map((node) => webOn(timeline, node).isReady)).toEqual([true, true, true, true]);
});
