/** Models pkg/apis/networking/validation: Ingresses, their classes, and NetworkPolicies. */
import {
  forbiddenValue,
  invalidValue,
  requiredValue,
  tooLongValue,
  unsupportedValue,
  type FieldError,
} from '../../api/field-error.ts';
import { contains, parseCidr, parseIp } from '../../notation/ip-address.ts';
import { dns1123LabelErrors, dns1123SubdomainErrors, wildcardSubdomainErrors } from '../../notation/names.ts';
import type {
  Ingress,
  IngressBackend,
  IngressClass,
  IngressPath,
  IngressRule,
  IngressSpec,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
} from '../../types/network.ts';
import type { TypedReference } from '../../types/storage.ts';
import { validateLabelSelector } from './label-selector.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from './metadata.ts';
import {
  pathSegmentErrors,
  portNameErrors,
  validateCidr,
  validateName,
  validateOneOf,
  validatePortNumber,
  validatePrefixedPath,
  validateRequiredName,
  validateUnchanged,
} from './primitives.ts';

function validateReference(ref: TypedReference, field: string, out: FieldError[]): void {
  if (typeof ref.apiGroup === 'string')
    validateName(ref.apiGroup, `${field}.apiGroup`, dns1123SubdomainErrors, out);
  validateRequiredName(ref.kind, `${field}.kind`, pathSegmentErrors, out);
  validateRequiredName(ref.name, `${field}.name`, pathSegmentErrors, out);
}

function validateServiceBackend(
  service: NonNullable<IngressBackend['service']>,
  field: string,
  out: FieldError[],
): void {
  validateRequiredName(service.name, `${field}.service.name`, dns1123LabelErrors, out);
  const { name, number } = service.port ?? {};
  if (name && number) out.push(invalidValue(field, '', 'cannot set both port name & port number'));
  else if (name) validateName(name, `${field}.service.port.name`, portNameErrors, out);
  else if (number) validatePortNumber(number, `${field}.service.port.number`, out);
  else out.push(requiredValue(field, 'port name or number is required'));
}

function validateBackend(backend: IngressBackend, field: string, out: FieldError[]): void {
  const { resource, service } = backend;
  if (resource && service) out.push(invalidValue(field, '', 'cannot set both resource and service backends'));
  else if (resource) validateReference(resource, `${field}.resource`, out);
  else if (service) validateServiceBackend(service, field, out);
  else out.push(invalidValue(field, '', 'resource or service backend is required'));
}

const PATH_TYPES = ['Exact', 'ImplementationSpecific', 'Prefix'];
const BAD_PARTS = ['//', '/./', '/../', '%2f', '%2F'];
const BAD_ENDS = ['/..', '/.'];

function validatePath(item: IngressPath, field: string, out: FieldError[]): void {
  const { path = '', pathType } = item;
  const at = `${field}.path`;
  if (pathType === undefined)
    return void out.push(requiredValue(`${field}.pathType`, 'pathType must be specified'));
  const strict = pathType === 'Exact' || pathType === 'Prefix';
  if (!PATH_TYPES.includes(pathType)) out.push(unsupportedValue(`${field}.pathType`, pathType, PATH_TYPES));
  else if (!path.startsWith('/') && (strict || path !== ''))
    out.push(invalidValue(at, path, 'must be an absolute path'));
  if (strict) {
    for (const part of BAD_PARTS)
      if (path.includes(part)) out.push(invalidValue(at, path, `must not contain '${part}'`));
    for (const end of BAD_ENDS)
      if (path.endsWith(end)) out.push(invalidValue(at, path, `cannot end with '${end}'`));
  }
  validateBackend(item.backend ?? {}, `${field}.backend`, out);
}

function validateHost(host: string, field: string, out: FieldError[]): void {
  validateName(host, field, host.includes('*') ? wildcardSubdomainErrors : dns1123SubdomainErrors, out);
}

function validateRule({ host, http }: IngressRule, field: string, out: FieldError[]): void {
  if (host) {
    if (parseIp(host) !== undefined)
      out.push(invalidValue(`${field}.host`, host, 'must be a DNS name, not an IP address'));
    validateHost(host, `${field}.host`, out);
  }
  if (!http) return;
  if (!http.paths?.length) out.push(requiredValue(`${field}.http.paths`));
  http.paths?.forEach((path, i) => validatePath(path, `${field}.http.paths[${i}]`, out));
}

function validateIngressSpec(spec: IngressSpec, out: FieldError[]): void {
  const { rules, defaultBackend, ingressClassName } = spec;
  if (!rules?.length && !defaultBackend)
    out.push(invalidValue('spec', rules ?? null, 'either `defaultBackend` or `rules` must be specified'));
  if (defaultBackend) validateBackend(defaultBackend, 'spec.defaultBackend', out);
  rules?.forEach((rule, i) => validateRule(rule, `spec.rules[${i}]`, out));
  spec.tls?.forEach(({ hosts, secretName }, i) => {
    hosts?.forEach((host, j) => validateHost(host, `spec.tls[${i}].hosts[${j}]`, out));
    if (secretName) validateName(secretName, `spec.tls[${i}].secretName`, dns1123SubdomainErrors, out);
  });
  if (ingressClassName !== undefined)
    validateName(ingressClassName, 'spec.ingressClassName', dns1123SubdomainErrors, out);
}

const CLASS = 'kubernetes.io/ingress.class';

function validateWholeIngress(ingress: Ingress, out: FieldError[]): void {
  validateObjectMeta(ingress.metadata, true, dns1123SubdomainErrors, 'metadata', out);
  validateIngressSpec(ingress.spec ?? {}, out);
}

export function validateIngress(ingress: Ingress, out: FieldError[]): void {
  validateWholeIngress(ingress, out);
  const named = ingress.spec?.ingressClassName;
  const annotated = ingress.metadata.annotations?.[CLASS];
  if (annotated !== undefined && named !== undefined && annotated !== named)
    out.push(
      invalidValue(
        `annotations.${CLASS}`,
        annotated,
        'must match `ingressClassName` when both are specified',
      ),
    );
}

export function validateIngressUpdate(next: Ingress, old: Ingress, out: FieldError[]): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateWholeIngress(next, out);
}

const CONTROLLER_MAX = 250;

export function validateIngressClass(object: IngressClass, out: FieldError[]): void {
  const { controller = '', parameters } = object.spec ?? {};
  validateObjectMeta(object.metadata, false, dns1123SubdomainErrors, 'metadata', out);
  if (controller.length > CONTROLLER_MAX) out.push(tooLongValue('spec.controller', CONTROLLER_MAX));
  validatePrefixedPath(controller, 'spec.controller', out);
  if (!parameters) return;
  const field = 'spec.parameters';
  const { scope, namespace } = parameters;
  validateReference(parameters, field, out);
  if (scope === undefined) out.push(requiredValue(`${field}.scope`));
  validateOneOf(scope, ['Cluster', 'Namespace'], `${field}.scope`, out);
  if (scope === 'Namespace' && namespace === undefined)
    out.push(requiredValue(`${field}.namespace`, "`parameters.scope` is set to 'Namespace'"));
  else if (scope === 'Namespace')
    validateName(namespace ?? '', `${field}.namespace`, dns1123LabelErrors, out);
  else if (scope === 'Cluster' && namespace !== undefined)
    out.push(forbiddenValue(`${field}.namespace`, "`parameters.scope` is set to 'Cluster'"));
}

export function validateIngressClassUpdate(next: IngressClass, old: IngressClass, out: FieldError[]): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateUnchanged(next.spec?.controller, old.spec?.controller, 'spec.controller', out);
  validateIngressClass(next, out);
}

function validatePolicyPort(item: NetworkPolicyPort, field: string, out: FieldError[]): void {
  const { port, endPort } = item;
  validateOneOf(item.protocol, ['TCP', 'UDP', 'SCTP'], `${field}.protocol`, out);
  if (typeof port === 'string') validateName(port, `${field}.port`, portNameErrors, out);
  else if (port !== undefined) validatePortNumber(port, `${field}.port`, out);
  if (endPort === undefined) return;
  if (typeof port !== 'number') {
    const why = port === undefined ? 'not specified' : 'non-numeric';
    out.push(invalidValue(`${field}.endPort`, endPort, `may not be specified when \`port\` is ${why}`));
    return;
  }
  if (endPort < port)
    out.push(invalidValue(`${field}.endPort`, port, 'must be greater than or equal to `port`'));
  validatePortNumber(endPort, `${field}.endPort`, out);
}

function validateIpBlock(
  { cidr, except = [] }: NonNullable<NetworkPolicyPeer['ipBlock']>,
  field: string,
  out: FieldError[],
): void {
  if (!cidr) return void out.push(requiredValue(`${field}.cidr`));
  const range = validateCidr(cidr, `${field}.cidr`, out);
  if (range === undefined) return;
  except.forEach((text, i) => {
    validateCidr(text, `${field}.except[${i}]`, out);
    const inner = parseCidr(text);
    if (inner === undefined) return;
    if (!contains(range, inner.bytes) || range.prefixLength >= inner.prefixLength)
      out.push(invalidValue(`${field}.except[${i}]`, text, 'must be a strict subset of `cidr`'));
  });
}

function validatePeer(peer: NetworkPolicyPeer, field: string, out: FieldError[]): void {
  const { podSelector, namespaceSelector, ipBlock } = peer;
  validateLabelSelector(podSelector, `${field}.podSelector`, out);
  validateLabelSelector(namespaceSelector, `${field}.namespaceSelector`, out);
  if (ipBlock) validateIpBlock(ipBlock, `${field}.ipBlock`, out);
  if (!podSelector && !namespaceSelector && !ipBlock) out.push(requiredValue(field, 'must specify a peer'));
  else if (ipBlock && (podSelector || namespaceSelector))
    out.push(forbiddenValue(field, 'may not specify both ipBlock and another peer'));
}

const DIRECTIONS = [
  ['ingress', 'from'],
  ['egress', 'to'],
] as const;

function validatePolicySpec(spec: NetworkPolicy['spec'], out: FieldError[]): void {
  validateLabelSelector(spec.podSelector, 'spec.podSelector', out);
  for (const [direction, peers] of DIRECTIONS)
    spec[direction]?.forEach((rule, i) => {
      const field = `spec.${direction}[${i}]`;
      rule.ports?.forEach((port, j) => validatePolicyPort(port, `${field}.ports[${j}]`, out));
      rule[peers]?.forEach((peer, j) => validatePeer(peer, `${field}.${peers}[${j}]`, out));
    });
  const types = spec.policyTypes ?? [];
  if (types.length > 2)
    out.push(invalidValue('spec.policyTypes', types, 'may not specify more than two policyTypes'));
  else types.forEach((type, i) => validateOneOf(type, ['Ingress', 'Egress'], `spec.policyTypes[${i}]`, out));
}

export function validateNetworkPolicy(policy: NetworkPolicy, out: FieldError[]): void {
  validateObjectMeta(policy.metadata, true, dns1123SubdomainErrors, 'metadata', out);
  validatePolicySpec(policy.spec, out);
}

export function validateNetworkPolicyUpdate(
  next: NetworkPolicy,
  old: NetworkPolicy,
  out: FieldError[],
): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validatePolicySpec(next.spec, out);
}
