import { type CSSProperties, type ReactNode, useMemo } from 'react';
import { bottomOf, type Rect, rect, type Size } from '../../../diagram/geometry.ts';
import { useText } from '../../../kit/i18n.ts';
import { useSize } from '../../../kit/resize.ts';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import { ClusterBreadcrumb } from './cluster-breadcrumb.tsx';
import { ClusterCard } from './cluster-card.tsx';
import { KarmadaHeader, MemberHeader } from './cluster-header.tsx';
import css from './federation.module.css';
import { KarmadaFrame } from './karmada-frame.tsx';
import { Lane, Messages } from './lane.tsx';
import { type Column, TEXT_SIZE } from './layout.ts';
import type { Federation } from './overview.ts';
import { useFrame } from './use-frame.ts';
import '../texts.ts';

const sizeOf = ({ width, height }: Size): Size => ({ width, height });

/** All clusters at once: Karmada at the top, and each member below its share of the replicas. */
export function FederationMap() {
  const t = useText();
  const session = useSession();
  const names = useSessionState((state) => state.clusters);
  const isLesson = useSessionState((state) => state.lesson !== null);
  const federation = useMemo(() => ({ names, world: session.clusters.world }), [names, session]);
  const { ref, size } = useSize<HTMLDivElement, Size>({ width: 0, height: 0 }, sizeOf, true);
  return (
    <div className={`${css.within} ${css.overview}`} role="group" aria-label={t('canvas.clusters.label')}>
      {!isLesson && <ClusterBreadcrumb />}
      <div ref={ref} className={css.canvas} data-form="scene-federation">
        {size.width > 0 && <Picture federation={federation} canvas={size} />}
      </div>
    </div>
  );
}

function Picture({ federation, canvas }: { readonly federation: Federation; readonly canvas: Size }) {
  const frame = useFrame(federation, canvas);
  const { now, layout } = frame;
  const { scale, width, height } = layout;
  const members = now.members.map((member, i) => ({ frame, member, column: layout.columns[i] as Column }));
  const styleOf = (box: Rect, opacity = 1): CSSProperties => ({
    left: box.x * scale,
    top: box.y * scale,
    width: box.width * scale,
    height: box.height * scale,
    opacity,
  });
  const laneY = bottomOf(layout.karmada) + 18;
  return (
    <div
      className={css.picture}
      style={{ width: width * scale, height: Math.floor(height * scale), fontSize: TEXT_SIZE * scale }}
      data-narrow={layout.isNarrow}
    >
      <svg viewBox={`0 0 ${width} ${height}`} fill="none" strokeLinecap="round" strokeLinejoin="round">
        <KarmadaFrame frame={frame} />
        {members.map((props) => (
          <g key={props.member.name}>
            <ClusterCard {...props} />
            <Lane {...props} />
          </g>
        ))}
      </svg>
      <div className={css.header} style={styleOf(layout.header, frame.frameOpacity(now.karmada.name))}>
        <KarmadaHeader view={now.karmada} />
      </div>
      {members.map(({ member, column: { header, wireX, box } }) => (
        <div key={member.name}>
          <div className={css.lane} style={styleOf(rect(wireX, laneY, 0, box.y - laneY))}>
            <Messages frame={frame} member={member} />
          </div>
          <div className={css.header} style={styleOf(header, frame.frameOpacity(member.name))}>
            <MemberHeader view={member} />
          </div>
        </div>
      ))}
    </div>
  );
}

/** One cluster's own scene, below the way back to all clusters. */
export function SingleClusterMap({ children }: { readonly children: ReactNode }) {
  return (
    <div className={css.within}>
      <ClusterBreadcrumb />
      <div>{children}</div>
    </div>
  );
}
