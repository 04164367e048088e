/** What is true of a node, and what the API says about it. */
import { endsOfFault } from '../../../protocol/fault.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { linkFaultWordOf } from '../components/link-fault.ts';
import { isKubeletUnreachable, machineFaultOn, partFaultOn } from '../components/part-fault.ts';
import { nodeView } from '../pods/pod-view.ts';
import type { Machine } from '../components/topology.ts';

export interface NodeState {
  /** As `kubectl get nodes` prints it. */
  readonly word: string;
  /** What is wrong with the machine or one of its programs. */
  readonly fault: string;
  /** The part that `fault` names, if it names one. */
  readonly faultyPart: string | undefined;
  readonly isOff: boolean;
  /** Its kubelet reports, so its Pods' statuses are current. */
  readonly isHeard: boolean;
  /** The API still says Ready, although the kubelet no longer reports. */
  readonly isStale: boolean;
  readonly isCordoned: boolean;
}

/** Links between nodes have no wire, so their faults are noted on both nodes. */
function networkFaultOf(t: Translate, trace: TraceWindow, us: number, node: string): string {
  const kernel = `kernel/${node}`;
  const found = trace.faultsAt(us).find(({ fault }) => {
    const ends = endsOfFault(fault);
    return ends?.a === kernel || ends?.b === kernel;
  });
  return found ? t('clusterScene.network', { fault: linkFaultWordOf(t, found.fault) }) : '';
}

function faultOf(
  t: Translate,
  trace: TraceWindow,
  us: number,
  { name, kubelet, runtime, proxy }: Machine,
): { readonly text: string; readonly part?: string } {
  for (const part of [kubelet, runtime, proxy]) {
    const fault = part === undefined ? null : partFaultOn(trace, us, part);
    if (fault === 'power-off') return { text: t('canvas.fault.power-off') };
    if (fault) {
      const params = { part: part?.split('/')[0] ?? '', word: t(`canvas.fault.${fault}`) };
      return { text: t('canvas.story.partFault', params), part };
    }
  }
  const fault = machineFaultOn(trace, us, name);
  return { text: fault ? t(`canvas.fault.${fault}`) : networkFaultOf(t, trace, us, name) };
}

export function nodeStateAt(t: Translate, trace: TraceWindow, us: number, machine: Machine): NodeState {
  const node = nodeView(trace.objectAt(`nodes/${machine.name}`, us)?.object);
  const isSilent = isKubeletUnreachable(trace, us, machine.kubelet);
  const fault = faultOf(t, trace, us, machine);
  return {
    word: node.word || t('clusterScene.notRegistered'),
    fault: fault.text || (isSilent ? t('clusterScene.unreachable') : ''),
    faultyPart: fault.part,
    isOff: partFaultOn(trace, us, machine.kubelet) === 'power-off',
    isHeard: node.heard && !isSilent,
    isStale: isSilent && node.status === 'ready',
    isCordoned: node.unschedulable,
  };
}
