/** The cluster at the playhead, or the overview of several clusters. The scene loads on demand. */
import { lazyView, preloadView } from '../kit/lazy-view.ts';
import { useSessionState } from '../session/hooks.ts';
import { fromAddons } from '../widgets/addon-registry.ts';

const Stage = lazyView(async () => ({ default: (await import('./stage.tsx')).Stage }));

export const preloadClusterPicture = (): Promise<unknown> => preloadView(Stage);

interface ClusterPictureProps {
  /** For an export. */
  readonly isStill?: boolean;
  /** Cards cannot be moved. */
  readonly isFixed?: boolean;
}

/** One half of a comparison. */
export function ComparedCluster() {
  return <Stage isStill={false} isFixed isCompared />;
}

export function ClusterPicture({ isStill = false, isFixed = false }: ClusterPictureProps) {
  const isAmongOthers = useSessionState((state) => state.clusters.length > 0);
  const showsAll = useSessionState((state) => state.allClusters);
  const picture = <Stage isStill={isStill} isFixed={isFixed} />;
  const [views] = fromAddons(({ multiClusterMap }) => multiClusterMap);
  if (!isAmongOthers || views === undefined) return picture;
  return showsAll ? <views.Overview /> : <views.Frame>{picture}</views.Frame>;
}
