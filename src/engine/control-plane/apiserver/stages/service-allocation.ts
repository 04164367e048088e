/**
 * What a Service gets from the server before it is looked at: families, addresses of the cluster, ports of the nodes. Models
 * pkg/registry/core/service/storage/{storage,alloc}.go.
 */
import { put } from '../../../../kube/schema/defaults/fill.ts';
import { type FieldError, invalidValue } from '../../../../kube/api/field-error.ts';
import { internalError, invalid, type Status } from '../../../../kube/api/status.ts';
import { needsClusterIp, needsNodePorts } from '../../../../kube/schema/strategy/service.ts';
import type { Service, ServiceSpec } from '../../../../kube/types/service.ts';
import { isHeadless, needsHealthCheck } from '../../../../kube/schema/validation/service.ts';
import { jsonEqual } from '../../../../kube/json/value.ts';
import { type Call, type PrerequisiteWrite, isRefusal, type StageWorld } from '../types.ts';
import { allocateNextIp, type IpRequester, allocateRequestedIp } from './cluster-ips.ts';
import { isDryRun } from './dry-run.ts';
import { withNodePorts } from './node-ports.ts';
import { withFamilies } from './service-families.ts';

/** One address may be given under both of its names, and taken back under one. Models normalizeClusterIPs. */
function withBothNames(spec: ServiceSpec, old: ServiceSpec | undefined): ServiceSpec {
  const { clusterIP, clusterIPs } = spec;
  const changed = old !== undefined && old.clusterIP !== clusterIP && jsonEqual(old.clusterIPs, clusterIPs);
  if (changed && !clusterIP) return put(spec, 'clusterIPs', undefined);
  return clusterIP && (!clusterIPs?.length || changed) ? put(spec, 'clusterIPs', [clusterIP]) : spec;
}

/** An update may leave out what the server once gave. Models patchAllocatedValues. */
function withKnownValues(next: ServiceSpec, old: ServiceSpec): ServiceSpec {
  let out = next;
  if (needsClusterIp(old) && needsClusterIp(next)) {
    if (!out.clusterIP) out = put(out, 'clusterIP', old.clusterIP);
    if (!out.clusterIPs?.length) out = put(out, 'clusterIPs', old.clusterIPs);
  }
  if (needsNodePorts(old) && needsNodePorts(next)) out = withKnownPorts(out, old);
  return needsHealthCheck(old) && needsHealthCheck(next) && !out['healthCheckNodePort']
    ? put(out, 'healthCheckNodePort', old['healthCheckNodePort'])
    : out;
}

function withKnownPorts(next: ServiceSpec, old: ServiceSpec): ServiceSpec {
  const named = new Map((old.ports ?? []).map(({ name = '', nodePort }) => [name, nodePort]));
  const used = new Set((next.ports ?? []).map(({ nodePort }) => nodePort));
  const ports = (next.ports ?? []).map((port) => {
    const before = named.get(port.name ?? '');
    return port.nodePort || !before || used.has(before) ? port : { ...port, nodePort: before };
  });
  return jsonEqual(ports, next.ports) ? next : { ...next, ports };
}

const refusedAs = (service: Service, errors: readonly FieldError[]) =>
  invalid({ group: '', kind: 'Service' }, service.metadata.name ?? '', errors);

export interface Allocated {
  readonly object: Service;
  /** Addresses that have to be written down as taken before the Service is stored. */
  readonly charges: readonly PrerequisiteWrite[];
}

/** A new Service, or one that was only a name, gets its address. */
function withClusterIp(service: Service, asker: IpRequester, world: StageWorld): Allocated | Status {
  const { spec } = service;
  if (isHeadless(spec)) return { object: service, charges: [] };
  const wanted = spec.clusterIPs?.[0];
  const drawn = wanted ? allocateRequestedIp(wanted, asker, world) : allocateNextIp(asker, world);
  if ('ip' in drawn) {
    const { ip, charge } = drawn;
    const known = { ...service, spec: { ...spec, clusterIP: ip, clusterIPs: [ip] } };
    return { object: known, charges: charge === undefined ? [] : [charge] };
  }
  if (drawn.isFull)
    return internalError(
      `failed to allocate a serviceIP for Service ${JSON.stringify(asker.name)}: ${drawn.refusal}`,
    );
  const why = `failed to allocate IP ${wanted ?? ''}: ${drawn.refusal}`;
  return refusedAs(service, [invalidValue('spec.clusterIPs', spec.clusterIPs, why)]);
}

/** The Service with all that it needs and did not bring, or what it asked for in vain. */
export function allocateForService(
  given: Service,
  old: Service | undefined,
  call: Call,
  world: StageWorld,
): Allocated | Status {
  const before = old?.spec;
  const known = before === undefined ? given.spec : withKnownValues(given.spec, before);
  const named = withBothNames(known, before);
  const spec = needsClusterIp(named) ? withFamilies(named, before) : named;
  if (Array.isArray(spec)) return refusedAs(given, spec as readonly FieldError[]);
  const shaped = put(given, 'spec', spec) as Service;
  const dryRun = isDryRun(call);
  const { name = '', namespace = call.info.namespace } = given.metadata;
  const asker: IpRequester = { name, namespace, dryRun, reserved: call.reserved, newer: call.newer };
  const isDynamicComponent = before === undefined || !needsClusterIp(before);
  const addressed =
    needsClusterIp(shaped.spec) && isDynamicComponent
      ? withClusterIp(shaped, asker, world)
      : { object: shaped, charges: [] };
  if (isRefusal(addressed)) return addressed;
  const reached = withNodePorts(addressed.object, before, dryRun, world);
  if (isRefusal(reached)) return reached;
  return { object: put(addressed.object, 'spec', reached), charges: addressed.charges };
}
