/** Endpoints and paths, for the kinds that route traffic. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { fieldsAt, stringIn } from '../../../kube/relations/fields.ts';
import { referencesOf } from '../../../kube/relations/references.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import type { Line, PathRow, Status } from './content.ts';
import type { Describe, DescribeContext } from './describe-workloads.ts';

interface ServiceSpec {
  readonly type?: string;
  readonly clusterIP?: string;
  readonly externalName?: string;
}

interface Slice extends KubeObject {
  readonly endpoints?:
    | readonly {
        readonly addresses?: readonly string[];
        readonly conditions?: { readonly ready?: boolean };
      }[]
    | null;
  readonly ports?: readonly { readonly port?: number }[] | null;
}

const specOf = (service: KubeObject): ServiceSpec => service['spec'] ?? {};

const knowsEndpoints = ({ metadata }: KubeObject, { index }: DescribeContext): boolean =>
  index.covers('endpointslices.discovery.k8s.io', metadata.namespace);

function endpointsOf({ metadata }: KubeObject, { index }: DescribeContext) {
  const all = index
    .list<Slice>('endpointslices.discovery.k8s.io', metadata.namespace)
    .filter(({ object }) => object.metadata.labels?.['kubernetes.io/service-name'] === metadata.name)
    .flatMap(({ object }) => object.endpoints ?? []);
  return { total: all.length, ready: all.filter(({ conditions }) => conditions?.ready !== false).length };
}

export const describeService: Describe = (object, _, context) => {
  const { t } = context;
  const { type, clusterIP, externalName } = specOf(object);
  const note = clusterIP === 'None' ? 'headless' : type === 'ClusterIP' ? undefined : type;
  if (type === 'ExternalName') return { note, lines: [{ text: externalName }] };
  if (!knowsEndpoints(object, context)) return { note, lines: [{ text: clusterIP }] };
  const { ready, total } = endpointsOf(object, context);
  const endpoints: Line =
    ready > 0
      ? { strong: String(ready), text: t('objects.card.endpoints', { n: ready }) }
      : {
          status: {
            glyph: 'failed',
            word: t(total > 0 ? 'objects.card.no-ready-endpoints' : 'objects.card.no-endpoints'),
          },
        };
  const own = objectStatus(object);
  const status = own?.word === 'Pending' ? { ...own, word: t('objects.card.no-external-ip') } : own;
  return { note, lines: status === undefined ? [endpoints] : [endpoints, { status }] };
};

const ENDPOINTS_LISTED_MAX = 4;

export const describeEndpointSlice: Describe = (object, _, { t }) => {
  const { endpoints, ports } = object as Slice;
  const port = ports?.[0]?.port === undefined ? '' : `:${ports[0].port}`;
  const lines = (endpoints ?? []).map(
    ({ addresses, conditions }): Line => ({
      status:
        conditions?.ready === false
          ? { glyph: 'pending', word: t('objects.card.not-ready') }
          : { glyph: 'ready', word: t('objects.card.ready') },
      end: `${addresses?.[0]}${port}`,
    }),
  );
  if (lines.length === 0) return { lines: [{ text: t('objects.card.no-endpoints') }] };
  if (lines.length <= ENDPOINTS_LISTED_MAX) return { lines };
  const listed = lines.slice(0, ENDPOINTS_LISTED_MAX - 1);
  return {
    lines: [...listed, { text: t('objects.card.more-endpoints', { n: lines.length - listed.length }) }],
  };
};

function backendStatus(from: string, field: string, key: string, context: DescribeContext): Status {
  const { t, index, relationsFrom } = context;
  const service = index.get(key);
  if (service ? !knowsEndpoints(service, context) : !index.covers('services', key.split('/')[1]))
    return { glyph: 'unknown', word: t('objects.path.unknown') };
  if (service === undefined) return { glyph: 'failed', word: t('objects.card.not-found') };
  const backend = field.slice(0, field.lastIndexOf('.'));
  const edges = [
    ...relationsFrom(from).filter((edge) => edge.field.startsWith(backend)),
    ...relationsFrom(key),
  ];
  if (edges.some(({ broken }) => broken?.reason === 'no-port'))
    return { glyph: 'failed', word: t('objects.path.wrong-port') };
  const { ready, total } = endpointsOf(service, context);
  const isServed = specOf(service).type === 'ExternalName' || ready > 0;
  return isServed
    ? { glyph: 'ready', word: t('objects.path.ready') }
    : { glyph: 'failed', word: t(total > 0 ? 'objects.card.no-ready-endpoints' : 'objects.path.down') };
}

/** An Ingress or an HTTPRoute. A path's status is that of its backend. */
export const describeRoutes: Describe = (object, key, context) => {
  const { t } = context;
  const root = { path: '', value: object };
  const rules = fieldsAt(root, 'spec.rules[]');
  const { hostnames } = (object['spec'] ?? {}) as { hostnames?: unknown };
  const hostOf = (field: string) =>
    Array.isArray(hostnames)
      ? hostnames.join(', ')
      : stringIn(
          rules.find(({ path }) => field.startsWith(path)),
          'host',
        );
  const backends = referencesOf({ key, object }).filter(({ kind }) => kind === 'Service');
  const statusOf = (field: string, service: string): Status => {
    const status = backendStatus(key, field, service, context);
    return context.isBrief && status.glyph === 'failed'
      ? { ...status, word: t('objects.path.failing') }
      : status;
  };
  const paths = backends.map(({ field, label = '/', namespace, name }, i): PathRow => {
    const [host, previous] = [hostOf(field), hostOf(backends[i - 1]?.field ?? '')];
    return {
      host: i === 0 ? host : host === previous ? undefined : (host ?? '*'),
      path: label,
      field: field.slice(0, field.lastIndexOf('.')),
      status: statusOf(field, `services/${namespace}/${name}`),
    };
  });
  const own = objectStatus(object);
  const hasNoAddress =
    object.kind === 'Ingress' && fieldsAt(root, 'status.loadBalancer.ingress[]').length === 0;
  const status = hasNoAddress ? ({ glyph: 'pending', word: t('objects.card.no-address') } as const) : own;
  return { paths, lines: status === undefined || status.glyph === 'ready' ? [] : [{ status }] };
};

interface Listener {
  readonly protocol?: string;
  readonly port?: number;
  readonly allowedRoutes?: { readonly namespaces?: { readonly from?: string } };
}

/** A line for each listener, and one more if it admits routes from other namespaces. */
export const describeGateway: Describe = (object) => {
  const listeners = fieldsAt({ path: '', value: object }, 'spec.listeners[]').flatMap(({ value }) => {
    const { protocol, port, allowedRoutes } = value as Listener;
    const from = allowedRoutes?.namespaces?.from ?? 'Same';
    return [
      { strong: protocol, text: `:${port}` },
      ...(from === 'Same' ? [] : [{ text: `allowedRoutes: ${from}` }]),
    ];
  });
  return { lines: [{ status: objectStatus(object) }, ...listeners] };
};

export const describeNetworkPolicy: Describe = (object, key, { t, relationsFrom }) => {
  const { policyTypes = [] } = (object['spec'] ?? {}) as { policyTypes?: readonly string[] };
  const n = relationsFrom(key).filter(({ to }) => to.startsWith('pods/')).length;
  return { lines: [{ text: t('objects.card.pods', { n }), end: policyTypes.join(', ') }] };
};
