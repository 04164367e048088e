/** Runs what the user does on the canvas like a typed command. */
import { withDefaultNamespace } from '../../kube/cli/default-namespace.ts';
import type { Action } from '../../protocol/action.ts';
import { runningPrompt } from '../trace/terminal-commands.ts';
import { isOpenOnCanvas } from './canvas.ts';
import { openTerminal } from './open-terminal.ts';
import { permits } from './permissions.ts';
import { whenApplied } from './player/load-chapter.ts';
import type { Session } from './session.ts';
import type { Gesture, SessionState } from './state.ts';

export type { Gesture } from './state.ts';

export const offersGestures = (state: SessionState): boolean =>
  state.isMainSession &&
  state.place.kind !== 'lesson' &&
  state.compare === null &&
  state.overlay !== 'lesson-maker' &&
  (permits(state, 'gestures') || state.presenting !== null);

export function withNamespace({ wholeTrace, playhead }: Session, gesture: Gesture): Gesture {
  const { action } = gesture;
  const detail = wholeTrace.viewStateAt('kubectl', playhead.us)?.detail;
  if (action.kind !== 'kubectl' || detail?.kind !== 'kubectl' || detail.contextNamespace === undefined)
    return gesture;
  const line = withDefaultNamespace(action.line, detail.contextNamespace);
  return { ...gesture, action: { ...action, line } };
}

/** Gestures run in order, because each must see which terminal the previous one has taken. */
const pending = new WeakMap<Session, Promise<void>>();

/** The instants of this visit's gestures. The journal does not tell them from typed commands. */
const instants = new WeakMap<Session, Set<number>>();

export const isGestureAt = (session: Session, us: number): boolean => instants.get(session)?.has(us) ?? false;

/** Resolves when the action has started and, in slow motion, its chapter too. */
export function runGesture(session: Session, gesture: Gesture): Promise<void> {
  session.set({ preview: null });
  const { placeSignal, branchChanges } = session;
  const start = async () => {
    if (session.branchChanges === branchChanges)
      await run(session, withNamespace(session, gesture), placeSignal);
  };
  const done = (pending.get(session) ?? Promise.resolve()).then(start, start);
  pending.set(session, done);
  return done;
}

/** Whether a new chapter starts by itself. An open form shows the result itself. */
export const startsChapters = (state: SessionState): boolean =>
  offersGestures(state) && state.slowMotion && !isOpenOnCanvas(state, 'form');

async function run(session: Session, { action, isInstant }: Gesture, signal: AbortSignal): Promise<void> {
  const { playhead, player } = session;
  // The inspector also has gestures in a lesson, which has its own pace and no prompt.
  if (!offersGestures(session.state)) openTerminal(session, { focus: false });
  if (signal.aborted) return;
  await session.whenCurrent(action, async () => {
    if (action.kind === 'kubectl') player.finishCommand('t1');
    player.beforeAction();
    const atUs = Math.floor(playhead.destinationUs);
    instants.set(session, (instants.get(session) ?? new Set<number>()).add(atUs));
    await session.act(inFreeTerminal(session, action, atUs));
    if (signal.aborted) return;
    await (startsChapters(session.state) && !isInstant ? player.playLatest() : whenApplied(session));
  });
}

/** A gesture never interrupts a command, types into a container's shell or overwrites the user's files. */
function inFreeTerminal(session: Session, action: Action, us: number): Action {
  if (action.kind !== 'kubectl') return action;
  let number = 1;
  while (!isFree(session, `t${number}`, us)) number += 1;
  if (number === 2 && session.state.bottomTab !== 'terminal-2')
    session.set({ splitTab: session.state.splitTab ?? 'terminal-2' });
  const { overwrites: _, ...command } = action;
  return { ...command, session: `t${number}` };
}

const isFree = ({ wholeTrace }: Session, terminal: string, us: number): boolean =>
  runningPrompt(wholeTrace, terminal, us) === null &&
  !wholeTrace.logsOf(terminal, us).findLast(({ stream }) => stream === 'shell')?.text;
