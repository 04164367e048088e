/** Opens the Architecture view on a cluster that has everything installed. The user's cluster stays saved. */
import type { Deployment } from '../../kube/types/workload.ts';
import type { Action } from '../../protocol/action.ts';
import { FULL_PRESET } from '../../protocol/default-world.ts';
import { switchMode } from '../lesson-state/switch-mode.ts';
import { restoreSessionBanner } from '../session/banners.ts';
import { CLOSE_UPS, withArchitecture, without, withView } from '../session/canvas.ts';
import { branchRecord } from '../session/current-moment.ts';
import { setMode } from '../session/mode.ts';
import { setPace } from '../session/pace.ts';
import type { Session } from '../session/session.ts';
import type { ArchitectureLayer } from '../session/state.ts';
import { whenReady } from '../session/when-ready.ts';
import {
  applyAction,
  TOUR_POD,
  FEDERATED_APP,
  FEDERATED_APP_KEY,
  SAMPLE_APP,
  SAMPLE_APP_KEY,
  SAMPLE_TRAFFIC,
} from './sample-app.ts';
import { showTourStep } from './tour.ts';

export interface ArchitectureOptions {
  /** `federation` opens a federation of three clusters instead of the single cluster. */
  readonly layer?: ArchitectureLayer;
  readonly tour?: boolean;
}

/** Long enough for the Pods to start and the Ingress controller to reload, so that the first request succeeds. */
const APP_START_IN_US = 6_000_000;
/** Long enough for the tour's Pod to pull its image and start. */
const PULL_IN_US = 8_000_000;
/** The picture opens with requests already on their way. */
const TRAFFIC_START_IN_US = 4_000_000;

/** In the second terminal, because the token would fill the first. */
const CREATE_TOKEN: Action = {
  kind: 'kubectl',
  session: 't2',
  line: 'kubectl create token viewer -n headlamp',
};

async function runFor(session: Session, action: Action, durationInUs: number): Promise<void> {
  const untilUs = Math.floor(session.playhead.us) + durationInUs;
  await session.actAsIs(action);
  // The engine answers in order, so after this the frontier no longer includes a future without the action.
  await branchRecord(session);
  await session.waitForFrontier(untilUs);
  session.playhead.seek(Math.max(untilUs, session.playhead.us));
}

async function deploySampleApp(session: Session): Promise<void> {
  await runFor(session, applyAction('shop.yaml', SAMPLE_APP), APP_START_IN_US);
  await runFor(session, CREATE_TOKEN, 100_000);
  await session.act({ kind: 'dashboard', click: { do: 'sign-in', on: 'headlamp/viewer', value: '' } });
  await runFor(session, { kind: 'traffic', traffic: SAMPLE_TRAFFIC }, TRAFFIC_START_IN_US);
}

/** Gives the control plane's components something to show. */
async function prepareTour(session: Session): Promise<void> {
  const { SETTLED_IN_US, tourObjectsAt } = await import('./tour-clips.ts');
  const { trace, playhead } = session;
  if (tourObjectsAt(trace, playhead.us)) return;
  const count = trace.objectsAt(playhead.us, `pods/default/${TOUR_POD}`).length;
  const app = trace.objectAt(SAMPLE_APP_KEY, playhead.us)?.object as Deployment | undefined;
  const run = (line: string, durationInUs: number) =>
    runFor(session, { kind: 'kubectl', session: 't1', line }, durationInUs);
  await run(`kubectl run ${TOUR_POD}${count > 0 ? `-${count + 1}` : ''} --image=nginx:1.27`, PULL_IN_US);
  await run(`kubectl scale deployment web --replicas=${(app?.spec.replicas ?? 0) + 1}`, SETTLED_IN_US + 1);
}

async function showWorld(session: Session, preset: string): Promise<void> {
  while (session.state.engine === 'starting') await whenReady(session.store);
  const { world, hasActed, presenting } = session.state;
  if (world === preset) return;
  await session.changeWorld(preset);
  session.unsay('world');
  while (session.store.getState().engine === 'starting') await whenReady(session.store);
  if (!hasActed || presenting !== null || world === FULL_PRESET || world === 'federation') return;
  const goBack = () => {
    session.unsay('session');
    session.set({ canvas: withArchitecture(withView(session.state.canvas, 'cluster'), { tour: null }) });
    void session.changeWorld(world);
  };
  session.say(restoreSessionBanner('world', goBack));
}

async function open(session: Session, options: ArchitectureOptions): Promise<void> {
  const { layer = 'control', tour = false } = options;
  const { lesson, presenting, compare } = session.state;
  if (compare !== null) session.compare(null);
  if (lesson !== null) await switchMode(session, 'playground');
  setMode(session, 'playground');
  const canvas = withView(without(session.state.canvas, ...CLOSE_UPS), 'architecture');
  session.set({ canvas: withArchitecture(canvas, { layer, tour: null }), drawerOpen: false });
  // The presentation layout needs Story depth, which the change of mode has replaced.
  if (presenting !== null) session.set({ depth: 1 });
  if (tour) showTourStep(session, 0);
  const isFederation = layer === 'federation' && !tour;
  await showWorld(session, isFederation ? 'federation' : FULL_PRESET);
  setPace(session, 'live');
  const hasApp =
    session.wholeTrace.objectHistory(isFederation ? FEDERATED_APP_KEY : SAMPLE_APP_KEY).length > 0;
  if (!hasApp)
    await (isFederation ? session.actAsIs(applyAction('web.yaml', FEDERATED_APP)) : deploySampleApp(session));
  if (tour) await prepareTour(session);
  if (!hasApp || tour) session.playhead.play();
}

/** Calls run one after the other, so that a double click deploys the app once. */
const pending = new WeakMap<Session, Promise<void>>();

/** Resolves when the cluster is running. */
export function openArchitecture(session: Session, options: ArchitectureOptions = {}): Promise<void> {
  const run = () => open(session, options);
  const done = (pending.get(session) ?? Promise.resolve()).then(run, run);
  pending.set(session, done);
  return done;
}
