/** What endpoints are known by. Models endpointslice/util/endpointset.go and controller_utils.go. */
import { dns1123SubdomainErrors } from '../../../../kube/notation/names.ts';
import type { Endpoint } from '../../../../kube/types/service.ts';
import { type EndpointPort, slicePortText } from './port-order.ts';

const identities = new WeakMap<Endpoint, string>();

/** What an endpoint is known by, whatever else changes about it. */
export function identityOf(endpoint: Endpoint): string {
  const known = identities.get(endpoint);
  if (known !== undefined) return known;
  const { addresses, hostname = '', targetRef } = endpoint;
  const place = `${targetRef?.namespace ?? ''}/${targetRef?.name ?? ''}`;
  const identity = `${[...addresses].sort().join()} ${hostname} ${place}`;
  identities.set(endpoint, identity);
  return identity;
}

/** Whether two endpoints with the same identity are the same in all else that is compared. */
export function isSameEndpoint(a: Endpoint, b: Endpoint): boolean {
  return (
    a.nodeName === b.nodeName &&
    a.zone === b.zone &&
    isSameState(a.conditions ?? {}, b.conditions ?? {}) &&
    a.targetRef?.uid === b.targetRef?.uid &&
    a.targetRef?.kind === b.targetRef?.kind
  );
}

type State = NonNullable<Endpoint['conditions']>;

function isSameState(a: State, b: State): boolean {
  return a.ready === b.ready && a.serving === b.serving && a.terminating === b.terminating;
}

/** The same for the same ports in whatever order. */
export function portsKey(ports: readonly EndpointPort[] | null | undefined): string {
  return (ports ?? []).map(slicePortText).sort().join();
}

/** What the names of a Service's slices begin with: its own name alone where a dash would make that too long. */
export function prefixFor(name: string): string {
  return dns1123SubdomainErrors(`${name}a`).length > 0 ? name : `${name}-`;
}
