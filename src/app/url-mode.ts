/** Keeps `?mode=` and `?view=` in the address in step with the page. */
import { setMode } from '../ui/session/mode.ts';
import { openTerminal } from '../ui/session/open-terminal.ts';
import type { Session } from '../ui/session/session.ts';
import type { Banner, CanvasView, Mode } from '../ui/session/state.ts';

const VALUES = { mode: ['learn', 'playground'], view: ['cluster', 'objects'] } as const;
const SHOWN_VALUE_LENGTH_MAX = 40;

export interface UrlMode {
  readonly mode: Mode;
  readonly view: CanvasView;
  /** One for each parameter with an unknown value. */
  readonly notices: readonly Banner[];
}

/** `?view=objects` alone opens the Playground. An unknown value is ignored, with a notice. */
export function parseUrlMode(search: string): UrlMode {
  const params = new URLSearchParams(search);
  const view = VALUES.view.find((value) => value === params.get('view')) ?? 'cluster';
  const mode = VALUES.mode.find((value) => value === params.get('mode')) ?? impliedMode(view);
  const notices = Object.entries(VALUES).flatMap(([name, [first, second]]): Banner[] => {
    const value = params.get(name);
    if (value === null || value === first || value === second) return [];
    const given = `${name}=${value.slice(0, SHOWN_VALUE_LENGTH_MAX)}`;
    const known = { first: `${name}=${first}`, second: `${name}=${second}` };
    return [
      { id: `url-${name}`, tone: 'problem', text: { code: 'shell.banner.url', params: { given, ...known } } },
    ];
  });
  return { mode, view, notices };
}

const impliedMode = (view: CanvasView): Mode => (view === 'objects' ? 'playground' : 'learn');

/** The query for a mode and view. It keeps the other parameters, and is empty on a first visit. */
export function searchWithMode(search: string, { mode, view }: Omit<UrlMode, 'notices'>): string {
  const others = search
    .replace(/^\?/, '')
    .split('&')
    .filter((pair) => !/^(?:$|(?:mode|view)(?:=|$))/.test(pair));
  const own =
    view === 'objects' ? [`mode=${mode}`, 'view=objects'] : mode === 'learn' ? [] : [`mode=${mode}`];
  const pairs = [...others, ...own];
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}

/** Opens the mode and view that the address names, and from then on updates the address. */
export function followUrlMode(session: Session): void {
  const { mode, view, notices } = parseUrlMode(location.search);
  setMode(session, mode);
  session.set({ view });
  if (mode === 'playground') openTerminal(session);
  for (const notice of notices) session.say(notice);
  session.store.subscribe((state, before) => {
    if (state.mode === before.mode && state.view === before.view) return;
    const search = searchWithMode(location.search, state);
    history.replaceState(history.state, '', location.pathname + search + location.hash);
  });
}
