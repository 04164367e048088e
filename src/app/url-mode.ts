/** Keeps `?mode=` and `?view=` in the address in step with the page. */
import { FULL_PRESET } from '../protocol/default-world.ts';
import { CANVAS_VIEWS } from '../protocol/step-view.ts';
import { viewOf, withView } from '../ui/session/canvas.ts';
import { setMode } from '../ui/session/mode.ts';
import { openTerminal, showsPrompt } from '../ui/session/open-terminal.ts';
import type { Session } from '../ui/session/session.ts';
import type { Banner, CanvasView, Mode } from '../ui/session/state.ts';

const VALUES = { mode: ['learn', 'playground'], view: CANVAS_VIEWS } as const;
const IN_URL = ['mode', 'world', 'isInLabs', 'isTerminalFolded'] as const;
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
  const notices = Object.entries(VALUES).flatMap(([name, values]): Banner[] => {
    const value = params.get(name);
    if (value === null || values.some((one) => one === value)) return [];
    const choices = values.map((one) => `${name}=${one}`);
    const given = `${name}=${value.slice(0, SHOWN_VALUE_LENGTH_MAX)}`;
    const known = { first: choices.slice(0, -1).join(', '), second: choices.at(-1) ?? '' };
    return [
      { id: `url-${name}`, tone: 'problem', text: { code: 'shell.banner.url', params: { given, ...known } } },
    ];
  });
  return { mode, view, notices };
}

const impliedMode = (view: CanvasView): Mode => (view === 'cluster' ? 'learn' : 'playground');

/** `?view=architecture` alone opens the full cluster. With a mode, it draws the user's own. */
export function asksForFullCluster(search: string): boolean {
  const params = new URLSearchParams(search);
  return params.get('view') === 'architecture' && !params.has('mode');
}

/** The query for a mode and view. It keeps the other parameters, and is empty on a first visit. */
export function searchWithMode(
  search: string,
  { mode, view, world }: Omit<UrlMode, 'notices'> & { readonly world?: string },
): string {
  const others = search
    .replace(/^\?/, '')
    .split('&')
    .filter((pair) => !/^(?:$|(?:mode|view|lab|seed|page|run)(?:=|$))/.test(pair));
  const isModeImplied =
    mode === impliedMode(view) && (view === 'cluster' || (view === 'architecture' && world === FULL_PRESET));
  const pairs = [
    ...others,
    ...(isModeImplied ? [] : [`mode=${mode}`]),
    ...(view === 'cluster' ? [] : [`view=${view}`]),
  ];
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}

/** Labs mode reads and writes the rest of such a query itself. */
const LABS_QUERY = /[?&](?:lab=|mode=labs(?:&|$))/;

/** Links to a moment, a lesson or a playlist, which only Learn and the Playground can show. */
const OUTSIDE_LABS = /^#(?:v\d+\.|lessons|playlist=|[^=&]+[@:]\d+$)/;

/** Opens the mode and view that the URL names, and from then on updates the URL. */
export function followUrlMode(session: Session): void {
  const { search: given } = location;
  const isInLabs = LABS_QUERY.test(given);
  const { mode, view, notices } = parseUrlMode(isInLabs ? '' : given);
  if (isInLabs)
    void import('./labs/labs-page.tsx').then(({ openLabsFromUrl }) => openLabsFromUrl(session, given));
  setMode(session, mode);
  // The history entry keeps the fold, so that a reload restores it and a link does not.
  const isTerminalFolded =
    (history.state as { isTerminalFolded?: unknown } | null)?.isTerminalFolded === true;
  session.set({ canvas: withView(session.state.canvas, view), isInLabs, isTerminalFolded });
  if (mode === 'playground' && view !== 'architecture' && !showsPrompt(session.state)) openTerminal(session);
  for (const notice of notices) session.say(notice);
  window.addEventListener('hashchange', ({ newURL }) => {
    if (OUTSIDE_LABS.test(new URL(newURL).hash)) session.set({ isInLabs: false });
  });
  session.store.subscribe((state, before) => {
    const isSame = viewOf(state) === viewOf(before) && IN_URL.every((name) => state[name] === before[name]);
    if (state.isInLabs || isSame) return;
    const search = searchWithMode(location.search, { ...state, view: viewOf(state) });
    history.replaceState(
      { ...history.state, isTerminalFolded: state.isTerminalFolded },
      '',
      location.pathname + search + location.hash,
    );
  });
}
