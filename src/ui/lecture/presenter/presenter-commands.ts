/** The commands that a presenter can run with a key, a clicker, touch or the speaker view. */
import {
  ChevronLeft,
  ChevronRight,
  Eraser,
  HeartPulse,
  ListVideo,
  type LucideIcon,
  Maximize,
  AppWindow,
  MonitorOff,
  Network,
  Pen,
  Play,
  QrCode,
  Repeat,
  Server,
  Share2,
  SkipBack,
  Terminal,
  X,
  Zap,
} from 'lucide-react';
import { ANY_TARGET } from '../../session/any-target.ts';
import { isComponent } from '../../session/inspection.ts';
import { isPanelInFront } from '../../session/citation.ts';
import { stepArchitecture } from '../../architecture/stepping.ts';
import type { TextCode } from '../../kit/i18n.ts';
import { runFault } from '../../panels/faults/run-fault.ts';
import { findOverlay, isArchitectureAlone } from '../../session/canvas.ts';
import { closeOnCanvas } from '../../session/change-canvas.ts';
import { isPlaceReady } from '../../session/place.ts';
import { LEFT_FIRST_PAGE, openSection } from '../../session/places/sections.ts';
import { activeRun, goToItem, isCovered, isPlaylistLoading } from '../playlist/run.ts';
import { hasStep } from '../playlist/show-item.ts';
import { restartPresentation } from './restart.ts';
import { stopUntilStartKey } from './start-key.ts';
import { hideAnswer, reopenQuestions, revealAnswer } from './reveal.ts';
import { type PresenterController, eraseDrawing, presentedLesson } from './presenter-controller.ts';
import { unfoldTerminal } from '../../session/open-terminal.ts';
import { togglePresenting } from '../../session/presenting.ts';
import { latestPromptAt } from '../../session/player/chapters.ts';
import type { Session } from '../../session/session.ts';
import { closeCard } from '../../session/close-card.ts';

/** Something that a key, a clicker, a finger or the speaker's own window can ask for. */
export interface PresenterCommand {
  readonly id: string;
  readonly name: TextCode;
  readonly icon: LucideIcon;
  /** Names of its keys as browsers say them; the first is the one that is shown. */
  readonly keys: readonly string[];
  /** The page's command that has the same single key: a reader chooses one for both. */
  readonly twin?: string;
  /** It is offered only while a fault is active. */
  readonly needsFault?: true;
  readonly run: (controller: PresenterController) => void;
}

/** Shows or hides an answer. Returns false if there is none at this step. */
function toggleAnswer(controller: PresenterController, direction: 1 | -1): boolean {
  const lesson = presentedLesson(controller);
  return lesson !== null && (direction === 1 ? revealAnswer : hideAnswer)(controller.session, lesson);
}

function moveStep(controller: PresenterController, direction: 1 | -1): void {
  const { session } = controller;
  const lesson = presentedLesson(controller);
  if (stepArchitecture(session, direction)) return;
  // On the first screen, the clicker presses its only button.
  if (direction === 1 && !session.state.hasActed && session.state.place.kind !== 'lesson')
    void session.runFirstPod().then(() => session.player.playLatest({ playsOn: false }));
  else session.player.step(direction);
  if (direction === -1 && lesson !== null) reopenQuestions(session, lesson);
}

/** One press of the clicker: reveals an answer, or else goes to the next step, or else to the next playlist item. */
function step(controller: PresenterController, direction: 1 | -1): void {
  const { session } = controller;
  controller.store.setState({ hasTools: false });
  session.unsay(LEFT_FIRST_PAGE);
  if (direction === 1) session.player.closePanel();
  // A replay moves through the past of the lesson, whose questions must stay as they are.
  if (session.playhead.isReplaying || session.state.player.status === 'scene')
    return session.player.step(direction);
  if (isPlaylistLoading(session)) return;
  const run = activeRun(session);
  const isReady = isPlaceReady(session.state);
  if (run === null && !isReady) return;
  const isHidden = run !== null && (isCovered(run) || !isReady);
  if (!isHidden && toggleAnswer(controller, direction)) return;
  if (run === null || (!isHidden && hasStep(session, run.item, presentedLesson(controller), direction)))
    moveStep(controller, direction);
  else void goToItem(session, run, run.index + direction, direction === 1 ? 'start' : 'end');
}

/** In a playlist, only the current item restarts and the clock keeps running. */
function restart(controller: PresenterController): void {
  const run = activeRun(controller.session);
  if (run !== null || controller.session.state.place.kind === 'lesson') controller.session.player.reset();
  void (run === null ? restartPresentation(controller) : goToItem(controller.session, run, run.index));
}

/** Replays the latest action and comes back, or ends the replay that is running. */
async function toggleReplay(session: Session): Promise<void> {
  if (session.state.replay !== null) return session.player.leave();
  const { wholeTrace, playhead, state } = session;
  const prompt = latestPromptAt(wholeTrace, playhead.us);
  if (prompt !== undefined && !isArchitectureAlone(state))
    await session.player.play([prompt], { returnsHere: true });
}

function toggleFullScreen({ session }: PresenterController): void {
  if (!document.fullscreenEnabled)
    return session.say({ id: 'full-screen', tone: 'problem', text: { code: 'presenter.full.none' } });
  // A browser that refuses has told why in its own words.
  if (document.fullscreenElement === null)
    void document.documentElement.requestFullscreen().catch(() => undefined);
  else void document.exitFullscreen();
}

const togglePen = ({ store }: PresenterController) =>
  store.setState(({ isPenOn }) => ({ isPenOn: !isPenOn }));

const toggleCode = ({ session }: PresenterController) =>
  session.set({ overlay: session.state.overlay === 'code' ? null : 'code' });

/** Esc closes what lies over the map first. */
function leave(controller: PresenterController): void {
  const { isPenOn, hasTools } = controller.store.getState();
  const { overlay, faultMenu, replay, selection, place, canvas } = controller.session.state;
  if (overlay !== null || faultMenu !== null) controller.session.set({ overlay: null, faultMenu: null });
  else if (hasTools || isPenOn) controller.store.setState({ hasTools: false, isPenOn: false });
  else if (isPanelInFront(controller.session)) controller.session.select(null);
  else if (replay !== null) controller.session.player.leave();
  else if (closeCard(controller.session)) return;
  else if (canvas.kind === 'decision' && findOverlay(canvas, 'pending'))
    closeOnCanvas(controller.session, 'decision');
  else if (selection !== null && (place.kind !== 'lesson' || !isComponent(selection)))
    controller.session.select(null);
  else stopUntilStartKey(controller.session);
}

export const presenterCommands = {
  next: {
    id: 'next',
    name: 'shell.next',
    icon: ChevronRight,
    keys: ['PageDown', 'ArrowRight', 'ArrowDown', ' ', 'n'],
    twin: 'step-forward',
    run: (controller) => step(controller, 1),
  },
  back: {
    id: 'back',
    name: 'shell.back',
    icon: ChevronLeft,
    keys: ['PageUp', 'ArrowLeft', 'ArrowUp'],
    run: (controller) => step(controller, -1),
  },
  play: {
    id: 'play',
    name: 'presenter.play',
    icon: Play,
    keys: ['k'],
    run: ({ session }) => session.playhead.toggle(),
  },
  again: {
    id: 'again',
    name: 'presenter.again',
    icon: Repeat,
    keys: ['r'],
    run: ({ session }) => void toggleReplay(session),
  },
  pen: { id: 'pen', name: 'presenter.pen', icon: Pen, keys: ['d'], run: togglePen },
  wipe: { id: 'wipe', name: 'presenter.wipe', icon: Eraser, keys: ['e'], run: eraseDrawing },
  black: {
    id: 'black',
    name: 'presenter.black',
    icon: MonitorOff,
    keys: ['.', 'b'],
    twin: 'blackout',
    run: ({ session }) => session.set({ overlay: 'black' }),
  },
  code: { id: 'code', name: 'presenter.code', icon: QrCode, keys: ['q'], run: toggleCode },
  start: {
    id: 'start',
    name: 'presenter.start',
    icon: SkipBack,
    keys: ['Home'],
    run: restart,
  },
  window: {
    id: 'window',
    name: 'presenter.window',
    icon: AppWindow,
    keys: ['w'],
    run: (controller) => controller.openSpeaker(),
  },
  playlists: {
    id: 'playlists',
    name: 'lessons.playlists',
    icon: ListVideo,
    keys: ['l'],
    run: ({ session }) => session.set({ overlay: 'playlists' }),
  },
  full: { id: 'full', name: 'presenter.full', icon: Maximize, keys: ['f'], run: toggleFullScreen },
  leave: {
    id: 'leave',
    name: 'presenter.leave',
    icon: X,
    keys: ['p'],
    twin: 'present',
    run: ({ session }) => togglePresenting(session),
  },
  up: { id: 'up', name: 'shell.key.esc', icon: X, keys: ['Escape'], run: leave },
} as const satisfies Readonly<Record<string, PresenterCommand>>;

/** In the order of the tools; stepping and playing have buttons of their own. */
export const presenterTools: readonly PresenterCommand[] = [
  {
    id: 'architecture',
    name: 'shell.view.architecture',
    icon: Network,
    keys: [],
    run: ({ session }) => openSection(session, 'architecture'),
  },
  {
    id: 'playground',
    name: 'shell.mode.playground',
    icon: Server,
    keys: [],
    run: ({ session }) => openSection(session, 'playground'),
  },
  {
    id: 'share',
    name: 'story.share',
    icon: Share2,
    keys: [],
    run: ({ session }) => session.set({ overlay: 'share' }),
  },
  // Its key is handled by the page's command of the same ID.
  {
    id: 'terminal',
    name: 'shell.tab.terminal',
    icon: Terminal,
    keys: ['t'],
    run: ({ session }) => unfoldTerminal(session),
  },
  {
    id: 'fault',
    name: 'fault.break',
    icon: Zap,
    keys: [],
    run: ({ session }) => session.openFaultMenu(ANY_TARGET, window.innerWidth / 3, 96),
  },
  {
    id: 'heal',
    name: 'fault.healAll',
    icon: HeartPulse,
    keys: [],
    needsFault: true,
    run: ({ session }) => void runFault(session, { kind: 'heal-all' }),
  },
  presenterCommands.pen,
  presenterCommands.wipe,
  presenterCommands.again,
  presenterCommands.start,
  presenterCommands.code,
  presenterCommands.black,
  presenterCommands.window,
  presenterCommands.playlists,
  presenterCommands.full,
  presenterCommands.leave,
];
