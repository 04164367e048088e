/** Replays a command or a fault in slow motion and returns to now. It only moves the playhead. */
import { isPodMotion, storyStepAt } from '../narration/story-step.ts';
import { endReplay } from './end-replay.ts';
import { lookAhead } from './look-ahead.ts';
import { ReplayStory, type StoryReader } from './replay-story.ts';
import { whenEngineIdle } from './run-action-at.ts';
import type { Session } from './session.ts';
import type { Replay } from './state.ts';

/** Longer than the story of a lost node. */
const LOOK_AHEAD_MAX_IN_US = 400_000_000;

const sayNothingToReplay = (session: Session): void =>
  session.say({ id: 'replay', tone: 'note', text: { code: 'transport.replay.nothing' } });

/** Resolves when the replay has started. */
export async function replayAction(
  session: Session,
  prompt: Replay['prompt'],
  reader: StoryReader,
): Promise<void> {
  const { playhead, trace } = session;
  if (focusClusterOf(session, prompt) || playhead.isActing) await whenEngineIdle(session);
  endReplay(session);
  if (playhead.isActing || session.wholeTrace.eventById(prompt.id)?.atUs !== prompt.atUs) return;
  const action = session.wholeTrace.causesOf(prompt.id).at(-1);
  if (action?.kind !== 'note') return sayNothingToReplay(session);
  const story = new ReplayStory(session, action, reader);
  const { mode, speed, isStepping, playing, playedToUs } = playhead;
  const replay: Replay = {
    prompt,
    root: action.id,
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
  const isKnown = () => isOver() || reader.endOf(trace, action) <= trace.frontierUs;
  const isValid = await lookAhead(session, prompt.atUs + LOOK_AHEAD_MAX_IN_US, isKnown);
  if (isOver()) return;
  story.isLoaded = true;
  const [first] = session.storySteps;
  if (!isValid || first === undefined) {
    endReplay(session);
    return sayNothingToReplay(session);
  }
  playhead.seek(session.state.reducedMotion ? first.standUs : first.atUs);
  followReplay(session, replay, story);
  if (!session.state.reducedMotion) playhead.play();
}

/** With several clusters, the narrator sees only the one in focus. Returns true if the focus changes. */
function focusClusterOf(session: Session, prompt: Replay['prompt']): boolean {
  const { cluster, clusters, allClusters } = session.state;
  if (clusters.length === 0 || prompt.kind !== 'log') return false;
  const target = session.clusters.concernedBy({ kind: 'kubectl', session: prompt.source, line: prompt.text });
  if (target !== cluster) session.lookInto(target, { fromAfar: allClusters });
  return target !== cluster;
}

/** Shows the scene during the steps of the decision, and ends the replay when the playhead leaves it. */
function followReplay(session: Session, replay: Replay, story: ReplayStory): void {
  const { playhead } = session;
  const isOver = () => session.state.replay !== replay || !playhead.isReplaying;
  let openPod: string | null = null;
  const stopFollowingPlayhead = playhead.subscribe(() => {
    if (isOver()) return stopFollowingPlayhead();
    const steps = story.storySteps();
    const { us } = playhead;
    if (us < replay.prompt.atUs) return endReplay(session, { staysHere: true });
    if (us >= (steps.at(-1)?.atUs ?? 0)) return story.isExpanded ? story.collapse() : endReplay(session);
    const step = storyStepAt(steps, us);
    const pod = step !== undefined && isPodMotion(step) ? step.subject : null;
    if (pod === openPod) return;
    openPod = pod;
    session.set({ inside: pod });
  });
  const stopFollowingUser = session.store.subscribe(({ inside }, before) => {
    if (isOver()) return stopFollowingUser();
    if (inside === before.inside || inside === openPod) return;
    // The user has opened a decision or gone back to the cluster.
    if (inside === null) story.collapse();
    else story.expand(inside);
  });
}
