/** Chooses the subject of each format: what is on screen if that has the format, and else the latest command. */
import { translatorFor } from '../../../kit/i18n.ts';
import { loadDiagnosis } from '../../../narration/diagnosis-at.ts';
import { storyEndOf } from '../../../replay/story-end.ts';
import { actionOf, latestPromptAt } from '../../../session/player/chapters.ts';
import { lookAhead } from '../../../session/look-ahead.ts';
import { permits } from '../../../session/permissions.ts';
import type { Session } from '../../../session/session.ts';
import { screenSubjectOf } from './screen-subject.ts';
import { actionSubject, type Subject } from './subject.ts';

export const FORMATS = ['step', 'path', 'animation', 'mermaid'] as const;

export type Format = (typeof FORMATS)[number];

export interface Offers extends Readonly<Record<Format, Subject | undefined>> {
  readonly initial: Format;
  /** What a format without a subject lacks. */
  readonly needs: 'command' | 'cluster';
}

/** As in Replay. */
const LOOK_AHEAD_MAX_IN_US = 400_000_000;
/** A story of single messages can have hundreds. */
const ANIMATED_STEPS_MAX = 40;

async function latestSubjectOf(session: Session): Promise<Subject | undefined> {
  const { trace, wholeTrace, state, playhead } = session;
  // An Outcome names the root cause, which would solve a lab.
  if (!permits(state, 'solutions')) return undefined;
  const prompt = state.replay?.prompt ?? latestPromptAt(trace, playhead.us);
  const action = prompt && actionOf(wholeTrace, prompt);
  if (prompt === undefined || action === undefined) return undefined;
  const isKnown = () => storyEndOf(trace, action) <= trace.frontierUs;
  await lookAhead(session, action.atUs + LOOK_AHEAD_MAX_IN_US, isKnown);
  const [run, command] = [{ trace, roster: state.roster }, prompt.kind === 'log' ? prompt.text : ''];
  const subject = actionSubject(run, action, command, playhead.us, translatorFor(state.locale));
  return subject.index < 0 ? undefined : subject;
}

export async function offersOf(session: Session): Promise<Offers> {
  // Without its rules, a figure quotes the status instead of the cause.
  await loadDiagnosis().catch(() => undefined);
  // A story is about one cluster, and would miss what a command does in the others.
  const isOverview = session.state.allClusters && session.state.clusters.length > 0;
  const latest = isOverview ? undefined : await latestSubjectOf(session);
  const screen = screenSubjectOf(session, latest);
  const { length } = screen.figureIn(translatorFor(session.state.locale)).steps;
  return {
    step: screen,
    path: screen.hasPath ? screen : latest,
    animation: length > 1 && length <= ANIMATED_STEPS_MAX ? screen : latest,
    mermaid: latest,
    needs: isOverview ? 'cluster' : 'command',
    // In Live, the latest command says more than the cluster at rest.
    initial: latest && length === 1 && screen.name === 'cluster' ? 'path' : 'step',
  };
}
