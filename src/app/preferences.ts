import type { Locale } from '../ui/kit/i18n.ts';
import type { Session } from '../ui/session/session.ts';
import type { DisplaySettings, CustomShortcuts, Presenting, SessionState } from '../ui/session/state.ts';

const KEY = 'kube-orrery.preferences';

const NAMES = [
  'theme',
  'locale',
  'reducedMotion',
  'textSize',
  'shortcutsOn',
  'slowMotion',
  'ownKeys',
  'presenting',
] as const;

type Preferences = Pick<SessionState, (typeof NAMES)[number]>;

/** What the reader chose last time, else what the browser says about theme, language and motion. */
export function readPreferences(): Preferences {
  const browser: Preferences = {
    theme: matchMedia('(prefers-color-scheme: light)').matches ? 'light' : 'dark',
    locale: localeOf(navigator.language),
    reducedMotion: matchMedia('(prefers-reduced-motion: reduce)').matches,
    textSize: 'normal',
    shortcutsOn: true,
    slowMotion: true,
    ownKeys: {},
    presenting: null,
  };
  const saved = { ...read(own), ...read(lent) };
  const { locale, reducedMotion } = saved;
  return {
    ...displaySettingsOf(saved, browser),
    locale: locale === 'en' || locale === 'zh-CN' ? locale : browser.locale,
    reducedMotion: typeof reducedMotion === 'boolean' ? reducedMotion : browser.reducedMotion,
    shortcutsOn: saved['shortcutsOn'] !== false,
    slowMotion: saved['slowMotion'] !== false,
    ownKeys: customShortcutsOf(saved['ownKeys']),
    presenting: presentingOf(saved['presenting'], browser),
  };
}

/** `?lang=zh-CN` sets the language for this tab, and leaves the address. */
export function takeLanguageFromUrl(): void {
  const pairs = location.search.slice(1).split('&');
  const pair = pairs.find((one) => /^lang=(?:en|zh-CN)$/.test(one));
  if (pair === undefined) return;
  write(lent, { ...read(lent), locale: pair.slice('lang='.length) });
  const rest = pairs.filter((one) => one !== pair).join('&');
  history.replaceState(history.state, '', `${location.pathname}${rest && `?${rest}`}${location.hash}`);
}

function customShortcutsOf(saved: unknown): CustomShortcuts {
  const isKey = (entry: [string, unknown]): entry is [string, string] =>
    typeof entry[1] === 'string' && /^\S$/.test(entry[1]);
  return Object.fromEntries(Object.entries(isRecord(saved) ? saved : {}).filter(isKey));
}

function presentingOf(saved: unknown, browser: DisplaySettings): Presenting | null {
  if (!isRecord(saved)) return null;
  const { before, sinceMs } = saved;
  return {
    before: displaySettingsOf(isRecord(before) ? before : {}, browser),
    sinceMs: typeof sinceMs === 'number' && Number.isFinite(sinceMs) ? sinceMs : Date.now(),
  };
}

/** The choices that presenting changes for a while. */
function displaySettingsOf({ theme, textSize }: Saved, browser: DisplaySettings): DisplaySettings {
  return {
    theme: theme === 'dark' || theme === 'light' ? theme : browser.theme,
    textSize: textSize === 'large' ? 'large' : 'normal',
  };
}

/** Saves what the user chooses from now on. */
export function followPreferences(session: Session, saved: Preferences): void {
  let known = saved;
  session.store.subscribe(() => {
    const previous = known;
    known = session.state;
    writePreferences(known, previous, session.isLending);
  });
}

/** What a link asked for (`isLent`) holds for this tab, over reloads too; what the reader chooses, for every later visit. */
function writePreferences(state: Preferences, before: Preferences, isLent: boolean): void {
  // Only changes are written, so that the other settings keep following the browser.
  const changed = NAMES.filter((name) => state[name] !== before[name]);
  if (changed.length === 0) return;
  const values = Object.fromEntries(changed.map((name) => [name, state[name]]));
  if (isLent) return write(lent, { ...read(lent), ...values });
  keep(values);
  write(lent, Object.fromEntries(Object.entries(read(lent)).filter(([name]) => !(name in values))));
}

const PANEL_SIZE_KEYS = { height: 'panels-below', width: 'panels-beside' } as const;

/** The size in pixels that the user gave the panels, if any. */
export function readPanelSize(axis: keyof typeof PANEL_SIZE_KEYS): number | undefined {
  const size = read(own)[PANEL_SIZE_KEYS[axis]];
  return typeof size === 'number' && Number.isFinite(size) ? size : undefined;
}

export function writePanelSize(axis: keyof typeof PANEL_SIZE_KEYS, sizeInPx: number): void {
  keep({ [PANEL_SIZE_KEYS[axis]]: sizeInPx });
}

/** The store itself is asked for late: where storage is blocked, even its name is an error. */
const own = () => localStorage;
const lent = () => sessionStorage;

const keep = (change: Readonly<Record<string, unknown>>): void => write(own, { ...read(own), ...change });

function write(store: () => Storage, values: Readonly<Record<string, unknown>>): void {
  try {
    store().setItem(KEY, JSON.stringify(values));
  } catch {
    // Storage is blocked: the choice holds for this page.
  }
}

/** What stands in the storage: anybody may have written it. */
type Saved = Readonly<Record<string, unknown>>;

const isRecord = (value: unknown): value is Saved => typeof value === 'object' && value !== null;

function read(store: () => Storage): Saved {
  try {
    const saved: unknown = JSON.parse(store().getItem(KEY) ?? '{}');
    return isRecord(saved) ? saved : {};
  } catch {
    return {};
  }
}

function localeOf(language: string): Locale {
  return language.toLowerCase().startsWith('zh') ? 'zh-CN' : 'en';
}
