import { beforeAll, expect, test, vi } from 'vitest';
import type { Frame } from '../diagram/frame.ts';
import { lessonCards } from '../../lessons/catalog.ts';
import { FULL_PRESET } from '../../protocol/default-world.ts';
import { encloses, type Rect } from '../diagram/geometry.ts';
import { textsOf } from '../diagram/testing/frame-problems.ts';
import { translatorFor } from '../kit/i18n.ts';
import { localEngine } from '../learn/player/testing/run-lesson.ts';
import { mapFrameOf, POINTED_ID } from '../pictures/map/map-frame.ts';
import { layerOf, stopOf, tourOf } from '../session/canvas.ts';
import { setArchitecture } from '../session/change-canvas.ts';
import { openSavedCluster } from '../session/places/open-cluster.ts';
import type { Session } from '../session/session.ts';
import type { ArchitectureLayer } from '../session/state.ts';
import { TimedSession } from '../session/testing/timed-session.ts';
import { canBeLatest, type SavedCluster } from '../storage/saved-clusters.ts';
import { clientsAt } from '../trace/traffic/responses.ts';
import { architectureCaption } from './caption.ts';
import { stopFaultsOf } from './card-faults.ts';
import { LESSONS } from './card-lessons.ts';
import { federationLayoutOf } from './federation-layout.ts';
import { type FederationSource, federationSourceOf, startSideFederation } from './federation-source.ts';
import { lookInside } from './look-inside.ts';
import { type Card, inventoryAt } from './model/inventory.ts';
import { openArchitecture } from './open-architecture.ts';
import { type Direction, mapPoseOf } from './pose/pose.ts';
import { SAMPLE_APP_KEY } from './sample-app.ts';
import { stepArchitecture } from './stepping.ts';
import { startAll, stop } from './stop-card.ts';
import { storylineOf } from './storylines/storyline.ts';
import { TOUR } from './tour.ts';

const END_IN_US = 50_000_000;
const OUTAGE_IN_US = 5_000_000;
const LAPTOP = { width: 1280, height: 490 };
const t = translatorFor('en');
let session: Session;

const world = () => ({ ...session.state, trace: session.trace });
const poseOf = (direction: Direction, us = session.playhead.us) => mapPoseOf(world(), us, direction, t);
const cardOf = (kind: Card['kind']) =>
  inventoryAt(world(), session.playhead.us).cards.find((card) => card.kind === kind) as Card;

async function advance(durationInUs: number): Promise<void> {
  const us = Math.floor(session.playhead.us) + durationInUs;
  session.playhead.pause();
  await session.waitForFrontier(us);
  session.playhead.seek(us);
}

function pathPoseOf(layer: ArchitectureLayer, current?: number) {
  setArchitecture(session, { layer, tour: null });
  const { steps, us } = storylineOf(session);
  return poseOf({ kind: 'path', layer, steps, stop: current ?? steps.length }, us);
}

/** The numbered stops of a layer in their order, and its lines. */
function outlineOf(layer: ArchitectureLayer) {
  const { stops = {}, lines = [] } = pathPoseOf(layer).light ?? {};
  const numbered = Object.entries(stops).flatMap(([id, { number }]) => (number ? `${number} ${id}` : []));
  return { stops: numbered.sort(), lines: lines.map(({ id }) => id) };
}

beforeAll(async () => {
  const page = await TimedSession.open();
  ({ session } = page);
  await page.type('kubectl run mine --image=nginx:1.27');
  await Promise.all([openArchitecture(session), openArchitecture(session)]);
  await advance(END_IN_US - Math.floor(session.playhead.us));
}, 120_000);

test('the full cluster names every add-on, and the sample app answers every request', () => {
  expect(session.state.world).toBe(FULL_PRESET);
  const pose = poseOf({ kind: 'overview' });
  const addOns = [
    'Dashboard',
    'Prometheus',
    'metrics-server',
    'Filebeat',
    'Logstash',
    'Elasticsearch',
    'Kibana',
    'CoreDNS',
  ];
  expect(textsOf(mapFrameOf(pose, LAPTOP, t))).toEqual(expect.arrayContaining(addOns));
  expect([pose.stations.front?.title, pose.stations.back?.title]).toEqual(['web', 'api']);
  expect(pose.usedLines).toEqual(expect.arrayContaining(['route', 'dns', 'call', 'deliver']));
  expect([pose.replicas.length, pose.members.filter(({ isLeader }) => isLeader).length]).toEqual([3, 1]);
  expect(clientsAt(session.trace, END_IN_US)?.answers.map(({ code }) => code)).toEqual(['200']);
  const prompts = session.trace.logsOf('t1', END_IN_US).filter(({ stream }) => stream === 'prompt');
  expect(prompts.filter(({ text }) => text.includes('apply'))).toHaveLength(1);
});

test('each layer reads its path from the trace, between the components that really talk', () => {
  expect(outlineOf('control')).toEqual({
    stops: ['1 kubectl', '2 etcd', '3 controller-manager', '4 scheduler', '5 kubelet', '6 runtime'],
    lines: [
      'kubectl',
      'etcd',
      'controllersWatch',
      'write',
      'schedulerWatch',
      'bind',
      'kubeletWatch',
      'cri',
      'start',
    ],
  });
  expect(outlineOf('traffic')).toEqual({
    stops: ['1 ingress', '2 front', '3 coredns', '4 kernel', '5 back', '6 users'],
    lines: ['user', 'route', 'dns', 'call', 'deliver'],
  });
  expect(outlineOf('metrics').stops).toEqual([
    '1 prometheus',
    '2 apiserver',
    '2 front',
    '2 kubelet',
    '3 corner',
  ]);
  expect(outlineOf('logs')).toEqual({
    stops: ['1 front', '2 runtime', '3 filebeat', '4 logstash', '5 elasticsearch', '6 kibana'],
    lines: ['stdout', 'read', 'ship', 'index', 'search'],
  });
});

test('Kibana’s inferred stop has no number', () => {
  const texts = textsOf(mapFrameOf(pathPoseOf('logs'), LAPTOP, t));
  expect([texts.includes('5'), texts.includes('6')]).toEqual([true, false]);
});

test('the corner has the record as it was at each stop, and the Pod arrives only with the watch event', () => {
  const seen = [0, 1, 2, 3, 4, 5].map((current) => {
    const { corner, stations } = pathPoseOf('control', current);
    const fields = corner.kind === 'record' ? corner.sheet.fields.map(([, value]) => value).join(' ') : '';
    return `${fields.replace(/\d/, 'N')}: ${stations.back?.role ? (stations.back.isDashed ? 'starts' : 'runs') : '-'}`;
  });
  expect(seen).toEqual([
    'N: -',
    'N: -',
    '"" Pending: -',
    'node-N Pending: -',
    'node-N Pending: starts',
    'node-N Running: runs',
  ]);
});

test('other Pods hold still while one is followed, and the scheduler’s stop marks its node', () => {
  const poses = [0, 1, 2, 3, 4, 5].map((current) => pathPoseOf('control', current));
  const others = poses.map(({ nodes, stations }) =>
    JSON.stringify([stations.front, nodes.map(({ apps }) => apps)]),
  );
  expect(new Set(others).size).toBe(1);
  const marked = poses.map(({ light, nodes }) => light?.stops[`nodes/${nodes[0]?.name}`] !== undefined);
  expect(marked).toEqual([false, false, false, true, true, true]);
});

test('every kind of target is marked, and the scrapes that are not drawn are counted', () => {
  const ids = ['apiserver', 'scheduler', 'controller-manager', 'kubelet', 'kube-proxy', 'coredns', 'front'];
  const { stops = {} } = pathPoseOf('metrics', 0).light ?? {};
  expect(ids.filter((id) => stops[id]?.action !== 'target')).toEqual([]);
  expect(pathPoseOf('metrics', 1).light).toMatchObject({
    stops: { scheduler: { action: undefined } },
    remark: expect.stringMatching(/^3 of \d\d shown$/) as string,
  });
});

test('Prometheus does something else at each stop', () => {
  expect([0, 1, 2].map((current) => pathPoseOf('metrics', current).light?.stops['prometheus'])).toMatchObject(
    [
      { number: '1', action: 'finds targets' },
      { number: '2', action: 'scrapes' },
      { number: '3', action: 'stores samples' },
    ],
  );
});

test('a request’s corner shows the Ingress rule, and ends with the name that became a Pod IP', () => {
  const factsAt = (current?: number) => {
    const { corner } = pathPoseOf('traffic', current);
    return corner.kind === 'facts' ? corner.rows.slice(-3) : [];
  };
  expect(factsAt(1).at(-1)?.slice(0, 3)).toEqual(['2', 'rule', '/ → web']);
  expect(factsAt().map(([, name]) => name)).toEqual(['name', 'Service IP', 'Pod IP']);
});

test('the response takes the request’s lines back, but only at the last stop', () => {
  const responsesAt = (current: number) =>
    mapFrameOf(pathPoseOf('traffic', current), LAPTOP, t).wires.filter(({ id }) => id.startsWith('response'));
  expect(responsesAt(4)).toEqual([]);
  const inOrder = responsesAt(5).toSorted((a, b) => (a.span?.[0] ?? 0) - (b.span?.[0] ?? 0));
  expect(inOrder.map(({ id }) => id.split(' ')[1])).toEqual(['deliver', 'call', 'route', 'user']);
});

test('the corner counts every target, and its chart has the scraped values', () => {
  const { corner } = pathPoseOf('metrics', 0);
  const counts = corner.kind === 'listing' ? corner.fields.map(({ value }) => Number(value)) : [];
  expect(counts.slice(0, 2)).toEqual([3, 6]);
  expect(corner).toMatchObject({ params: { n: counts.reduce((sum, count) => sum + count) } });
  const last = pathPoseOf('metrics');
  const values = last.corner.kind === 'series' ? last.corner.samples.map(([, value]) => `${value}`) : [];
  expect(values.length).toBeGreaterThan(1);
  expect(textsOf(mapFrameOf(last, LAPTOP, t))).toEqual(expect.arrayContaining(values));
});

test('each stage of the log pipeline adds to the line, and no name is cut', () => {
  const poses = [0, 1, 2, 3, 4, 5].map((current) => pathPoseOf('logs', current));
  const added = poses.map(({ corner }) =>
    (corner.kind === 'listing' ? corner.fields : []).flatMap(({ name, isNew }) => (isNew ? name : [])).join(),
  );
  expect(added).toEqual(['', 'time,path', 'pod,namespace', 'from', '_index', 'query']);
  expect(
    poses.flatMap((pose) => textsOf(mapFrameOf(pose, LAPTOP, t))).filter((text) => text.includes('…')),
  ).toEqual([]);
});

test('the folded nodes ship their lines to Logstash too', () => {
  const countAt = (current: number) =>
    mapFrameOf(pathPoseOf('logs', current), LAPTOP, t).wires.filter(({ id }) => id.includes('branch ship'))
      .length;
  expect([2, 3].map(countAt)).toEqual([0, 2]);
});

test('the card of every station has a tail', () => {
  const hasTail = (id: string) =>
    mapFrameOf(poseOf({ kind: 'pointed', id }), LAPTOP, t).items.some((item) => item.id === POINTED_ID);
  const ids = Object.values(poseOf({ kind: 'overview' }).stations).map(({ target }) => target.id);
  expect(ids.filter((id) => !hasTail(id))).toEqual([]);
});

test('any node can be the open one', () => {
  for (const node of ['node-1', 'node-2', 'node-3']) {
    const { nodes, stations } = poseOf({ kind: 'overview', node });
    expect([nodes[0]?.name, stations.kubelet?.target.id]).toEqual([node, `kubelet/${node}`]);
  }
});

test('lines cite their messages, and a heartbeat does not change the citations', () => {
  const citedAt = (us: number) => poseOf({ kind: 'overview' }, us).lineEvidence;
  const cited = citedAt(END_IN_US - 8_000_000);
  expect([cited['etcd']?.kind, cited['search']]).toEqual(['observed', undefined]);
  expect(citedAt(END_IN_US - 2_000_000)['etcd']).toEqual(cited['etcd']);
  expect(citedAt(END_IN_US)['etcd']).not.toEqual(cited['etcd']);
});

test("a lesson's subjects light only their own lines", () => {
  const subjects = ['kube-apiserver/cp-2~kubelet/node-3', 'kube-proxy/node-3', 'kernel/node-3'];
  const { light, nodes } = poseOf({ kind: 'subjects', layer: 'control', subjects });
  expect(nodes[0]?.name).toBe('node-3');
  expect(light?.lines.map(({ id, subject }) => [id, subject])).toEqual([
    ['kubeletWatch', subjects[0]],
    ['rules', undefined],
  ]);
});

test('every component says what it does, and every simulated one can be opened and stopped', () => {
  const { cards } = inventoryAt(world(), session.playhead.us);
  const kindsWithout = (has: (card: Card) => boolean) =>
    [...new Set(cards.filter((card) => !has(card)).map(({ kind }) => kind))].sort();
  expect(kindsWithout(({ kind }) => t.has(`architecture.about.${kind}`))).toEqual([]);
  expect(kindsWithout(({ kind }) => t.has(`architecture.pointed.${kind}.why`))).toEqual([]);
  expect(kindsWithout((card) => stopFaultsOf(session, card).length > 0)).toEqual([
    'app',
    'karmada',
    'kibana',
    'kubectl',
    'more-nodes',
    'users',
  ]);
  expect(
    kindsWithout((card) => ['app', 'node'].includes(card.kind) || lookInside(session, card) !== undefined),
  ).toEqual([]);
});

test('Next goes through each stop and the whole path, and then to the next layer', () => {
  setArchitecture(session, { layer: 'overview' });
  const visited = Array.from({ length: 9 }, () => {
    stepArchitecture(session, 1);
    return `${layerOf(session.state)} ${stopOf(session.state)}`;
  });
  expect(visited).toEqual([...[0, 1, 2, 3, 4, 5, 6].map((n) => `control ${n}`), 'traffic 0', 'traffic 1']);
  for (let i = 0; i < 3; i += 1) stepArchitecture(session, -1);
  expect(architectureCaption(session, t)?.what).toBe('The container runtime starts the container.');
});

test('a layer that is chosen again after the overview shows a new moment', async () => {
  const momentOf = (layer: ArchitectureLayer) => {
    setArchitecture(session, { layer });
    return storylineOf(session).us;
  };
  const first = momentOf('traffic');
  momentOf('overview');
  await advance(1_000_000);
  expect(momentOf('traffic')).toBeGreaterThan(first);
});

test('the Federation layer has a run of its own, in which Karmada divides a Deployment', async () => {
  await startSideFederation(session, () => ({ ...localEngine(), end: () => undefined }));
  setArchitecture(session, { layer: 'federation', stop: 2 });
  expect(storylineOf(session).steps.map(({ id }) => id)).toEqual([
    'join',
    'template',
    'divide',
    'work',
    'propagate',
    'run',
  ]);
  expect(architectureCaption(session, t)?.what).toBe('Karmada’s scheduler divides the replicas: 2 + 2 + 2.');
});

test('a Work stays in Karmada, and only then does each member get a Deployment and Pods', () => {
  const [{ steps }, source] = [storylineOf(session), federationSourceOf(session) as FederationSource];
  const frameAt = (index: number) => federationLayoutOf(source, steps, index, '', t)?.(LAPTOP) as Frame;
  const countsAt = (index: number) =>
    [/^work \w+$/, /^\w+ deployment$/, /^pod:\S+$/].map(
      (id) => frameAt(index).items.filter((item) => id.test(item.id)).length,
    );
  expect([2, 3, 4, 5].map(countsAt)).toEqual([
    [0, 0, 0],
    [3, 0, 0],
    [3, 3, 0],
    [3, 3, 6],
  ]);
  const { items, wires } = frameAt(steps.length);
  const rectOf = (id: string) => items.find((item) => item.id === id)?.rect as Rect;
  expect(encloses(rectOf('etcd'), rectOf('work west'))).toBe(true);
  expect(wires.find(({ id }) => id === 'push west lit')?.points.at(-1)?.x).toBe(rectOf('west hub').x);
  expect(textsOf(frameAt(steps.length))).toEqual(expect.arrayContaining(['1', '2', '3', '4', '5']));
});

test('the tour adds one component at a time, and ends on the overview', async () => {
  await openArchitecture(session, { tour: true });
  session.playhead.pause();
  for (const [i, { built }] of TOUR.slice(1).entries())
    expect(built).toEqual(expect.arrayContaining([...(TOUR[i]?.built ?? [])]));
  expect(TOUR.at(-1)?.built).toEqual(
    expect.arrayContaining(Object.keys(poseOf({ kind: 'overview' }).stations)),
  );
  const reasons = TOUR.slice(1).map(() => {
    stepArchitecture(session, 1);
    return architectureCaption(session, t)?.why;
  });
  expect(reasons).toContain(t('architecture.tour.scheduler.why'));
  expect(tourOf(session.state)).toBe(TOUR.length - 1);
  stepArchitecture(session, 1);
  expect(session.state.canvas).toMatchObject({ tour: null, layer: 'overview' });
});

// A restarted scheduler or controller manager first waits for its Lease, so they come last.
test.each([
  ['kubelet', 'a node, but cannot start. Running Pods keep serving users.'],
  ['prometheus', 'Running Pods keep serving users. The process is paused'],
  ['scheduler', '2 Pods wait for a node. Running Pods keep serving users.'],
  ['apiserver', 'The latest kubectl command failed.'],
  ['controller-manager', 'The change is stored, but no controller acts on it.'],
  ['coredns', 'Users’ requests are failing.'],
] as const)(
  'stopping %s shows what waits and what still works',
  async (kind, why) => {
    await stop(session, cardOf(kind));
    await vi.waitFor(() => expect(session.trace.faultsAt(session.playhead.us + 1)).not.toEqual([]));
    await advance(OUTAGE_IN_US);
    const [caption, pose] = [architectureCaption(session, t), poseOf({ kind: 'overview' })];
    const { stations, nodes } = pose;
    await startAll(session);
    await vi.waitFor(() => expect(session.trace.faultsAt(session.playhead.us + 1)).toEqual([]));
    await advance(OUTAGE_IN_US);
    expect(caption?.what).toMatch(/^Without /);
    expect(caption?.why).toContain(why);
    const texts = textsOf(mapFrameOf(pose, LAPTOP, t)).join();
    expect(/NotReady in ~\d+ s/.test(texts)).toBe(kind === 'kubelet');
    expect(/scales to \d+/.test(texts) && texts.includes('creates 2 Pods')).toBe(kind === 'scheduler');
    const shapes = [stations.front, stations.back, ...(nodes[0]?.apps ?? [])];
    expect(kind !== 'kubelet' || shapes.some((one) => one?.isDashed && one.title === 'web')).toBe(true);
    expect(Object.entries(stations).flatMap(([id, { fault }]) => (fault ? id : []))).toEqual([kind]);
  },
  60_000,
);

test("the user's own cluster is still the latest, with their work in it", async () => {
  await openSavedCluster(session, session.savedClusters().find(canBeLatest) as SavedCluster);
  expect(session.state).toMatchObject({ world: 'standard', engine: 'ready' });
  await session.waitForFrontier(session.playhead.us + 1_000_000);
  expect(session.trace.objectHistory('pods/default/mine')).not.toEqual([]);
  expect(session.trace.objectHistory(SAMPLE_APP_KEY)).toEqual([]);
});

test('the lessons that the cards link to exist', () => {
  const ids = new Set(lessonCards.map(({ id }) => id));
  expect(
    Object.values(LESSONS)
      .flat()
      .filter((id) => !ids.has(id)),
  ).toEqual([]);
});
