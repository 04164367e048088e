/** Answers kube-proxy's messages in IPVS mode. Refusals are in the words of ipvsadm and ipset. Models ip_vs_ctl.c, ip_set_core.c and how the tools list. */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type {
  IpvsMessage,
  IpvsRequest,
  RealServer,
  VirtualServer,
  VirtualServerKey,
} from '../../../wires/ipvs.ts';
import type { RuleAnswer } from '../../../wires/netlink.ts';
import { isEntryOf, saveSets } from './ip-sets.ts';
import { SCHEDULERS } from './schedulers.ts';
import {
  type Destination,
  type Ipvs,
  type Persistence,
  putService,
  serverName,
  type Service,
  serviceName,
} from './servers.ts';

interface Answered {
  readonly ipvs: Ipvs;
  readonly answer: RuleAnswer;
}

const done = (ipvs: Ipvs, lines: readonly string[] = []): Answered => ({ ipvs, answer: { ok: true, lines } });
const refused = (ipvs: Ipvs, message: string): Answered => ({ ipvs, answer: { ok: false, message } });

const HEAD = [
  'IP Virtual Server version 1.2.1 (size=4096)',
  'Prot LocalAddress:Port Scheduler Flags',
  '  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn',
];

function listDestination(destination: Destination): string {
  const { weight, connections } = destination;
  const columns = [serverName(destination).padEnd(28), 'Masq   ', String(weight).padEnd(6)];
  return `  -> ${columns.join(' ')} ${String(connections).padEnd(10)} 0`;
}

function serversOf({ order, servers }: Service): readonly Destination[] {
  return order.map((name) => servers.get(name)).filter((server) => server !== undefined);
}

/** As `ipvsadm -Ln` has it. */
export function listServices(services: Iterable<Service>): readonly string[] {
  return [
    ...HEAD,
    ...Array.from(services).flatMap((service) => {
      const { scheduler, persistenceInSeconds } = service;
      const flags = persistenceInSeconds === 0 ? '' : ` persistent ${persistenceInSeconds}`;
      return [`${serviceName(service)} ${scheduler}${flags}`, ...serversOf(service).map(listDestination)];
    }),
  ];
}

const NEW = {
  servers: SortedMap.empty<Destination>(),
  order: [],
  turn: -1,
  clients: SortedMap.empty<Persistence>(),
  sweepUs: 0,
};

function writeService(ipvs: Ipvs, verb: 'new-service' | 'set-service', wanted: VirtualServer): Answered {
  const known = ipvs.services.get(serviceName(wanted));
  if (!SCHEDULERS.has(wanted.scheduler))
    return refused(ipvs, `Scheduler or persistence engine not found: ${wanted.scheduler}`);
  if (verb === 'set-service')
    return known === undefined
      ? refused(ipvs, 'No such service')
      : done(putService(ipvs, { ...known, ...wanted }));
  return known === undefined
    ? done(putService(ipvs, { ...wanted, ...NEW }))
    : refused(ipvs, 'Service already exists');
}

/** The newest comes first; whose turn it is does not change. */
function withServer(service: Service, name: string, server: RealServer): Service {
  const { servers, order, turn } = service;
  return {
    ...service,
    servers: servers.with(name, { ...server, connections: 0 }),
    order: [name, ...order],
    turn: turn < 0 ? turn : turn + 1,
  };
}

function withoutServer(service: Service, name: string): Service {
  const { servers, order, turn } = service;
  const at = order.indexOf(name);
  return {
    ...service,
    servers: servers.without(name),
    order: order.toSpliced(at, 1),
    turn: at <= turn ? turn - 1 : turn,
  };
}

function writeDestination(
  ipvs: Ipvs,
  verb: 'new-dest' | 'set-dest' | 'del-dest',
  key: VirtualServerKey,
  server: RealServer,
): Answered {
  const service = ipvs.services.get(serviceName(key));
  if (service === undefined) return refused(ipvs, 'Service not defined');
  const name = serverName(server);
  const known = service.servers.get(name);
  if (verb === 'new-dest')
    return known === undefined
      ? done(putService(ipvs, withServer(service, name, server)))
      : refused(ipvs, 'Destination already exists');
  if (known === undefined) return refused(ipvs, 'No such destination');
  if (verb === 'del-dest') return done(putService(ipvs, withoutServer(service, name)));
  const servers = service.servers.with(name, { ...known, weight: server.weight });
  return done(putService(ipvs, { ...service, servers }));
}

function answerServers(ipvs: Ipvs, request: Extract<IpvsMessage, { readonly kind: 'ipvs' }>): Answered {
  switch (request.verb) {
    case 'new-service':
    case 'set-service':
      return writeService(ipvs, request.verb, request.service);
    case 'new-dest':
    case 'set-dest':
    case 'del-dest':
      return writeDestination(ipvs, request.verb, request.service, request.server);
    case 'del-service': {
      const services = ipvs.services.without(serviceName(request.service));
      return services === ipvs.services ? refused(ipvs, 'No such service') : done({ ...ipvs, services });
    }
    case 'list': {
      if (request.service === undefined) return done(ipvs, listServices(ipvs.services.values()));
      const service = ipvs.services.get(serviceName(request.service));
      return service === undefined ? refused(ipvs, 'No such service') : done(ipvs, listServices([service]));
    }
  }
}

function answerSets(ipvs: Ipvs, request: Extract<IpvsMessage, { readonly kind: 'ipset' }>): Answered {
  const { sets } = ipvs;
  if (request.verb === 'save') return done(ipvs, saveSets(sets));
  if (request.verb === 'create') {
    const { set } = request;
    const known = sets.get(set.name);
    if (known === undefined)
      return done({ ...ipvs, sets: sets.with(set.name, { ...set, entries: SortedMap.empty() }) });
    return known.type === set.type && known.family === set.family
      ? done(ipvs)
      : refused(ipvs, 'Set cannot be created: set with the same name already exists');
  }
  const { name, entry } = request;
  const set = sets.get(name);
  if (set === undefined) return refused(ipvs, `The set with the given name does not exist: ${name}`);
  if (!isEntryOf(set, entry)) return refused(ipvs, `Syntax error: ${entry} is no entry of a ${set.type} set`);
  if (request.verb === 'del' && !set.entries.has(entry))
    return refused(ipvs, "Element cannot be deleted from the set: it's not added");
  const entries = request.verb === 'add' ? set.entries.with(entry, true) : set.entries.without(entry);
  return done({ ...ipvs, sets: sets.with(name, { ...set, entries }) });
}

const linkKey = (device: string, address = ''): string => `${device} ${address}`;

/** Addresses of an interface without a cable. */
export function addressesOf({ links }: Ipvs, device: string): readonly string[] {
  const begin = linkKey(device);
  return links
    .range(begin, `${device}!`)
    .flatMap(([key]) => (key === begin ? [] : [key.slice(begin.length)]));
}

function answerLinks(ipvs: Ipvs, request: Extract<IpvsMessage, { readonly kind: 'link' }>): Answered {
  const { device } = request;
  const { links } = ipvs;
  if (request.verb === 'create') return done({ ...ipvs, links: links.with(linkKey(device), true) });
  if (!links.has(linkKey(device))) return refused(ipvs, `Device "${device}" does not exist.`);
  if (request.verb === 'list')
    return done(
      ipvs,
      addressesOf(ipvs, device).map((address) =>
        address.includes(':')
          ? `    inet6 ${address}/128 scope global`
          : `    inet ${address}/32 scope global ${device}`,
      ),
    );
  const key = linkKey(device, request.address);
  return done({
    ...ipvs,
    links: request.verb === 'add-address' ? links.with(key, true) : links.without(key),
  });
}

function answerBatch(ipvs: Ipvs, messages: readonly IpvsMessage[]): Answered {
  let now = ipvs;
  const lines: string[] = [];
  for (const message of messages) {
    const { ipvs: next, answer } = answerIpvs(now, message);
    if (!answer.ok) return { ipvs: now, answer };
    now = next;
    for (const line of answer.lines) lines.push(line);
  }
  return done(now, lines);
}

/** What is refused changes nothing; what was carried out before it in a batch stays. */
export function answerIpvs(ipvs: Ipvs, request: IpvsRequest): Answered {
  switch (request.kind) {
    case 'ipvs':
      return answerServers(ipvs, request);
    case 'ipset':
      return answerSets(ipvs, request);
    case 'link':
      return answerLinks(ipvs, request);
    case 'batch':
      return answerBatch(ipvs, request.messages);
  }
}
