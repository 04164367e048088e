import type { Pod } from '../types/pod.ts';
import { isSidecar } from './pod-status.ts';

const ANY_ADDRESS = '0.0.0.0';

/** `protocol/address/port` of each host port that the Pod takes. */
export function hostPortsOf({ spec }: Pod): readonly string[] {
  const ports: string[] = [];
  for (const container of [...(spec.initContainers ?? []).filter(isSidecar), ...spec.containers])
    for (const { hostPort, hostIP, protocol } of container.ports ?? [])
      if (hostPort) ports.push(`${protocol || 'TCP'}/${hostIP || ANY_ADDRESS}/${hostPort}`);
  return ports;
}

/** Whether two results of `hostPortsOf` cannot be used on the same node. */
export function hostPortsConflict(a: string, b: string): boolean {
  const [protocolA, addressA, portA] = a.split('/');
  const [protocolB, addressB, portB] = b.split('/');
  if (protocolA !== protocolB || portA !== portB) return false;
  return addressA === addressB || addressA === ANY_ADDRESS || addressB === ANY_ADDRESS;
}

/** The field in which a manifest chooses a host port. With `hostNetwork`, `hostPort` is only a copy. */
export const hostPortFieldOf = ({ hostNetwork }: Pod['spec']): string =>
  hostNetwork ? 'containerPort' : 'hostPort';
