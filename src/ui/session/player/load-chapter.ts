/** Computes a chapter's story to its end. */
import { must } from '../../../base/assert.ts';
import { loadTrace } from '../load-trace.ts';
import { lookAhead } from '../look-ahead.ts';
import { whenEngineIdle } from '../engine-idle.ts';
import type { PlayerHost } from '../player-host.ts';
import { ChapterStory, type StoryReader } from './chapter-story.ts';
import { actionOf, type Chapter, type Prompt } from './chapters.ts';

/** Longer than the story of a lost node. */
const LOOK_AHEAD_MAX_IN_US = 400_000_000;

let loadReader: (() => Promise<StoryReader>) | undefined;

/** The session may not import the scene, which is not part of the first load either. */
export function provideStoryReader(load: () => Promise<StoryReader>): void {
  loadReader = load;
}

/** So that a chapter can start at once. A failure is reported when one is played. */
export async function preloadStoryReader(): Promise<StoryReader | undefined> {
  return loadReader?.().catch(() => undefined);
}

/** Resolves when the trace shows the latest action. */
export async function whenApplied(session: PlayerHost): Promise<void> {
  const { playhead, store } = session;
  if (playhead.isActing)
    await new Promise<void>((resolve) => {
      const stop = store.subscribe(() => {
        if (playhead.isActing) return;
        stop();
        resolve();
      });
    });
  await lookAhead(session, Math.floor(playhead.destinationUs) + 1, () => false);
}

/** With several clusters, a story is read from the one in focus. */
export async function focusClusterOf(session: PlayerHost, prompt: Prompt): Promise<void> {
  const { cluster, clusters, allClusters } = session.state;
  if (clusters.length === 0 || prompt.kind !== 'log') return;
  const target = session.clusters.concernedBy({ kind: 'kubectl', session: prompt.source, line: prompt.text });
  // Only the hub's commands reach other clusters, and so have something to show in the overview.
  const fromAfar = allClusters && target === clusters[0];
  if (target !== cluster || fromAfar !== allClusters) session.lookInto(target, { fromAfar });
  if (target !== cluster) await whenEngineIdle(session);
}

/** In a long run, the trace may have dropped the action. */
export async function restoreTraceOf(
  session: PlayerHost,
  { atUs }: Prompt,
  signal: AbortSignal,
): Promise<void> {
  const { startUs, frontierUs } = session.trace;
  if (atUs < startUs || atUs > frontierUs)
    await loadTrace(session, { fromUs: Math.max(0, atUs - 1), toUs: atUs + 1 }, signal);
}

/** Resolves to undefined if the chapter has no steps, or if the future has changed in the meantime. */
export async function loadStory(
  session: PlayerHost,
  chapter: Chapter,
  signal: AbortSignal,
): Promise<ChapterStory | undefined> {
  const { trace, wholeTrace } = session;
  const reader = await must(loadReader, 'the page provides a story reader')();
  const action = actionOf(wholeTrace, chapter.prompt);
  if (action === undefined) return undefined;
  const isKnown = () => signal.aborted || reader.endOf(trace, action) <= trace.frontierUs;
  const isValid = await lookAhead(session, action.atUs + LOOK_AHEAD_MAX_IN_US, isKnown);
  if (!isValid || signal.aborted) return undefined;
  const story = new ChapterStory(session, chapter, action, reader);
  return story.endUs >= (chapter.lastsToUs ?? 0) && story.steps.length > 0 ? story : undefined;
}
