/** What a picture and the Evidence panel know of each other. */
import { createContext } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Cited } from '../../../protocol/evidence.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Frame } from '../../diagram/frame.ts';
import type { PathLeg } from '../../pictures/cluster/messages/request-trails.ts';
import type { Session } from '../../session/session.ts';

/** Where the page has no panel, as in an export or a small embed, evidence cannot be clicked. */
export const EvidencePanelState = createContext<'none' | 'closed' | 'open'>('none');

/** The panel is a sheet below the picture. `app/evidence-panel.module.css` has the same query. */
export const SHEET_QUERY = '(max-width: 599px), (max-width: 899px) and (min-height: 600px)';

export interface MemberLog extends Cited {
  readonly part: PartId;
  readonly name: string;
  readonly isLeader: boolean;
  /** It is among the majority, writes the entry after the commit, or never does. */
  readonly entry: 'counted' | 'late' | 'missing';
  /** The end of its log, if the entry is missing. */
  readonly lastIndex: number;
}

/** The Raft entry that the panel's diagram is about. */
export interface ReplicatedEntry {
  readonly index: number;
  readonly members: readonly MemberLog[];
}

interface HeldPicture {
  /** The picture on screen, at the end of its motion. */
  readonly frame: Partial<Frame> | undefined;
  /** The items and wires that draw the fields which the panel highlights. */
  readonly marked: readonly string[];
  /** While it is set, the picture shows etcd's members. */
  readonly entry?: ReplicatedEntry | undefined;
  /** One direction of the request path that the panel lists. It replaces the latest steps' trails. */
  readonly path?: readonly PathLeg[] | undefined;
}

const stores = new WeakMap<Session, StoreApi<HeldPicture>>();

export function heldPictureOf(session: Session): StoreApi<HeldPicture> {
  const store = stores.get(session) ?? createStore<HeldPicture>(() => ({ frame: undefined, marked: [] }));
  stores.set(session, store);
  return store;
}
