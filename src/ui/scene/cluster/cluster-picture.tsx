/** The cluster at the playhead, or the overview of several clusters. The scene loads on demand. */
import { lazy } from 'react';
import { storyStepAt } from '../../narration/story-step.ts';
import { useSession, useAtPlayhead, useSessionState } from '../../session/hooks.ts';
import { fromAddons } from '../../widgets/addon-registry.ts';
import { isStageStep } from '../stage/story/stage-step.ts';

const ClusterScene = lazy(async () => ({ default: (await import('./cluster-scene.tsx')).ClusterScene }));
const Stage = lazy(async () => ({ default: (await import('../stage/stage.tsx')).Stage }));

interface ClusterPictureProps {
  /** For an export. */
  readonly isStill?: boolean;
  /** Cards cannot be moved. */
  readonly isFixed?: boolean;
}

/** One half of a comparison. */
export function ComparedCluster() {
  return <ClusterScene isStill={false} isFixed isCompared />;
}

export function ClusterPicture({ isStill = false, isFixed = false }: ClusterPictureProps) {
  const isAmongOthers = useSessionState((state) => state.clusters.length > 0);
  const showsAll = useSessionState((state) => state.allClusters);
  const session = useSession();
  // Beside an inside view, the cluster scene points at the open component.
  const canBeStaged = useSessionState(({ replay, xray }) => (replay !== null || isStill) && xray === null);
  const step = useAtPlayhead((_, us) => (canBeStaged ? storyStepAt(session.storySteps, us) : undefined));
  if (isStageStep(step)) return <Stage step={step} isStill={isStill} />;
  const picture = <ClusterScene isStill={isStill} isFixed={isFixed} />;
  const [views] = fromAddons(({ multiClusterMap }) => multiClusterMap);
  if (!isAmongOthers || views === undefined) return picture;
  return showsAll ? <views.Overview /> : <views.Frame>{picture}</views.Frame>;
}
