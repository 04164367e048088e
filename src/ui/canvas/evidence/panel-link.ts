/** What a picture and the Evidence panel know of each other. */
import { createContext } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Frame } from '../../diagram/frame.ts';
import type { Session } from '../../session/session.ts';

/** Where the page has no panel, as in an export or a small embed, evidence cannot be clicked. */
export const EvidencePanelState = createContext<'none' | 'closed' | 'open'>('none');

interface HeldPicture {
  /** The picture on screen, at the end of its motion. */
  readonly frame: Partial<Frame> | undefined;
  /** The items and wires that draw the fields which the panel highlights. */
  readonly marked: readonly string[];
}

const stores = new WeakMap<Session, StoreApi<HeldPicture>>();

export function heldPictureOf(session: Session): StoreApi<HeldPicture> {
  const store = stores.get(session) ?? createStore<HeldPicture>(() => ({ frame: undefined, marked: [] }));
  stores.set(session, store);
  return store;
}
