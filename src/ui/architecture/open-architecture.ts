/** Opens the Architecture view on a cluster that has everything installed. The user's cluster stays saved. */
import type { Action } from '../../protocol/action.ts';
import { FULL_PRESET } from '../../protocol/default-world.ts';
import { switchMode } from '../lesson-state/switch-mode.ts';
import { restoreSessionBanner } from '../session/banners.ts';
import { branchRecord } from '../session/current-moment.ts';
import { setMode } from '../session/mode.ts';
import { setPace } from '../session/pace.ts';
import type { Session } from '../session/session.ts';
import type { ArchitectureLayer } from '../session/state.ts';
import { whenReady } from '../session/when-ready.ts';
import {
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
/** The picture opens with requests already on their way. */
const TRAFFIC_START_IN_US = 4_000_000;

const apply = (file: string, manifest: string): Action => ({
  kind: 'kubectl',
  session: 't1',
  line: `kubectl apply -f ${file}`,
  files: { [file]: manifest },
});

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
  await runFor(session, apply('shop.yaml', SAMPLE_APP), APP_START_IN_US);
  await runFor(session, CREATE_TOKEN, 100_000);
  await session.act({ kind: 'dashboard', click: { do: 'sign-in', on: 'headlamp/viewer', value: '' } });
  await runFor(session, { kind: 'traffic', traffic: SAMPLE_TRAFFIC }, TRAFFIC_START_IN_US);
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
    session.set({ view: 'cluster', tour: null });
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
  session.set({ view: 'architecture', layer, tour: null, xray: null, inside: null, drawerOpen: false });
  // The presentation layout needs Story depth, which the change of mode has replaced.
  if (presenting !== null) session.set({ depth: 1 });
  if (tour) showTourStep(session, 0);
  const isFederation = layer === 'federation' && !tour;
  await showWorld(session, isFederation ? 'federation' : FULL_PRESET);
  setPace(session, 'live');
  const hasApp =
    session.wholeTrace.objectHistory(isFederation ? FEDERATED_APP_KEY : SAMPLE_APP_KEY).length > 0;
  if (hasApp) return;
  if (isFederation) await session.actAsIs(apply('web.yaml', FEDERATED_APP));
  else await deploySampleApp(session);
  session.playhead.play();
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
