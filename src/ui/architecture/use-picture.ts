/** Reads the world at the playhead and turns it into a layout and a scene. */
import { useCallback, useEffect, useMemo } from 'react';
import type { ActiveFault } from '../../protocol/fault.ts';
import { balancerAddressAt } from '../scene/cluster/model/cloud-balancer.ts';
import {
  useFaults,
  useObjects,
  useSession,
  useSessionState,
  useThrottledAtPlayhead,
} from '../session/hooks.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { useSubjects } from '../widgets/subjects/use-subjects.ts';
import type { Card, PictureSize } from './layout/geometry.ts';
import { type Layout, layOut } from './layout/layout.ts';
import { type Inventory, inventoryOf } from './model/inventory.ts';
import type { Link } from './model/links.ts';
import { MessageLog } from './model/message-log.ts';
import { observedLinksReader } from './model/observed-links.ts';
import { type Scene, sceneOf, wiresOf } from './scene.ts';
import { addedAt, revealedAt } from './tour.ts';

function faultTarget({ fault }: ActiveFault): readonly string[] {
  if ('machine' in fault) return [`nodes/${fault.machine}`];
  return 'part' in fault ? [fault.part] : [];
}

function usePinned(): readonly string[] {
  const subjects = useSubjects();
  const faults = useFaults();
  return useMemo(
    () => [...subjects.flatMap((subject) => subject.split('~')), ...faults.flatMap(faultTarget)],
    [subjects, faults],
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
  const nodes = useObjects('nodes/');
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
    () => inventoryOf({ roster, pods, nodes, leaders, otherClusters, hasCloudBalancer, pinned }),
    [roster, pods, nodes, leaders, otherClusters, hasCloudBalancer, pinned],
  );
}

function useObservedLinks(log: MessageLog, { index }: Layout): readonly Link[] {
  const linksAt = useMemo(() => observedLinksReader(log, index), [log, index]);
  return useThrottledAtPlayhead(useCallback((_: TraceWindow, us: number) => linksAt(us), [linksAt]));
}

export interface Picture {
  readonly layout: Layout;
  readonly scene: Scene;
  readonly log: MessageLog;
}

export function usePicture({ width, height, fontSize }: PictureSize, tour: number | null): Picture {
  const session = useSession();
  const cluster = useSessionState((state) => state.cluster);
  const layer = useSessionState((state) => state.layer);
  const subjects = useSubjects();
  const pinned = usePinned();
  const inventory = useInventory(pinned);
  const layout = useMemo(
    () => layOut(inventory, { width, height, fontSize }, pinned),
    [inventory, width, height, fontSize, pinned],
  );
  const log = useMemo(
    () => new MessageLog(session.trace, session.clusters.trace, cluster),
    [session, cluster],
  );
  const observed = useObservedLinks(log, layout);
  const wires = useMemo(() => wiresOf(layout, observed, subjects), [layout, observed, subjects]);
  const isInLesson = useSessionState((state) => state.lesson !== null);
  const scene = useMemo(() => {
    const revealed = tour === null ? null : revealedAt(tour);
    // A lesson shows the outline of a federation only where that is its topic.
    const hidesAbsent = isInLesson && layer !== 'federation';
    const isShown = ({ kind, isAbsent }: Card) => revealed?.has(kind) ?? !(hidesAbsent && isAbsent);
    return sceneOf(layout, wires, { layer, subjects, isShown, added: addedAt(tour) });
  }, [layout, wires, layer, subjects, tour, isInLesson]);
  return { layout, scene, log };
}
