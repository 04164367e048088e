import {
  createContext,
  createElement,
  type ReactNode,
  type RefObject,
  useCallback,
  useContext,
  useEffect,
  useMemo,
  useRef,
  useSyncExternalStore,
} from 'react';
import { useStore } from 'zustand';
import { jsonChange } from '../../base/encoding/json-change.ts';
import type { ViewState } from '../../protocol/view-state.ts';
import type { ActiveFault } from '../../protocol/fault.ts';
import type { PartId } from '../../protocol/ids.ts';
import type { LogEvent } from '../../protocol/trace.ts';
import type { RosterEntry } from '../../protocol/update.ts';
import { type StoryStep, storyStepAt } from '../narration/story-step.ts';
import { type Permission, permits } from './permissions.ts';
import type { Session } from './session.ts';
import type { SessionState } from './state.ts';
import type { ObjectNow, TraceWindow } from '../trace/trace-window.ts';

const SessionContext = createContext<Session | null>(null);

export function SessionProvider({
  session,
  children,
}: {
  readonly session: Session;
  readonly children: ReactNode;
}) {
  return createElement(SessionContext.Provider, { value: session }, children);
}

/** The session itself, for actions: `session.act(…)`, `session.select(…)`, `session.playhead.step(1, 'hop')`. Never changes. */
export function useSession(): Session {
  const session = useContext(SessionContext);
  if (session === null) throw new Error('useSession needs a SessionProvider above it');
  return session;
}

/** A piece of the state; renders again only when that piece changes. The selector must not make new objects. */
export function useSessionState<T>(select: (state: SessionState) => T): T {
  return useStore(useSession().store, select);
}

export function usePermits(permission: Permission): boolean {
  return useSessionState((state) => permits(state, permission));
}

/** Renders again when what `read` gives for the playhead's instant changes; `read` must answer the same reference while nothing changed. */
export function useAtPlayhead<T>(read: (trace: TraceWindow, us: number) => T): T {
  const session = useSession();
  const subscribe = useCallback((listen: () => void) => session.playhead.subscribe(listen), [session]);
  const now = () => read(session.trace, session.playhead.us);
  return useSyncExternalStore(subscribe, now, now);
}

/**
 * What `read` gives at the playhead, about ten times a second while it plays and at once when it is moved: for numbers that would change in every frame. Plain data
 * only: who reads the same again does not render again.
 */
export function useThrottledAtPlayhead<T>(read: (trace: TraceWindow, us: number) => T): T {
  const { trace, store } = useSession();
  const known = useRef<{ us: number; version: number; read: typeof read; value: T } | null>(null);
  const now = () => {
    const us = store.getState().playheadUs;
    const last = known.current;
    if (last?.us === us && last.version === trace.version && last.read === read) return last.value;
    const fresh = read(trace, us);
    const value = last !== null && jsonChange(last.value, fresh) === undefined ? last.value : fresh;
    known.current = { us, version: trace.version, read, value };
    return value;
  };
  return useSyncExternalStore(store.subscribe, now, now);
}

/** Calls `draw(us)` after every move of the playhead and every change of the trace, at most once a frame while it plays. No rendering. */
export function usePlayhead(draw: (us: number) => void): void {
  const session = useSession();
  const latest = useRef(draw);
  useEffect(() => {
    latest.current = draw;
  });
  useEffect(() => {
    const run = () => latest.current(session.playhead.us);
    run();
    return session.playhead.subscribe(run);
  }, [session]);
}

/** Writes into `data-t` which instant an element shows, in every frame and without rendering. */
export function useTimeAttribute(box: RefObject<HTMLElement | null>): void {
  usePlayhead((us) => box.current?.setAttribute('data-t', String(Math.floor(us))));
}

/** The face of a part at the playhead. */
export function useViewState(part: PartId): ViewState | undefined {
  return useAtPlayhead((trace, us) => trace.viewStateAt(part, us));
}

/**
 * Who a part is and where it stands, also of those that come and go while the world runs: as it was last, when it is gone at the playhead; undefined before it
 * came.
 */
export function useRosterEntry(part: PartId): RosterEntry | undefined {
  const known = useSessionState((state) => state.roster.find((entry) => entry.id === part));
  const come = useAtPlayhead((trace, us) => trace.dynamicComponents.at(part, us)?.entry);
  return known ?? come;
}

/** All parts at the playhead: those of the beginning, then those that have come since. */
export function useRoster(): readonly RosterEntry[] {
  const roster = useSessionState((state) => state.roster);
  const come = useAtPlayhead((trace, us) => trace.dynamicComponents.presentAt(us));
  return useMemo(() => (come.length === 0 ? roster : [...roster, ...come]), [roster, come]);
}

/** An API object at the playhead (`pods/default/web`); undefined while it does not exist. */
export function useObject(key: string): ObjectNow | undefined {
  return useAtPlayhead((trace, us) => trace.objectAt(key, us));
}

interface KnownObjects {
  readonly cuts: number;
  readonly prefix: string;
  readonly list: readonly ObjectNow[];
  readonly listedAtMs: number;
  epoch: number;
}

/** While playing, a longer list is refreshed at most once per `LIST_INTERVAL_IN_MS`. */
const SHORT_LIST_MAX = 100;
const LIST_INTERVAL_IN_MS = 500;

/** All objects at the playhead whose key begins with `prefix`, sorted by key. */
export function useObjects(prefix: string): readonly ObjectNow[] {
  const { playhead } = useSession();
  const known = useRef<KnownObjects | null>(null);
  return useAtPlayhead((trace, us) => {
    const epoch = trace.objectEpoch(us);
    const last = known.current;
    if (last?.prefix === prefix && last.cuts === trace.cuts) {
      const isThrottled = playhead.playing && last.list.length > SHORT_LIST_MAX;
      if (isThrottled && performance.now() - last.listedAtMs < LIST_INTERVAL_IN_MS) return last.list;
      if (!trace.hasWriteBetween(last.epoch, epoch, (key) => key.startsWith(prefix))) {
        last.epoch = epoch;
        return last.list;
      }
    }
    const list = sameOr(last?.list, trace.objectsAt(us, prefix));
    known.current = { cuts: trace.cuts, epoch, prefix, list, listedAtMs: performance.now() };
    return list;
  });
}

function sameOr(known: readonly ObjectNow[] | undefined, list: readonly ObjectNow[]): readonly ObjectNow[] {
  if (known === undefined || known.length !== list.length) return list;
  return list.every((entry, i) => entry === known[i]) ? known : list;
}

export function useFaults(): readonly ActiveFault[] {
  return useAtPlayhead((trace, us) => trace.faultsAt(us));
}

/** Lines of a terminal session or container up to the playhead. */
export function useLogs(source: string): readonly LogEvent[] {
  const known = useRef<{ count: number; cuts: number; source: string; lines: readonly LogEvent[] } | null>(
    null,
  );
  return useAtPlayhead((trace, us) => {
    const count = trace.logCount(source, us);
    const last = known.current;
    if (last !== null && last.source === source && last.count === count && last.cuts === trace.cuts)
      return last.lines;
    const lines = trace.logsOf(source, us);
    known.current = { count, cuts: trace.cuts, source, lines };
    return lines;
  });
}

/** The chosen moments of the current telling, sorted by time. */
export function useStorySteps(): readonly StoryStep[] {
  const session = useSession();
  return useAtPlayhead(() => session.storySteps);
}

/** The beat that is told at the playhead; undefined before the first. */
export function useStoryStep(): StoryStep | undefined {
  const session = useSession();
  return useAtPlayhead((_, us) => storyStepAt(session.storySteps, us));
}
