/** The page's places and the transitions between them. `navigator.ts` supplies the actions and runs it. */
import { fromPromise, setup } from 'xstate';
import type { Place } from '../place.ts';

export type ChartPlace = Exclude<Place['kind'], 'standalone'>;

export type PlaceEvent<Request = unknown> =
  | { readonly type: `open.${ChartPlace}`; readonly request: Request }
  /** `restored`: storage has responded late, and replaced the session under the place. */
  | { readonly type: 'retry' | 'restored' }
  | { readonly type: 'replay' | 'end-replay' | 'present' | 'end-present' };

const named = (): void => undefined;

const chart = setup({
  types: { events: {} as PlaceEvent },
  actors: { load: fromPromise<void>(() => Promise.resolve()) },
  actions: {
    enter: named,
    leave: named,
    showLoading: named,
    showFailure: named,
    activate: named,
    deactivate: named,
    endReplay: named,
    endPresent: named,
  },
  guards: { hasCopy: () => false, forbidsPresent: () => false },
});

/** Every place loads, may fail, and cleans up when it is left. */
const place = <const Ready extends object>(ready: Ready) =>
  ({
    entry: 'enter',
    exit: 'leave',
    initial: 'loading',
    states: {
      loading: {
        entry: 'showLoading',
        invoke: { src: 'load', onDone: 'ready', onError: { target: 'failed', actions: 'showFailure' } },
      },
      failed: { on: { retry: 'loading' } },
      ready: { entry: 'activate', exit: 'deactivate', ...ready },
    },
  }) as const;

const WITH_REPLAY = {
  initial: 'cluster',
  states: {
    cluster: { on: { replay: 'replay' } },
    replay: { exit: 'endReplay', on: { 'end-replay': 'cluster' } },
  },
} as const;

/** A place that shows the session's cluster loads again when storage replaces that session. */
const clusterPlace = <const On extends object>(on: On) =>
  ({ ...place({ ...WITH_REPLAY, on }), on: { restored: '.loading' } }) as const;

const TO_WHAT_IF = { 'open.what-if': '#page.place.what-if' } as const;

export const placesChart = chart.createMachine({
  id: 'page',
  type: 'parallel',
  states: {
    place: {
      initial: 'blank',
      on: {
        'open.start': '.start',
        'open.first-page': '.first-page',
        'open.learn': '.learn',
        'open.lesson': '.lesson',
        'open.lecture': '.lecture',
        'open.playground': '.playground',
        'open.architecture': '.architecture',
        'open.labs': '.labs',
        'open.lab': '.lab',
        'open.snapshot': '.snapshot',
        'open.run': '.run',
        // From elsewhere, only the browser's history leads to these two.
        'open.what-if': { guard: 'hasCopy', target: '.what-if' },
        'open.counterexample': { guard: 'hasCopy', target: '.counterexample' },
      },
      states: {
        blank: {},
        start: place({}),
        'first-page': place({}),
        learn: place({}),
        lesson: clusterPlace({ ...TO_WHAT_IF, 'open.counterexample': '#page.place.counterexample' }),
        counterexample: clusterPlace({}),
        'what-if': clusterPlace({}),
        lecture: clusterPlace({}),
        playground: clusterPlace({}),
        architecture: clusterPlace(TO_WHAT_IF),
        labs: place({}),
        lab: place({}),
        snapshot: place({}),
        run: place({}),
      },
    },
    display: {
      initial: 'normal',
      states: {
        normal: { on: { present: 'present' } },
        present: {
          always: { guard: 'forbidsPresent', target: 'normal', actions: 'endPresent' },
          on: { 'end-present': 'normal' },
        },
      },
    },
  },
});
