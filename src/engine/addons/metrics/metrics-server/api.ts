/** What the server answers: the API that kube-apiserver passes on to it. Models metrics-server pkg/api/install.go, node.go and pod.go. */
import { lookupTable } from '../../../../base/lookup.ts';
import { fieldValueOf, matchesFields, parseFieldSelector } from '../../../../kube/notation/field-selector.ts';
import { matchesLabels, parseSelector } from '../../../../kube/notation/labels.ts';
import { badRequest, notFound, noSuchResource, type Status } from '../../../../kube/api/status.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { storeOf } from '../../../client-go/informer.ts';
import type { Context } from '../../../sim/part.ts';
import { type HttpRequest, queryValue } from '../../../wires/http.ts';
import {
  API_VERSION,
  metricsTable,
  nodeMetrics,
  type NodeMetrics,
  podMetrics,
  type PodMetrics,
} from './objects.ts';
import type { MetricsServerState } from './types.ts';

const GROUP = 'metrics.k8s.io';
const ROOT = `/apis/${API_VERSION}`;

const RESOURCES = {
  kind: 'APIResourceList',
  apiVersion: 'v1',
  groupVersion: API_VERSION,
  resources: [
    { name: 'nodes', singularName: '', namespaced: false, kind: 'NodeMetrics', verbs: ['get', 'list'] },
    { name: 'pods', singularName: '', namespaced: true, kind: 'PodMetrics', verbs: ['get', 'list'] },
  ],
};

const VERSION = { groupVersion: API_VERSION, version: 'v1beta1' };
const DISCOVERY: Readonly<Record<string, object>> = lookupTable({
  [ROOT]: RESOURCES,
  [`/apis/${GROUP}`]: {
    kind: 'APIGroup',
    apiVersion: 'v1',
    name: GROUP,
    versions: [VERSION],
    preferredVersion: VERSION,
  },
});

interface MetricsPath {
  readonly resource: 'nodes' | 'pods';
  /** Empty for all namespaces. */
  readonly namespace: string;
  /** Empty for a list. */
  readonly name: string;
}

function parseMetricsPath(path: string): MetricsPath | undefined {
  if (!path.startsWith(`${ROOT}/`)) return undefined;
  const parts = path.slice(ROOT.length + 1).split('/');
  const [namespace, rest] =
    parts[0] === 'namespaces' && parts.length > 2 ? [parts[1] ?? '', parts.slice(2)] : ['', parts];
  const [resource, name = '', ...more] = rest;
  if (more.length > 0 || (resource !== 'nodes' && resource !== 'pods')) return undefined;
  return resource === 'pods' && name !== '' && namespace === '' ? undefined : { resource, namespace, name };
}

type Metrics = NodeMetrics | PodMetrics;

function metricsOf(
  { storage }: MetricsServerState,
  resource: MetricsPath['resource'],
  object: KubeObject,
  context: Context,
) {
  return resource === 'nodes' ? nodeMetrics(storage, object, context) : podMetrics(storage, object, context);
}

/** Objects that the selectors of a request choose, or what is wrong with these. */
function chosen(
  state: MetricsServerState,
  { resource, namespace }: MetricsPath,
  request: HttpRequest,
): readonly KubeObject[] | Status {
  const labels = parseSelector(queryValue(request, 'labelSelector'));
  const fields = parseFieldSelector(queryValue(request, 'fieldSelector'));
  if (typeof labels === 'string') return badRequest(labels);
  if (typeof fields === 'string') return badRequest(fields);
  return [...storeOf(state.informers, resource).values()].filter(
    (object) =>
      (namespace === '' || object.metadata.namespace === namespace) &&
      matchesLabels(labels, object.metadata.labels) &&
      matchesFields(fields, (field) => fieldValueOf(object, field)),
  );
}

function one(
  state: MetricsServerState,
  { resource, namespace, name }: MetricsPath,
  context: Context,
): Metrics | Status {
  const key = namespace === '' ? name : `${namespace}/${name}`;
  const object = storeOf(state.informers, resource).get(key);
  if (object === undefined) return notFound({ group: '', plural: resource }, name);
  return metricsOf(state, resource, object, context) ?? notFound({ group: GROUP, plural: resource }, key);
}

/** The body of an answer; a Status says its own code. */
export function handleApiRequest(state: MetricsServerState, request: HttpRequest, context: Context): object {
  const document = DISCOVERY[request.path];
  if (document !== undefined) return document;
  const place = request.method === 'GET' ? parseMetricsPath(request.path) : undefined;
  if (place === undefined) return noSuchResource();
  const isTable = request.accept.includes('as=Table');
  if (place.name !== '') {
    const found = one(state, place, context);
    return isTable && found.kind !== 'Status' ? metricsTable([found as Metrics]) : found;
  }
  const objects = chosen(state, place, request);
  if ('kind' in objects) return objects;
  const items = objects.flatMap((object) => metricsOf(state, place.resource, object, context) ?? []);
  if (isTable) return metricsTable(items);
  const kind = place.resource === 'nodes' ? 'NodeMetricsList' : 'PodMetricsList';
  return { kind, apiVersion: API_VERSION, metadata: {}, items };
}
