/** The presenter's state and controls for a session: pen, pressed keys and speaker view. */
import { useStore } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import type { TextCode } from '../../kit/i18n.ts';
import type { DisposableEngine } from '../../session/engine-port.ts';
import { lessonOf } from '../../session/place.ts';
import type { Session } from '../../session/session.ts';

/** A key that was pressed a moment ago, and what it did. */
export interface PressedKey {
  readonly id: number;
  readonly key: string;
  readonly does: TextCode;
}

/** What the speaker has in hand while the class looks at the map. */
interface PresenterState {
  /** Pointer, finger and stylus draw. */
  readonly isPenOn: boolean;
  /** Changes whenever everything that was drawn is wiped. */
  readonly wipes: number;
  readonly hasTools: boolean;
  readonly pressed: readonly PressedKey[];
  readonly speaker: 'closed' | 'open' | 'blocked';
  /** The lesson that was loaded last. Commands need it without waiting. */
  readonly lesson: Lesson | null;
}

export interface PresenterController {
  readonly session: Session;
  readonly store: StoreApi<PresenterState>;
  /** Makes an engine of its own, for a rehearsal that nobody sees. */
  readonly connect: () => DisposableEngine;
  /** Opens the speaker's own window, or brings it to the front. */
  openSpeaker: () => void;
  closeSpeaker: () => void;
}

const controllers = new WeakMap<Session, PresenterController>();

/** The desk of a session: who looks deeper for a while finds it as it was. */
export function presenterControllerOf(
  session: Session,
  connect: () => DisposableEngine,
): PresenterController {
  const controller = controllers.get(session) ?? createController(session, connect);
  controllers.set(session, controller);
  return controller;
}

/** The desk of a session that was presented; undefined before. */
export const findPresenterController = (session: Session): PresenterController | undefined =>
  controllers.get(session);

function createController(session: Session, connect: () => DisposableEngine): PresenterController {
  const store = createStore<PresenterState>(() => ({
    isPenOn: false,
    wipes: 0,
    hasTools: false,
    pressed: [],
    speaker: 'closed',
    lesson: null,
  }));
  const nothing = (): void => undefined;
  return { session, store, connect, openSpeaker: nothing, closeSpeaker: nothing };
}

/** A piece of what the speaker has in hand. The selector must not make new objects. */
export const usePresenterState = <T>(
  controller: PresenterController,
  select: (state: PresenterState) => T,
): T => useStore(controller.store, select);

/** The running lesson; null if there is none, or it is still loading. */
export function presentedLesson({ store, session }: PresenterController): Lesson | null {
  const { lesson } = store.getState();
  return lesson?.id === lessonOf(session.state) ? lesson : null;
}

export function eraseDrawing({ store }: PresenterController): void {
  store.setState(({ wipes }) => ({ wipes: wipes + 1 }));
}

const SHOWN_MAX = 3;
const SHOWN_FOR_MS = 2_600;
let lastId = 0;

/** Briefly shows which key did what. A repeated key is listed once, so that it does not cover the map. */
export function showPressedKey({ store }: PresenterController, key: string, does: TextCode): void {
  lastId += 1;
  const id = lastId;
  store.setState(({ pressed }) => ({
    pressed: [...pressed.filter((shown) => shown.key !== key), { id, key, does }].slice(-SHOWN_MAX),
  }));
  setTimeout(
    () => store.setState(({ pressed }) => ({ pressed: pressed.filter((known) => known.id !== id) })),
    SHOWN_FOR_MS,
  );
}
