/** Replays a command in slow motion and returns to now. It only moves the playhead. */
import type { EventId } from '../../protocol/ids.ts';
import type { LogEvent } from '../../protocol/trace.ts';
import { translatorFor } from '../kit/i18n.ts';
import type { Depth } from '../narration/depth.ts';
import {
  commandSteps,
  REPLAY_MAX_IN_US,
  type ReplaySteps,
  scheduledPodOf,
  withSchedulingDecision,
} from '../narration/replay-steps.ts';
import { readingSeconds, type StorySource, type StoryStep, storyStepAt } from '../narration/story-step.ts';
import { endReplay } from './end-replay.ts';
import { lookAhead } from './look-ahead.ts';
import { whenEngineIdle } from './run-action-at.ts';
import type { Session } from './session.ts';
import type { Replay, SessionState } from './state.ts';

/** The scene's story of a Pod. The caller supplies it, because the session cannot import the scene. */
type PodStoryOf = (pod: string) => StorySource;

/** The Objects view cannot show Raft or the API server's stages, so it replays only the main steps. */
const replayDepthOf = ({ view, depth }: SessionState): Depth => (view === 'objects' ? 1 : depth);

/** `prompt` is the log event of the typed line. Resolves when the replay has started. */
export async function replayCommand(
  session: Session,
  prompt: LogEvent,
  podStoryOf: PodStoryOf,
): Promise<void> {
  const { playhead, trace } = session;
  if (focusClusterOf(session, prompt) || playhead.isActing) await whenEngineIdle(session);
  endReplay(session);
  if (playhead.isActing || session.wholeTrace.eventById(prompt.id)?.atUs !== prompt.atUs) return;
  const root = session.wholeTrace.causesOf(prompt.id).at(-1)?.id ?? 0;
  const story = new ReplayStory(session, root, podStoryOf);
  const { mode, speed, isStepping, playing, playedToUs } = playhead;
  const replay: Replay = {
    prompt,
    root,
    returnUs: Math.floor(playedToUs),
    returnPace: { mode, speed, isStepping },
    wasPlaying: playing,
    story,
  };
  playhead.pause();
  playhead.isReplaying = true;
  session.compare(null);
  session.set({ replay, inside: null, xray: null });
  playhead.setPace({ mode: 'human', speed: mode === 'human' ? speed : 1, isStepping: false });
  playhead.told();
  playhead.seek(session.storySteps[0]?.atUs ?? prompt.atUs);
  const isOver = () => session.state.replay !== replay;
  const isKnown = () => isOver() || commandSteps(trace, replayDepthOf(session.state), root).isComplete;
  const isValid = await lookAhead(session, prompt.atUs + REPLAY_MAX_IN_US, isKnown);
  if (isOver()) return;
  const [first] = session.storySteps;
  if (!isValid || first === undefined) {
    endReplay(session);
    return session.say({ id: 'replay', tone: 'note', text: { code: 'transport.replay.nothing' } });
  }
  playhead.seek(first.atUs);
  followReplay(session, replay, story);
  if (!session.state.reducedMotion) playhead.play();
}

/** With several clusters, the narrator sees only the one in focus. Returns true if the focus changes. */
function focusClusterOf(session: Session, { source, text }: LogEvent): boolean {
  const { cluster, clusters, allClusters } = session.state;
  if (clusters.length === 0) return false;
  const target = session.clusters.concernedBy({ kind: 'kubectl', session: source, line: text });
  if (target !== cluster) session.lookInto(target, { fromAfar: allClusters });
  return target !== cluster;
}

class ReplayStory implements StorySource {
  readonly #session: Session;
  readonly #root: EventId;
  readonly #podStoryOf: PodStoryOf;
  /** Whose decision is played. Until the user opens or closes one, it is that of the first Pod. */
  pod: string | null | undefined;
  #cacheKey = '';
  #known: ReplaySteps = { steps: [], decision: [] };

  constructor(session: Session, root: EventId, podStoryOf: PodStoryOf) {
    this.#session = session;
    this.#root = root;
    this.#podStoryOf = podStoryOf;
  }

  get current(): ReplaySteps {
    const { trace, state } = this.#session;
    const key = `${trace.version} ${replayDepthOf(state)} ${this.pod}`;
    if (key === this.#cacheKey) return this.#known;
    const own = commandSteps(trace, replayDepthOf(state), this.#root).steps;
    const { pod = scheduledPodOf(own) } = this;
    const { steps, decision } = withSchedulingDecision(
      own,
      pod ? this.#podStoryOf(pod).storySteps(trace) : [],
    );
    // A caption lasts until the next step, so the last one is repeated. Reaching the copy ends the replay.
    const end = steps
      .slice(-1)
      .map((last) => ({ ...last, atUs: last.standUs + 1, standUs: last.standUs + 1 }));
    this.#cacheKey = key;
    this.#known = { steps: [...steps, ...end], decision };
    return this.#known;
  }

  readonly onward = (): boolean => true;

  readonly storySteps = (): readonly StoryStep[] => this.current.steps;

  /** Below Story depth there are many steps, so only the first sentence is waited for. */
  readonly secondsOf = (step: StoryStep): number => {
    const depth = replayDepthOf(this.#session.state);
    const t = translatorFor(this.#session.state.locale);
    const isReadInFull = depth === 1 || 'attempt' in step || step.ending !== undefined;
    return readingSeconds(isReadInFull ? `${t.say(step.what)} ${t.say(step.why)}` : t.say(step.what));
  };
}

/** Shows the scene during the steps of the decision, and ends the replay when the playhead leaves it. */
function followReplay(session: Session, replay: Replay, story: ReplayStory): void {
  const { playhead } = session;
  const isOver = () => session.state.replay !== replay || !playhead.isReplaying;
  let openPod: string | null = null;
  const stopFollowingPlayhead = playhead.subscribe(() => {
    if (isOver()) return stopFollowingPlayhead();
    const { steps, decision } = story.current;
    const { us } = playhead;
    if (us < replay.prompt.atUs) return endReplay(session, { staysHere: true });
    if (us >= (steps.at(-1)?.atUs ?? 0)) return endReplay(session);
    // Without motions, nothing says when to close a Pod that the user has opened.
    if (story.pod && decision.length === 0) return;
    const step = storyStepAt(steps, us);
    const pod = step !== undefined && decision.includes(step) ? step.subject : null;
    if (pod === openPod) return;
    openPod = pod;
    session.set({ inside: pod });
  });
  const stopFollowingUser = session.store.subscribe(({ inside }) => {
    if (isOver()) return stopFollowingUser();
    if (inside === openPod) return;
    // The user has opened a decision or gone back to the cluster.
    story.pod = inside;
    openPod = inside;
    const { steps, decision } = story.current;
    const step = inside === null ? storyStepAt(steps, playhead.us) : decision[0];
    playhead.seek(step?.standUs ?? playhead.us);
  });
}
