import { type CSSProperties, Fragment, type ReactNode } from 'react';
import type { Frame } from '../../../diagram/frame.ts';
import { bottomOf, centreOf, inflate, type Rect, rect } from '../../../diagram/geometry.ts';
import { useText } from '../../../kit/i18n.ts';
import { clusterId } from '../../../pictures/federation/shapes.ts';
import { useFederationClip } from '../../../scene/use-federation-clip.ts';
import { Stage } from '../../../scene/stage.tsx';
import { useSessionState } from '../../../session/hooks.ts';
import { ClusterBreadcrumb } from './cluster-breadcrumb.tsx';
import { ClusterName, MemberButtons } from './cluster-controls.tsx';
import css from './federation.module.css';
import { MessagePills } from './message-pills.tsx';
import '../texts.ts';

const styleOf = ({ x, y, width, height }: Rect): CSSProperties => ({ left: x, top: y, width, height });

function Controls({ frame: { items } }: { readonly frame: Frame }) {
  const names = useSessionState((state) => state.clusters);
  const [karmada = ''] = names;
  const find = (name: string, part?: string) => items.find(({ id }) => id === clusterId(name, part))?.rect;
  const top = bottomOf(find(karmada) ?? rect(0, 0, 0, 0));
  return names.map((name) => {
    const [card, title, buttons] = [find(name), find(name, 'name'), find(name, 'buttons')];
    return (
      <Fragment key={name}>
        {title && (
          <div className={`${css.control} nopan`} style={styleOf(inflate(title, 3))}>
            <ClusterName cluster={name} title={name === karmada ? 'Karmada' : name} />
          </div>
        )}
        {card && buttons && (
          <>
            <div className={`${css.control} nopan`} style={styleOf(buttons)}>
              <MemberButtons name={name} />
            </div>
            <div
              className={`${css.control} nopan`}
              style={styleOf(rect(centreOf(card).x, top, 0, card.y - top))}
            >
              <MessagePills karmada={karmada} member={name} />
            </div>
          </>
        )}
      </Fragment>
    );
  });
}

const controlsOn = (frame: Frame): ReactNode => <Controls frame={frame} />;

/** All clusters at once: Karmada at the top, and each member below its share of the replicas. */
export function FederationMap() {
  const t = useText();
  const isLesson = useSessionState((state) => state.place.kind === 'lesson');
  const clip = {
    ...useFederationClip(true),
    controlsOn,
    label: t('canvas.clusters.label'),
    form: 'scene-federation',
  };
  return (
    <div className={`${css.within} ${css.overview}`}>
      {!isLesson && <ClusterBreadcrumb />}
      <div>
        <Stage isStill={false} isFixed clip={clip} />
      </div>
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
