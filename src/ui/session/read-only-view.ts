/** Sessions without an engine or storage, for views of another trace. */
import type { FrameSource } from '../playback/frames.ts';
import { memoryJournal } from '../storage/journal.ts';
import { Session } from './session.ts';
import type { SessionState } from './state.ts';
import { TraceWindow } from '../trace/trace-window.ts';
import { preferencesOf } from './follow-preferences.ts';

/** What a view shows as the page does. Selection, highlights and menus are its own. */
const shared = (state: SessionState) => ({
  engine: state.engine,
  roster: state.roster,
  links: state.links,
  charts: state.charts,
  epochSeconds: state.epochSeconds,
  clusters: state.clusters,
  cluster: state.cluster,
  allClusters: state.allClusters,
  showSystem: state.showSystem,
  // A paused playhead tells a new view nothing.
  playheadUs: state.playheadUs,
  isLive: state.isLive,
  speed: state.speed,
  theme: state.theme,
  locale: state.locale,
  reducedMotion: state.reducedMotion,
});

const noFrames: FrameSource = { nowInMs: () => performance.now(), request: () => () => undefined };
const deaf = { post: () => undefined, onUpdate: () => undefined, respawn: () => undefined };

/**
 * A second look at a session: the same playhead over a trace of its own. Canvas and tables drawn under it show that trace at the very
 * instant of the page; it can be pointed at, but nothing can be done in it.
 */
export function openReadOnlyView(
  main: Session,
  trace: TraceWindow,
): { readonly view: Session; readonly close: () => void } {
  const view = new Session({
    port: deaf,
    frames: noFrames,
    journal: memoryJournal(),
    seed: 0,
    preset: '',
    settings: shared(main.state),
    trace,
    playhead: main.playhead,
  });
  const stops = [
    main.store.subscribe((state) => view.set(shared(state))),
    main.onView((command) => view.view(command)),
    () => view.close(),
  ];
  return {
    view,
    close: () => {
      for (const stop of stops) stop();
    },
  };
}

/** Lets the usual views draw a real cluster's objects. It shares only preferences with the page. */
export function importedSession(page: Session, snapshot: NonNullable<TraceWindow['imported']>): Session {
  const trace = new TraceWindow();
  trace.importObjects(snapshot);
  const settings = { ...preferencesOf(page.state), place: { kind: 'playground' }, engine: 'ready' } as const;
  return new Session({
    port: deaf,
    frames: noFrames,
    journal: memoryJournal(),
    seed: 0,
    preset: '',
    settings,
    trace,
  });
}
