/** What IPVS does with a packet: a look into a table, and a real server by turns. Models net/netfilter/ipvs/ip_vs_core.c. */
import type { PacketHead, HookResult, Traverse } from '../netfilter.ts';
import { SCHEDULERS } from './schedulers.ts';
import { type Ipvs, putService, serverName, type Service, serviceName } from './servers.ts';

const BALANCED: ReadonlySet<string> = new Set(['tcp', 'udp', 'sctp']);

function serviceOf({ services }: Ipvs, { protocol, destination, destinationPort }: PacketHead) {
  if (!BALANCED.has(protocol)) return undefined;
  const key = { protocol: protocol as 'tcp', address: destination, port: destinationPort };
  return services.get(serviceName(key));
}

/** Name of the server that the client was sent to before, while that holds and the server takes new connections. */
function keptServer({ clients, servers }: Service, client: string, nowUs: number): string | undefined {
  const known = clients.get(client);
  if (known === undefined || known.expiresUs <= nowUs) return undefined;
  return (servers.get(known.server)?.weight ?? 0) > 0 ? known.server : undefined;
}

/** By the virtual server's own rule, which also remembers whose turn it was. */
function scheduled(service: Service): readonly [Service, string | undefined] {
  const at = SCHEDULERS.get(service.scheduler)?.(service) ?? -1;
  return at < 0 ? [service, undefined] : [{ ...service, turn: at }, service.order[at]];
}

/** Whose time is over is thrown out once a timeout, so that it costs no more than remembering them did. */
function remember(service: Service, client: string, server: string, nowUs: number): Service {
  const lengthInUs = service.persistenceInSeconds * 1_000_000;
  if (lengthInUs === 0) return service;
  let { clients, sweepUs } = service;
  if (nowUs >= sweepUs) {
    for (const [other, { expiresUs }] of service.clients)
      if (expiresUs <= nowUs) clients = clients.without(other);
    sweepUs = nowUs + lengthInUs;
  }
  return { ...service, clients: clients.with(client, { server, expiresUs: nowUs + lengthInUs }), sweepUs };
}

function withConnections(service: Service, name: string, by: 1 | -1): Service {
  const server = service.servers.get(name);
  if (server === undefined) return service;
  const connections = Math.max(0, server.connections + by);
  return { ...service, servers: service.servers.with(name, { ...server, connections }) };
}

/**
 * Packets for a virtual server come by the hook `input`, since its address is one of the node's own; those of the node itself by `output`. The first one of a
 * connection gets a real server. Without one it is refused.
 */
export const traverseIpvs: Traverse<Ipvs> = (ipvs, packet, { nowUs }): HookResult<Ipvs> => {
  const { head, mark, hook, connection } = packet;
  const isAsked = (hook === 'input' || hook === 'output') && connection === 'NEW';
  const service = isAsked ? serviceOf(ipvs, head) : undefined;
  const passage = { mark, isMasqueraded: false, destination: null };
  if (service === undefined) return { ...passage, verdict: 'accept', asked: [], rules: ipvs };
  const asked = [
    {
      table: 'ipvs',
      chain: hook,
      index: 0,
      text: `${serviceName(service)} ${service.scheduler}`,
      matched: true,
    },
  ];
  const kept = keptServer(service, head.source, nowUs);
  const [next, name] = kept === undefined ? scheduled(service) : [service, kept];
  const server = name === undefined ? undefined : next.servers.get(name);
  if (name === undefined || server === undefined)
    return { ...passage, verdict: 'reject', asked, rules: ipvs };
  const { address, port } = server;
  const after = remember(withConnections(next, name, 1), head.source, name, nowUs);
  return {
    ...passage,
    verdict: 'accept',
    destination: { address, port },
    asked,
    rules: putService(ipvs, after),
  };
};

/** A connection is over. `head` is as its client sent it, `server` where it was sent to. */
export function endConnection(
  ipvs: Ipvs,
  head: PacketHead,
  server: { readonly address: string; readonly port: number },
): Ipvs {
  const service = serviceOf(ipvs, head);
  return service === undefined ? ipvs : putService(ipvs, withConnections(service, serverName(server), -1));
}
