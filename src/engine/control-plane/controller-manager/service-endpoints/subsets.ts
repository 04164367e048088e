/** Addresses packed into subsets: ports that the same addresses offer stand together. Models RepackSubsets of pkg/api/v1/endpoints/util.go. */
import type { EndpointAddress, EndpointSubset } from '../../../../kube/types/service.ts';
import { type EndpointPort, inHashOrder, subsetPortText } from './port-order.ts';

interface Offer {
  readonly address: EndpointAddress;
  readonly ready: boolean;
}

/** Who offers a port, by `IP UID`. */
export interface PortAddresses {
  readonly port: EndpointPort | undefined;
  readonly offers: Map<string, Offer>;
}

function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

function listed(offers: readonly Offer[], ready: boolean): readonly EndpointAddress[] | undefined {
  const addresses = offers.filter((offer) => offer.ready === ready).map(({ address }) => address);
  return addresses.length > 0 ? addresses : undefined;
}

/** `IP UID`: two addresses that are the same may be those of two Pods. */
export function identityOf({ ip, targetRef }: EndpointAddress): string {
  return `${ip} ${targetRef?.uid ?? ''}`;
}

/** Collects who offers what, and packs it. */
export class SubsetPacker {
  private readonly byPort = new Map<string, PortAddresses>();

  /** Where to add who offers a port; without a port, the addresses stand for themselves. */
  offersOf(port: EndpointPort | undefined): PortAddresses {
    const text = port === undefined ? '' : subsetPortText(port);
    const known = this.byPort.get(text) ?? { port, offers: new Map<string, Offer>() };
    this.byPort.set(text, known);
    return known;
  }

  /** `key` is the identity of the address. An address that is not ready once is not ready. */
  add(key: string, address: EndpointAddress, { offers }: PortAddresses, ready: boolean): void {
    const before = offers.get(key);
    if (before === undefined) offers.set(key, { address, ready });
    else if (before.ready && !ready) offers.set(key, { address: before.address, ready });
  }

  /** Subsets in the order of their ports. Upstream orders them by a hash that UIDs go into: by chance. */
  subsets(): readonly EndpointSubset[] {
    const groups = new Map<string, { readonly offers: readonly Offer[]; readonly ports: EndpointPort[] }>();
    for (const { port, offers } of this.byPort.values()) {
      const sorted = [...offers].sort(([a], [b]) => compareText(a, b));
      // With one port there is nothing to put together.
      const key = this.byPort.size === 1 ? '' : sorted.map(([id, { ready }]) => `${id} ${ready}`).join();
      const group = groups.get(key) ?? { offers: sorted.map(([, offer]) => offer), ports: [] };
      if (port !== undefined) group.ports.push(port);
      groups.set(key, group);
    }
    return [...groups.values()]
      .map(({ offers, ports }) => ({ offers, ports: inHashOrder(ports, subsetPortText) }))
      .sort((a, b) => compareText(a.ports.map(subsetPortText).join(), b.ports.map(subsetPortText).join()))
      .map(({ offers, ports }) => ({
        addresses: listed(offers, true),
        notReadyAddresses: listed(offers, false),
        ports: ports.length > 0 ? ports : undefined,
      }));
  }
}

/** Subsets as they would be packed anew. */
export function repackSubsets(subsets: readonly EndpointSubset[]): readonly EndpointSubset[] {
  const packer = new SubsetPacker();
  for (const { addresses = [], notReadyAddresses = [], ports = [] } of subsets)
    for (const port of ports.length > 0 ? ports : [undefined]) {
      const offers = packer.offersOf(port);
      for (const address of addresses) packer.add(identityOf(address), address, offers, true);
      for (const address of notReadyAddresses) packer.add(identityOf(address), address, offers, false);
    }
  return packer.subsets();
}
