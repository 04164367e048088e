import { beforeAll, expect, test, vi } from 'vitest';
import { lessonCards } from '../../lessons/catalog.ts';
import { FULL_PRESET } from '../../protocol/default-world.ts';
import { ARCHITECTURE_LAYERS } from '../../protocol/step-view.ts';
import type { Session } from '../session/session.ts';
import { TimedSession } from '../session/testing/timed-session.ts';
import { clientsAt } from '../trace/traffic/responses.ts';
import { faultOn, LESSONS } from './card-actions.ts';
import { layOut } from './layout/layout.ts';
import { ADD_ON_KINDS, FLOW_LAYERS } from './model/components.ts';
import { inventoryOf } from './model/inventory.ts';
import { legsOf } from './model/links.ts';
import { MessageLog } from './model/message-log.ts';
import type { Message } from './model/messages.ts';
import { chainOf, TOKENS_MAX, tokensInFlight, tokensReplayed } from './model/tokens.ts';
import { openArchitecture } from './open-architecture.ts';
import { SAMPLE_APP_KEY } from './sample-app.ts';
import { sceneOf, wiresOf } from './scene.ts';
import { revealedAt, stepArchitecture, stepTour, TOUR } from './tour.ts';

const SECONDS = Array.from({ length: 55 }, (_, i) => 19 + i);
const END_IN_US = 75_000_000;
let session: Session;

function layoutAt(us: number) {
  const { trace, state } = session;
  const [pods, nodes] = [trace.objectsAt(us, 'pods/'), trace.objectsAt(us, 'nodes/')];
  const inventory = inventoryOf({
    roster: state.roster,
    pods,
    nodes,
    leaders: [],
    otherClusters: null,
    pinned: [],
  });
  return layOut(inventory, { width: 1240, height: 460, fontSize: 15 }, []);
}

const logOf = () => new MessageLog(session.trace, session.clusters.trace, '');

beforeAll(async () => {
  const page = await TimedSession.open('live');
  ({ session } = page);
  await page.type('kubectl run mine --image=nginx:1.27');
  await Promise.all([openArchitecture(session), openArchitecture(session)]);
  await session.waitForFrontier(END_IN_US);
}, 120_000);

test('the full cluster shows every add-on, and the sample app answers every request', () => {
  expect(session.state.world).toBe(FULL_PRESET);
  const kinds = new Set(layoutAt(END_IN_US).cards.map(({ kind }) => kind));
  expect(ADD_ON_KINDS.filter((kind) => !kinds.has(kind))).toEqual(['prometheus-operator']);
  expect(kinds.has('more-pods')).toBe(false);
  expect(new Set(SECONDS.map((second) => layoutAt(second * 1e6).podFontSize))).toEqual(new Set([14]));
  expect(clientsAt(session.trace, END_IN_US)?.answers.map(({ code }) => code)).toEqual(['200']);
  const prompts = session.trace.logsOf('t1', END_IN_US).filter(({ stream }) => stream === 'prompt');
  expect(prompts.filter(({ text }) => text.includes('apply'))).toHaveLength(1);
});

test('messages travel between the components that really talk', () => {
  const { index } = layoutAt(END_IN_US);
  const log = logOf();
  const legs = SECONDS.flatMap((second) => log.inSecond(second)).flatMap((message) => legsOf(message, index));
  const pairs = (layer: string) =>
    new Set(
      legs
        .filter(({ flow }) => FLOW_LAYERS[flow] === layer)
        .map(({ from, to }) => `${index.get(from)?.kind} ${index.get(to)?.kind}`),
    );
  expect(pairs('traffic')).toEqual(
    new Set(['users kernel', 'kernel ingress', 'ingress app', 'app coredns', 'app app']),
  );
  expect(pairs('logs')).toEqual(new Set(['runtime filebeat', 'filebeat logstash', 'logstash elasticsearch']));
  expect([...pairs('metrics')]).toEqual(expect.arrayContaining(['prometheus app', 'metrics-server kubelet']));
  expect([...pairs('control')]).toEqual(
    expect.arrayContaining(['browser dashboard', 'kubelet runtime', 'apiserver etcd', 'etcd etcd']),
  );
});

test('Live replays a request in causal order, and slow motion shows it where it is', () => {
  const { index } = layoutAt(END_IN_US);
  const log = logOf();
  const traffic = (message: Message) =>
    legsOf(message, index).filter(({ flow }) => FLOW_LAYERS[flow] === 'traffic');
  const chainIn = (second: number) => chainOf(log.inSecond(second), second, traffic);
  const chain = SECONDS.map(chainIn).find((stages) => stages[0]?.message.from === 'clients') ?? [];
  expect(chain.map(({ legs }) => legs[0]?.flow).join(' ')).toBe('entry route dns dns call call route entry');
  const counts = SECONDS.map((second) => tokensReplayed(second * 1e6 + 500_000, chainIn).length);
  expect(Math.max(...counts)).toBeLessThanOrEqual(TOKENS_MAX);
  expect(Math.min(...counts.slice(5))).toBeGreaterThan(0);
  const messages = chain.map(({ message }) => message);
  const { atUs = 0, dueAtUs = 0 } = messages[1] ?? {};
  expect(tokensInFlight(messages, (atUs + dueAtUs) / 2, traffic)).toMatchObject([
    { message: messages[1], progress: 0.5 },
  ]);
});

test("each layer lights its own wires, and a lesson's subjects light only theirs", () => {
  const layout = layoutAt(END_IN_US);
  const lit = (layer: (typeof ARCHITECTURE_LAYERS)[number], subjects: readonly string[] = []) => [
    ...sceneOf(layout, wiresOf(layout, [], subjects), {
      layer,
      subjects,
      isShown: () => true,
      added: [],
    }).litWires.values(),
  ];
  for (const layer of ARCHITECTURE_LAYERS)
    expect(new Set(lit(layer).map(({ flow }) => FLOW_LAYERS[flow]))).toEqual(new Set([layer]));
  const subjects = ['kube-apiserver/cp-2~kubelet/node-3', 'kube-proxy/node-1', 'kernel/node-1'];
  expect(lit('control', subjects).map(({ id }) => id)).toEqual([
    'watch kubelet/node-3 kube-apiserver',
    'rules kube-proxy/node-1 kernel/node-1',
  ]);
});

test('the tour ends with every card, and after it the clicker changes layers', async () => {
  const revealed = revealedAt(TOUR.length - 1);
  expect(layoutAt(END_IN_US).cards.filter(({ kind }) => !revealed.has(kind))).toEqual([]);
  await openArchitecture(session, { tour: true });
  session.playhead.pause();
  for (let i = 1; i < TOUR.length; i += 1) stepTour(session, 1);
  expect(session.state.tour).toBe(TOUR.length - 1);
  expect([stepTour(session, 1), stepTour(session, 1)]).toEqual([true, false]);
  stepArchitecture(session, 1);
  expect(session.state).toMatchObject({ tour: null, layer: 'traffic' });
});

test("CoreDNS's queries to its upstream server are not drawn as traffic from users", async () => {
  session.playhead.seek(END_IN_US);
  const line = 'kubectl run lookup --image=busybox:1.36 --restart=Never -- nslookup example.com';
  await session.act({ kind: 'kubectl', session: 't1', line });
  await session.waitForFrontier(END_IN_US + 10_000_000);
  const { index } = layoutAt(END_IN_US);
  const log = logOf();
  const upstream = Array.from({ length: 10 }, (_, i) => log.inSecond(END_IN_US / 1e6 + i))
    .flat()
    .filter(({ via, from, to }) => via !== '' && `${from} ${to}`.includes('coredns'));
  expect(upstream.length).toBeGreaterThan(0);
  expect(upstream.flatMap((message) => legsOf(message, index))).toEqual([]);
});

test('a node without power marks all of its cards, and no others', async () => {
  await session.act({ kind: 'fault', fault: { kind: 'power-off', machine: 'node-2' } });
  const us = session.playhead.us + 1000;
  await vi.waitFor(() => expect(session.trace.faultsAt(us)).toHaveLength(1));
  const { cards } = layoutAt(us);
  expect(cards.filter((card) => faultOn(session.trace, us, card) !== null)).toEqual(
    cards.filter(({ node }) => node === 'nodes/node-2'),
  );
});

test("a banner leads back to the user's own cluster, with their work in it", async () => {
  session.state.banners.find(({ id }) => id === 'session')?.back?.go();
  await vi.waitFor(() => expect(session.state).toMatchObject({ world: 'standard', engine: 'ready' }), 60_000);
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
