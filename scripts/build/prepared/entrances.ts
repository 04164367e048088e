/** Brings each built-in entrance to its first step, with the code that the page would run. */
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { copyCluster } from '../../../src/app/first-page/copy-cluster.ts';
import {
  FIRST_STEPS,
  FIRST_WORLD,
  STORY_END_US,
  SUBMIT_AT_US,
} from '../../../src/app/first-page/first-moment.ts';
import type { Poster } from '../../../src/app/prepared/poster-file.ts';
import { TRACE_LIMITS } from '../../../src/host/worker/branch-window.ts';
import { SessionHost } from '../../../src/host/worker/session-host.ts';
import type { Lesson } from '../../../src/lessons/format/lesson.ts';
import type { ActionStep } from '../../../src/protocol/action.ts';
import { DEFAULT_WORLD, FULL_PRESET } from '../../../src/protocol/default-world.ts';
import type { Update } from '../../../src/protocol/update.ts';
import { prepareSample } from '../../../src/ui/architecture/open-architecture.ts';
import type { Translate } from '../../../src/ui/kit/i18n.ts';
import { readPlaylist } from '../../../src/ui/lecture/playlist/playlist-file.ts';
import { hasStepId } from '../../../src/lessons/format/step-ids.ts';
import { fastForwardLesson } from '../../../src/ui/lesson-state/fast-forward.ts';
import { Loader } from '../../../src/ui/session/places/loader.ts';
import { ENTRANCES, type PreparedRun, runNameOf } from '../../../src/ui/session/prepared.ts';
import { whenEngineIdle } from '../../../src/ui/session/engine-idle.ts';
import type { EnginePort } from '../../../src/ui/session/engine-port.ts';
import type { Session } from '../../../src/ui/session/session.ts';
import { lessonFolders, readLessonFolder } from '../lesson-files.ts';
import { startSession } from '../start-session.ts';
import { lessonPoster, mapPoster } from './posters.ts';
import { bootedBranches } from './run-files.ts';

const LECTURE = join(import.meta.dirname, '../../../src/ui/lecture/playlist/architecture.playlist.yaml');
/** A lesson reads this far ahead to find that a step has arrived. */
const AHEAD_IN_US = 1_000_000;

export interface ComputedRun {
  readonly run: PreparedRun;
  readonly untilUs: number;
  readonly poster?: ((t: Translate) => Poster | undefined) | undefined;
}

export interface Entrance {
  readonly name: string;
  readonly preset: string;
  /** A lesson can be asked for other steps than those that the build prepares. */
  readonly compute: (steps?: readonly number[]) => Promise<readonly ComputedRun[]>;
}

/** Their playheads would have the engine compute far ahead, for nobody. */
const finished = new WeakSet<Session>();

async function open(preset: string): Promise<Session> {
  let listen: (update: Update) => void = () => undefined;
  const host = new SessionHost((update) => listen(update), TRACE_LIMITS, { booted: bootedBranches });
  let isFinished = () => false;
  const port: EnginePort = {
    post: (command) => queueMicrotask(() => (isFinished() && command.kind === 'run') || host.handle(command)),
    onUpdate: (listener) => void (listen = listener),
    respawn: () => undefined,
  };
  const session = await startSession(preset, port);
  isFinished = () => finished.has(session);
  return session;
}

const loaderOf = (session: Session): Loader => new Loader(session, undefined, new AbortController().signal);

async function finish(session: Session): Promise<void> {
  finished.add(session);
  session.playhead.pause();
  await whenEngineIdle(session);
}

function runSoFar(session: Session, entrance: string, step: number): ComputedRun {
  const { branches, branch, world: preset } = session.state;
  const { journal = [] } = branches.find(({ id }) => id === branch) ?? {};
  const steps = journal.map((entry): ActionStep => ({ kind: 'act', ...entry, playedToUs: entry.atUs }));
  const atUs = Math.floor(session.playhead.us);
  const run = { name: runNameOf(entrance, step), preset, seed: DEFAULT_WORLD.seed, step, steps, atUs };
  return { run, untilUs: atUs + AHEAD_IN_US };
}

async function runIn(session: Session, entrance: string, step: number): Promise<ComputedRun> {
  await finish(session);
  return runSoFar(session, entrance, step);
}

/** The first step, and those at which the built-in lecture enters the lesson. */
function entryStepsOf({ id, steps }: Lesson): readonly number[] {
  const { items = [] } = readPlaylist('architecture', readFileSync(LECTURE, 'utf8')).playlist ?? {};
  const starts = items.flatMap((item) => (item.kind === 'lesson' && item.lesson === id ? item.from : []));
  const numbers = starts.map((from) => steps.findIndex((step) => hasStepId(step, from)) + 1);
  return [1, ...new Set(numbers.filter((number) => number > 1))].toSorted((a, b) => a - b);
}

async function lessonRun(lesson: Lesson, step: number): Promise<ComputedRun> {
  const session = await open(lesson.world);
  await fastForwardLesson(session, lesson, step);
  if (step > 1) return runIn(session, lesson.id, step);
  const run = runSoFar(session, lesson.id, step);
  await fastForwardLesson(session, lesson, 2);
  await finish(session);
  return { ...run, poster: (t) => lessonPoster(session, lesson, t) };
}

function lessonEntrance(folder: string): Entrance {
  const { lesson } = readLessonFolder(folder);
  const compute = (steps = entryStepsOf(lesson)) => Promise.all(steps.map((step) => lessonRun(lesson, step)));
  return { name: basename(folder), preset: lesson.world, compute };
}

const SAMPLE = { kind: 'architecture', cluster: 'sample' } as const;

async function mapRun(step: 1 | 2): Promise<ComputedRun> {
  const session = await open(FULL_PRESET);
  await prepareSample(loaderOf(session), { ...SAMPLE, tour: step === 2 ? 0 : undefined });
  const poster = step === 1 ? (t: Translate) => mapPoster(session, t) : undefined;
  return { ...(await runIn(session, ENTRANCES.map, step)), poster };
}

async function federationRun(): Promise<ComputedRun> {
  const session = await open('federation');
  await prepareSample(loaderOf(session), { ...SAMPLE, layer: 'federation' });
  return runIn(session, ENTRANCES.federation, 1);
}

async function sampleAppsRun(step: 1 | 2): Promise<ComputedRun> {
  const session = await open(DEFAULT_WORLD.preset);
  await copyCluster(loaderOf(session), step === 2);
  return runIn(session, ENTRANCES.sampleApps, step);
}

const FIRST_PAGE_RUN: ComputedRun = {
  run: {
    ...FIRST_WORLD,
    name: runNameOf(ENTRANCES.firstPage),
    step: 1,
    steps: FIRST_STEPS,
    atUs: SUBMIT_AT_US,
  },
  untilUs: STORY_END_US,
};

/** Those that most visits need come first. */
export const builtInEntrances = (lessonIds?: readonly string[]): readonly Entrance[] => [
  { name: ENTRANCES.firstPage, preset: FIRST_WORLD.preset, compute: () => Promise.resolve([FIRST_PAGE_RUN]) },
  {
    name: ENTRANCES.sampleApps,
    preset: DEFAULT_WORLD.preset,
    compute: () => Promise.all([sampleAppsRun(1), sampleAppsRun(2)]),
  },
  { name: ENTRANCES.map, preset: FULL_PRESET, compute: () => Promise.all([mapRun(1), mapRun(2)]) },
  { name: ENTRANCES.federation, preset: 'federation', compute: async () => [await federationRun()] },
  ...lessonFolders()
    .filter((folder) => lessonIds?.includes(basename(folder)) ?? true)
    .map(lessonEntrance),
];
