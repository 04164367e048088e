/** Models kubectl pkg/cmd/create: service clusterip, nodeport, loadbalancer, externalname; ingress. */
import { dns1123SubdomainErrors } from '../../../../kube/notation/names.ts';
import { listOfFlag, valueOfFlag, type CommandLine } from '../command-line.ts';
import type { Shell } from '../types.ts';
import type { Creation } from './creation.ts';

const PORT_MAX = 65_535;

const numberOrName = (text: string) => (/^\d+$/.test(text) ? Number(text) : text);

interface PortPair {
  readonly port: number;
  readonly targetPort: number | string;
}

/** `80`, `80:8080`, `80:http`. */
function readPorts(text: string): PortPair | string {
  const [first = '', second] = text.split(':');
  if (!/^\d+$/.test(first)) return `strconv.ParseUint: parsing ${JSON.stringify(first)}: invalid syntax`;
  const port = Number(first);
  if (port > PORT_MAX) return `strconv.ParseUint: parsing ${JSON.stringify(first)}: value out of range`;
  if (second === undefined) return { port, targetPort: port };
  const targetPort = numberOrName(second);
  if (typeof targetPort === 'number' && (targetPort < 1 || targetPort > PORT_MAX))
    return `must be between 1 and ${PORT_MAX}, inclusive`;
  return { port, targetPort };
}

function service(line: CommandLine, name: string, type: string): Creation | string {
  const nodePort = Number(valueOfFlag(line, 'node-port') || '0');
  const ports: object[] = [];
  for (const text of listOfFlag(line, 'tcp')) {
    const pair = readPorts(text);
    if (typeof pair === 'string') return pair;
    ports.push({
      name: text.replaceAll(':', '-'),
      ...pair,
      protocol: 'TCP',
      ...(nodePort === 0 ? {} : { nodePort }),
    });
  }
  const labels = { app: name };
  const [clusterIP, externalName] = [valueOfFlag(line, 'clusterip'), valueOfFlag(line, 'external-name')];
  const spec = {
    type,
    selector: labels,
    ...(ports.length > 0 ? { ports } : {}),
    ...(clusterIP === '' ? {} : { clusterIP }),
    ...(externalName === '' ? {} : { externalName }),
  };
  return {
    object: {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name, labels },
      spec,
      status: { loadBalancer: {} },
    },
    failing: `failed to create ${type} service: `,
  };
}

function serviceWithPorts(type: string) {
  return (line: CommandLine, _: Shell, name: string): Creation | string =>
    listOfFlag(line, 'tcp').length === 0 && valueOfFlag(line, 'clusterip') !== 'None'
      ? 'at least one tcp port specifier must be provided'
      : service(line, name, type);
}

export const clusterIpService = serviceWithPorts('ClusterIP');
export const nodePortService = serviceWithPorts('NodePort');
export const loadBalancerService = serviceWithPorts('LoadBalancer');

/** kubectl create service externalname. */
export function externalNameService(line: CommandLine, _: Shell, name: string): Creation | string {
  const target = valueOfFlag(line, 'external-name');
  return dns1123SubdomainErrors(target).length > 0
    ? `invalid service external name ${target}`
    : service(line, name, 'ExternalName');
}

const RULE = /^([\w*\-.]*)(\/.*)=([\w-]+):([\w-]+)(,tls=?([\w-]+)?)?/;

function backend(text: string): object {
  const [name = '', port = ''] = text.split(':');
  const number = numberOrName(port);
  return { service: { name, port: typeof number === 'number' ? { number } : { name: number } } };
}

interface Rule {
  readonly host: string;
  readonly path: object;
  /** Undefined without `,tls`; empty without the name of a Secret. */
  readonly secret: string | undefined;
}

function readRule(text: string): Rule {
  const [route = '', tls] = text.split(',');
  const slash = route.indexOf('/');
  const [where = '', to = ''] = route.slice(slash).split('=');
  const isPrefix = where.endsWith('*');
  return {
    host: route.slice(0, slash),
    path: {
      path: isPrefix ? where.slice(0, -1) : where,
      pathType: isPrefix ? 'Prefix' : 'Exact',
      backend: backend(to),
    },
    secret: tls === undefined ? undefined : (tls.split('=')[1] ?? ''),
  };
}

/** Paths of one host stand together. */
function rulesOf(rules: readonly Rule[]): readonly object[] {
  return [...new Set(rules.map(({ host }) => host))].map((host) => ({
    ...(host === '' ? {} : { host }),
    http: { paths: rules.filter((rule) => rule.host === host).map(({ path }) => path) },
  }));
}

/** Hosts of one Secret stand together; of a host named twice the first counts. */
function tlsOf(rules: readonly Rule[]): readonly object[] {
  const secured = rules.filter(
    (rule, i) =>
      rule.secret !== undefined &&
      rules.findIndex((other) => other.secret !== undefined && other.host === rule.host) === i,
  );
  return [...new Set(secured.map(({ secret }) => secret))].flatMap((secret) => {
    const hosts = secured.flatMap((rule) => (rule.secret === secret && rule.host !== '' ? [rule.host] : []));
    const entry = { ...(hosts.length > 0 ? { hosts } : {}), ...(secret ? { secretName: secret } : {}) };
    return Object.keys(entry).length > 0 ? [entry] : [];
  });
}

function ingressError(
  rules: readonly string[],
  annotations: readonly string[],
  fallback: string,
): string | undefined {
  if (fallback === '' && rules.length === 0)
    return 'not enough information provided: every ingress has to either specify a default-backend (which catches all traffic) or a list of rules (which catch specific paths)';
  const rule = rules.find((text) => !RULE.test(text));
  if (rule !== undefined)
    return `rule ${rule} is invalid and should be in format host/path=svcname:svcport[,tls[=secret]]`;
  const annotation = annotations.find((text) => !text.includes('='));
  if (annotation !== undefined)
    return `annotation ${annotation} is invalid and should be in format key=[value]`;
  return fallback !== '' && fallback.split(':').length !== 2
    ? 'default-backend should be in format servicename:serviceport'
    : undefined;
}

/** kubectl create ingress. */
export function ingress(line: CommandLine, _: Shell, name: string): Creation | string {
  const texts = line.flags.get('rule') ?? [];
  const annotations = line.flags.get('annotation') ?? [];
  const [fallback, className] = [valueOfFlag(line, 'default-backend'), valueOfFlag(line, 'class')];
  const wrong = ingressError(texts, annotations, fallback);
  if (wrong !== undefined) return wrong;
  const read = texts.map(readRule);
  const [rules, tls] = [rulesOf(read), tlsOf(read)];
  const spec = {
    ...(className === '' ? {} : { ingressClassName: className }),
    ...(fallback === '' ? {} : { defaultBackend: backend(fallback) }),
    ...(rules.length > 0 ? { rules } : {}),
    ...(tls.length > 0 ? { tls } : {}),
  };
  const noted = Object.fromEntries(
    annotations.map((text) => [text.slice(0, text.indexOf('=')), text.slice(text.indexOf('=') + 1)]),
  );
  return {
    object: {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'Ingress',
      metadata: { name, ...(annotations.length > 0 ? { annotations: noted } : {}) },
      spec,
      status: { loadBalancer: {} },
    },
    failing: 'failed to create ingress: ',
  };
}
