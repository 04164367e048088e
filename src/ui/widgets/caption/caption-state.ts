/** What the caption shows at the playhead: the story step, its run and the milestones of that run. */
import { useMemo } from 'react';
import type { EventId } from '../../../protocol/ids.ts';
import { type StoryStep, storyStepAt } from '../../narration/story-step.ts';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import { type Bookmark, bookmarksOf } from '../../playback/bookmarks.ts';
import type { Session } from '../../session/session.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { createsPods, type ActionRun, actionRunAt, type Milestone, milestonesOf } from './milestones.ts';

/** What is told at an instant: the beat, the run it belongs to, and the marks of that run. */
export interface CaptionState {
  readonly storyStep: StoryStep | undefined;
  readonly run: ActionRun;
  readonly milestones: readonly Milestone[];
  /** The line that began the run, as typed; empty if it was a fault. */
  readonly line: string;
  /** Somebody broke or healed something instead of asking for it. */
  readonly isFault: boolean;
}

function captionStateOf(
  trace: TraceWindow,
  storySteps: readonly StoryStep[],
  marks: readonly Bookmark[],
  storyStep: StoryStep | undefined,
  replayed: EventId | undefined,
): CaptionState {
  const us = storyStep?.atUs ?? 0;
  // A replay shows one command, even if others ran in the meantime.
  const acts = marks.filter(({ kind, event }) =>
    replayed === undefined ? kind === 'action' || kind === 'fault' : event === replayed,
  );
  const act = acts.findLast(({ atUs }) => atUs <= us);
  const root = act === undefined ? undefined : trace.eventById(act.event);
  const line = root?.kind === 'note' ? String(root.params['line'] ?? '') : '';
  const run = actionRunAt(storySteps, acts, us);
  return {
    storyStep,
    run,
    line,
    isFault: act?.kind === 'fault',
    milestones: milestonesOf(run.storySteps, us, createsPods(line)),
  };
}

/** Now, outside React. */
export function currentCaptionState(session: Session): CaptionState {
  const { trace, storySteps, playhead, state } = session;
  return captionStateOf(
    trace,
    storySteps,
    bookmarksOf(trace),
    storyStepAt(storySteps, playhead.us),
    state.replay?.root,
  );
}

const NONE: readonly never[] = [];

/** A caption that is not shown has no steps, so its player does not render whenever the trace grows. */
export function useCaptionState(isShown = true): CaptionState {
  const session = useSession();
  const { trace } = session;
  const storySteps = useAtPlayhead(() => (isShown ? session.storySteps : NONE));
  const storyStep = useAtPlayhead((_, us) => (isShown ? storyStepAt(session.storySteps, us) : undefined));
  const marks = useAtPlayhead(() => (isShown ? bookmarksOf(trace) : NONE));
  const replayed = useSessionState((state) => state.replay?.root);
  return useMemo(
    () => captionStateOf(trace, storySteps, marks, storyStep, replayed),
    [trace, storySteps, marks, storyStep, replayed],
  );
}
