interface OfMode {
  readonly iptables: number;
  readonly ipvs: number;
  readonly nftables: number;
}

/** Measured on the model, as `list-cost.test.ts` does it: Services with three endpoints each. */
export const LIST_COSTS: readonly {
  readonly services: number;
  /** How many rules the first packet of a connection meets on average before it has a Pod's address. */
  readonly read: OfMode;
  /** How long kube-proxy writes when one Pod has gone. */
  readonly writingInUs: OfMode;
  /** All rules that iptables mode writes for them. */
  readonly rules: number;
}[] = [
  {
    services: 10,
    read: { iptables: 11, ipvs: 12, nftables: 6 },
    writingInUs: { iptables: 3_576, ipvs: 3_408, nftables: 1_712 },
    rules: 133,
  },
  {
    services: 1_000,
    read: { iptables: 508, ipvs: 12, nftables: 6 },
    writingInUs: { iptables: 7_536, ipvs: 3_408, nftables: 1_712 },
    rules: 11_023,
  },
  {
    services: 10_000,
    read: { iptables: 5_004, ipvs: 12, nftables: 6 },
    writingInUs: { iptables: 43_536, ipvs: 3_408, nftables: 1_712 },
    rules: 110_023,
  },
];
