/** The one player: it runs `player.chart.ts`, and moves the playhead through the chapters. */
import { type Actor, createActor, fromPromise } from 'xstate';
import { shallow } from 'zustand/shallow';
import { storyStepAt } from '../../narration/story-step.ts';
import { commandsIn, runningPrompt } from '../../trace/terminal-commands.ts';
import { CLOSE_UPS, decisionPodOf, isOpenOnCanvas, savedCanvas, without, withView } from '../canvas.ts';
import { isDownloadFailure } from '../download-failure.ts';
import { permits } from '../permissions.ts';
import { isClusterOnScreen } from '../place.ts';
import type { PlayerHost } from '../player-host.ts';
import type { PlayerStatus, Replay, SessionState } from '../state.ts';
import { chapterBefore, moveInLive, unplayedOf } from './chapter-choice.ts';
import { ChapterQueue } from './chapter-queue.ts';
import type { ChapterStory } from './chapter-story.ts';
import type { Chapter, Prompt } from './chapters.ts';
import { focusClusterOf, loadStory, restoreTraceOf, whenApplied } from './load-chapter.ts';
import { moveWithin, type NextMove } from './next-move.ts';
import { playerChart, type PlayerEvent } from './player.chart.ts';

export interface PlayOptions {
  /** Opens paused, at this instant or the nearest step. */
  readonly atUs?: number;
  /** The playhead stops at the last step instead of going back to Live. */
  readonly staysOpen?: boolean;
  /** Shows the story in the Cluster view, and returns to the view and, in a lesson, the step that it leaves. */
  readonly returnsHere?: boolean;
}

/** Leaving a story that ends within this time goes to its result. A longer one goes on in Live. */
const SHORT_STORY_IN_US = 10_000_000;
/** A drain exits just after its story. */
const EXIT_WITHIN_IN_US = 2_000_000;
/** A Pod's path is searched this far for its next step. */
const PATH_SEARCH_IN_US = 60_000_000;

const STATUSES: readonly (readonly [PlayerStatus, unknown])[] = [
  ['lesson', 'lesson'],
  ['scene', 'scene'],
  ['skipping', { live: 'skipping' }],
  ['loading', { chapter: 'loading' }],
  ['playing', { chapter: 'playing' }],
];

export class Player {
  readonly #session: PlayerHost;
  readonly #actor: Actor<typeof playerChart>;
  readonly #queue = new ChapterQueue();
  /** The chapter that is loading. Null stands for the action that has just been taken. */
  #loading: Chapter | null = null;
  #wantsLatest = false;
  /** The story that has loaded, and the one on screen. */
  #loaded: ChapterStory | undefined;
  #story: ChapterStory | undefined;
  #options: PlayOptions = {};
  /** A chapter that begins plays on by itself, instead of holding its first step. */
  #playsOn = false;
  #returnedAtUs = 0;
  #way: (Pick<Replay, 'returnUs' | 'returnView'> & { readonly wasPlaying: boolean }) | undefined;

  constructor(session: PlayerHost) {
    this.#session = session;
    const { playhead } = session;
    const chart = playerChart.provide({
      actors: {
        loadChapter: fromPromise(({ signal }) => this.#load(signal)),
        pruneQueue: fromPromise(({ signal }) => this.#prune(signal)),
        skipAhead: fromPromise(({ signal }) => this.#skipAhead(signal)),
      },
      actions: {
        closeChapter: () => this.#closeChapter(),
        closeScene: () => session.set({ canvas: without(session.state.canvas, 'decision') }),
        forget: () => this.#forget(),
        holdCluster: () => this.#holdCluster(),
        interrupt: () => this.#interrupt(),
        keepLongStories: () => this.#keepLongStories(),
        playStep: () => this.#playStep(),
        queueEarlier: () => this.#queueEarlier(),
        queueUnplayed: () => this.#queueUnplayed(),
        reportFailure: ({ event }) => this.#reportFailure(Reflect.get(event, 'error')),
        returnToNow: () => this.#returnToNow(),
        runLive: () => playhead.setLive(true),
        runSteps: () => playhead.setLive(false),
        setAside: () => this.#setAside(),
        showChapter: () => this.#showChapter(),
        stepBack: () => this.#stepBack(),
        takeChapter: () => this.#takeChapter(),
      },
      guards: {
        hasEarlierChapter: () => this.#earlierChapter() !== undefined,
        hasEarlierStep: () => playhead.us > (this.#story?.steps[0]?.standUs ?? 0),
        hasQueue: () => this.#queue.waiting.length > 0,
        isLesson: () => !permits(session.state, 'live'),
        isSetAside: () => this.#queue.waiting[0]?.opensAtUs !== undefined,
        nextIs: (_, { kinds }) => kinds.includes(this.nextMove().kind),
        staysOpen: () => this.#staysOpen,
      },
    });
    this.#actor = createActor(chart);
  }

  /** Not for a view that borrows its playhead. */
  start(): void {
    const { store, playhead } = this.#session;
    this.#actor.subscribe(() => this.#publish());
    this.#actor.start();
    this.#followState(store.getState());
    store.subscribe((state, before) => this.#followState(state, before));
    playhead.subscribe(() => this.#followPlayhead());
  }

  /** Where an action would run: the playhead or, in a story, the furthest instant that has been played. */
  get nowUs(): number {
    const { playhead, state } = this.#session;
    const isInStory = this.#status === 'scene' || state.replay !== null;
    return state.replay?.returnUs ?? Math.floor(isInStory ? playhead.playedToUs : playhead.us);
  }

  /** What Next would do now. */
  nextMove(): NextMove {
    const { playhead, storySteps } = this.#session;
    const [waiting] = this.#queue.waiting;
    const afterStory: NextMove = waiting ? { kind: 'chapter', chapter: waiting } : { kind: 'live' };
    switch (this.#status) {
      case 'loading':
      case 'skipping':
        return { kind: 'wait' };
      case 'playing':
        return (
          moveWithin(this.#story?.steps ?? [], playhead) ?? (this.#staysOpen ? { kind: 'end' } : afterStory)
        );
      case 'scene':
        return (
          moveWithin(storySteps, playhead) ??
          this.#stepToCome() ??
          (waiting?.opensAtUs === undefined ? { kind: 'live' } : afterStory)
        );
      case 'lesson':
        return moveWithin(storySteps, playhead) ?? { kind: 'end' };
      case 'live':
        return moveInLive(this.#session, this.#queue);
    }
  }

  /** Next and Back. */
  step(direction: 1 | -1): void {
    const session = this.#session;
    if (direction === -1) return this.#press('back');
    this.closePanel();
    if (session.offerNextToStory()) return;
    // The press means the action that is still on its way to the engine.
    if (this.#status === 'live' && session.playhead.isActing) void this.playLatest({ playsOn: false });
    else this.#press('next');
  }

  /** Next gives the picture its room back, unless the selection is pinned. */
  closePanel(): void {
    const { selection, pinned } = this.#session.state;
    if (selection !== null && !pinned) this.#session.select(null);
  }

  /** Plays these actions from their start, one after the other. Resolves when the first is on screen. */
  play(prompts: readonly Prompt[], options: PlayOptions = {}): Promise<void> {
    const { playhead, state } = this.#session;
    // In a lesson, steps after the playhead could give away an answer.
    const untilUs = options.returnsHere && state.place.kind === 'lesson' ? playhead.us : undefined;
    for (const prompt of prompts) this.#queue.dropRestOf(prompt);
    this.#queue.addFirst(
      ...prompts.map((prompt, i) => ({ prompt, untilUs, opensAtUs: i === 0 ? options.atUs : undefined })),
    );
    this.#options = options;
    return this.#open(true);
  }

  /** Plays the action that has just been taken. Resolves when it is on screen. */
  playLatest({ playsOn = true } = {}): Promise<void> {
    this.#wantsLatest = true;
    return this.#open(playsOn);
  }

  /** Goes back to Live, or to the lesson. */
  leave(): void {
    this.#send('leave');
  }

  /** Leaves a chapter, and stays at the playhead. */
  rewind(): void {
    this.#send('rewind');
  }

  /** Steps through what is open on the canvas, which supplies the steps. */
  follow(): void {
    this.#send('follow');
  }

  /** Moves the playhead to where an action runs. */
  beforeAction(): void {
    const { playhead } = this.#session;
    this.#send('act');
    // In Live, only an action while paused in the past starts a branch.
    if (playhead.isLive && playhead.playing && playhead.isInPast) playhead.seek(playhead.playedToUs);
  }

  /** The branch, the session or the place is about to change. */
  reset(): void {
    this.#send('reset');
  }

  /** Lets a terminal's command finish, so that the next can run: within a story, or within what was rewound. */
  finishCommand(terminal: string): void {
    const { playhead, wholeTrace, state } = this.#session;
    const story = this.#story;
    const isRewound = playhead.isLive && playhead.isInPast;
    if ((story === undefined && !isRewound) || state.replay?.returnUs !== undefined) return;
    const running = runningPrompt(wholeTrace, terminal, this.nowUs);
    if (running === null) return;
    const logs = wholeTrace.logsOf(terminal, story ? story.endUs + EXIT_WITHIN_IN_US : playhead.playedToUs);
    const exit = commandsIn(logs.filter(({ id }) => id >= running.id))[0]?.exit;
    if (!exit) return;
    if (story !== undefined) {
      playhead.playedToUs = Math.max(playhead.playedToUs, exit.atUs);
      return;
    }
    playhead.seek(exit.atUs);
    // A command that was typed ahead starts at that same instant.
    if (this.nowUs >= exit.atUs) this.finishCommand(terminal);
  }

  get #status(): PlayerStatus {
    return this.#session.state.player.status;
  }

  get #staysOpen(): boolean {
    return this.#options.staysOpen === true && this.#queue.waiting.length === 0;
  }

  #send(type: PlayerEvent['type']): void {
    this.#actor.send({ type });
  }

  #press(type: 'next' | 'back'): void {
    if (this.#status !== 'loading') this.#playsOn = false;
    this.#send(type);
  }

  #open(playsOn: boolean): Promise<void> {
    const { store } = this.#session;
    this.#playsOn = playsOn;
    this.#send('open');
    return new Promise((resolve) => {
      const stop = store.subscribe(({ player }) => {
        if (player.status === 'loading') return;
        stop();
        resolve();
      });
    });
  }

  #publish(): void {
    const snapshot = this.#actor.getSnapshot();
    const status = STATUSES.find(([, value]) => snapshot.matches(value as 'lesson'))?.[0] ?? 'live';
    const { played, waiting } = this.#queue;
    const { player } = this.#session.state;
    const next = { status, played, waiting, returnedAtUs: this.#returnedAtUs };
    if (!shallow(player, next)) this.#session.set({ player: next });
  }

  #followState(state: SessionState, before?: SessionState): void {
    if (before !== undefined && permits(state, 'live') !== permits(before, 'live')) this.#send('place');
    if (state.canvas === before?.canvas && state.place === before.place) return;
    const pod = decisionPodOf(state);
    const isNew = before === undefined || pod !== decisionPodOf(before) || state.place !== before.place;
    if (pod !== null && isNew && permits(state, 'live')) this.#send('follow');
    else if (pod === null && !isOpenOnCanvas(state, 'inside')) this.#send('unfollow');
  }

  #followPlayhead(): void {
    const { playhead, state } = this.#session;
    const story = this.#story;
    if (story === undefined || state.player.status !== 'playing' || !playhead.isReplaying) return;
    // The frame that passes the end may go far beyond it.
    const shownUs = Math.min(playhead.us, story.resultUs);
    if (state.replay?.returnUs === undefined) playhead.playedToUs = Math.max(playhead.playedToUs, shownUs);
    this.#watchEndsOf(story);
  }

  #watchEndsOf(story: ChapterStory): void {
    const { playhead, state } = this.#session;
    const { us } = playhead;
    const [first] = story.steps;
    const isPastEnd = us >= story.resultUs + 1;
    const isBeforeStart = us < Math.min(story.action.atUs, Math.floor(first?.atUs ?? 0));
    if (!isPastEnd && !isBeforeStart) return;
    if (isPastEnd ? this.#staysOpen : this.#options.staysOpen) {
      playhead.seek(isPastEnd ? story.resultUs : Math.ceil(first?.atUs ?? us));
      playhead.pause();
    } else {
      this.#playsOn = playhead.playing;
      if (isPastEnd) this.#send('end');
      else this.#send(state.replay?.returnUs === undefined ? 'rewind' : 'leave');
    }
  }

  /** A Pod's path may go on in time that is still to be computed. */
  #stepToCome(): NextMove | undefined {
    const { playhead, storySteps, trace, state } = this.#session;
    const isOpen = decisionPodOf(state) !== null && storySteps.at(-1)?.ending === undefined;
    if (!isOpen || trace.frontierUs - playhead.us >= PATH_SEARCH_IN_US) return undefined;
    return { kind: 'step', number: storySteps.length + 1, count: storySteps.length, skipsInUs: 0 };
  }

  #earlierChapter(): Chapter | undefined {
    return chapterBefore(this.#session, this.#queue, this.#story?.chapter);
  }

  #queueEarlier(): void {
    const earlier = this.#earlierChapter();
    if (earlier === undefined) return;
    const queue = this.#queue;
    if (earlier === queue.played.at(-1)) queue.takePlayed();
    else queue.dropRestOf(earlier.prompt);
    const { us, playedToUs } = this.#session.playhead;
    const current = this.#story?.chapter;
    if (current !== undefined) queue.addFirst({ ...current, opensAtUs: undefined });
    this.#story = undefined;
    queue.addFirst({ ...earlier, opensAtUs: current === undefined ? us : playedToUs });
  }

  #queueUnplayed(): void {
    this.#queue.addLatest(unplayedOf(this.#session, this.#queue));
  }

  #holdCluster(): void {
    const { playhead, state } = this.#session;
    const { returnsHere = false } = this.#options;
    const canvas = savedCanvas(without(state.canvas, 'composer'));
    this.#way ??= {
      wasPlaying: playhead.playing,
      ...(!permits(state, 'live') && {
        returnUs: Math.floor(returnsHere ? playhead.us : playhead.playedToUs),
      }),
      ...(returnsHere && { returnView: { canvas, subjects: state.subjects } }),
    };
    playhead.isReplaying = true;
    this.#notePlayed();
    playhead.pause();
  }

  #takeChapter(): void {
    this.#loading = this.#wantsLatest ? null : (this.#queue.take() ?? null);
    this.#wantsLatest = false;
  }

  async #load(signal: AbortSignal): Promise<boolean> {
    const session = this.#session;
    await whenApplied(session);
    if (signal.aborted) return false;
    if (this.#loading === null) {
      this.#queueUnplayed();
      this.#loading = this.#queue.take() ?? null;
    }
    const chapter = this.#loading;
    if (chapter === null) return false;
    await restoreTraceOf(session, chapter.prompt, signal);
    await focusClusterOf(session, chapter.prompt);
    const story = await loadStory(session, chapter, signal);
    if (signal.aborted) return false;
    this.#loaded = story;
    this.#loading = null;
    if (story === undefined && chapter.afterUs === undefined)
      session.say({ id: 'replay', tone: 'note', text: { code: 'transport.replay.nothing' } });
    return story !== undefined;
  }

  /** Next names the following chapter, so those that have no steps left are dropped beforehand. */
  async #prune(signal: AbortSignal): Promise<void> {
    for (const chapter of this.#queue.waiting) {
      if (chapter.afterUs === undefined) return;
      const story = await loadStory(this.#session, chapter, signal);
      if (signal.aborted) return;
      this.#queue.replace(chapter, story && { ...chapter, resultUs: story.resultUs });
      this.#publish();
    }
  }

  #showChapter(): void {
    const session = this.#session;
    const { playhead, state } = session;
    const story = this.#loaded;
    const first = story?.steps[0];
    if (story === undefined || first === undefined) return;
    const { chapter, action } = story;
    const { returnUs, returnView } = this.#way ?? {};
    const fromUs = Math.max(chapter.afterUs ?? Infinity, Math.min(playhead.playedToUs, first.standUs));
    session.compare(null);
    this.closePanel();
    // A form or Why Pending stays open, hidden until the chapter ends.
    const canvas = without(state.canvas, ...CLOSE_UPS, 'composer');
    this.#story = story;
    playhead.setLive(false);
    playhead.seek(first.atUs);
    session.set({
      replay: { prompt: chapter.prompt, root: action.id, story, fromUs, returnUs, returnView },
      // A shape that disappears under the pointer never reports that the pointer has left.
      highlight: [],
      menu: null,
      preview: null,
      skipped: null,
      ...(returnView
        ? { canvas: withView(without(canvas, 'exhibit'), 'cluster'), subjects: [] }
        : { canvas }),
    });
    playhead.told();
    this.#begin(story);
  }

  #begin({ chapter: { opensAtUs }, steps, resultUs }: ChapterStory): void {
    const { playhead, state } = this.#session;
    const [step] = steps;
    if (step === undefined) return;
    if (opensAtUs !== undefined) playhead.seek(Math.max(Math.ceil(step.atUs), Math.min(opensAtUs, resultUs)));
    else if (this.#playsOn && !state.reducedMotion) playhead.play();
    else playhead.playStep(step);
  }

  #playStep(): void {
    const { playhead, storySteps } = this.#session;
    const move = this.nextMove();
    const index = storySteps.findIndex(({ standUs }) => standUs > playhead.us);
    const step = this.#status === 'playing' ? storySteps[index] : undefined;
    if (step === undefined) playhead.step(1, 'storyStep');
    else playhead.playStep(step, { isFinished: move.kind === 'motion' });
  }

  #stepBack(): void {
    const { playhead, storySteps } = this.#session;
    if (this.#status === 'lesson') return playhead.step(-1, 'storyStep');
    // Playback holds a step until the next one begins, and Back leaves that step too.
    const current = storyStepAt(storySteps, playhead.us);
    const earlier = storySteps.findLast(({ standUs }) => standUs < (current?.standUs ?? 0)) ?? current;
    if (earlier !== undefined) playhead.playStep(earlier, { isFinished: true });
  }

  /** Adds the chapter on screen to those that have been played, as far as the playhead has come. */
  #notePlayed(): void {
    const story = this.#story;
    if (story === undefined) return;
    this.#story = undefined;
    const { us } = this.#session.playhead;
    const shownUs = Math.max(us, story.steps[0]?.atUs ?? us);
    const untilUs = story.steps.some(({ atUs }) => atUs > shownUs) ? shownUs : story.chapter.untilUs;
    this.#queue.addPlayed({ ...story.chapter, opensAtUs: undefined, untilUs });
  }

  /** Finishes the step on screen, and queues those after it. */
  #interrupt(): void {
    const { playhead } = this.#session;
    const story = this.#story;
    // A chapter that has not begun waits for its turn.
    if (this.#loading !== null) this.#queue.addFirst(this.#loading);
    if (story === undefined) return;
    const step = storyStepAt(story.steps, playhead.us) ?? story.steps[0];
    if (step === undefined || this.#way?.returnUs !== undefined) return;
    playhead.playedToUs = Math.max(playhead.playedToUs, step.standUs);
    const { resultUs } = story;
    const { prompt, untilUs } = story.chapter;
    const lastsToUs = Math.min(story.endUs, Math.floor(playhead.playedToUs));
    if (step.standUs < resultUs)
      this.#queue.addFirst({ prompt, untilUs, afterUs: step.standUs, lastsToUs, resultUs });
    this.#notePlayed();
  }

  #keepLongStories(): void {
    const { playhead } = this.#session;
    const story = this.#story;
    const isLong = ({ resultUs = 0 }: Pick<Chapter, 'resultUs'>) =>
      resultUs - playhead.playedToUs > SHORT_STORY_IN_US;
    this.#queue.waiting = this.#queue.waiting.filter(isLong);
    this.#loading = null;
    if (story !== undefined && isLong(story)) return this.#interrupt();
    if (story === undefined || this.#way?.returnUs !== undefined) return;
    playhead.playedToUs = Math.max(playhead.playedToUs, story.resultUs);
    if (story.chapter.prompt.kind === 'log') this.finishCommand(story.chapter.prompt.source);
    this.#queue.addPlayed({ ...story.chapter, opensAtUs: undefined });
    this.#story = undefined;
  }

  #setAside(): void {
    const chapter = this.#story?.chapter ?? this.#loading;
    if (chapter !== null) this.#queue.addFirst({ ...chapter, opensAtUs: this.#session.playhead.us });
    this.#story = undefined;
  }

  #forget(): void {
    this.#story = undefined;
    this.#queue.clear();
    this.#returnedAtUs = 0;
    if (this.#session.state.skipped !== null) this.#session.set({ skipped: null });
  }

  #returnToNow(): void {
    const { playhead, state } = this.#session;
    const way = this.#way;
    this.#notePlayed();
    playhead.pause();
    playhead.seek(way?.returnUs ?? playhead.playedToUs);
    this.#returnedAtUs = playhead.us;
    // Before playback resumes, because it has its own clock in Live.
    this.#closeChapter();
    playhead.setLive(permits(state, 'live'));
    if (isClusterOnScreen(state) && (playhead.isLive || way?.wasPlaying)) playhead.play();
  }

  #closeChapter(): void {
    const session = this.#session;
    const { replay } = session.state;
    session.playhead.isReplaying = false;
    this.#story = undefined;
    this.#loading = null;
    this.#way = undefined;
    this.#options = {};
    if (replay === null) return;
    session.set({ replay: null, ...replay.returnView });
    session.playhead.told();
  }

  async #skipAhead(signal: AbortSignal): Promise<void> {
    const session = this.#session;
    const { skipAhead } = await import('./skip-ahead.ts');
    const skipped = await skipAhead(session, signal);
    if (skipped !== undefined) session.set({ skipped });
  }

  #reportFailure(error: unknown): void {
    console.error(error);
    const code = isDownloadFailure(error) ? 'transport.replay.downloadFailed' : 'transport.replay.failed';
    this.#session.say({ id: 'replay', tone: 'problem', text: { code } });
  }
}
