import type { Endpoint, EndpointSlice } from '../../../../kube/types/service.ts';

/** The slices of a Service and one address type: those to be written, and those that stay. */
export interface SliceSet {
  readonly create: readonly EndpointSlice[];
  readonly update: readonly EndpointSlice[];
  readonly remove: readonly EndpointSlice[];
  readonly unchanged: readonly EndpointSlice[];
}

export function endpointsOf({ endpoints }: EndpointSlice): readonly Endpoint[] {
  return endpoints ?? [];
}

interface Digest {
  /** Names of the Pods whose endpoints it has. */
  readonly pods: ReadonlySet<string>;
  readonly isHinted: boolean;
}

/** A slice is asked at every look at its Service, and changes far less often. */
const digests = new WeakMap<EndpointSlice, Digest>();

export function digestOf(slice: EndpointSlice): Digest {
  const known = digests.get(slice);
  if (known !== undefined) return known;
  const endpoints = endpointsOf(slice);
  const digest = {
    pods: new Set(endpoints.map(({ targetRef }) => targetRef?.name ?? '')),
    isHinted: endpoints.some(({ hints }) => hints !== undefined),
  };
  digests.set(slice, digest);
  return digest;
}

export function isReady({ conditions }: Endpoint): boolean {
  return conditions?.ready === true;
}

/** A slice with the hints of its endpoints drawn up anew; the same slice when nothing changes. */
export function withHints(
  slice: EndpointSlice,
  hintsOf: (endpoint: Endpoint, index: number) => Endpoint['hints'],
): EndpointSlice {
  let isSame = true;
  const endpoints = endpointsOf(slice).map((endpoint, i) => {
    const hints = hintsOf(endpoint, i);
    if (hints === endpoint.hints) return endpoint;
    isSame = false;
    const { hints: _, ...rest } = endpoint;
    return hints === undefined ? rest : { ...rest, hints };
  });
  return isSame ? slice : { ...slice, endpoints };
}
