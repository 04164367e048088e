/** The images that a workload's Pods need, and what the registry has answered. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import { parseImageReference } from '../../../../kube/notation/image-reference.ts';
import { matchesLabelSelector } from '../../../../kube/notation/labels.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Reading } from './declaration.ts';
import { imageIn, podOnNode, type PodOnNode, runtimeAt } from '../../parts/pod-on-node.ts';

const NODES_MAX = 3;
const PODS_MAX = 3;
const TAGS_MAX = 2;

export interface Workload extends KubeObject {
  readonly spec: {
    readonly replicas?: number;
    readonly selector?: Parameters<typeof matchesLabelSelector>[0];
    readonly template?: Pick<Pod, 'spec'>;
    readonly strategy?: { readonly rollingUpdate?: { readonly maxUnavailable?: number | string } };
  };
  readonly status?: { readonly readyReplicas?: number; readonly updatedReplicas?: number };
}

export interface Pull {
  readonly own: PodOnNode;
  readonly tag: string;
  readonly state: 'present' | 'pending' | 'failed';
}

export interface Pulls {
  /** Undefined for a single Pod. */
  readonly workload: Workload | undefined;
  readonly nodes: readonly { readonly name: string; readonly pulls: readonly Pull[] }[];
  readonly registry: string;
  readonly repository: string;
  /** Those that a node has pulled, and those that `with:tag` adds. */
  readonly tags: readonly string[];
  /** The first Pod whose pull has failed, with the message of its Event. */
  readonly failure: (Pull & { readonly message: string }) | undefined;
}

function pullOf(reading: Reading, own: PodOnNode): Pull {
  const reference = parseImageReference(own.main.image ?? '');
  const tag = typeof reference === 'string' ? '?' : reference.tag || reference.digest;
  if (imageIn(runtimeAt(reading, own.runtime), own.main.image)) return { own, tag, state: 'present' };
  return { own, tag, state: own.samples.at(-1)?.pullBackoff ? 'failed' : 'pending' };
}

/** The start of the kubelet's message, and its cause at the end. */
function messageOf({ trace, us }: Reading, { pod, row }: PodOnNode): string {
  const event = trace
    .objectsAt(us, `events/${pod.metadata.namespace}/${pod.metadata.name}.`)
    .map(({ object }) => (object as { readonly message?: string }).message ?? '')
    .find((message) => message.startsWith('Failed to pull'));
  const clauses = (event ?? row?.containers[0]?.message ?? '').split(': ');
  return clauses.length > 2 ? `${clauses[0]}: … ${clauses.at(-1)}` : clauses.join(': ');
}

export function pullsOf(reading: Reading): Pulls | undefined {
  const { key, cluster, topology } = reading;
  const workload = key.startsWith('pods/') ? undefined : cluster.index.get<Workload>(key);
  const selector = workload?.spec?.selector;
  const keys = selector
    ? cluster.index
        .list<Pod>('pods', workload.metadata.namespace)
        .filter(
          ({ object: { metadata } }) =>
            !metadata.deletionTimestamp && matchesLabelSelector(selector, metadata.labels),
        )
        // The newest Pods have the image that a rollout is about.
        .toSorted((a, b) =>
          (a.object.metadata.creationTimestamp ?? '').localeCompare(
            b.object.metadata.creationTimestamp ?? '',
          ),
        )
        .slice(-NODES_MAX * PODS_MAX)
        .map((one) => one.key)
    : [key];
  const pulls = keys
    .flatMap((one) => podOnNode(reading, one) ?? [])
    .filter(({ node }) => node !== '')
    .map((own) => pullOf(reading, own));
  const failed = pulls.find(({ state }) => state === 'failed');
  const reference = parseImageReference((failed ?? pulls.at(-1))?.own.main.image ?? '');
  if (typeof reference === 'string') return undefined;
  const used = topology.machines
    .map(({ name }) => ({ name, pulls: pulls.filter(({ own }) => own.node === name).slice(-PODS_MAX) }))
    .filter((node) => node.pulls.length > 0);
  const first = Math.max(0, used.findIndex(({ name }) => name === failed?.own.node) - NODES_MAX + 1);
  const prefix = `${reference.registry}/${reference.repository}:`;
  const tags = topology.machines
    .flatMap(({ runtime }) => runtimeAt(reading, runtime)?.images ?? [])
    .flatMap(({ name }) => (name.startsWith(prefix) ? name.slice(prefix.length) : []))
    .concat(reading.settings('with:tag'));
  return {
    workload,
    tags: [...new Set(tags)].toSorted().slice(-TAGS_MAX),
    nodes: used.slice(first, first + NODES_MAX),
    registry: reference.registry,
    repository: reference.repository.replace('library/', ''),
    failure: failed && { ...failed, message: messageOf(reading, failed.own) },
  };
}
