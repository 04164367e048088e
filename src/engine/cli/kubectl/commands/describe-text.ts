/** Reads what belongs to an object, and has it described. Models kubectl pkg/describe. */
import { REVISION } from '../../../../kube/pods/rolling-update.ts';
import { describeDeployment } from '../describe/deployment.ts';
import { describeNode } from '../describe/node.ts';
import { describePod } from '../describe/pod.ts';
import { type Describer, describerOf, type Related } from '../describe/describers.ts';
import { listAt, textAt, valueAt } from '../describe/fields.ts';
import type { Backends } from '../describe/network.ts';
import { formatDescription } from '../describe/sections.ts';
import { formatLabels, formatLabelSelector, type Labels } from '../../../../kube/notation/labels.ts';
import { kindOf } from '../../../../kube/kinds/kinds.ts';
import type { Lease, Node } from '../../../../kube/types/node.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Deployment, ReplicaSet } from '../../../../kube/types/workload.ts';
import type { EndpointSlice } from '../../../../kube/types/service.ts';
import {
  apiVersionOf,
  type KubeList,
  type KubeObject,
  type LabelSelector,
} from '../../../../kube/json/value.ts';
import { pathOf, subjectOf, type Target } from '../resource-args.ts';
import { ask, TYPED } from '../script.ts';
import { bodyOf, codeOf, failureOf, reasonOf } from '../status-text.ts';
import type { Shell, Step } from '../types.ts';

function* items<T>(path: string, query: [string, string][]): Step<readonly T[]> {
  const answer = yield* ask({ method: 'GET', path, query: [...query, ['limit', '500']], accept: TYPED });
  return failureOf(answer) === undefined ? (bodyOf<KubeList>(answer).items as unknown as readonly T[]) : [];
}

function eventSelector(fields: readonly (readonly [string, string])[]): [string, string] {
  return ['fieldSelector', fields.map(([key, value]) => `involvedObject.${key}=${value}`).join(',')];
}

/** How a description is wanted. */
interface DescribeOptions {
  readonly nowUs: number;
  readonly withEvents: boolean;
}

/** The Events that match, or undefined if none are wanted. */
function* eventsOf(
  { withEvents }: DescribeOptions,
  namespace: string,
  fields: readonly (readonly [string, string])[],
): Step<readonly KubeObject[] | undefined> {
  if (!withEvents) return undefined;
  const place = namespace === '' ? '' : `/namespaces/${namespace}`;
  return yield* items<KubeObject>(`/api/v1${place}/events`, [eventSelector(fields)]);
}

function* podText(pod: Pod, wish: DescribeOptions): Step<string> {
  const { name = '', namespace = '', annotations } = pod.metadata;
  // The Events of a static Pod are about what the kubelet knows it by.
  const uid = annotations?.['kubernetes.io/config.mirror'] ?? pod.metadata.uid ?? '';
  const events = yield* eventsOf(wish, namespace, [
    ['name', name],
    ['namespace', namespace],
    ['uid', uid],
  ]);
  return describePod(pod, events, wish.nowUs);
}

function* nodeText(node: Node, wish: DescribeOptions): Step<string> {
  const { name = '', uid = '' } = node.metadata;
  const pods = yield* items<Pod>('/api/v1/pods', [
    ['fieldSelector', `spec.nodeName=${name},status.phase!=Succeeded,status.phase!=Failed`],
  ]);
  const byUid = yield* eventsOf(wish, '', [
    ['name', name],
    ['namespace', ''],
    ['kind', 'Node'],
    ['uid', uid],
  ]);
  // Kubelets write the node's name where its UID belongs.
  const byName = yield* eventsOf(wish, '', [
    ['namespace', ''],
    ['kind', 'Node'],
    ['uid', name],
    ['name', name],
  ]);
  const lease = yield* ask({
    method: 'GET',
    path: `/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/${name}`,
    accept: TYPED,
  });
  return describeNode(
    node,
    codeOf(lease) === 200 ? bodyOf<Lease>(lease) : undefined,
    pods,
    byUid && [...byUid, ...(byName ?? [])],
    wish.nowUs,
  );
}

function* deploymentText(deployment: Deployment, wish: DescribeOptions): Step<string> {
  const { name = '', namespace = '', uid = '' } = deployment.metadata;
  const events = yield* eventsOf(wish, namespace, [
    ['kind', 'Deployment'],
    ['uid', uid],
    ['name', name],
    ['namespace', namespace],
  ]);
  const all = yield* items<ReplicaSet>(`/apis/apps/v1/namespaces/${namespace}/replicasets`, [
    ['labelSelector', formatLabelSelector(deployment.spec.selector)],
  ]);
  const own = all.filter((set) => set.metadata.ownerReferences?.some((owner) => owner.uid === uid));
  const current = own.find(
    (set) => set.metadata.annotations?.[REVISION] === deployment.metadata.annotations?.[REVISION],
  );
  return describeDeployment(
    deployment,
    { current, old: own.filter((set) => set !== current) },
    events,
    wish.nowUs,
  );
}

/** What stands behind the Services of an Ingress. */
function* backendsOf(ingress: KubeObject): Step<Backends> {
  const { namespace = '' } = ingress.metadata;
  const paths = listAt<unknown>(ingress, 'spec.rules').flatMap((rule) =>
    listAt<unknown>(rule, 'http.paths').map((path) => valueAt(path, 'backend')),
  );
  const backends = [valueAt(ingress, 'spec.defaultBackend'), ...paths];
  const names = new Set(backends.map((backend) => textAt(backend, 'service.name')).filter(Boolean));
  const services = new Map<string, KubeObject | string>();
  const slices = new Map<string, readonly EndpointSlice[]>();
  for (const name of names) {
    slices.set(name, yield* slicesOf(namespace, name));
    const answer = yield* ask({
      method: 'GET',
      path: `/api/v1/namespaces/${namespace}/services/${name}`,
      accept: TYPED,
    });
    services.set(name, reasonOf(answer) ?? bodyOf<KubeObject>(answer));
  }
  return { service: (name) => services.get(name) ?? '', slices: (name) => slices.get(name) ?? [] };
}

function* slicesOf(namespace: string, service: string): Step<readonly EndpointSlice[]> {
  const answer = yield* ask({
    method: 'GET',
    path: `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices`,
    query: [['labelSelector', `kubernetes.io/service-name=${service}`]],
    accept: TYPED,
  });
  return failureOf(answer) === undefined ? bodyOf<KubeList<EndpointSlice>>(answer).items : [];
}

const NOTHING: Related = {
  pods: [],
  slices: [],
  quotas: [],
  limits: [],
  backends: { service: () => '', slices: () => [] },
};

function selectorText(object: KubeObject): string {
  const selector = valueAt(object, 'spec.selector');
  return object.kind === 'ReplicationController'
    ? formatLabels(selector as Labels | undefined)
    : formatLabelSelector(selector as LabelSelector | undefined);
}

/** Reads what a description needs besides the object. */
function* relatedTo(object: KubeObject, { needs }: Describer): Step<Related> {
  const { name = '', namespace = '' } = object.metadata;
  const pods = `/api/v1/namespaces/${namespace}/pods`;
  switch (needs) {
    case 'selected pods':
      return { ...NOTHING, pods: yield* items<Pod>(pods, [['labelSelector', selectorText(object)]]) };
    case 'pods':
      return { ...NOTHING, pods: yield* items<Pod>(pods, []) };
    case 'slices':
      return { ...NOTHING, slices: yield* slicesOf(namespace, name) };
    case 'quotas':
      return {
        ...NOTHING,
        quotas: yield* items<KubeObject>(`/api/v1/namespaces/${name}/resourcequotas`, []),
        limits: yield* items<KubeObject>(`/api/v1/namespaces/${name}/limitranges`, []),
      };
    case 'backends':
      return { ...NOTHING, backends: yield* backendsOf(object) };
    default:
      return NOTHING;
  }
}

function* otherText(object: KubeObject, wish: DescribeOptions): Step<string> {
  const { name = '', namespace = '', uid = '' } = object.metadata;
  const describer = describerOf(object.kind);
  const related = yield* relatedTo(object, describer);
  const events = describer.hasEvents
    ? yield* eventsOf(wish, namespace, [
        ['kind', object.kind],
        ['uid', uid],
        ['name', name],
        ['namespace', namespace],
      ])
    : undefined;
  return formatDescription(describer.body(object, related, wish.nowUs), events, wish.nowUs);
}

/** One object: read once more as its own type, with what belongs to it. */
export function* describeOneObject(
  target: Target,
  namespace: string,
  shell: Shell,
  withEvents: boolean,
): Step<{ readonly text: string } | { readonly error: string }> {
  const { name } = target;
  // An autoscaler is described as v2, whichever version was named.
  const latest =
    target.resource.group === 'autoscaling' ? kindOf('autoscaling/v2', target.resource.kind) : undefined;
  const resource = latest ?? target.resource;
  const answer = yield* ask({
    method: 'GET',
    path: pathOf({ ...target, resource }, namespace),
    accept: TYPED,
    subject: subjectOf(resource, namespace, name),
  });
  const error = failureOf(answer);
  if (error !== undefined) return { error };
  const wish = { nowUs: shell.epochSeconds * 1_000_000 + answer.atUs, withEvents };
  if (resource.plural === 'pods') return { text: yield* podText(bodyOf<Pod>(answer), wish) };
  if (resource.plural === 'nodes') return { text: yield* nodeText(bodyOf<Node>(answer), wish) };
  if (resource.plural === 'deployments')
    return { text: yield* deploymentText(bodyOf<Deployment>(answer), wish) };
  const object = {
    ...bodyOf<KubeObject>(answer),
    apiVersion: apiVersionOf(resource.group, resource.version),
    kind: resource.kind,
  };
  return { text: yield* otherText(object, wish) };
}
