/** The cluster at the playhead: the scene in the Playground and in Labs, and the map in Learn. */
import { lazy } from 'react';
import { useSessionState } from '../session/hooks.ts';
import { showsScene } from '../session/permissions.ts';
import { fromAddons } from '../widgets/addon-registry.ts';

const ClusterScene = lazy(async () => ({
  default: (await import('../scene/cluster/cluster-scene.tsx')).ClusterScene,
}));
const ClusterCanvas = lazy(async () => ({ default: (await import('./cluster-canvas.tsx')).ClusterCanvas }));

interface ClusterPictureProps {
  /** For an export: the resolution of the map's messages, in pixels per pixel of the page. */
  readonly still?: number;
  /** Cards cannot be moved. */
  readonly fixed?: boolean;
  /** Overrides the mode's choice between the scene and the map. */
  readonly isScene?: boolean;
}

/** One half of a comparison. Its session is a read-only view, which does not know the page's mode. */
export function ComparedCluster({ isScene }: { readonly isScene: boolean }) {
  return isScene ? <ClusterScene isStill={false} isFixed isCompared /> : <ClusterCanvas beside />;
}

export function ClusterPicture({ still = 0, fixed = false, isScene }: ClusterPictureProps) {
  const isSceneMode = useSessionState(showsScene);
  const isAmongOthers = useSessionState((state) => state.clusters.length > 0);
  const showsAll = useSessionState((state) => state.allClusters);
  const picture =
    (isScene ?? isSceneMode) ? (
      <ClusterScene isStill={still > 0} isFixed={fixed} />
    ) : (
      <ClusterCanvas still={still} fixed={fixed} />
    );
  const [views] = fromAddons(({ multiClusterMap }) => multiClusterMap);
  if (!isAmongOthers || views === undefined) return picture;
  return showsAll ? <views.Overview /> : <views.Frame>{picture}</views.Frame>;
}
