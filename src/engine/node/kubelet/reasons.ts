/** The Reasons that a kubelet records. */
import type { ContainerStatus, PodStatus, Probe } from '../../../kube/types/pod.ts';
import type { Entry, Reason } from '../../../protocol/reason.ts';
import { amountReason, entriesOf, listReason } from '../../client-go/reasons.ts';
import { statusCodeOf } from '../../os/net/prober.ts';
import type { PodWorker, ProbeState } from './types.ts';

const isStarting = (reason = ''): boolean => /^(?:ContainerCreating|PodInitializing)$/.test(reason);

const hasRun = ({ state, lastState }: ContainerStatus): boolean =>
  state?.terminated !== undefined || lastState?.terminated !== undefined;

function stateEntry({ name: container, state: { waiting, terminated } = {} }: ContainerStatus): Entry {
  if (terminated) {
    const { exitCode, reason = '' } = terminated;
    return { name: reason, value: `exit ${exitCode}`, mark: exitCode === 0 ? 'match' : 'miss' };
  }
  const mark = waiting ? (isStarting(waiting.reason) ? 'waiting' : 'miss') : 'match';
  return { name: waiting?.reason ?? 'Running', value: mark === 'miss' ? undefined : container, mark };
}

/** A Pod's containers and their states. A failing one is the only one. */
export function containersReason({ key }: PodWorker, status: PodStatus): Reason {
  const all = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  const failing = all.find((one) => stateEntry(one).mark === 'miss');
  const shown = failing ? [failing] : all;
  const { waiting, terminated = waiting } = failing?.state ?? {};
  return listReason(
    'containers',
    `pods/${key}`,
    entriesOf(shown, ({ image = '' }) => ({ name: image })),
    entriesOf(shown, stateEntry),
    failing && {
      params: {
        container: failing.name,
        message: terminated?.message ?? '',
        stage: hasRun(failing) ? 'run' : 'create',
      },
    },
  );
}

export function probeReason(
  { key }: PodWorker,
  container: string,
  spec: Probe,
  { kind, run }: ProbeState,
  message: string,
): Reason {
  const { httpGet, tcpSocket, exec, failureThreshold = 3 } = spec;
  const request = httpGet
    ? `GET ${httpGet.path ?? '/'}`
    : tcpSocket
      ? `TCP :${tcpSocket.port}`
      : exec
        ? 'exec'
        : 'gRPC';
  return amountReason('probe', `pods/${key}`, failureThreshold, run, {
    params: { probe: kind, container, request, message, statusCode: statusCodeOf(message) },
  });
}
