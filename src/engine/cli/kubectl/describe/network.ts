/** Models `kubectl describe` of Services, Endpoints, EndpointSlices, Ingresses, IngressClasses, NetworkPolicies, ServiceCIDRs and IPAddresses. */
import { formatLabels, formatLabelSelector } from '../../../../kube/notation/labels.ts';
import type { EndpointSlice, Service, ServicePort } from '../../../../kube/types/service.ts';
import type { Condition, KubeObject, LabelSelector } from '../../../../kube/json/value.ts';
import { listAt, nameRows, row, rowAt, textAt, timeAt, valueAt } from './fields.ts';
import { annotationLines, labelLines } from './sections.ts';

const SHOWN_MAX = 3;

const metaLines = ({ metadata }: KubeObject) =>
  labelLines('Labels', metadata.labels) + annotationLines('Annotations', metadata.annotations);

/**
 * `10.0.0.1:80,10.0.0.2:80 + 3 more...`: ready addresses with the ports of one name. One that is not ready behind the third makes it say `+ 0 more...`, as
 * the real one does. Models formatEndpointSlices.
 */
function endpointsText(slices: readonly EndpointSlice[], portName: string): string {
  if (slices.length === 0) return '<none>';
  const host = (address: string) => (address.includes(':') ? `[${address}]` : address);
  const all = slices.flatMap(({ ports, endpoints }) => {
    const named = (ports ?? []).filter((port) => (port.name ?? '') === portName);
    const forms = ports?.length
      ? named.map(
          ({ port }) =>
            (ip: string) =>
              `${host(ip)}:${port}`,
        )
      : [String];
    return forms.flatMap((form) =>
      (endpoints ?? []).map(({ addresses, conditions }) =>
        conditions?.ready === false ? undefined : form(addresses[0] ?? ''),
      ),
    );
  });
  const ready = all.filter((text) => text !== undefined);
  const shown = ready.slice(0, SHOWN_MAX);
  const isCut = shown.length === SHOWN_MAX && all.length > all.indexOf(shown[SHOWN_MAX - 1]) + 1;
  return `${shown.join(',')}${isCut ? ` + ${ready.length - SHOWN_MAX} more...` : ''}`;
}

function portLines(port: ServicePort, slices: readonly EndpointSlice[]): string {
  const name = port.name || '<unset>';
  const protocol = port.protocol ?? '';
  return [
    row('Port', `${name}\t${port.port}/${protocol}`),
    row('TargetPort', `${port.targetPort ?? 0}/${protocol}`),
    port.appProtocol === undefined ? '' : row('AppProtocol', port.appProtocol),
    port.nodePort ? row('NodePort', `${name}\t${port.nodePort}/${protocol}`) : '',
    row('Endpoints', endpointsText(slices, port.name ?? '')),
  ].join('');
}

interface Ingress {
  readonly ip?: string;
  readonly ipMode?: string;
  readonly hostname?: string;
}

function balancerText(ingress: readonly Ingress[]): string {
  return ingress
    .map(({ ip, ipMode, hostname }) => (ip ? `${ip}${ipMode ? ` (${ipMode})` : ''}` : (hostname ?? '')))
    .join(', ');
}

const joined = (list: readonly string[] | undefined, between = ',') => (list ?? []).join(between);
const rowIf = (title: string, value: string) => (value === '' ? '' : row(title, value));

export function serviceBody(object: KubeObject, slices: readonly EndpointSlice[]): string {
  const { spec } = object as Service;
  return [
    nameRows(object),
    metaLines(object),
    row('Selector', formatLabels(spec.selector)),
    row('Type', spec.type ?? ''),
    rowAt('IP Family Policy', spec, 'ipFamilyPolicy'),
    row('IP Families', joined(spec.ipFamilies) || '<none>'),
    row('IP', spec.clusterIP ?? ''),
    row('IPs', joined(spec.clusterIPs) || '<none>'),
    rowIf('External IPs', joined(spec.externalIPs)),
    rowAt('Desired LoadBalancer IP', spec, 'loadBalancerIP'),
    rowAt('External Name', spec, 'externalName'),
    rowIf('LoadBalancer Ingress', balancerText(listAt<Ingress>(object, 'status.loadBalancer.ingress'))),
    ...(spec.ports ?? []).map((port) => portLines(port, slices)),
    row('Session Affinity', spec.sessionAffinity ?? ''),
    rowAt('External Traffic Policy', spec, 'externalTrafficPolicy'),
    rowAt('Internal Traffic Policy', spec, 'internalTrafficPolicy'),
    rowAt('HealthCheck NodePort', spec, 'healthCheckNodePort'),
    rowIf('LoadBalancer Source Ranges', listAt<string>(spec, 'loadBalancerSourceRanges').join(',')),
    rowAt('Traffic Distribution', spec, 'trafficDistribution'),
  ].join('');
}

interface Subset {
  readonly addresses?: readonly { readonly ip: string }[];
  readonly notReadyAddresses?: readonly { readonly ip: string }[];
  readonly ports?: readonly { readonly name?: string; readonly port: number; readonly protocol?: string }[];
}

function subsetLines({ addresses = [], notReadyAddresses = [], ports = [] }: Subset): string {
  const rows = ports.map((port) => `    ${port.name || '<unset>'}\t${port.port}\t${port.protocol ?? ''}\n`);
  return [
    row('Addresses', addresses.map(({ ip }) => ip).join(',') || '<none>', '  '),
    row('NotReadyAddresses', notReadyAddresses.map(({ ip }) => ip).join(',') || '<none>', '  '),
    rows.length === 0 ? '' : `  Ports:\n    Name\tPort\tProtocol\n    ----\t----\t--------\n${rows.join('')}`,
    '\n',
  ].join('');
}

export function endpointsBody(object: KubeObject): string {
  const subsets = listAt<Subset>(object, 'subsets').map(subsetLines);
  return `${nameRows(object)}${metaLines(object)}Subsets:\n${subsets.join('')}`;
}

export function endpointSliceBody(object: KubeObject): string {
  const { addressType, ports, endpoints } = object as EndpointSlice;
  const portRows = (ports ?? []).map(
    (port) => `  ${port.name || '<unset>'}\t${port.port ?? '<unset>'}\t${port.protocol ?? ''}\n`,
  );
  const endpointRows = (endpoints ?? []).map((endpoint) => {
    const target = valueAt(endpoint, 'targetRef');
    return [
      row('- Addresses', endpoint.addresses.join(', ') || '<none>', '  '),
      '    Conditions:\n',
      row('Ready', textAt(endpoint, 'conditions.ready', '<unset>'), '      '),
      row('Hostname', textAt(endpoint, 'hostname', '<unset>'), '    '),
      target ? row('TargetRef', `${textAt(target, 'kind')}/${textAt(target, 'name')}`, '    ') : '',
      row('NodeName', textAt(endpoint, 'nodeName', '<unset>'), '    '),
      row('Zone', textAt(endpoint, 'zone', '<unset>'), '    '),
    ].join('');
  });
  return [
    nameRows(object),
    metaLines(object),
    row('AddressType', addressType),
    portRows.length === 0
      ? 'Ports: <unset>\n'
      : `Ports:\n  Name\tPort\tProtocol\n  ----\t----\t--------\n${portRows.join('')}`,
    endpointRows.length === 0 ? 'Endpoints: <none>\n' : `Endpoints:\n${endpointRows.join('')}`,
  ].join('');
}

/** What is behind the Services that an Ingress names. */
export interface Backends {
  readonly service: (name: string) => KubeObject | string;
  readonly slices: (name: string) => readonly EndpointSlice[];
}

function backendText(backend: unknown, backends: Backends): string {
  const name = textAt(backend, 'service.name');
  if (name === '') {
    const group = textAt(backend, 'resource.apiGroup', '<none>');
    return `APIGroup: ${group}, Kind: ${textAt(backend, 'resource.kind')}, Name: ${textAt(backend, 'resource.name')}`;
  }
  const port = textAt(backend, 'service.port.number') || textAt(backend, 'service.port.name');
  const service = backends.service(name);
  if (typeof service === 'string') return `${name}:${port} (<error: ${service}>)`;
  const found = ((service as Service).spec.ports ?? [])
    .filter((one) => String(one.port) === port || one.name === port)
    .at(-1);
  return `${name}:${port} (${endpointsText(backends.slices(name), found?.name ?? '')})`;
}

interface Rule {
  readonly host?: string;
  readonly http?: { readonly paths?: readonly { readonly path?: string; readonly backend: unknown }[] };
}

export function ingressBody(object: KubeObject, backends: Backends): string {
  const fallback = valueAt(object, 'spec.defaultBackend');
  const fallbackText = fallback ? backendText(fallback, backends) : '<default>';
  const rules = listAt<Rule>(object, 'spec.rules').filter(({ http }) => http);
  const ruleLines = rules.map(({ host, http }) => {
    const paths = (http?.paths ?? []).map(
      ({ path = '', backend }) => `    \t${path} \t${backendText(backend, backends)}\n`,
    );
    return `  ${host || '*'}\t\n${paths.join('')}`;
  });
  const tls = listAt<{ readonly secretName?: string; readonly hosts?: readonly string[] }>(
    object,
    'spec.tls',
  ).map(({ secretName, hosts = [] }) =>
    secretName ? `  ${secretName} terminates ${hosts.join(',')}\n` : `  SNI routes ${hosts.join(',')}\n`,
  );
  const addresses = listAt<Ingress>(object, 'status.loadBalancer.ingress').map(
    ({ ip, hostname }) => ip || hostname || '',
  );
  return [
    row('Name', object.metadata.name ?? ''),
    labelLines('Labels', object.metadata.labels),
    row('Namespace', object.metadata.namespace ?? ''),
    row('Address', [...new Set(addresses)].sort().join(',')),
    row('Ingress Class', textAt(object, 'spec.ingressClassName', '<none>')),
    row('Default backend', fallbackText),
    tls.length === 0 ? '' : `TLS:\n${tls.join('')}`,
    'Rules:\n  Host\tPath\tBackends\n  ----\t----\t--------\n',
    ruleLines.length === 0 ? `  *\t*\t${fallbackText}\n` : ruleLines.join(''),
    annotationLines('Annotations', object.metadata.annotations),
  ].join('');
}

export function ingressClassBody(object: KubeObject): string {
  const parameters = valueAt(object, 'spec.parameters');
  return [
    row('Name', object.metadata.name ?? ''),
    metaLines(object),
    row('Controller', textAt(object, 'spec.controller')),
    parameters
      ? `Parameters:\n${rowAt('APIGroup', parameters, 'apiGroup', '  ')}${row('Kind', textAt(parameters, 'kind'), '  ')}${row('Name', textAt(parameters, 'name'), '  ')}`
      : '',
  ].join('');
}

interface PolicyPort {
  readonly port?: number | string;
  readonly protocol?: string;
  readonly endPort?: number;
}

interface Peer {
  readonly podSelector?: LabelSelector;
  readonly namespaceSelector?: LabelSelector;
  readonly ipBlock?: { readonly cidr: string; readonly except?: readonly string[] };
}

function peerLines({ podSelector, namespaceSelector, ipBlock }: Peer): string {
  const selectors = [
    namespaceSelector ? `      NamespaceSelector: ${formatLabelSelector(namespaceSelector)}\n` : '',
    podSelector ? `      PodSelector: ${formatLabelSelector(podSelector)}\n` : '',
  ].join('');
  if (selectors !== '' || !ipBlock) return selectors;
  return `      IPBlock:\n        CIDR: ${ipBlock.cidr}\n        Except: ${joined(ipBlock.except, ', ')}\n`;
}

/** `way`: From or To; `side`: source or destination. */
function policyRuleLines(
  ports: readonly PolicyPort[],
  peers: readonly Peer[],
  way: string,
  side: string,
): string {
  const portRows = ports.map(({ port = '<nil>', protocol = 'TCP', endPort }) =>
    endPort === undefined
      ? `    To Port: ${port}/${protocol}\n`
      : `    To Port Range: ${port}-${endPort}/${protocol}\n`,
  );
  const peerRows = peers.map((peer) => `    ${way}:\n${peerLines(peer)}`);
  return [
    portRows.join('') || '    To Port: <any> (traffic allowed to all ports)\n',
    peerRows.join('') || `    ${way}: <any> (traffic not restricted by ${side})\n`,
  ].join('');
}

function directionLines(object: KubeObject, direction: 'ingress' | 'egress'): string {
  const types = listAt<string>(object, 'spec.policyTypes').map((type) => type.toLowerCase());
  if (!types.includes(direction)) return `  Not affecting ${direction} traffic\n`;
  const way = direction === 'ingress' ? 'From' : 'To';
  const side = direction === 'ingress' ? 'source' : 'destination';
  const rules = listAt<object>(object, `spec.${direction}`).map((rule) =>
    policyRuleLines(listAt<PolicyPort>(rule, 'ports'), listAt<Peer>(rule, way.toLowerCase()), way, side),
  );
  const isolated = `    <none> (Selected pods are isolated for ${direction} connectivity)\n`;
  return `  Allowing ${direction} traffic:\n${rules.join('    ----------\n') || isolated}`;
}

export function networkPolicyBody(object: KubeObject): string {
  const selector = formatLabelSelector(valueAt(object, 'spec.podSelector') as LabelSelector | undefined);
  const all = '<none> (Allowing the specific traffic to all pods in this namespace)';
  const created = textAt(object, 'metadata.creationTimestamp').replace('T', ' ').replace('Z', ' +0000 UTC');
  return [
    nameRows(object),
    row('Created on', created),
    metaLines(object),
    `Spec:\n  PodSelector:     ${selector === '<none>' ? all : selector}\n`,
    directionLines(object, 'ingress'),
    directionLines(object, 'egress'),
    `  Policy Types: ${listAt<string>(object, 'spec.policyTypes').join(', ') || '<none>'}\n`,
  ].join('');
}

export function serviceCidrBody(object: KubeObject): string {
  const conditions = listAt<Condition>(object, 'status.conditions').map(
    (c) =>
      `  ${c.type}\t${c.status}\t${timeAt(c, 'lastTransitionTime')}\t${c.reason ?? ''}\t${c.message ?? ''}\n`,
  );
  return [
    row('Name', object.metadata.name ?? ''),
    metaLines(object),
    row('CIDRs', listAt<string>(object, 'spec.cidrs').join(', ')),
    conditions.length === 0
      ? ''
      : `Status:\nConditions:\n  Type\tStatus\tLastTransitionTime\tReason\tMessage\n  ----\t------\t------------------\t------\t-------\n${conditions.join('')}`,
  ].join('');
}

export function ipAddressBody(object: KubeObject): string {
  const parent = valueAt(object, 'spec.parentRef');
  const fields = ['Group', 'Resource', 'Namespace', 'Name'];
  return [
    row('Name', object.metadata.name ?? ''),
    metaLines(object),
    parent
      ? `Parent Reference:\n${fields.map((field) => row(field, textAt(parent, field.toLowerCase()), '  ')).join('')}`
      : '',
  ].join('');
}
