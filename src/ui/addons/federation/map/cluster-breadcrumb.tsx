/** The breadcrumb from all clusters to the current one. */
import { ChevronRight, Globe } from 'lucide-react';
import { useText } from '../../../kit/i18n.ts';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import css from './federation.module.css';

/** Where the map stands: all clusters, and the one that is told of. */
export function ClusterBreadcrumb() {
  const t = useText();
  const session = useSession();
  const clusters = useSessionState((state) => state.clusters);
  const cluster = useSessionState((state) => state.cluster);
  const isFar = useSessionState((state) => state.allClusters);
  if (clusters.length === 0) return null;
  return (
    <nav className={css.path} aria-label={t('canvas.clusters.path')}>
      <button
        type="button"
        className={css.step}
        aria-current={isFar ? 'location' : undefined}
        onClick={() => session.lookFromAfar()}
      >
        <Globe size={16} strokeWidth={1.75} aria-hidden />
        {t('canvas.clusters', { n: clusters.length - 1 })}
      </button>
      <ChevronRight size={14} strokeWidth={1.75} aria-hidden />
      <button
        type="button"
        className={css.step}
        aria-current={isFar ? undefined : 'location'}
        onClick={() => session.lookInto(cluster)}
      >
        {cluster}
      </button>
    </nav>
  );
}
