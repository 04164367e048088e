/** Models core validation of Services. */
import {
  asImmutable,
  duplicateValue,
  type FieldError,
  forbiddenValue,
  invalidValue,
  requiredValue,
} from '../../api/field-error.ts';
import { dns1123LabelErrors, dns1123SubdomainErrors, qualifiedNameErrors } from '../../notation/names.ts';
import type { Service, ServicePort, ServiceSpec } from '../../types/service.ts';
import { jsonEqual } from '../../json/value.ts';
import { validateLabels, validateObjectMeta, validateObjectMetaUpdate } from './metadata.ts';
import {
  validateCidr,
  validateEndpointIp,
  validateIp,
  validateName,
  validateOneOf,
  validatePortNumber,
  validatePortNumberOrName,
} from './primitives.ts';

const TYPES = ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort'];
const PROTOCOLS = ['SCTP', 'TCP', 'UDP'];
const POLICIES = ['Cluster', 'Local'];
const FAMILIES = ['IPv4', 'IPv6'];
const DAY_IN_SECONDS = 86_400;
const ONLY_BALANCER = "may only be used when `type` is 'LoadBalancer'";

const isBalancer = (spec: ServiceSpec) => spec.type === 'LoadBalancer';

/** Without an address of its own: its name leads to the Pods. */
export function isHeadless({ clusterIPs }: ServiceSpec): boolean {
  return clusterIPs?.length === 1 && clusterIPs[0] === 'None';
}

/** Reached from outside: through nodes, or at addresses that the user names. */
export function isExternallyAccessible(spec: ServiceSpec): boolean {
  return (
    isBalancer(spec) ||
    spec.type === 'NodePort' ||
    (spec.type === 'ClusterIP' && (spec.externalIPs?.length ?? 0) > 0)
  );
}

/** A load balancer has to ask which nodes have Pods of their own. */
export function needsHealthCheck(spec: ServiceSpec): boolean {
  return isBalancer(spec) && spec.externalTrafficPolicy === 'Local';
}

function validatePort(
  port: ServicePort,
  several: boolean,
  names: Set<string>,
  field: string,
  out: FieldError[],
): void {
  if (several && !port.name) out.push(requiredValue(`${field}.name`));
  else if (port.name) {
    validateName(port.name, `${field}.name`, dns1123LabelErrors, out);
    if (names.has(port.name)) out.push(duplicateValue(`${field}.name`, port.name));
    names.add(port.name);
  }
  validatePortNumber(port.port ?? 0, `${field}.port`, out);
  validateOneOf(port.protocol, PROTOCOLS, `${field}.protocol`, out);
  validatePortNumberOrName(port.targetPort, `${field}.targetPort`, out);
  if (port.appProtocol !== undefined)
    validateName(port.appProtocol, `${field}.appProtocol`, qualifiedNameErrors, out);
}

/** Ports and node ports may stand once only for each protocol. */
function validateUniquePorts(spec: ServiceSpec, ports: readonly ServicePort[], out: FieldError[]): void {
  ports.forEach(({ nodePort }, i) => {
    if (nodePort && spec.type === 'ClusterIP')
      out.push(forbiddenValue(`spec.ports[${i}].nodePort`, "may not be used when `type` is 'ClusterIP'"));
  });
  const isRepeated = (i: number, key: 'port' | 'nodePort') =>
    ports.findIndex((p) => p.protocol === ports[i]?.protocol && p[key] === ports[i]?.[key]) < i;
  ports.forEach(({ nodePort }, i) => {
    if (nodePort && isRepeated(i, 'nodePort'))
      out.push(duplicateValue(`spec.ports[${i}].nodePort`, nodePort));
  });
  ports.forEach(({ protocol, port }, i) => {
    if (!isRepeated(i, 'port')) return;
    const shown = { Name: '', Protocol: protocol, AppProtocol: null, Port: port, TargetPort: 0, NodePort: 0 };
    out.push(duplicateValue(`spec.ports[${i}]`, shown));
  });
}

function validateExternalName(spec: ServiceSpec, out: FieldError[]): void {
  const not = 'may not be set for ExternalName services';
  if ((spec.clusterIPs?.length ?? 0) > 0) out.push(forbiddenValue('spec.clusterIPs', not));
  if ((spec.ipFamilies?.length ?? 0) > 0) out.push(forbiddenValue('spec.ipFamilies', not));
  if (spec.ipFamilyPolicy !== undefined) out.push(forbiddenValue('spec.ipFamilyPolicy', not));
  const name = (spec.externalName ?? '').replace(/\.$/, '');
  if (name === '') out.push(requiredValue('spec.externalName'));
  else validateName(name, 'spec.externalName', dns1123SubdomainErrors, out);
}

function validateTypeNeeds(spec: ServiceSpec, out: FieldError[]): void {
  const headless = isHeadless(spec);
  if ((spec.ports ?? []).length === 0 && !headless && spec.type !== 'ExternalName')
    out.push(requiredValue('spec.ports'));
  if ((isBalancer(spec) || spec.type === 'NodePort') && headless)
    out.push(
      invalidValue('spec.clusterIPs[0]', 'None', `may not be set to 'None' for ${spec.type} services`),
    );
  if (spec.type === 'ExternalName') validateExternalName(spec, out);
}

function validateFamilies(spec: ServiceSpec, out: FieldError[]): void {
  spec.ipFamilies?.forEach((family, i) => {
    validateOneOf(family, FAMILIES, `spec.ipFamilies[${i}]`, out);
    if (spec.ipFamilies?.indexOf(family) !== i) out.push(duplicateValue(`spec.ipFamilies[${i}]`, family));
  });
  validateOneOf(
    spec.ipFamilyPolicy,
    ['PreferDualStack', 'RequireDualStack', 'SingleStack'],
    'spec.ipFamilyPolicy',
    out,
  );
}

const familyOf = (ip: string) => (ip.includes(':') ? 'IPv6' : 'IPv4');

/** Addresses against their families and the policy. Models ValidateServiceClusterIPsRelatedFields. */
export function validateClusterIps(spec: ServiceSpec, out: FieldError[]): void {
  const ips = spec.clusterIPs ?? [];
  const wrong = (why: string) => out.push(invalidValue('spec.clusterIPs', ips, why));
  if (spec.type === 'ExternalName') return;
  if (ips.length === 0 && spec.clusterIP) out.push(requiredValue('spec.clusterIPs'));
  else if (ips.length > 0 && !spec.clusterIP) wrong('must be empty when `clusterIP` is not specified');
  else if (ips.length > 0 && ips[0] !== spec.clusterIP) wrong('first value must match `clusterIP`');
  validateFamilies(spec, out);
  const before = out.length;
  ips.forEach((ip, i) => {
    if (i > 0 || ip !== 'None') validateIp(ip, `spec.clusterIPs[${i}]`, out);
    else if (ips.length > 1) wrong("'None' must be the first and only value");
  });
  const sound = out.length === before;
  if (ips.length > 2) wrong('may only hold up to 2 values');
  if (!sound || isHeadless(spec)) return;
  if (ips.length > 1 && new Set(ips.map(familyOf)).size < 2)
    wrong('may specify no more than one IP for each IP family');
  ips.forEach((ip, i) => {
    const family = spec.ipFamilies?.[i];
    if (family !== undefined && FAMILIES.includes(family) && family !== familyOf(ip))
      out.push(
        invalidValue(
          `spec.clusterIPs[${i}]`,
          ip,
          `expected an ${family} value as indicated by \`ipFamilies[${i}]\``,
        ),
      );
  });
}

interface AffinityConfig {
  readonly clientIP?: { readonly timeoutSeconds?: number };
}

function validateAffinity(spec: ServiceSpec, out: FieldError[]): void {
  validateOneOf(spec.sessionAffinity, ['ClientIP', 'None'], 'spec.sessionAffinity', out);
  const seconds = (spec['sessionAffinityConfig'] as AffinityConfig | undefined)?.clientIP?.timeoutSeconds;
  if (spec.sessionAffinity !== 'ClientIP' || seconds === undefined) return;
  if (seconds <= 0 || seconds > DAY_IN_SECONDS)
    out.push(
      invalidValue(
        'spec.sessionAffinityConfig.clientIP.timeoutSeconds',
        seconds,
        `must be greater than 0 and less than ${DAY_IN_SECONDS}`,
      ),
    );
}

const RANGES = 'service.beta.kubernetes.io/load-balancer-source-ranges';

function validateBalancer({ metadata, spec }: Service, out: FieldError[]): void {
  const ranges = (spec['loadBalancerSourceRanges'] ?? []) as readonly string[];
  const annotated = metadata.annotations?.[RANGES];
  if (ranges.length > 0) {
    const field = 'spec.LoadBalancerSourceRanges';
    if (!isBalancer(spec)) out.push(forbiddenValue(field, ONLY_BALANCER));
    ranges.forEach((range, i) => validateCidr(range.trim(), `${field}[${i}]`, out));
  } else if (annotated !== undefined) {
    const field = `metadata.annotations[${RANGES}]`;
    if (!isBalancer(spec)) out.push(forbiddenValue(field, ONLY_BALANCER));
    if (annotated.trim() !== '')
      for (const range of annotated.split(',')) validateCidr(range.trim(), field, out);
  }
  if (spec['allocateLoadBalancerNodePorts'] !== undefined && !isBalancer(spec))
    out.push(forbiddenValue('spec.allocateLoadBalancerNodePorts', ONLY_BALANCER));
  validateBalancerClass(spec, out);
}

function validateBalancerClass(spec: ServiceSpec, out: FieldError[]): void {
  const className = spec['loadBalancerClass'] as string | undefined;
  if (className === undefined) return;
  if (isBalancer(spec)) validateName(className, 'spec.loadBalancerClass', qualifiedNameErrors, out);
  else out.push(forbiddenValue('spec.loadBalancerClass', ONLY_BALANCER));
}

function validateTraffic(spec: ServiceSpec, out: FieldError[]): void {
  const policy = spec.externalTrafficPolicy;
  const field = 'spec.externalTrafficPolicy';
  if (isExternallyAccessible(spec)) validateOneOf(policy, POLICIES, field, out);
  else if (policy)
    out.push(invalidValue(field, policy, 'may only be set for externally-accessible services'));
  const port = spec['healthCheckNodePort'] as number | undefined;
  const at = 'spec.healthCheckNodePort';
  if (needsHealthCheck(spec)) {
    if (port) validatePortNumber(port, at, out);
  } else if (port)
    out.push(
      invalidValue(
        at,
        port,
        "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'",
      ),
    );
  validateOneOf(spec.internalTrafficPolicy, POLICIES, 'spec.internalTrafficPolicy', out);
  validateOneOf(
    spec['trafficDistribution'] as string | undefined,
    ['PreferClose', 'PreferSameZone', 'PreferSameNode'],
    'spec.trafficDistribution',
    out,
  );
}

const MODE = 'service.kubernetes.io/topology-mode';
const HINTS = 'service.kubernetes.io/topology-aware-hints';

function validateWhole(service: Service, out: FieldError[]): void {
  const { spec } = service;
  const { [MODE]: mode, [HINTS]: hints } = service.metadata.annotations ?? {};
  if (mode !== undefined && hints !== undefined && mode !== hints)
    out.push(
      invalidValue(
        `metadata.annotations[${MODE}]`,
        mode,
        `must match annotations[${HINTS}] when both are specified`,
      ),
    );
  validateTypeNeeds(spec, out);
  const names = new Set<string>();
  const ports = spec.ports ?? [];
  ports.forEach((port, i) => validatePort(port, ports.length > 1, names, `spec.ports[${i}]`, out));
  validateLabels(spec.selector, 'spec.selector', out);
  validateAffinity(spec, out);
  validateClusterIps(spec, out);
  spec.externalIPs?.forEach((ip, i) => {
    const bytes = validateIp(ip, `spec.externalIPs[${i}]`, out);
    if (bytes !== undefined) validateEndpointIp(bytes, `spec.externalIPs[${i}]`, out);
  });
  validateOneOf(spec.type, TYPES, 'spec.type', out);
  validateUniquePorts(spec, ports, out);
  validateBalancer(service, out);
  validateTraffic(spec, out);
}

/** A new Service. */
export function validateService(service: Service, out: FieldError[]): void {
  validateObjectMeta(service.metadata, true, dns1123LabelErrors, 'metadata', out);
  validateWhole(service, out);
}

function validateIpListUpdate(
  key: 'clusterIPs' | 'ipFamilies',
  next: ServiceSpec,
  old: ServiceSpec,
  out: FieldError[],
): void {
  const one = key === 'clusterIPs' ? 'clusterIP' : 'ipFamily';
  const before = old[key] ?? [];
  const after = next[key] ?? [];
  const changed = (i: number) =>
    out.push(asImmutable(invalidValue(`spec.${key}[${i}]`, next[key] ?? null, 'may not change once set')));
  if (before.length === after.length) {
    before.forEach((value, i) => {
      if (value !== after[i]) changed(key === 'clusterIPs' ? i : 0);
    });
    return;
  }
  if (after.length === 0)
    out.push(invalidValue(`spec.${key}[0]`, next[key] ?? null, `primary ${one} can not be unset`));
  else if (before.length > 0 && before[0] !== after[0]) changed(0);
  if (before.length > after.length && after.length === 1 && next.ipFamilyPolicy !== 'SingleStack')
    out.push(
      invalidValue(
        'spec.ipFamilyPolicy',
        next.ipFamilyPolicy ?? null,
        `must be set to 'SingleStack' when releasing the secondary ${one}`,
      ),
    );
}

/** Addresses and families once given stay; a second one may come and go with the policy. */
function validateIpFieldsUpdate(next: ServiceSpec, old: ServiceSpec, out: FieldError[]): void {
  const headless = [isHeadless(next), isHeadless(old)];
  if (next.type === 'ExternalName' || old.type === 'ExternalName') return;
  if (!headless.every(Boolean)) validateIpListUpdate('clusterIPs', next, old, out);
  if (!headless.some(Boolean)) validateIpListUpdate('ipFamilies', next, old, out);
}

export function validateServiceUpdate(next: Service, old: Service, out: FieldError[]): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateIpFieldsUpdate(next.spec, old.spec, out);
  const className = next.spec['loadBalancerClass'];
  if (isBalancer(next.spec) && isBalancer(old.spec) && !jsonEqual(className, old.spec['loadBalancerClass']))
    out.push(
      asImmutable(invalidValue('spec.loadBalancerClass', className ?? null, 'may not change once set')),
    );
  validateBalancerClass(next.spec, out);
  if (
    needsHealthCheck(next.spec) &&
    needsHealthCheck(old.spec) &&
    next.spec['healthCheckNodePort'] !== old.spec['healthCheckNodePort']
  )
    out.push(asImmutable(forbiddenValue('spec.healthCheckNodePort', 'field is immutable')));
  validateWhole(next, out);
}
