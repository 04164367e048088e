/** Opens the Architecture view on a cluster that has everything installed. The user's cluster stays saved. */
import type { Action } from '../../protocol/action.ts';
import { FULL_PRESET } from '../../protocol/default-world.ts';
import { architectureCanvasOf } from '../session/canvas.ts';
import { branchRecord } from '../session/current-moment.ts';
import type { ArchitecturePlace } from '../session/place.ts';
import type { Loader } from '../session/places/loader.ts';
import { goTo } from '../session/places/navigator.ts';
import { showCluster, showEmptyCluster } from '../session/places/open-cluster.ts';
import { openPrepared } from '../session/places/open-prepared.ts';
import { ENTRANCES } from '../session/prepared.ts';
import type { Session } from '../session/session.ts';
import type { ArchitectureLayer } from '../session/state.ts';
import { SAMPLE_FILES } from '../storage/saved-clusters.ts';
import {
  applyAction,
  TOUR_APP_KEY,
  TOUR_LOAD,
  TOUR_POD,
  tourPodOf,
  federatedAppOf,
  SAMPLE_APP,
  SAMPLE_TRAFFIC,
  scaleUpAction,
} from './sample-app.ts';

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

async function runFor({ session, run }: Loader, action: Action, durationInUs: number): Promise<void> {
  const untilUs = Math.floor(session.playhead.us) + durationInUs;
  await run(() => session.actAsIs(action));
  // The engine answers in order, so after this the frontier no longer includes a future without the action.
  await run(() => branchRecord(session));
  await run(() => session.waitForFrontier(untilUs));
  session.playhead.seek(Math.max(untilUs, session.playhead.us));
}

type Setup = readonly (readonly [action: Action, durationInUs: number])[];

function setupOf(preset: string): Setup {
  const file = SAMPLE_FILES[preset] ?? '';
  if (preset !== FULL_PRESET) return [[applyAction(file, federatedAppOf('web')), 0]];
  return [
    [applyAction(file, SAMPLE_APP), APP_START_IN_US],
    [CREATE_TOKEN, 100_000],
    [{ kind: 'dashboard', click: { do: 'sign-in', on: 'headlamp/viewer', value: '' } }, 0],
    [{ kind: 'traffic', traffic: SAMPLE_TRAFFIC }, TRAFFIC_START_IN_US],
  ];
}

/** Gives the control plane's components something to show. */
async function prepareTour(loader: Loader): Promise<void> {
  const { SETTLED_IN_US, tourObjectsAt } = await loader.wait(() => import('./tour-facts/source.ts'));
  const { trace, playhead } = loader.session;
  if (tourObjectsAt(trace, playhead.us)) return;
  await runFor(loader, applyAction('encoder.yaml', TOUR_LOAD), APP_START_IN_US);
  const count = trace.objectsAt(playhead.us, `pods/default/${TOUR_POD}`).length;
  const files = { 'hello.yaml': tourPodOf(count > 0 ? `${TOUR_POD}-${count + 1}` : TOUR_POD) };
  await runFor(
    loader,
    { kind: 'kubectl', session: 't1', line: 'kubectl create -f hello.yaml', files },
    PULL_IN_US,
  );
  const scaleUp = scaleUpAction(trace, playhead.us, 1, TOUR_APP_KEY);
  if (scaleUp !== undefined) await runFor(loader, scaleUp, SETTLED_IN_US + 1);
}

type Start = Pick<ArchitecturePlace, 'layer' | 'tour'>;

const isFederation = ({ layer, tour }: Start): boolean => layer === 'federation' && tour === undefined;

const entranceOf = (start: Start): readonly [name: string, step: number] =>
  isFederation(start) ? [ENTRANCES.federation, 1] : [ENTRANCES.map, start.tour === undefined ? 1 : 2];

export const prefetchSample = (session: Session, start: Start): Promise<void> =>
  session.prefetch(...entranceOf(start));

async function showSample(loader: Loader, place: Start, preset: string): Promise<void> {
  const { session } = loader;
  const find = () => session.savedClusters().find((one) => one.origin === 'sample' && one.preset === preset);
  const [entrance, step] = entranceOf(place);
  if (find() === undefined && (await openPrepared(loader, entrance, { step }))) return;
  await loader.whenEngineSettles();
  const saved = find();
  if (saved === undefined || !(await showCluster(loader, saved))) await showEmptyCluster(loader, preset);
}

/** Opens the sample cluster, and finishes its setup if the user left in the middle of it. */
export async function prepareSample(loader: Loader, place: ArchitecturePlace): Promise<void> {
  const { tour } = place;
  const { session } = loader;
  const { playhead } = session;
  const preset = isFederation(place) ? 'federation' : FULL_PRESET;
  await showSample(loader, place, preset);
  await loader.run(() => session.waitForFrontier(Math.floor(playhead.playedToUs)));
  playhead.seek(playhead.playedToUs);
  const setup = setupOf(preset);
  const done = session.state.branches.find(({ id }) => id === session.state.branch)?.journal.length ?? 0;
  for (const [i, [action, durationInUs]] of setup.entries()) {
    loader.report('setup', i / (setup.length + Number(tour !== undefined)));
    if (i >= done) await runFor(loader, action, durationInUs);
  }
  if (tour !== undefined) await prepareTour(loader);
  session.set({ canvas: architectureCanvasOf(place) });
  playhead.play();
}

/** Resolves to true when the cluster is running. */
export function openArchitecture(
  session: Session,
  { layer, tour }: ArchitectureOptions = {},
): Promise<boolean> {
  const place = { kind: 'architecture', cluster: 'sample', layer, tour: tour ? 0 : undefined } as const;
  return goTo(session, place, (loader) => prepareSample(loader, place));
}
