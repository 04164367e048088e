/** Detects a node that is unreachable while its stored status is still Ready. */
import type { PartId } from '../../../protocol/ids.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { isKubeletUnreachable } from './part-fault.ts';
import { nodeView } from './pod-view.ts';

/** True for a node whose kubelet cannot be heard while the stored Node still says Ready: the truth is older than it looks. */
export const isStaleReady = (trace: TraceWindow, us: number, node: string, kubelet: PartId): boolean =>
  isKubeletUnreachable(trace, us, kubelet) &&
  nodeView(trace.objectAt(`nodes/${node}`, us)?.object).status === 'ready';
