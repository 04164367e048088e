import { ZoomIn } from 'lucide-react';
import { type ReactNode, useMemo } from 'react';
import { useText } from '../../../kit/i18n.ts';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import { ClusterCard } from './cluster-card.tsx';
import { ClusterBreadcrumb } from './cluster-breadcrumb.tsx';
import css from './federation.module.css';
import { KarmadaFrame } from './karmada-frame.tsx';
import { Lane } from './lane.tsx';
import '../texts.ts';

/** All clusters from afar: the control plane above them, what goes from it to each, and each with its nodes and Pods, in one grid from top to bottom. */
export function FederationMap() {
  const t = useText();
  const session = useSession();
  const names = useSessionState((state) => state.clusters);
  const isStory = useSessionState((state) => state.depth === 1);
  const [above = '', ...members] = names;
  const world = useMemo(() => (names.length > 0 ? session.clusters.world : null), [names, session]);
  if (world === null) return null;
  return (
    <div className={css.room}>
      <div className={css.map} data-story={isStory} role="group" aria-label={t('canvas.clusters.label')}>
        <div className={css.top}>
          <ClusterBreadcrumb />
          <span className={css.hint}>
            <ZoomIn size={14} strokeWidth={1.75} aria-hidden />
            {t('canvas.clusters.into')}
            <kbd>Enter</kbd>
          </span>
        </div>
        <KarmadaFrame name={above} members={members} world={world} />
        <div className={css.columns}>
          {members.map((name) => (
            <Lane key={name} cluster={name} above={above} world={world} />
          ))}
        </div>
        <div className={`${css.columns} ${css.clusters}`}>
          {members.map((name) => (
            <ClusterCard key={name} name={name} world={world} />
          ))}
        </div>
      </div>
    </div>
  );
}

/** One cluster as it is drawn where it is alone, and the way back to all. */
export function SingleClusterMap({ children }: { readonly children: ReactNode }) {
  return (
    <div className={css.within}>
      <div className={css.bar}>
        <ClusterBreadcrumb />
      </div>
      <div>{children}</div>
    </div>
  );
}
