/** What every embedded page does, whatever it shows. */
import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { loadCatalog } from '../../ui/kit/catalog.ts';
import { type Locale, TextProvider } from '../../ui/kit/i18n.ts';
import { TooltipLayer } from '../../ui/kit/tooltip.tsx';
import { LongPressLayer } from '../../ui/kit/long-press-layer.tsx';
import type { Session } from '../../ui/session/session.ts';
import type { SessionState } from '../../ui/session/state.ts';
import { ErrorBoundary } from '../error-boundary.tsx';
import { readPreferences } from '../preferences.ts';
import { connectHostPage, type EmbedNotification } from './host-bridge.ts';

type EmbedSettings = Pick<SessionState, 'theme' | 'locale' | 'reducedMotion' | 'textSize'>;

/** Gives the page the reader's preferences, and the language that the address asks for. Returns them for a session. */
export async function applySettings(asked: Locale | undefined): Promise<EmbedSettings> {
  const { theme, locale: ownLocale, reducedMotion } = readPreferences();
  const locale = asked ?? ownLocale;
  Object.assign(document.documentElement.dataset, { theme, motion: reducedMotion ? 'reduced' : 'full' });
  document.documentElement.lang = locale;
  // What the surrounding page hears is said at once: the language must be here.
  await loadCatalog(locale).catch(() => undefined);
  // As on a projector nothing stands beside the map, and its letters must be read from small pictures, too.
  return { theme, locale, reducedMotion, textSize: 'large' };
}

export function renderEmbed(locale: Locale, content: ReactNode): void {
  createRoot(document.querySelector('#root') as HTMLElement).render(
    <ErrorBoundary>
      <TextProvider locale={locale}>
        <TooltipLayer>
          {content}
          <LongPressLayer />
        </TooltipLayer>
      </TextProvider>
    </ErrorBoundary>,
  );
  // The surrounding page wants another place.
  window.addEventListener('hashchange', () => location.reload());
}

/** What the surrounding page hears is no secret. */
export function tellParent(news: EmbedNotification): void {
  if (window.parent !== window) window.parent.postMessage(news, '*');
}

/** Only the surrounding page can control this one. Returns a function that stops listening to it. */
export function connectToParent(session: Session): (() => void) | undefined {
  const { parent } = window;
  if (parent === window) return undefined;
  const hear = connectHostPage(session, tellParent);
  const listen = ({ source, data }: MessageEvent<unknown>) => {
    if (source === parent) hear(data);
  };
  window.addEventListener('message', listen);
  return () => window.removeEventListener('message', listen);
}
