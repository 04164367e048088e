/** Writes the content of each card. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { IS_DEFAULT } from '../../../kube/api/storage-class.ts';
import { isObject, type KubeObject } from '../../../kube/json/value.ts';
import { resourceOfKey } from '../../../kube/relations/object-index.ts';
import type { Relation } from '../../../kube/relations/relation.ts';
import { hasGaps } from '../../../kube/support/gaps.ts';
import type { Translate } from '../../kit/i18n.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import type { Card } from '../graph/fold.ts';
import type { GraphNode } from '../graph/object-graph.ts';
import type { CardContent, Details } from './content.ts';
import {
  describeEndpointSlice,
  describeGateway,
  describeNetworkPolicy,
  describeRoutes,
  describeService,
} from './describe-network.ts';
import {
  type Describe,
  type DescribeContext,
  describeAutoscaler,
  describeCronJob,
  describeReplicaSet,
  describeWorkload,
} from './describe-workloads.ts';

/** On a brief card, a longer status of a Pod takes the place of its node. */
const BRIEF_STATUS_LENGTH_MAX = 11;

const valueAt = (object: unknown, path: string): unknown =>
  path.split('.').reduce((value, name) => (isObject(value) ? value[name] : undefined), object);
const countAt = (object: KubeObject, path: string): number => Object.keys(valueAt(object, path) ?? {}).length;
const textAt = (object: KubeObject, path: string): string | undefined => {
  const value = valueAt(object, path);
  return typeof value === 'string' || typeof value === 'number' ? String(value) : undefined;
};

function withStatus(object: KubeObject, end?: string): Details {
  const status = objectStatus(object);
  if (status !== undefined) return { lines: [{ status, end }] };
  // Whichever line is shorter has room for it.
  return (object.metadata.name ?? '').length > object.kind.length ? { note: end } : { aside: end };
}

const describeData: Describe = (object, _, { t }) =>
  withStatus(object, t('objects.card.keys', { n: countAt(object, 'data') + countAt(object, 'binaryData') }));

const describeRole: Describe = (object, _, { t }) =>
  withStatus(object, t('objects.card.rules', { n: countAt(object, 'rules') }));

/** Users and groups are no objects, so they have no card to point to. */
const describeBinding: Describe = (object) => {
  const subjects = (object['subjects'] ?? []) as readonly { kind: string; name: string }[];
  const people = subjects.filter(({ kind }) => kind !== 'ServiceAccount');
  return { lines: people.map(({ kind, name }) => ({ text: `${kind} ${name}` })) };
};

const describeQuota: Describe = (object) => {
  const used = (valueAt(object, 'status.used') ?? {}) as Record<string, string>;
  const hard = Object.entries((valueAt(object, 'spec.hard') ?? {}) as Record<string, string>);
  return { lines: hard.map(([name, limit]) => ({ text: name, end: `${used[name] ?? 0} / ${limit}` })) };
};

const describeBudget: Describe = (object, _, { t }) => {
  const n = Number(textAt(object, 'status.disruptionsAllowed') ?? 0);
  return { lines: [{ strong: String(n), text: t('objects.card.disruptions', { n }) }] };
};

const describeClass: Describe = (object, _, { t }) => {
  const isDefault = object.metadata.annotations?.[IS_DEFAULT] === 'true';
  return { note: isDefault ? t('objects.card.default') : undefined };
};

const BY_KIND = new Map<string, Describe>(
  Object.entries({
    Deployment: describeWorkload,
    StatefulSet: describeWorkload,
    DaemonSet: describeWorkload,
    ReplicationController: describeWorkload,
    Job: describeWorkload,
    ReplicaSet: describeReplicaSet,
    CronJob: describeCronJob,
    HorizontalPodAutoscaler: describeAutoscaler,
    Service: describeService,
    EndpointSlice: describeEndpointSlice,
    Lease: (object) => ({ lines: [{ text: textAt(object, 'spec.holderIdentity')?.split('_')[0] }] }),
    Ingress: describeRoutes,
    HTTPRoute: describeRoutes,
    Gateway: describeGateway,
    GatewayClass: (object) => ({ lines: [{ text: textAt(object, 'spec.controllerName') }] }),
    NetworkPolicy: describeNetworkPolicy,
    PodDisruptionBudget: describeBudget,
    ConfigMap: describeData,
    Secret: describeData,
    Role: describeRole,
    ClusterRole: describeRole,
    RoleBinding: describeBinding,
    ClusterRoleBinding: describeBinding,
    ResourceQuota: describeQuota,
    StorageClass: describeClass,
    PersistentVolumeClaim: (object) => withStatus(object, textAt(object, 'spec.resources.requests.storage')),
    PersistentVolume: (object) => withStatus(object, textAt(object, 'spec.capacity.storage')),
  } satisfies Record<string, Describe>),
);

/** A custom resource may reuse the name of a built-in kind, with other fields. */
const isBuiltIn = ({ apiVersion }: KubeObject): boolean =>
  /^(?:[a-z]+\/|[a-z.]+\.k8s\.io\/)?v[^/]+$/.test(apiVersion);

function nodesOf(members: readonly GraphNode[], { t, isBrief }: DescribeContext): string {
  const names = [
    ...new Set(members.flatMap(({ object }) => (object && textAt(object, 'spec.nodeName')) ?? [])),
  ];
  if (names.length > (isBrief ? 1 : 2)) return t('objects.card.nodes', { n: names.length });
  return names.length === 0 ? t('objects.card.no-node') : names.sort().join(', ');
}

const pluralOf = (kind: string): string =>
  kind
    .replace(/s$/, 'se')
    .replace(/(?<![aeo])y$/, 'ie')
    .concat('s');

function describeStack({ members }: Card, context: DescribeContext): CardContent {
  const { t } = context;
  const [{ kind, isRetired }] = members;
  const n = members.length;
  if (isRetired === true)
    return {
      kind,
      name: t('objects.stack.retired', { n }),
      isSlim: true,
      lines: [{ text: t('objects.stack.empty') }],
    };
  const kinds = new Set(members.map((member) => member.kind));
  if (kinds.size > 1)
    return {
      kind: '',
      name: t('objects.stack.more', { n }),
      isSlim: true,
      lines: [{ text: t('objects.stack.expand') }],
    };
  const statuses = groupBy(
    members.flatMap(({ object }) => (object && objectStatus(object)) ?? []),
    ({ word }) => word,
  );
  const [status] = statuses.size === 1 ? [...statuses.values()].flat() : [];
  const line =
    status === undefined
      ? { text: t('objects.stack.expand') }
      : { status: { glyph: status.glyph, word: status.word } };
  if (kind !== 'Pod')
    return {
      kind,
      name: t('objects.stack.kind', { n, kind: t.locale === 'en' ? pluralOf(kind) : kind }),
      isSlim: true,
      lines: [line],
    };
  return {
    kind,
    name: t('objects.card.pods', { n }),
    isSlim: true,
    lines: [{ ...line, end: nodesOf(members, context) }],
  };
}

function describeMissing(
  { key, kind, name, missing }: GraphNode,
  { t, index }: DescribeContext,
): CardContent {
  const { closest, otherNamespace } = missing ?? {};
  const [only, second] = kind.endsWith('Class') ? index.list(resourceOfKey(key)) : [];
  const available =
    only && !second ? t('objects.fault.available', { names: only.object.metadata.name ?? '' }) : undefined;
  const hint =
    otherNamespace === undefined
      ? (available ?? (closest && t('objects.fault.closest', { closest })))
      : t('objects.fault.other-namespace', { namespace: otherNamespace });
  const status = { glyph: 'failed', word: t('objects.card.not-found') } as const;
  return { kind, name, lines: hint === undefined ? [{ status }] : [{ status }, { text: hint }] };
}

/** Code in a fault is between backticks. A missing object has its own card instead of a note. */
function faultLines({ type, broken }: Relation, t: Translate): readonly string[] {
  if (broken === undefined || broken.reason === 'not-found') return [];
  if (broken.reason === 'no-port') {
    const ports = broken.available.map((port) => `\`${port}\``).join(', ');
    const isNamed = Number.isNaN(Number(broken.port));
    const code = type !== 'selects' ? 'service-port' : isNamed ? 'port-name' : 'target-port';
    const available = t(code === 'target-port' ? 'objects.fault.listening' : 'objects.fault.available', {
      names: ports,
    });
    return [t(`objects.fault.${code}`, { port: `\`${broken.port}\`` }), ...(ports === '' ? [] : [available])];
  }
  const closest =
    broken.closest === undefined ? [] : [t('objects.fault.closest', { closest: `\`${broken.closest}\`` })];
  if (broken.reason === 'no-key')
    return [t('objects.fault.no-key', { key: `\`${broken.key}\`` }), ...closest];
  const { otherNamespace: namespace } = broken;
  const hint = namespace === undefined ? closest : [t('objects.fault.other-namespace', { namespace })];
  return [t('objects.fault.no-match', { selector: `\`${broken.selector}\`` }), ...hint];
}

/** An object that is being deleted says so, and names the finalizers that keep it. */
function withFinalizers(content: CardContent, object: KubeObject, t: Translate): CardContent {
  const { deletionTimestamp, finalizers = [] } = object.metadata;
  if (!deletionTimestamp || finalizers.length === 0) return content;
  const { lines = [] } = content;
  const terminating = { status: { glyph: 'terminating', word: 'Terminating' } } as const;
  const status = lines.some((line) => line.status?.word === 'Terminating') ? [] : [terminating];
  const names = finalizers.map((name) => ({ text: t('objects.card.finalizer', { name }) }));
  return { ...content, isSlim: false, lines: [...lines, ...status, ...names] };
}

/** The inspector names the gaps. Pods and ReplicaSets leave the notice to the workload that created them. */
function withGaps(content: CardContent, object: KubeObject, t: Translate): CardContent {
  if (object.metadata.ownerReferences?.some(({ controller }) => controller)) return content;
  if (!hasGaps(object)) return content;
  const line = { text: t('objects.card.gap') };
  return { ...content, isSlim: false, lines: [...(content.lines ?? []), line] };
}

export function describeCard(card: Card, edges: readonly Relation[], context: DescribeContext): CardContent {
  const [node] = card.members;
  if (card.members.length > 1) return { ...describeStack(card, context), isStack: true };
  if (node.object === undefined) return describeMissing(node, context);
  const content = withGaps(describeObject(node, node.object, edges, context), node.object, context.t);
  return withFinalizers(content, node.object, context.t);
}

function describeObject(
  node: GraphNode,
  object: KubeObject,
  edges: readonly Relation[],
  context: DescribeContext,
): CardContent {
  const { t } = context;
  const { key, kind, name } = node;
  const faults = [...new Set(edges.flatMap((edge) => faultLines(edge, t)))];
  const describe = isBuiltIn(object) ? BY_KIND.get(kind) : undefined;
  if (kind !== 'Pod')
    return { kind, name, faults, ...(describe?.(object, key, context) ?? withStatus(object)) };
  const isTight = context.isBrief && (objectStatus(object)?.word.length ?? 0) > BRIEF_STATUS_LENGTH_MAX;
  return {
    kind,
    name,
    faults,
    isSlim: true,
    ...withStatus(object, isTight ? undefined : nodesOf([node], context)),
  };
}
