/** Which app an API object belongs to, and whether the cluster or the user created it. */
import type { KubeObject, ObjectMeta } from '../json/value.ts';

export interface App {
  /** Unique in a cluster: `default/shop`. A bare Pod has `default/pod:web`, to differ from Deployment `web`. */
  readonly id: string;
  readonly namespace: string;
  readonly name: string;
}

type Labels = Readonly<Record<string, string>>;

const WORKLOAD_KINDS = new Set([
  'Pod',
  'ReplicaSet',
  'ReplicationController',
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'CronJob',
]);
const APP_LABELS = ['app.kubernetes.io/name', 'app', 'k8s-app'];
/** A CronJob names each Job after its scheduled time, in minutes since 1970. */
const SCHEDULED_MINUTE = /-\d{8}$/;

/** True for Pods and for the built-in kinds that create them. */
export const isWorkload = (object: KubeObject): boolean => WORKLOAD_KINDS.has(object.kind);

/** The app that the usual labels name, if any. */
export function appLabelOf(labels: Labels | undefined): string | undefined {
  return APP_LABELS.map((label) => labels?.[label]).find(Boolean);
}

const appNamed = (namespace: string, name: string): App => ({ id: `${namespace}/${name}`, namespace, name });
const barePod = (namespace: string, name: string): App => ({
  id: `${namespace}/pod:${name}`,
  namespace,
  name,
});

/**
 * Workloads and Pods belong to their top-level workload. Other kinds have only their selector, labels and name
 * to go by, so prefer their relations where those are known.
 */
export function appOf(object: KubeObject): App {
  if (!isWorkload(object)) return labelledAppOf(object);
  const { namespace = '', name = '' } = object.metadata;
  const owner = topLevelOwnerOf(object);
  return owner === undefined && object.kind === 'Pod'
    ? barePod(namespace, name)
    : appNamed(namespace, owner ?? name);
}

function labelledAppOf(object: KubeObject): App {
  const { namespace = '', name = '', labels } = object.metadata;
  const selector =
    object.kind === 'Service' ? (object['spec'] as { selector?: Labels })?.selector : undefined;
  const labelled = appLabelOf(selector) ?? appLabelOf(labels);
  // `kubectl run` labels its Pod `run=NAME`, and `kubectl expose` copies that label.
  const run = selector?.['run'] ?? labels?.['run'];
  if (labelled === undefined && run !== undefined) return barePod(namespace, run);
  return appNamed(namespace, labelled ?? labels?.['kubernetes.io/service-name'] ?? name);
}

function topLevelOwnerOf({ kind, metadata }: KubeObject): string | undefined {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller === true);
  if (owner === undefined) return undefined;
  // A Pod cannot see past its StatefulSet to a custom resource, so the StatefulSet must not either.
  if (kind !== 'Pod') return WORKLOAD_KINDS.has(owner.kind) ? owner.name : undefined;
  if (owner.kind === 'Node') return withoutSuffix(metadata.name ?? '', owner.name);
  if (owner.kind === 'ReplicaSet') return withoutSuffix(owner.name, metadata.labels?.['pod-template-hash']);
  return owner.kind === 'Job' ? owner.name.replace(SCHEDULED_MINUTE, '') : owner.name;
}

const withoutSuffix = (name: string, suffix: string | undefined): string =>
  suffix !== undefined && name.endsWith(`-${suffix}`) ? name.slice(0, -suffix.length - 1) : name;

/** Time 0 of every simulated cluster. What a preset installs is older. */
const START_OF_RUN = '2026-01-05T09:00:00Z';

/** The workloads of the add-ons, by namespace. Their Pods, endpoints and claims are created during the run. */
const ADD_ON_WORKLOADS: ReadonlyMap<string, readonly string[]> = new Map([
  ['kube-system', ['coredns', 'kube-dns', 'kube-proxy', 'metrics-server']],
  ['ingress-nginx', ['ingress-nginx']],
  ['monitoring', ['prometheus', 'prometheus-operator', 'alertmanager']],
  ['logging', ['elasticsearch', 'logstash', 'filebeat', 'index-templates']],
  ['headlamp', ['headlamp']],
]);

/** Kinds that only the cluster's own components create. */
const SYSTEM_KINDS = new Set(['Node', 'CSINode', 'IPAddress']);

interface Reference {
  readonly namespace?: string;
  readonly name?: string;
}

/** Set on the metadata of a real cluster's objects, whose age and labels do not say who created them. */
export const IS_SYSTEM = Symbol('isSystem');

/** True for what the cluster and its add-ons brought; false for what the user created, in any namespace. */
export const isSystemObject = (object: KubeObject): boolean =>
  (object.metadata as { readonly [IS_SYSTEM]?: boolean })[IS_SYSTEM] ?? isBuiltIn(object);

function isBuiltIn(object: KubeObject): boolean {
  const { kind, metadata } = object;
  if (kind === 'Event') return isAboutAddOn(object['involvedObject'] ?? object['regarding']);
  if (SYSTEM_KINDS.has(kind) || (metadata.creationTimestamp ?? START_OF_RUN) < START_OF_RUN) return true;
  if (kind === 'ServiceAccount' && metadata.name === 'default') return true;
  if (kind === 'ConfigMap' && metadata.name === 'kube-root-ca.crt') return true;
  if (kind === 'Lease')
    return metadata.namespace === 'kube-node-lease' || metadata.namespace === 'kube-system';
  if (kind === 'PersistentVolume') return isAboutAddOn((object['spec'] as { claimRef?: unknown })?.claimRef);
  return hasSystemLabels(metadata);
}

function hasSystemLabels({ namespace = '', labels = {}, generateName }: ObjectMeta): boolean {
  if (namespace === 'kube-system' && labels['tier'] === 'control-plane') return true;
  // This Job's Pod has no app label.
  if (namespace === 'logging' && generateName === 'index-templates-') return true;
  const addOns = ADD_ON_WORKLOADS.get(namespace) ?? [];
  // Not `app`: that is the label of `kubectl create deployment`, and no add-on uses it.
  return ['app.kubernetes.io/name', 'app.kubernetes.io/managed-by', 'k8s-app'].some((label) =>
    addOns.includes(labels[label] ?? ''),
  );
}

/** Judges a `{ namespace, name }` reference by name alone, for when the object itself is not at hand. */
export function isAboutAddOn(reference: unknown): boolean {
  const { namespace = '', name = '' } = (reference ?? {}) as Reference;
  return ADD_ON_WORKLOADS.get(namespace)?.some((workload) => `-${name}-`.includes(`-${workload}-`)) ?? false;
}
