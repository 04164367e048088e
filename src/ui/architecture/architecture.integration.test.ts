import { beforeAll, expect, test, vi } from 'vitest';
import { lessonCards } from '../../lessons/catalog.ts';
import { FULL_PRESET } from '../../protocol/default-world.ts';
import type { Fault } from '../../protocol/fault.ts';
import { ARCHITECTURE_LAYERS } from '../../protocol/step-view.ts';
import { textsOf } from '../diagram/testing/frame-problems.ts';
import { countHits, segmentsOf } from '../diagram/wiring.ts';
import { translatorFor } from '../kit/i18n.ts';
import { viewStateDetailOf } from '../cluster-model/components/view-state-detail.ts';
import { type Architecture, tourOf } from '../session/canvas.ts';
import { setArchitecture } from '../session/change-canvas.ts';
import { setPace } from '../session/pace.ts';
import { openSavedCluster } from '../session/places/open-cluster.ts';
import type { Session } from '../session/session.ts';
import { TimedSession } from '../session/testing/timed-session.ts';
import { canBeLatest, type SavedCluster } from '../storage/saved-clusters.ts';
import { clientsAt } from '../trace/traffic/responses.ts';
import { faultOn, LESSONS } from './card-actions.ts';
import { faultStepAt } from './fault-story.ts';
import { type FocusInput, focusOf } from './focus.ts';
import { ADD_ON_KINDS } from './model/components.ts';
import { cardsAlong } from './model/inventory.ts';
import { openArchitecture } from './open-architecture.ts';
import { architectureFrameOf } from './pose/frame.ts';
import { architecturePoseOf, cardsAt, type Direction } from './pose/pose.ts';
import { SAMPLE_APP_KEY } from './sample-app.ts';
import { progressOf, STEP_IN_US, storylineOf } from './storylines/player.ts';
import { stepArchitecture, stepTour, TOUR } from './tour.ts';

const END_IN_US = 75_000_000;
const LAPTOP = { width: 1240, height: 482 };
const t = translatorFor('en');
let session: Session;

const world = () => ({ ...session.state, trace: session.trace });
const poseAt = (us: number, direction: Direction) => architecturePoseOf(world(), us, direction, t);
const frameAt = (us: number, direction: Direction) => architectureFrameOf(poseAt(us, direction), LAPTOP, t);

function storylineAt(us: number, change: Partial<Architecture>) {
  session.playhead.pause();
  session.playhead.seek(us);
  setArchitecture(session, { tour: null, ...change });
  return storylineOf(session);
}

/** Each step, with the kinds of the cards that it passes. */
function outlineAt(us: number, change: Partial<Architecture>): readonly string[] {
  return storylineAt(us, change).steps.map(({ id, stops }) =>
    [`${id}:`, ...cardsAlong(cardsAt(world(), us), stops).map(({ kind }) => kind)].join(' '),
  );
}

const focusAt = (us: number, input: Partial<FocusInput>) =>
  focusOf(cardsAt(world(), us), {
    layer: 'control',
    subjects: [],
    steps: [],
    seen: [],
    affected: null,
    ...input,
  });

beforeAll(async () => {
  const page = await TimedSession.open('live');
  ({ session } = page);
  await page.type('kubectl run mine --image=nginx:1.27');
  await Promise.all([openArchitecture(session), openArchitecture(session)]);
  await session.waitForFrontier(END_IN_US);
}, 120_000);

test('the full cluster shows every add-on, and the sample app answers every request', () => {
  expect(session.state.world).toBe(FULL_PRESET);
  const kinds = new Set(cardsAt(world(), END_IN_US).map(({ kind }) => kind));
  expect(ADD_ON_KINDS.filter((kind) => !kinds.has(kind))).toEqual(['prometheus-operator']);
  const names = textsOf(frameAt(END_IN_US, {})).join('').replaceAll(/[- ]/g, '');
  const titles = poseAt(END_IN_US, {}).cards.map(({ title, block, kind }) =>
    kind === 'app' ? (block?.app ?? '') : title,
  );
  expect(titles.filter((title) => !names.includes(title.replaceAll(/[- ]/g, '')))).toEqual([]);
  expect(clientsAt(session.trace, END_IN_US)?.answers.map(({ code }) => code)).toEqual(['200']);
  const prompts = session.trace.logsOf('t1', END_IN_US).filter(({ stream }) => stream === 'prompt');
  expect(prompts.filter(({ text }) => text.includes('apply'))).toHaveLength(1);
});

test('each layer reads its storyline from the trace, between the components that really talk', () => {
  expect(outlineAt(END_IN_US, { layer: 'control' })).toEqual([
    'submit: kubectl load-balancer apiserver',
    'store: apiserver etcd',
    'notice: apiserver controller-manager',
    'create: controller-manager apiserver',
    'queue: apiserver scheduler',
    'bind: scheduler apiserver',
    'assign: apiserver kubelet',
    'start: kubelet runtime app',
  ]);
  expect(outlineAt(END_IN_US, { layer: 'traffic' })).toEqual([
    'enter: users kernel',
    'ingress: kernel ingress',
    'route: ingress app',
    'lookup: app coredns',
    'callService: app kernel app',
    'respond: ingress users',
  ]);
  expect(outlineAt(END_IN_US, { layer: 'metrics' })).toEqual([
    'scrape: prometheus app',
    'expose: app prometheus',
    'up: prometheus',
    'inactive: prometheus',
  ]);
  expect(outlineAt(END_IN_US, { layer: 'logs' })).toEqual([
    'print: app runtime',
    'read: runtime filebeat',
    'ship: filebeat logstash',
    'index: logstash elasticsearch',
    'search: elasticsearch kibana',
  ]);
});

test("a user's request crosses neither kube-proxy nor a node that takes no part in it", () => {
  for (const us of [71, 72, 73, 74].map((second) => second * 1e6)) {
    const direction = { layer: 'traffic', steps: storylineAt(us, { layer: 'traffic' }).steps } as const;
    const { items, wires } = frameAt(us, direction);
    const avoided = poseAt(us, direction).cards.filter(
      ({ kind, emphasis }) => kind === 'kube-proxy' || (kind === 'node' && emphasis === 'muted'),
    );
    const boxes = items.flatMap(({ target, rect }) =>
      avoided.some(({ id }) => id === target?.id) ? [rect] : [],
    );
    expect(boxes.length).toBeGreaterThan(3);
    expect(
      countHits(
        wires.flatMap(({ hasArrow, points }) => (hasArrow ? segmentsOf(points) : [])),
        boxes,
      ),
    ).toBe(0);
  }
});

test("a storyline's Pod is drawn as it was at each step", () => {
  const { steps } = storylineAt(END_IN_US, { layer: 'control' });
  const seen = steps.map(({ id }, current) => {
    const { records, cards } = poseAt(END_IN_US, { layer: 'control', steps, current });
    const [record, card] = [records.at(-1), cards.find((one) => one.id === steps.at(-1)?.stops.at(-1))];
    return `${id}: ${record?.isAwaited ? '-' : record?.field.replace(/\d/, 'N')}, ${card?.isAwaited ? '-' : card?.block?.state}`;
  });
  expect(seen).toEqual([
    'submit: -, -',
    'store: -, -',
    'notice: -, -',
    'create: no node, -',
    'queue: no node, -',
    'bind: node-N, -',
    'assign: node-N, starting',
    'start: node-N, ready',
  ]);
});

test('Live replays one step at a time, and slow motion shows a message where it is', () => {
  const storyline = storylineAt(END_IN_US, { layer: 'traffic' });
  expect(progressOf(storyline, END_IN_US)).toEqual([1, 1, 1, 1, 1, 1]);
  expect(progressOf(storyline, (storyline.startUs ?? 0) + 2.5 * STEP_IN_US)).toEqual([1, 1, 0.5, 0, 0, 0]);
  const { atUs = 0, dueAtUs = 0 } = storyline.steps[2] ?? {};
  const us = Math.round((atUs + dueAtUs) / 2);
  setPace(session, 'step');
  const progress = progressOf(storylineAt(us, { layer: 'traffic' }), us);
  setPace(session, 'live');
  expect(progress.slice(0, 4).map((one) => Math.round(one * 10))).toEqual([10, 10, 5, 0]);
});

test("in slow motion, a Pod's storyline begins with the command, before the Pod exists", () => {
  const { atUs = 0, dueAtUs = 0 } = storylineAt(END_IN_US, { layer: 'control' }).steps[0] ?? {};
  const us = Math.round((atUs + dueAtUs) / 2);
  setPace(session, 'step');
  const storyline = storylineAt(us, { layer: 'control' });
  setPace(session, 'live');
  expect(storyline.steps[0]).toMatchObject({ id: 'submit', atUs });
  expect(
    progressOf(storyline, us)
      .slice(0, 2)
      .map((one) => Math.round(one * 10)),
  ).toEqual([5, 0]);
});

test("without a storyline a layer lights its own wires, and a lesson's subjects light only theirs", () => {
  for (const layer of ARCHITECTURE_LAYERS)
    expect(new Set(focusAt(END_IN_US, { layer }).wires.map((wire) => wire.layer))).toEqual(new Set([layer]));
  const subjects = ['kube-apiserver/cp-2~kubelet/node-3', 'kube-proxy/node-1', 'kernel/node-1'];
  expect(focusAt(END_IN_US, { subjects }).wires.map(({ flow, from, to }) => [flow, from.id, to.id])).toEqual([
    ['watch', 'kube-apiserver', 'kubelet/node-3'],
    ['rules', 'kube-proxy/node-1', 'kernel/node-1'],
  ]);
});

test('after the tour, the clicker changes layers', async () => {
  await openArchitecture(session, { tour: true });
  session.playhead.pause();
  for (let i = 1; i < TOUR.length; i += 1) stepTour(session, 1);
  expect(tourOf(session.state)).toBe(TOUR.length - 1);
  expect([stepTour(session, 1), stepTour(session, 1)]).toEqual([true, false]);
  stepArchitecture(session, 1);
  expect(session.state.canvas).toMatchObject({ tour: null, layer: 'traffic' });
});

/** Returns the fault's instant, once ten more seconds have been computed. */
async function breakNow(fault: Fault): Promise<number> {
  const atUs = session.playhead.us;
  await session.act({ kind: 'fault', fault });
  session.playhead.pause();
  await vi.waitFor(() => expect(session.trace.faultsAt(atUs).at(-1)?.fault).toEqual(fault));
  await session.waitForFrontier(atUs + 10e6);
  return atUs;
}

const narratedAt = (us: number) => faultStepAt(session.trace, session.storySteps, us);

test("crashing etcd's leader is narrated up to the next leader, one sentence at a time", async () => {
  const part = ['etcd-1', 'etcd-2', 'etcd-3'].find(
    (id) => viewStateDetailOf(session.trace.viewStateAt(id, END_IN_US), 'etcd')?.role === 'Leader',
  );
  const us = await breakNow({ kind: 'crash', part: part ?? '' });
  const codes = [-1, 1, 4e6, 8e6].map((afterUs) =>
    narratedAt(us + afterUs)
      ?.what.code.split('.')
      .at(-2),
  );
  expect(codes).toEqual([undefined, 'fault-crash', 'election', 'elected']);
  const { lit } = focusAt(us, { affected: narratedAt(us + 1)?.lights ?? [] });
  expect([...lit].map(({ id }) => id)).toEqual(['etcd-1', 'etcd-2', 'etcd-3']);
  session.playhead.seek(us + 10e6);
});

test('a node without power is narrated and marks only its cards, and the next request fails there', async () => {
  const us = await breakNow({ kind: 'power-off', machine: 'node-1' });
  const cards = cardsAt(world(), us + 1000);
  expect(
    cards.filter((card) => card.kind !== 'etcd' && faultOn(session.trace, us + 1000, card) !== null),
  ).toEqual(cards.filter(({ node }) => node === 'nodes/node-1'));
  expect(narratedAt(us + 1e6)?.what.code).toMatch(/fault-power-off/);
  expect(outlineAt(us + 1000, { layer: 'traffic' })).toEqual([]);
  expect(outlineAt(us + 5e6, { layer: 'traffic' })).toEqual(['enter: users kernel', 'stuck: kernel']);
});

test("the user's own cluster is still the latest, with their work in it", async () => {
  await openSavedCluster(session, session.savedClusters().find(canBeLatest) as SavedCluster);
  expect(session.state).toMatchObject({ world: 'standard', engine: 'ready' });
  await session.waitForFrontier(session.playhead.us + 1_000_000);
  expect(session.trace.objectHistory('pods/default/mine')).not.toEqual([]);
  expect(session.trace.objectHistory(SAMPLE_APP_KEY)).toEqual([]);
});

test('in a federation, Karmada divides the Deployment among three clusters', async () => {
  await openArchitecture(session, { layer: 'federation' });
  const us = session.playhead.us + 5e6;
  await session.waitForFrontier(us);
  session.lookInto('east');
  expect(storylineAt(us, { layer: 'federation' }).steps.map(({ id, label }) => `${id}: ${label}`)).toEqual([
    'template: web ×6',
    'divide: 2 + 2 + 2',
    'propagate: web',
    'run: ADDED Pod',
  ]);
}, 120_000);

test('the lessons that the cards link to exist', () => {
  const ids = new Set(lessonCards.map(({ id }) => id));
  expect(
    Object.values(LESSONS)
      .flat()
      .filter((id) => !ids.has(id)),
  ).toEqual([]);
});
