/** What Next and Back do in each state of the player. `player.ts` supplies the actions and runs it. */
import { fromPromise, setup } from 'xstate';
import type { NextMove } from './next-move.ts';

export type PlayerEvent =
  | { readonly type: 'next' | 'back' }
  /** `open` plays the chapter at the front of the queue. `end`: playback has passed its last step. */
  | { readonly type: 'open' | 'end' }
  /** `act` comes before the user's action, and `reset` before the history changes in any other way. */
  | { readonly type: 'act' | 'reset' }
  /** `leave` goes back to Live. `rewind` stays at the playhead, which has left the story. */
  | { readonly type: 'leave' | 'rewind' }
  /** A Pod's path or the steps of the user's controller open and close. */
  | { readonly type: 'follow' | 'unfollow' }
  | { readonly type: 'place' };

const named = (): void => undefined;

const chart = setup({
  types: { events: {} as PlayerEvent },
  actors: {
    loadChapter: fromPromise<boolean>(() => Promise.resolve(false)),
    pruneQueue: fromPromise<void>(() => Promise.resolve()),
    skipAhead: fromPromise<void>(() => Promise.resolve()),
  },
  actions: {
    closeChapter: named,
    closeScene: named,
    forget: named,
    holdCluster: named,
    interrupt: named,
    keepLongStories: named,
    playStep: named,
    queueEarlier: named,
    queueUnplayed: named,
    reportFailure: named,
    returnToNow: named,
    runLive: named,
    runSteps: named,
    setAside: named,
    showChapter: named,
    stepBack: named,
    takeChapter: named,
  },
  guards: {
    hasLoaded: (_, { isLoaded }: { readonly isLoaded: boolean }) => isLoaded,
    hasEarlierChapter: () => false,
    hasEarlierStep: () => false,
    hasQueue: () => false,
    isLesson: () => false,
    isSetAside: () => false,
    nextIs: (_args, _params: { readonly kinds: readonly NextMove['kind'][] }) => false,
    staysOpen: () => false,
  },
});

/** The button's label comes from the same move, so Next does what it says. */
const nextIs = (...kinds: readonly NextMove['kind'][]) => ({ type: 'nextIs', params: { kinds } }) as const;

const TO_NOW = { target: '#player.cluster', actions: 'returnToNow' } as const;

export const playerChart = chart.createMachine({
  id: 'player',
  initial: 'cluster',
  on: { open: '.chapter', reset: { actions: 'forget' } },
  states: {
    cluster: {
      entry: 'closeChapter',
      always: [{ guard: 'isLesson', target: 'lesson' }, { target: 'live' }],
    },
    // Also the first page and a link's run: the place supplies the steps, and has no Live.
    lesson: {
      entry: 'runSteps',
      on: {
        next: { actions: 'playStep' },
        back: { actions: 'stepBack' },
        leave: { actions: 'returnToNow' },
        place: 'cluster',
      },
    },
    live: {
      entry: 'runLive',
      initial: 'running',
      on: {
        back: { guard: 'hasEarlierChapter', target: 'chapter', actions: 'queueEarlier' },
        follow: 'scene',
        leave: { target: '.running', actions: 'returnToNow' },
        place: 'cluster',
      },
      states: {
        running: {
          on: {
            next: [
              { guard: nextIs('chapter'), target: '#player.chapter', actions: 'queueUnplayed' },
              { guard: nextIs('live'), actions: 'returnToNow' },
              { target: 'skipping' },
            ],
          },
        },
        skipping: {
          invoke: { src: 'skipAhead', onDone: 'running', onError: 'running' },
          on: { act: 'running', reset: { target: 'running', actions: 'forget' } },
        },
      },
    },
    chapter: {
      initial: 'loading',
      on: {
        act: { target: 'cluster', actions: ['interrupt', 'returnToNow'] },
        follow: { target: 'scene', actions: 'setAside' },
        leave: { target: 'cluster', actions: ['keepLongStories', 'returnToNow'] },
        reset: { target: 'cluster', actions: ['forget', 'returnToNow'] },
        rewind: { target: 'cluster', actions: 'forget' },
      },
      states: {
        loading: {
          entry: ['holdCluster', 'takeChapter'],
          invoke: {
            src: 'loadChapter',
            onDone: [
              {
                guard: { type: 'hasLoaded', params: ({ event }) => ({ isLoaded: event.output }) },
                target: 'playing',
              },
              { target: 'ended' },
            ],
            onError: { target: '#player.cluster', actions: ['reportFailure', 'forget', 'returnToNow'] },
          },
        },
        playing: {
          entry: 'showChapter',
          invoke: { src: 'pruneQueue', onError: { actions: 'reportFailure' } },
          on: {
            next: [
              { guard: nextIs('motion', 'step'), actions: 'playStep' },
              { guard: 'staysOpen' },
              { target: 'ended' },
            ],
            back: [
              { guard: 'hasEarlierStep', actions: 'stepBack' },
              { guard: 'hasEarlierChapter', target: 'loading', actions: 'queueEarlier' },
            ],
            end: 'ended',
          },
        },
        ended: { always: [{ guard: 'hasQueue', target: 'loading' }, TO_NOW] },
      },
    },
    scene: {
      entry: ['closeChapter', 'runSteps'],
      on: {
        next: [
          { guard: nextIs('motion', 'step'), actions: 'playStep' },
          { guard: 'isSetAside', target: 'chapter', actions: 'closeScene' },
          { target: 'cluster', actions: ['closeScene', 'returnToNow'] },
        ],
        back: { actions: 'stepBack' },
        unfollow: [{ guard: 'isSetAside', target: 'chapter' }, TO_NOW],
        act: { target: 'cluster', actions: ['closeScene', 'returnToNow'] },
        leave: { target: 'cluster', actions: ['closeScene', 'forget', 'returnToNow'] },
      },
    },
  },
});
