/** Long waits that are part of normal operation, which the diagnosis therefore does not report. */
import type { Pod } from '../../../kube/types/pod.ts';
import { containersOf } from '../../trace/pod-containers.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { objectName } from '../captions/caption-names.ts';
import type { StoryClusterState } from './cluster-state.ts';

interface ExpectedWait {
  readonly text: string;
  readonly params: Readonly<Record<string, string | number>>;
  /** The object itself, or one of its Pods. */
  readonly subject: string;
}

function waitOfPod(trace: TraceWindow, subject: string, us: number): ExpectedWait | undefined {
  const pod = trace.objectAt(subject, us)?.object as Pod | undefined;
  const node = pod?.spec.nodeName;
  if (pod === undefined || !node) return undefined;
  const params = { object: objectName(subject), node };
  if (trace.objectAt(`nodes/${node}`, us)?.object === undefined)
    return pod.status?.startTime === undefined ? undefined : { text: 'wait-orphan', params, subject };
  const seconds = pod.metadata.deletionGracePeriodSeconds ?? 0;
  const running = containersOf(pod).filter(({ status }) => status?.state?.running !== undefined);
  if (seconds > 0 && running.length > 0)
    return { text: 'wait-grace', params: { ...params, seconds }, subject };
  const container = running.find(({ role }) => role === 'init')?.spec.name;
  return container === undefined
    ? undefined
    : { text: 'wait-init', params: { ...params, container }, subject };
}

/** `key` is a Pod or a workload that a run waits for. */
export function expectedWaitOf(
  trace: TraceWindow,
  cluster: StoryClusterState,
  key: string,
  us: number,
): ExpectedWait | undefined {
  const pod = cluster.pod(key) ?? cluster.unfinishedOf(key);
  if (pod !== undefined) return waitOfPod(trace, pod.key, us);
  const isJobRunning = cluster.workload(key)?.job?.outcome === '' && cluster.crewOf(key).ready > 0;
  return isJobRunning ? { text: 'wait-job', params: { object: objectName(key) }, subject: key } : undefined;
}
