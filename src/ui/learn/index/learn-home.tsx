import { ArrowRight, Play } from 'lucide-react';
import { useEffect } from 'react';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import type { SessionState } from '../../session/state.ts';
import css from './lessons-index.module.css';
import { Index } from './lessons-index.tsx';

/** A change in any of these is a request to see the cluster, such as from the search or a key. */
const CLUSTER_FIELDS = [
  'mode',
  'lesson',
  'world',
  'branch',
  'guest',
  'hasActed',
  'replay',
  'view',
  'xray',
  'inside',
  'selection',
  'drawerOpen',
  'presenting',
  'playing',
] as const satisfies readonly (keyof SessionState)[];

/** Learn without a lesson: all lessons and the user's progress. */
export function LearnHome() {
  const t = useText();
  const session = useSession();
  useEffect(
    () =>
      session.store.subscribe((now, before) => {
        if (now.isOnLearnHome && CLUSTER_FIELDS.some((field) => now[field] !== before[field]))
          session.set({ isOnLearnHome: false });
      }),
    [session],
  );
  return (
    <main id="map" className={css.home} tabIndex={-1}>
      <header>
        <h2>{t('index.title')}</h2>
        <Button look="quiet" icon={Play} onClick={() => session.set({ isOnFirstPage: true })}>
          {t('shell.introduction')}
        </Button>
        <Button look="quiet" onClick={() => session.set({ isOnLearnHome: false })}>
          {t('index.ownCluster')}
          <ArrowRight size={16} aria-hidden />
        </Button>
      </header>
      <Index running={null} />
    </main>
  );
}
