/** The modes that a kube-proxy can be configured to. */
import type { ProxyMode } from './configuration.ts';
import { iptablesProxier } from './iptables/proxier.ts';
import { ipvsProxier } from './ipvs/proxier.ts';
import { nftablesProxier } from './nftables/proxier.ts';
import type { Proxier } from './proxier.ts';

/** A message for the kernel; what is in it is the business of mode and kernel. */
export interface KernelRequest {
  readonly kind: string;
}

/** A mode to whoever runs it: its state and its messages are nobody else's. */
export type Mode = Proxier<unknown, KernelRequest>;

export const MODES: Readonly<Record<ProxyMode, Mode>> = {
  iptables: iptablesProxier,
  ipvs: ipvsProxier,
  nftables: nftablesProxier,
};
