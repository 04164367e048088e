/** For each transition of the chart, moves that take it from wherever the user is. */
import type { ChartPlace } from '../../../src/ui/session/places/places.chart.ts';
import * as browser from './browser-moves.ts';
import * as page from './page-moves.ts';
import { hasCluster } from './spot.ts';
import type { Move, User } from './user.ts';

/** It is read one move at a time, so it can look at the model in between. */
export type Route = (user: User) => Iterable<Move>;

const { ADDRESSES, visit, expectTrouble } = browser;

/** The first that is possible, if any. */
const either = (user: User, ...moves: readonly Move[]): readonly Move[] =>
  moves.filter(({ isPossible }) => isPossible(user)).slice(0, 1);

/** Ends whatever the random moves have left behind. */
function* calm(user: User): Iterable<Move> {
  yield* either(user, browser.endTrouble);
  yield* either(user, user.random.pick([browser.closeFirstTab, browser.closeSecondTab]));
  yield* either(user, browser.storageResponds);
  yield* either(user, page.tryAgain);
  yield* either(user, page.endReplay);
}

function* present(user: User, isOn = true): Iterable<Move> {
  if (user.model.tab.isPresenting !== isOn) yield page.togglePresent;
}

function* work(user: User): Iterable<Move> {
  yield* reach(user, 'playground');
  yield* either(user, page.interrupt);
  if (user.model.tab.cluster?.markers.length === 0 || !user.model.hasSavedWork) yield page.typeCommand;
}

/** The ready place from which the last move of `WAYS_IN` is made. */
const APPROACHES: Partial<Record<ChartPlace, Route>> = {
  *'what-if'(user) {
    yield* reach(user, 'lesson');
    yield* present(user);
  },
  *counterexample(user) {
    yield* either(user, visit(ADDRESSES.quiz));
    yield* present(user, false);
  },
  // Both have something to replay then.
  architecture: work,
  lecture: work,
};

const WAYS_IN: Readonly<Record<ChartPlace, readonly Move[]>> = {
  start: [visit(ADDRESSES.lesson), visit(ADDRESSES.lessonWithSetup)],
  'first-page': [visit(ADDRESSES['first-page'])],
  learn: [page.clickLearn, visit(ADDRESSES.learn)],
  lesson: [visit(ADDRESSES.lesson), visit(ADDRESSES.lessonWithSetup)],
  counterexample: [page.testMisconception],
  'what-if': [page.askWhatIf],
  lecture: [page.presentPlaylist],
  playground: [page.clickPlayground, visit(ADDRESSES.playground)],
  architecture: [page.clickArchitecture, visit(ADDRESSES.architecture)],
  labs: [visit(ADDRESSES.labs)],
  lab: [visit(ADDRESSES.lab)],
  snapshot: [visit(ADDRESSES.snapshot)],
  run: [visit(ADDRESSES.run)],
};

function* reach(user: User, kind: ChartPlace): Iterable<Move> {
  const { isReady, here } = user.model.tab;
  const isSample = here.kind === 'architecture' && here.cluster === 'sample';
  if (isReady && here.kind === kind && !isSample) return;
  yield* APPROACHES[kind]?.(user) ?? [];
  yield* either(user, ...WAYS_IN[kind]);
}

function* failAndRetry(user: User, kind: ChartPlace): Iterable<Move> {
  if (hasCluster(kind)) {
    yield* reach(user, kind);
    yield* [expectTrouble('a failing engine', 0), browser.reload];
    yield* either(user, page.typeWhileLoading);
  } else {
    const address = Reflect.get(ADDRESSES, kind === 'start' ? 'lesson' : kind) as typeof ADDRESSES.lab;
    yield* [expectTrouble('a failing download', 0), visit(address, { loads: true })];
  }
  yield page.tryAgain;
}

/** A page that has run nothing gives way to the saved session. One with a lesson's run does so only while it loads. */
function* restore(user: User, kind: ChartPlace): Iterable<Move> {
  if (!user.model.hasSavedWork) yield* work(user);
  if (['playground', 'architecture', 'lecture'].includes(kind)) {
    yield* reach(user, kind);
    return yield* [browser.reloadWithSlowStorage, browser.storageResponds];
  }
  yield* APPROACHES[kind]?.(user) ?? reach(user, kind);
  yield* [browser.reloadWithSlowStorage, expectTrouble('a slow engine', 0)];
  yield* either(user, ...WAYS_IN[kind]);
  yield* [browser.storageResponds, browser.endTrouble];
}

function* replay(user: User, kind: ChartPlace): Iterable<Move> {
  yield* kind === 'playground' ? work(user) : reach(user, kind);
  yield* present(user, kind !== 'playground' && kind !== 'architecture');
  yield* [page.replay, page.endReplay];
}

function* whatIfInTour(user: User): Iterable<Move> {
  if (!page.clickSample.isPossible(user)) yield* reach(user, 'learn');
  yield page.clickSample;
  yield* present(user, false);
  yield* either(user, page.startTour);
  yield* [page.togglePresent, page.askWhatIf, page.typeCommand, page.endDetour];
}

function* presentUntil(user: User, end: Move): Iterable<Move> {
  if (!hasCluster(user.model.tab.shown)) yield* reach(user, 'playground');
  yield* present(user, false);
  yield* [page.togglePresent, end];
}

/** `$1` is the kind of place. */
const ROUTES: readonly (readonly [RegExp, (user: User, kind: ChartPlace) => Iterable<Move>])[] = [
  [/^place\.architecture\.ready: open\.(what-if)$/, whatIfInTour],
  [/^place\.lesson\.ready: open\.(.+)$/, reach],
  [
    /^place: open\.(what-if|counterexample)$/,
    function* (user, kind) {
      yield* reach(user, kind);
      yield browser.reload;
    },
  ],
  [/^place: open\.(.+)$/, reach],
  [/^place\.(.+)\.loading: done$/, reach],
  [/^place\.(.+)\.(?:loading: error|failed: retry)$/, failAndRetry],
  [/^place\.(.+): restored$/, restore],
  [/^place\.(.+)\.ready\.(?:cluster: replay|replay: end-replay)$/, replay],
  [/^display\.(?:normal: present|present: end-present)$/, (user) => presentUntil(user, page.togglePresent)],
  [/^display\.present: always$/, (user) => presentUntil(user, visit(ADDRESSES.snapshot))],
];

/** Undefined for a transition or a place that the walk does not know yet. */
export function routeTo(transition: string): Route | undefined {
  const [pattern, route] = ROUTES.find(([one]) => one.test(transition)) ?? [];
  const kind = (pattern?.exec(transition)?.[1] ?? 'start') as ChartPlace;
  if (route === undefined || !Object.hasOwn(WAYS_IN, kind)) return undefined;
  return function* (user) {
    yield* calm(user);
    yield* route(user, kind);
  };
}
