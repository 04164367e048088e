/** Models kubectl pkg/cmd/expose and polymorphichelpers for it. */
import type { PodSpec } from '../../../../kube/types/pod.ts';
import type { ServiceSpec } from '../../../../kube/types/service.ts';
import { isObject, type KubeObject, type LabelSelector } from '../../../../kube/json/value.ts';
import { valueOfFlag, type CommandLine } from '../command-line.ts';
import { type Found, visitObjects } from '../objects.ts';
import { overridden } from '../overrides.ts';
import { raise } from '../results.ts';
import { endWithErrors } from '../script.ts';
import type { Script, Shell, Step } from '../types.ts';
import { podSpecOf } from './pod-spec-change.ts';
import { postObject } from './post.ts';

type Labels = Readonly<Record<string, string>>;
type ServicePort = NonNullable<ServiceSpec['ports']>[number];

const EXPOSED = ['ReplicationController', 'Service', 'Pod', 'Deployment', 'ReplicaSet'];
const NAME_MAX = 63;

function readLabels(text: string): Labels | string {
  const out: Record<string, string> = {};
  for (const pair of text.split(',')) {
    const [key = '', value, ...more] = pair.split('=');
    if (value === undefined || more.length > 0) return `unexpected label spec: ${pair}`;
    if (key === '') return 'unexpected empty label key';
    out[key] = value;
  }
  return out;
}

const specOf = (object: KubeObject) => (isObject(object['spec']) ? object['spec'] : {});

/** The labels that the Pods behind an object have. */
function selectorOf(object: KubeObject): Labels | string {
  const cannot = "couldn't retrieve selectors via --selector flag or introspection: ";
  if (object.kind === 'Pod')
    return Object.keys(object.metadata.labels ?? {}).length > 0
      ? (object.metadata.labels as Labels)
      : `${cannot}the pod has no labels and cannot be exposed`;
  const selector = specOf(object)['selector'] as LabelSelector | Labels | undefined;
  if (object.kind === 'Service' || object.kind === 'ReplicationController')
    return selector && Object.keys(selector).length > 0
      ? (selector as Labels)
      : `${cannot}the ${object.kind === 'Service' ? 'service' : 'replication controller'} has no pod selector set`;
  const { matchLabels = {}, matchExpressions = [] } = (selector ?? {}) as LabelSelector;
  return matchExpressions.length > 0
    ? `${cannot}couldn't convert expressions - "${JSON.stringify(matchExpressions)}" to map-based selector format`
    : matchLabels;
}

interface Port {
  readonly port: number;
  readonly protocol: string;
}

/** The ports that an object names itself. */
function portsOf(object: KubeObject): readonly Port[] {
  const ports =
    object.kind === 'Service'
      ? ((specOf(object)['ports'] ?? []) as readonly ServicePort[])
      : ((podSpecOf(object) as PodSpec | undefined)?.containers ?? []).flatMap((container) =>
          (container.ports ?? []).map(({ containerPort, protocol }) => ({ port: containerPort, protocol })),
        );
  return ports.map(({ port, protocol }) => ({ port, protocol: protocol ?? 'TCP' }));
}

const numberOrName = (text: string) => (/^\d+$/.test(text) ? Number(text) : text);

function servicePorts(line: CommandLine, object: KubeObject): readonly ServicePort[] | string {
  const known = portsOf(object);
  const given = valueOfFlag(line, 'port');
  const numbers = given === '' ? [...new Set(known.map(({ port }) => String(port)))] : given.split(',');
  if (numbers.length === 0 && valueOfFlag(line, 'cluster-ip') !== 'None')
    return raise(
      { kind: 'mismatch', field: 'containerPort' },
      "couldn't find port via --port flag or introspection",
    );
  const target = valueOfFlag(line, 'target-port');
  const out: ServicePort[] = [];
  for (const [i, text] of numbers.entries()) {
    if (!/^\d+$/.test(text)) return `strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`;
    const port = Number(text);
    const told = known.filter((one) => one.port === port).map(({ protocol }) => protocol);
    const named = valueOfFlag(line, 'protocol');
    const protocols = named === '' ? (told.length > 0 ? told : ['TCP']) : [named];
    for (const protocol of protocols) {
      const name =
        protocols.length > 1
          ? `port-${i + 1}-${protocol.toLowerCase()}`
          : numbers.length > 1
            ? `port-${i + 1}`
            : '';
      out.push({
        ...(name === '' ? {} : { name }),
        port,
        protocol,
        targetPort: target === '' ? port : numberOrName(target),
      });
    }
  }
  return out;
}

function extras(line: CommandLine): Partial<ServiceSpec> | string {
  const affinity = valueOfFlag(line, 'session-affinity');
  if (!['', 'None', 'ClientIP'].includes(affinity)) return `unknown session affinity: ${affinity}`;
  const type = valueOfFlag(line, 'type');
  const pick = (field: string, value: unknown, wanted: boolean) => (wanted ? { [field]: value } : {});
  const [external, balancer, cluster] = ['external-ip', 'load-balancer-ip', 'cluster-ip'].map((name) =>
    valueOfFlag(line, name),
  );
  return {
    ...pick('type', type, type !== ''),
    ...pick('externalIPs', [external], external !== ''),
    ...pick('loadBalancerIP', balancer, balancer !== '' && type === 'LoadBalancer'),
    ...pick('sessionAffinity', affinity, affinity !== ''),
    ...pick('clusterIP', cluster, cluster !== ''),
  };
}

/** The Service in front of an object, or why there can be none. */
function serviceFor(line: CommandLine, object: KubeObject): KubeObject | string {
  if (!EXPOSED.includes(object.kind)) {
    const group = object.apiVersion.includes('/') ? `.${object.apiVersion.split('/')[0]}` : '';
    return `cannot expose a ${object.kind}${group}`;
  }
  const given = valueOfFlag(line, 'selector');
  const selector = given === '' ? selectorOf(object) : readLabels(given);
  if (typeof selector === 'string') return selector;
  const ports = servicePorts(line, object);
  if (typeof ports === 'string') return ports;
  const wanted = valueOfFlag(line, 'labels');
  const labels = wanted === '' ? object.metadata.labels : readLabels(wanted);
  if (typeof labels === 'string') return labels;
  const more = extras(line);
  if (typeof more === 'string') return more;
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: {
      name: valueOfFlag(line, 'name') || (object.metadata.name ?? '').slice(0, NAME_MAX),
      ...(labels && Object.keys(labels).length > 0 ? { labels } : {}),
    },
    spec: { ...(ports.length > 0 ? { ports } : {}), selector, ...more },
    status: { loadBalancer: {} },
  };
}

function* exposeOne(line: CommandLine, { object }: Found): Step<readonly string[]> {
  const service = serviceFor(line, object);
  const wanted = typeof service === 'string' ? service : overridden(service, line);
  if (typeof wanted === 'string') return [`error: ${wanted}`];
  const error = yield* postObject(line, { object: wanted, manager: 'kubectl-expose', done: 'exposed' });
  return error === undefined ? [] : [error];
}

/** kubectl expose deployment NAME --port=80. */
export function* expose(line: CommandLine, shell: Shell): Script {
  const search = { args: line.args, asWritten: true, hasOwnSelector: true };
  return yield* endWithErrors(yield* visitObjects(line, shell, search, (one) => exposeOne(line, one)));
}
