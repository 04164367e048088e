import { Suspense, useRef } from 'react';
import { useText } from '../../ui/kit/i18n.ts';
import { ClusterPicture } from '../../ui/scene/cluster-picture.tsx';
import { decisionPodOf } from '../../ui/session/canvas.ts';
import { useSessionState, useTimeAttribute } from '../../ui/session/hooks.ts';
import { DecisionView } from '../decision-view.tsx';
import { ErrorBoundary } from '../error-boundary.tsx';
import { RestoreCover } from '../restore-cover.tsx';
import css from './embed.module.css';

/** The cluster, or what a lesson shows from inside. */
export function EmbedMap() {
  const t = useText();
  const inside = useSessionState(decisionPodOf);
  const box = useRef<HTMLElement>(null);
  useTimeAttribute(box);
  return (
    <main ref={box} id="map" className={css.map} aria-label={t('shell.map')} tabIndex={-1}>
      <RestoreCover isSmall />
      <ErrorBoundary resetKey={inside ?? 'map'}>
        <Suspense fallback={null}>
          {inside !== null ? <DecisionView pod={inside} /> : <ClusterPicture isFixed />}
        </Suspense>
      </ErrorBoundary>
    </main>
  );
}
