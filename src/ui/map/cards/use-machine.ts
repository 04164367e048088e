import { useMemo } from 'react';
import type { KubeletDetail } from '../../../protocol/view-state.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { isHighlighted } from '../../session/highlight.ts';
import { clientsAt } from '../../trace/traffic/responses.ts';
import { useAtPlayhead, useViewState, useObject, useSessionState } from '../../session/hooks.ts';
import type { ObjectNow } from '../../trace/trace-window.ts';
import { useIsFoldingSystem, usePodFilter, useUnfoldedPods } from '../../scene/cluster/input/use-pods.ts';
import type { GraphNode } from '../graph/graph-node.ts';
import { isProxyPod } from '../../scene/cluster/model/ingress-backends.ts';
import { mapElementOf } from '../../scene/cluster/model/map-element.ts';
import type { PodEmphasis } from '../view/pod-slots.ts';
import {
  isFoldable,
  nodeOf,
  type NodeView,
  nodeView,
  type PodView,
  podView,
} from '../../scene/cluster/model/pod-view.ts';
import { podsByNode } from '../../scene/cluster/model/pods-by-node.ts';
import { viewStateDetailOf } from '../../scene/cluster/model/view-state-detail.ts';
import {
  isKubeletUnreachable,
  type MachineFault,
  machineFaultOn,
  type PartFault,
} from '../../scene/cluster/model/part-fault.ts';
import { useCaptionFocus, usePartFault } from '../../scene/cluster/input/use-part.ts';
import { useLinkWires, useSubjectEnds } from './use-subject.ts';
import { drawnKeyOf } from '../view/subjects.ts';
import { subjectEnds } from '../../widgets/subjects/subject-keys.ts';

/** Everything that a machine's card shows, at the playhead. */
export interface MachineView {
  readonly kubelet: PartId;
  readonly runtime: PartId;
  /** Empty where no network is modelled. */
  readonly proxy: PartId;
  readonly kubeletDetail: KubeletDetail | undefined;
  readonly kubeletFault: PartFault | null;
  readonly runtimeFault: PartFault | null;
  readonly proxyFault: PartFault | null;
  readonly machineFault: MachineFault | null;
  readonly runtimeName: string;
  readonly node: NodeView;
  /** True while the cluster cannot hear its kubelet. */
  readonly silent: boolean;
  /** The Pods that are neither filtered out nor folded away. */
  readonly pods: readonly PodView[];
  /** Before the filter, without the folded ones. */
  readonly podsInAll: number;
  readonly storedPodCount: number;
  readonly systemPodCount: number;
  readonly emphasis: PodEmphasis;
}

export function useMachine(graphNode: GraphNode): MachineView {
  const kubelet = graphNode.parts.find((part) => part.startsWith('kubelet')) ?? graphNode.parts[0] ?? '';
  const proxy = graphNode.parts.find((part) => part.startsWith('kube-proxy')) ?? '';
  const runtime =
    graphNode.parts.find((part) => part !== kubelet && part !== proxy && !part.startsWith('kernel/')) ?? '';
  const kubeletDetail = viewStateDetailOf(useViewState(kubelet), 'kubelet');
  const runtimeDetail = viewStateDetailOf(useViewState(runtime), 'runtime');
  const kubeletFault = usePartFault(kubelet);
  const runtimeFault = usePartFault(runtime);
  const proxyFault = usePartFault(proxy);
  const machineFault = useAtPlayhead((trace, us) => machineFaultOn(trace, us, graphNode.machines[0] ?? ''));
  const stored = useObject(`nodes/${graphNode.machines[0] ?? ''}`);
  const node = nodeView(stored?.object);
  const pods = useStoredOn(graphNode.machines);
  const silent = useAtPlayhead((trace, us) => isKubeletUnreachable(trace, us, kubelet));
  const rows = new Map(kubeletDetail?.pods.map((row) => [row.key, row] as const) ?? []);
  const views = pods.map((pod) =>
    podView(pod.key, pod.object, rows.get(pod.key.replace('pods/', '')), node.heard && !silent),
  );
  const shown = usePodFilter();
  const emphasis = useEmphasis(pods.map(({ key }) => key));
  const proxies = useAtPlayhead((trace, us) =>
    clientsAt(trace, us)?.url
      ? views.flatMap(({ key, isSystem }) => (isSystem && isProxyPod(trace, us, key) ? [key] : [])).join(' ')
      : '',
  );
  const revealed = [
    ...emphasis.pinned,
    ...emphasis.highlighted,
    ...(emphasis.subjects ?? []),
    ...proxies.split(' '),
  ];
  const isFolding = useIsFoldingSystem();
  const isUnfolded = (view: PodView) => !isFolding || !isFoldable(view) || revealed.includes(view.key);
  return {
    kubelet,
    runtime,
    proxy,
    kubeletDetail,
    kubeletFault,
    runtimeFault,
    proxyFault,
    machineFault,
    runtimeName: runtimeDetail?.name ?? 'containerd',
    node,
    silent,
    pods: views.filter((view, index) => isUnfolded(view) && shown(view, pods[index]?.object)),
    podsInAll: views.filter(isUnfolded).length,
    storedPodCount: pods.length,
    systemPodCount: views.filter((view) => isFoldable(view) && !revealed.includes(view.key)).length,
    emphasis,
  };
}

function useEmphasis(keys: readonly string[]): PodEmphasis {
  const selected = useSessionState((state) => {
    const key = mapElementOf(state.selection?.id ?? '');
    return keys.includes(key) ? key : '';
  });
  // One string, so that the card renders only when the set changes.
  const highlighted = useSessionState((state) => keys.filter((key) => isHighlighted(state, key)).join(' '));
  const linked = subjectEnds(useLinkWires()).map(drawnKeyOf);
  // The Pods at the ends of the selected Pod's wires need a slot as much as a lesson's subjects.
  const subjects = [...useSubjectEnds(), ...linked];
  return { pinned: [selected, useCaptionFocus(keys)], highlighted: highlighted.split(' '), subjects, linked };
}

/** Pods bound to these machines, as the store has them: what their kubelets say is left out. */
export function usePodsOn(machines: readonly string[]): readonly PodView[] {
  const all = useUnfoldedPods();
  const shown = usePodFilter();
  return useMemo(() => {
    const wanted = new Set(machines);
    return all.flatMap((pod) => {
      const view = podView(pod.key, pod.object, undefined, true);
      return wanted.has(nodeOf(pod.object)) && shown(view, pod.object) ? [view] : [];
    });
  }, [all, machines, shown]);
}

/** Pods of one machine at an instant: all cards of a picture share one sorting of them. */
function useStoredOn(machines: readonly string[]): readonly ObjectNow[] {
  const only = machines[0] ?? '';
  return useAtPlayhead((trace, us) => podsByNode(trace, us).get(only) ?? NO_PODS);
}

const NO_PODS: readonly ObjectNow[] = [];
