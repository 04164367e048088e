import '../texts.ts';
import type { ReactNode } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { useSessionState } from '../../../session/hooks.ts';
import { BrowserWindow } from './browser-window.tsx';
import css from './dashboard.module.css';
import { useDashboardPage } from './use-dashboard.ts';

/** The dashboard's web page at the playhead, as a panel below the map. */
export function DashboardPanel(): ReactNode {
  const t = useText();
  const us = useSessionState((state) => state.playheadUs);
  const page = useDashboardPage();
  return (
    <section className={css.pane} aria-label={t('dashboard.title')} data-t={us}>
      {page === undefined ? (
        <p className={css.nothing}>{t('shell.loading')}</p>
      ) : (
        <BrowserWindow page={page} isPanel />
      )}
    </section>
  );
}
