/** ConfigMaps and Secrets that a Pod refers to: watched one by one, read from the cache. Models pkg/kubelet/configmap, secret and util/manager. */
import { textOfBase64 } from '../../../base/encoding/base64.ts';
import type { RuntimeClass } from '../../../kube/types/administration.ts';
import type { ConfigMap, Secret } from '../../../kube/types/config.ts';
import type { Container, Pod } from '../../../kube/types/pod.ts';
import { addInformer } from '../../client-go/informer.ts';
import { stateWith } from './draft.ts';
import type { Env, KubeletState } from './types.ts';

export type ReferenceKind = 'configmaps' | 'secrets';

export interface Reference {
  readonly kind: ReferenceKind;
  readonly name: string;
}

/** Text by key, or why there is none, in the words of the API's client. */
type Found = { readonly data: ReadonlyMap<string, string> } | { readonly missing: string };

const WORDS = { configmaps: 'configmap', secrets: 'secret' } as const;

interface Source {
  readonly name?: string;
  readonly secretName?: string;
}

/** A volume, or one source of a projected one, as far as it refers to something. */
interface Sources {
  readonly configMap?: Source;
  readonly secret?: Source;
  readonly projected?: { readonly sources?: readonly Sources[] };
}

function ofSources({ configMap, secret, projected }: Sources, into: Reference[]): void {
  if (configMap?.name) into.push({ kind: 'configmaps', name: configMap.name });
  const secretName = secret?.secretName ?? secret?.name;
  if (secretName) into.push({ kind: 'secrets', name: secretName });
  for (const source of projected?.sources ?? []) ofSources(source, into);
}

function ofContainer({ env = [], envFrom = [] }: Container, into: Reference[]): void {
  for (const { configMapRef, secretRef } of envFrom) {
    if (configMapRef?.name) into.push({ kind: 'configmaps', name: configMapRef.name });
    if (secretRef?.name) into.push({ kind: 'secrets', name: secretRef.name });
  }
  for (const { valueFrom } of env) {
    if (valueFrom?.configMapKeyRef?.name)
      into.push({ kind: 'configmaps', name: valueFrom.configMapKeyRef.name });
    if (valueFrom?.secretKeyRef?.name) into.push({ kind: 'secrets', name: valueFrom.secretKeyRef.name });
  }
}

/** Everything that a Pod refers to by name. */
export function referencesOf({ spec }: Pod): readonly Reference[] {
  const found: Reference[] = [];
  for (const volume of spec.volumes ?? []) ofSources(volume as Sources, found);
  for (const container of spec.initContainers ?? []) ofContainer(container, found);
  for (const container of spec.containers) ofContainer(container, found);
  for (const container of spec.ephemeralContainers ?? []) ofContainer(container, found);
  for (const { name } of spec.imagePullSecrets ?? []) if (name) found.push({ kind: 'secrets', name });
  return found;
}

const RUNTIME_CLASSES = { name: 'runtimeclasses', path: '/apis/node.k8s.io/v1/runtimeclasses' };

const informerOf = (namespace: string, { kind, name }: Reference) => `${kind}/${namespace}/${name}`;

/** Watches what the Pod refers to, each object by itself. */
export function watchReferences(state: KubeletState, pod: Pod, { context }: Env): KubeletState {
  const namespace = pod.metadata.namespace ?? 'default';
  let { informers } = state;
  for (const reference of referencesOf(pod)) {
    const name = informerOf(namespace, reference);
    if (informers.informers.has(name)) continue;
    const config = {
      name,
      path: `/api/v1/namespaces/${namespace}/${reference.kind}`,
      fieldSelector: `metadata.name=${reference.name}`,
      minWatchInSeconds: 1800,
    };
    informers = addInformer(informers, config, context);
  }
  if (pod.spec.runtimeClassName) informers = addInformer(informers, RUNTIME_CLASSES, context);
  return informers === state.informers ? state : stateWith(state, { informers });
}

/** What a ConfigMap or Secret holds now. */
export function lookUp(state: KubeletState, namespace: string, reference: Reference): Found {
  const informer = state.informers.informers.get(informerOf(namespace, reference));
  const word = WORDS[reference.kind];
  if (!informer?.synced)
    return { missing: `failed to sync ${word} cache: timed out waiting for the condition` };
  const object = informer.store.get(`${namespace}/${reference.name}`);
  if (!object) return { missing: `${word} "${reference.name}" not found` };
  if (reference.kind === 'configmaps') {
    const { data = {}, binaryData = {} } = object as ConfigMap;
    const binary = Object.entries(binaryData).map(([key, text]) => [key, textOfBase64(text)] as const);
    return { data: new Map([...Object.entries(data), ...binary]) };
  }
  const { data = {} } = object as Secret;
  return { data: new Map(Object.entries(data).map(([key, text]) => [key, textOfBase64(text)])) };
}

export function areReferencesSynced({ informers: { informers } }: KubeletState, pod: Pod): boolean {
  const isSynced = (name: string) => informers.get(name)?.synced === true;
  return (
    (!pod.spec.runtimeClassName || isSynced(RUNTIME_CLASSES.name)) &&
    referencesOf(pod).every((reference) =>
      isSynced(informerOf(pod.metadata.namespace ?? 'default', reference)),
    )
  );
}

export function runtimeClassOf({ informers }: KubeletState, name: string): RuntimeClass | undefined {
  return informers.informers.get(RUNTIME_CLASSES.name)?.store.get(name) as RuntimeClass | undefined;
}
