/**
 * The order in which controllers write the ports of endpoints: by a hash of the Go struct that holds each, as it prints. Models PortMapKey of
 * endpointslice/util/controller_utils.go and portsByHash of pkg/api/v1/endpoints/util.go.
 */
const OFFSET = 0x6c62272e07bb014262b821756295c58dn;
const PRIME = (1n << 88n) + 0x13bn;
const MASK = (1n << 128n) - 1n;

/** FNV-1a with 128 bits, of text in ASCII. */
function fnv1a128(text: string): bigint {
  let hash = OFFSET;
  for (let i = 0; i < text.length; i += 1) hash = ((hash ^ BigInt(text.charCodeAt(i))) * PRIME) & MASK;
  return hash;
}

/** A port as an EndpointSlice or a subset of Endpoints has it. */
export interface EndpointPort {
  readonly name?: string;
  readonly port?: number;
  readonly protocol?: string;
  readonly appProtocol?: string;
}

/** How discovery/v1 EndpointPort prints: every field is a pointer. */
export function slicePortText({ name, protocol, port, appProtocol }: EndpointPort): string {
  return `(v1.EndpointPort){Name:(*string)${name ?? '<nil>'} Protocol:(*v1.Protocol)${protocol ?? '<nil>'} Port:(*int32)${port ?? '<nil>'} AppProtocol:(*string)${appProtocol ?? '<nil>'}}`;
}

/** How core/v1 EndpointPort prints. */
export function subsetPortText({ name = '', protocol = '', port = 0, appProtocol }: EndpointPort): string {
  return `(v1.EndpointPort){Name:(string)${name} Port:(int32)${port} Protocol:(v1.Protocol)${protocol} AppProtocol:(*string)${appProtocol ?? '<nil>'}}`;
}

/** The ports in upstream's order. */
export function inHashOrder<T extends EndpointPort>(
  ports: readonly T[],
  textOf: (port: EndpointPort) => string,
): readonly T[] {
  if (ports.length < 2) return ports;
  return ports
    .map((port) => ({ port, hash: fnv1a128(textOf(port)) }))
    .sort((a, b) => (a.hash < b.hash ? -1 : a.hash > b.hash ? 1 : 0))
    .map(({ port }) => port);
}
