/**
 * Ports that every node opens for a Service. Taken is what the Services have that are stored or on their way to the store. Models
 * pkg/registry/core/service/portallocator/{allocator,operation}.go and the node port half of ../storage/alloc.go.
 */
import { put } from '../../../../kube/schema/defaults/fill.ts';
import { invalidValue } from '../../../../kube/api/field-error.ts';
import { internalError, invalid, plainError, type Status } from '../../../../kube/api/status.ts';
import { needsNodePorts } from '../../../../kube/schema/strategy/service.ts';
import type { Service, ServicePort, ServiceSpec } from '../../../../kube/types/service.ts';
import { needsHealthCheck } from '../../../../kube/schema/validation/service.ts';
import { jsonEqual } from '../../../../kube/json/value.ts';
import type { StageWorld } from '../types.ts';

const PORTS = { first: 30_000, last: 32_767 };
/** Those before it are kept for Services that ask for one of them. */
const DYNAMIC_FROM = 30_086;
/** What a node port is called that is only tried. */
const DRY_PORT = 32_769;
const TAKEN = 'provided port is already allocated';

function portsOf(spec: ServiceSpec): readonly number[] {
  const health = spec['healthCheckNodePort'] as number | undefined;
  return [...(spec.ports ?? []).map(({ nodePort }) => nodePort ?? 0), health ?? 0].filter(
    (port) => port !== 0,
  );
}

/** What the request takes, beside what is taken. All Services are looked through only when a port is asked for. */
class Pool {
  private readonly world: StageWorld;
  private readonly dryRun: boolean;
  private readonly own: number[] = [];
  private others: ReadonlySet<number> | undefined;

  constructor(world: StageWorld, dryRun: boolean) {
    this.world = world;
    this.dryRun = dryRun;
  }

  private has(port: number): boolean {
    const { world } = this;
    const services = () =>
      [...world.objectsOf('services/specs').values(), ...world.writing('services/specs')] as Service[];
    this.others ??= new Set(services().flatMap(({ spec }) => portsOf(spec)));
    return this.own.includes(port) || this.others.has(port);
  }

  /** Takes a port that was asked for, or says why not. What is only tried may lie anywhere. */
  take(port: number): string | undefined {
    if (!this.dryRun && (port < PORTS.first || port > PORTS.last))
      return `provided port is not in the valid range. The range of valid ports is ${PORTS.first}-${PORTS.last}`;
    if (this.has(port)) return TAKEN;
    this.own.push(port);
    return undefined;
  }

  private freeIn(first: number, last: number): number {
    const size = last - first + 1;
    const start = Math.floor(this.world.next() * size);
    for (let i = 0; i < size; i += 1) {
      const port = first + ((start + i) % size);
      if (this.take(port) === undefined) return port;
    }
    return 0;
  }

  /** Any free port; 0 when there is none. */
  next(): number {
    if (!this.dryRun)
      return this.freeIn(DYNAMIC_FROM, PORTS.last) || this.freeIn(PORTS.first, DYNAMIC_FROM - 1);
    const port = this.own.length === 0 ? DRY_PORT : Math.max(...this.own) + 1;
    this.own.push(port);
    return port;
  }
}

function refused({ metadata }: Service, i: number, port: number, why: string): Status {
  const error = invalidValue(`spec.ports[${i}].nodePort`, port, why);
  return invalid({ group: '', kind: 'Service' }, metadata.name ?? '', [error]);
}

const noneLeft = () => internalError('failed to allocate a nodePort: range is full');

/** One number serves all protocols of a port: the one that the user named for any of them. */
function firstPorts(service: Service, pool: Pool): readonly ServicePort[] | Status {
  const given = service.spec.ports ?? [];
  const byPort = new Map<number, number>();
  const out: ServicePort[] = [];
  for (const [i, port] of given.entries()) {
    const known = byPort.get(port.port);
    const wanted =
      known === undefined ? given.find((p) => p.port === port.port && p.nodePort)?.nodePort : port.nodePort;
    if (!port.nodePort && !needsNodePorts(service.spec)) {
      out.push(port);
      continue;
    }
    const refusal = wanted && wanted !== known ? pool.take(wanted) : undefined;
    if (wanted && refusal !== undefined) return refused(service, i, wanted, refusal);
    const nodePort = wanted || known || pool.next();
    if (nodePort === 0) return noneLeft();
    if (known === undefined) byPort.set(port.port, nodePort);
    out.push(put(port, 'nodePort', nodePort));
  }
  return out;
}

/** An update keeps the numbers that it names and had; each port without one gets its own. */
function nextPorts(service: Service, old: ServiceSpec, pool: Pool): readonly ServicePort[] | Status {
  const kept = new Set((old.ports ?? []).map(({ nodePort }) => nodePort));
  const met = new Set<string>();
  const out: ServicePort[] = [];
  for (const [i, port] of (service.spec.ports ?? []).entries()) {
    if (!port.nodePort && !needsNodePorts(service.spec)) {
      out.push(port);
      continue;
    }
    const nodePort = port.nodePort || pool.next();
    if (nodePort === 0) return noneLeft();
    if (port.nodePort && !kept.has(nodePort)) {
      const refusal = pool.take(nodePort);
      if (refusal !== undefined) return refused(service, i, nodePort, refusal);
      kept.add(nodePort);
    }
    const pair = `${port.protocol ?? ''} ${nodePort}`;
    if (met.has(pair)) return plainError(`duplicate nodePort: {${pair}}`);
    met.add(pair);
    out.push(put(port, 'nodePort', nodePort));
  }
  return out;
}

/** The port at which a load balancer asks a node whether it has Pods of the Service. */
function withHealthPort(spec: ServiceSpec, old: ServiceSpec | undefined, pool: Pool): ServiceSpec | Status {
  if (!needsHealthCheck(spec) || (old !== undefined && needsHealthCheck(old))) return spec;
  const wanted = spec['healthCheckNodePort'] as number | undefined;
  if (wanted) {
    const refusal = pool.take(wanted);
    return refusal === undefined
      ? spec
      : internalError(`failed to allocate requested HealthCheck NodePort ${wanted}: ${refusal}`);
  }
  const port = pool.next();
  return port === 0
    ? internalError('failed to allocate a HealthCheck NodePort 0: range is full')
    : { ...spec, healthCheckNodePort: port };
}

/** The Service's spec with all ports of the nodes that it needs, or why it cannot have them. */
export function withNodePorts(
  service: Service,
  old: ServiceSpec | undefined,
  dryRun: boolean,
  world: StageWorld,
): ServiceSpec | Status {
  const { spec } = service;
  const pool = new Pool(world, dryRun);
  if (spec.type !== 'NodePort' && spec.type !== 'LoadBalancer') return spec;
  const ports = old === undefined ? firstPorts(service, pool) : nextPorts(service, old, pool);
  if ('kind' in ports) return ports;
  return withHealthPort(jsonEqual(ports, spec.ports ?? []) ? spec : { ...spec, ports }, old, pool);
}
