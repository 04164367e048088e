import { containerStatusOf, isSidecar } from '../../kube/pods/pod-status.ts';
import type { Container, ContainerStatus, Pod } from '../../kube/types/pod.ts';

/** A container of a Pod: what is asked of it, and what its kubelet last said. */
export interface PodContainer {
  readonly role: 'init' | 'sidecar' | 'main' | 'ephemeral';
  readonly spec: Container;
  readonly status: ContainerStatus | undefined;
}

/** All containers of a stored Pod, in the order in which they are started; none of what is no Pod. */
export function containersOf(object: unknown): readonly PodContainer[] {
  const { spec, status } = (object ?? {}) as Partial<Pod>;
  const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  const of = (role: PodContainer['role'], own: Container): PodContainer => ({
    role,
    spec: own,
    status: statuses.find(({ name }) => name === own.name),
  });
  return [
    ...(spec?.initContainers ?? []).map((own) => of(isSidecar(own) ? 'sidecar' : 'init', own)),
    ...(spec?.containers ?? []).map((own) => of('main', own)),
  ];
}

/** The same, followed by the ephemeral containers, which have no bearing on the Pod's health. */
export function allContainersOf(object: unknown): readonly PodContainer[] {
  const pod = (object ?? {}) as Pod;
  const ephemeral = ((pod as Partial<Pod>).spec?.ephemeralContainers ?? []).map(
    (spec): PodContainer => ({ role: 'ephemeral', spec, status: containerStatusOf(pod, spec.name) }),
  );
  return [...containersOf(object), ...ephemeral];
}

/** Why a container waits; empty if it does not, or only for its first start. */
export function waitingReasonOf({ status }: PodContainer): string {
  const reason = status?.state?.waiting?.reason ?? '';
  return reason === 'ContainerCreating' || reason === 'PodInitializing' ? '' : reason;
}

/** Whether its last run has ended badly. Between two restarts a status mostly says so, and not that it waits. */
export const hasFailed = ({ status }: PodContainer): boolean =>
  (status?.state?.terminated?.exitCode ?? 0) !== 0;
