/** Replays a command or a fault in slow motion and returns to now. It only moves the playhead. */
import { storyStepAt } from '../narration/story-step.ts';
import type { Expansion } from '../storage/shared-moment.ts';
import { CLOSE_UPS, decisionPodOf, savedCanvas, without, withView } from './canvas.ts';
import { closeOnCanvas, openOnCanvas } from './change-canvas.ts';
import { endReplay } from './end-replay.ts';
import { lookAhead } from './look-ahead.ts';
import { ReplayStory, type StoryReader } from './replay-story.ts';
import { whenEngineIdle } from './run-action-at.ts';
import type { Session } from './session.ts';
import type { Replay } from './state.ts';
import { settingsFor } from '../playback/pace-settings.ts';

/** Longer than the story of a lost node. */
const LOOK_AHEAD_MAX_IN_US = 400_000_000;
const EXIT_WITHIN_IN_US = 2_000_000;

function sayNothingToReplay(session: Session, { isFirstRun }: ReplayOptions): void {
  if (!isFirstRun) session.say({ id: 'replay', tone: 'note', text: { code: 'transport.replay.nothing' } });
}

export interface ReplayOptions {
  /** Opens paused at this place, instead of playing from the start. */
  readonly position?: { readonly us: number; readonly expansions: readonly Expansion[] };
  /** The playhead stops at both ends instead of leaving the replay. */
  readonly staysOpen?: boolean;
  /** The action has just run. The replay ends in Live, at the action's result. */
  readonly isFirstRun?: boolean;
  /** Returns to the playhead and the view that it was started from, instead of to now. */
  readonly returnsHere?: boolean;
}

/** Resolves when the replay has started. */
export async function replayAction(
  session: Session,
  prompt: Replay['prompt'],
  reader: StoryReader,
  options: ReplayOptions = {},
): Promise<void> {
  const { playhead, trace } = session;
  if (focusClusterOf(session, prompt) || playhead.isActing) await whenEngineIdle(session);
  endReplay(session);
  if (playhead.isActing || session.wholeTrace.eventById(prompt.id)?.atUs !== prompt.atUs) return;
  const action = session.wholeTrace.causesOf(prompt.id).at(-1);
  if (action?.kind !== 'note') return sayNothingToReplay(session, options);
  const story = new ReplayStory(session, action, reader, limitOf(session, options));
  // A story that needs no look-ahead is then built only once.
  story.isLoaded = reader.endOf(trace, action) <= trace.frontierUs;
  const { mode, speed } = playhead;
  const replay: Replay = { prompt, root: action.id, story, ...returnPointOf(session, options) };
  playhead.pause();
  playhead.isReplaying = true;
  show(session, replay);
  playhead.setPace({ mode: 'human', speed: mode === 'human' ? speed : 1, isStepping: false });
  playhead.told();
  playhead.seek(session.storySteps[0]?.atUs ?? prompt.atUs);
  const isOver = () => session.state.replay !== replay;
  const isKnown = () => isOver() || reader.endOf(trace, action) <= trace.frontierUs;
  const isValid = await lookAhead(session, prompt.atUs + LOOK_AHEAD_MAX_IN_US, isKnown);
  if (isOver()) return;
  story.isLoaded = true;
  if (!isValid || session.storySteps.length === 0) {
    endReplay(session);
    return sayNothingToReplay(session, options);
  }
  begin(session, returningToResult(session, replay), story, options);
}

/** In a lesson, steps after the playhead could give away an answer. */
const limitOf = ({ state, playhead }: Session, { returnsHere }: ReplayOptions): number | undefined =>
  returnsHere && state.place.kind === 'lesson' ? playhead.us : undefined;

/** Gives the canvas to the replay. */
function show(session: Session, replay: Replay): void {
  session.compare(null);
  // The Evidence panel would take the picture's room.
  if (!session.state.pinned) session.select(null);
  // A form or Why Pending stays open, hidden until the replay ends.
  const canvas = without(session.state.canvas, ...CLOSE_UPS, 'composer');
  session.set({ replay, canvas, menu: null, preview: null });
  if (replay.returnView)
    session.set({ canvas: withView(without(canvas, 'exhibit'), 'cluster'), subjects: [] });
}

function returnPointOf(
  { playhead, state: { canvas, subjects } }: Session,
  { isFirstRun, returnsHere }: ReplayOptions,
): Omit<Replay, 'prompt' | 'root' | 'story'> {
  const { mode, speed, isStepping, playing, playedToUs } = playhead;
  const returnUs = Math.floor(returnsHere ? playhead.us : playedToUs);
  const returnView = returnsHere ? { canvas: savedCanvas(without(canvas, 'composer')), subjects } : undefined;
  return isFirstRun
    ? { returnUs, returnPace: settingsFor('live', playhead), wasPlaying: true, isFirstRun }
    : { returnUs, returnPace: { mode, speed, isStepping }, wasPlaying: playing, returnView };
}

/** A first run moves now to the end of the story, so that Live does not show the same events again. */
function returningToResult(session: Session, started: Replay): Replay {
  if (!started.isFirstRun) return started;
  const endUs = Math.min(session.trace.frontierUs, Math.ceil(session.storySteps.at(-1)?.atUs ?? 0));
  const { prompt } = started;
  // A drain exits just after its story, and the next gesture should find the terminal free.
  const logs =
    prompt.kind === 'log' ? session.wholeTrace.logsOf(prompt.source, endUs + EXIT_WITHIN_IN_US) : [];
  const exitUs = logs.findLast(({ stream }) => stream === 'exit')?.atUs ?? 0;
  const replay = { ...started, returnUs: Math.max(started.returnUs, endUs, exitUs) };
  session.playhead.playedToUs = replay.returnUs;
  session.set({ replay });
  return replay;
}

function begin(
  session: Session,
  replay: Replay,
  story: ReplayStory,
  { position, staysOpen = false }: ReplayOptions,
): void {
  const { playhead, storySteps, state } = session;
  const [first] = storySteps;
  if (position !== undefined) {
    story.show(position.expansions, position.us);
    pauseWithinSteps(session);
  } else if (first !== undefined) playhead.seek(state.reducedMotion ? first.standUs : first.atUs);
  followReplay(session, replay, story, staysOpen);
  if (position === undefined && !state.reducedMotion) playhead.play();
}

/** Outside the replay's steps, goes to the nearest one. */
function pauseWithinSteps({ playhead, storySteps, state }: Session): void {
  const [first, last] = [storySteps[0], storySteps.at(-2)];
  if (first === undefined || last === undefined) return;
  playhead.seek(
    Math.max(state.replay?.prompt.atUs ?? 0, Math.ceil(first.atUs), Math.min(playhead.us, last.standUs)),
  );
  playhead.pause();
}

/** With several clusters, the narrator sees only the one in focus. Returns true if the focus changes. */
function focusClusterOf(session: Session, prompt: Replay['prompt']): boolean {
  const { cluster, clusters, allClusters } = session.state;
  if (clusters.length === 0 || prompt.kind !== 'log') return false;
  const target = session.clusters.concernedBy({ kind: 'kubectl', session: prompt.source, line: prompt.text });
  // Only the hub's commands reach other clusters, and so have something to show in the overview.
  const fromAfar = allClusters && target === clusters[0];
  if (target !== cluster || fromAfar !== allClusters) session.lookInto(target, { fromAfar });
  return target !== cluster;
}

/** Shows the scene during the steps of the decision, and ends the replay when the playhead leaves it. */
function followReplay(session: Session, replay: Replay, story: ReplayStory, staysOpen: boolean): void {
  const { playhead } = session;
  const isOver = () => session.state.replay !== replay || !playhead.isReplaying;
  let openPod: string | null = null;
  const follow = (): void => {
    if (isOver()) return stopFollowingPlayhead();
    const steps = story.storySteps();
    const { us } = playhead;
    const isPastEnd = us >= (steps.at(-1)?.atUs ?? 0);
    if (isPastEnd && story.isExpanded) return story.collapse();
    const staysHere = !isPastEnd && replay.returnView === undefined;
    if (isPastEnd || us < replay.prompt.atUs)
      return staysOpen ? pauseWithinSteps(session) : endReplay(session, { staysHere });
    const step = storyStepAt(steps, us);
    const pod = step?.kind === 'motion' ? step.subject : null;
    if (pod === openPod) return;
    openPod = pod;
    if (pod === null) closeOnCanvas(session, 'decision');
    else openOnCanvas(session, { kind: 'decision', pod });
  };
  const stopFollowingPlayhead = playhead.subscribe(follow);
  const stopFollowingUser = session.store.subscribe((state, before) => {
    if (isOver()) return stopFollowingUser();
    const pod = decisionPodOf(state);
    if (pod === decisionPodOf(before) || pod === openPod) return;
    // The user has opened a decision or gone back to the cluster.
    if (pod === null) story.collapse();
    else story.expand(pod);
  });
  follow();
}
