import { Suspense, useRef } from 'react';
import { useMediaQuery } from '../../ui/kit/use-media-query.ts';
import { useText } from '../../ui/kit/i18n.ts';
import { ClusterPicture } from '../../ui/scene/cluster-picture.tsx';
import { decisionPodOf } from '../../ui/session/canvas.ts';
import { useSessionState, useTimeAttribute } from '../../ui/session/hooks.ts';
import { DecisionView } from '../decision-view.tsx';
import { ErrorBoundary } from '../error-boundary.tsx';
import { PictureWithEvidence } from '../evidence-panel.tsx';
import { RestoreCover } from '../restore-cover.tsx';
import css from './embed.module.css';

const ROOM_FOR_EVIDENCE = '(min-width: 900px) and (min-height: 480px)';

/** The cluster, or what a lesson shows from inside. */
export function EmbedMap() {
  const t = useText();
  const inside = useSessionState(decisionPodOf);
  const hasRoom = useMediaQuery(ROOM_FOR_EVIDENCE);
  const box = useRef<HTMLElement>(null);
  useTimeAttribute(box);
  return (
    <PictureWithEvidence hasRoom={hasRoom}>
      <main ref={box} id="map" className={css.map} aria-label={t('shell.map')} tabIndex={-1}>
        <RestoreCover isSmall />
        <ErrorBoundary resetKey={inside ?? 'map'}>
          <Suspense fallback={null}>
            {inside !== null ? <DecisionView pod={inside} /> : <ClusterPicture isFixed />}
          </Suspense>
        </ErrorBoundary>
      </main>
    </PictureWithEvidence>
  );
}
