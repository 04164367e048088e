/** Reads the world at the playhead and turns it into a layout and a focus. */
import { useCallback, useEffect, useMemo } from 'react';
import type { ActiveFault } from '../../protocol/fault.ts';
import { balancerAddressAt } from '../scene/cluster/model/cloud-balancer.ts';
import { topologyOf } from '../scene/cluster/model/topology.ts';
import {
  useFaults,
  useObjects,
  useSession,
  useSessionState,
  useThrottledAtPlayhead,
} from '../session/hooks.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { useSubjects } from '../widgets/subjects/use-subjects.ts';
import { type Focus, focusOf } from './focus.ts';
import { type Layout, layOut } from './layout.ts';
import { type Inventory, inventoryOf } from './model/inventory.ts';
import { seenPairsAt } from './model/links.ts';
import type { Step } from './storylines/step.ts';
import { useFaultStep } from './use-architecture-caption.ts';

function faultTarget({ fault }: ActiveFault): readonly string[] {
  if ('machine' in fault) return [`nodes/${fault.machine}`];
  return 'part' in fault ? [fault.part] : [];
}

function usePinned(steps: readonly Step[]): readonly string[] {
  const subjects = useSubjects();
  const faults = useFaults();
  return useMemo(
    () => [
      ...subjects.flatMap((subject) => subject.split('~')),
      ...faults.flatMap(faultTarget),
      ...steps.flatMap(({ stops, about = [] }) => [...stops, ...about]),
    ],
    [subjects, faults, steps],
  );
}

/** Karmada's own cluster has no nodes, so the picture shows its first member instead. */
function useOtherClusters(): readonly string[] | null {
  const session = useSession();
  const clusters = useSessionState((state) => state.clusters);
  const cluster = useSessionState((state) => state.cluster);
  const isReady = useSessionState((state) => state.engine === 'ready');
  useEffect(() => {
    const [karmada, first] = clusters;
    if (isReady && cluster === karmada && first !== undefined)
      session.lookInto(first, { fromAfar: session.state.allClusters });
  }, [session, clusters, cluster, isReady]);
  return useMemo(
    () => (clusters.length === 0 ? null : clusters.slice(1).filter((name) => name !== cluster)),
    [clusters, cluster],
  );
}

function useInventory(pinned: readonly string[]): Inventory {
  const roster = useSessionState((state) => state.roster);
  const pods = useObjects('pods/');
  const otherClusters = useOtherClusters();
  const hasCloudBalancer = useThrottledAtPlayhead(balancerAddressAt) !== '';
  const leaders = useThrottledAtPlayhead(
    useCallback(
      (trace: TraceWindow, us: number) =>
        roster
          .filter(({ kind }) => kind === 'kube-scheduler' || kind === 'kube-controller-manager')
          .map(({ id }) => id)
          .filter((id) => {
            const state = trace.viewStateAt(id, us);
            return state?.status !== 'stopped' && state && 'leader' in state.detail && state.detail.leader;
          }),
      [roster],
    ),
  );
  return useMemo(
    () => inventoryOf({ roster, pods, leaders, otherClusters, hasCloudBalancer, pinned }),
    [roster, pods, leaders, otherClusters, hasCloudBalancer, pinned],
  );
}

const NONE: readonly string[] = [];

export function usePicture(steps: readonly Step[], tour: number | null): { layout: Layout; focus: Focus } {
  const roster = useSessionState((state) => state.roster);
  const links = useSessionState((state) => state.links);
  const layer = useSessionState((state) => state.layer);
  const subjects = useSubjects();
  const pinned = usePinned(steps);
  const inventory = useInventory(pinned);
  const layout = useMemo(
    () => layOut(inventory, topologyOf(roster, links), pinned),
    [inventory, roster, links, pinned],
  );
  const hasSteps = steps.length > 0;
  const seen = useThrottledAtPlayhead(
    useCallback((trace: TraceWindow, us: number) => (hasSteps ? NONE : seenPairsAt(trace, us)), [hasSteps]),
  );
  const faults = useFaults();
  const lights = useFaultStep()?.lights;
  const affected = useMemo(
    () => (lights === undefined ? null : [...lights, ...faults.flatMap(faultTarget)]),
    [lights, faults],
  );
  const focus = useMemo(
    () => focusOf(layout, { layer, tour, subjects, steps, seen, affected }),
    [layout, layer, tour, subjects, steps, seen, affected],
  );
  return { layout, focus };
}
