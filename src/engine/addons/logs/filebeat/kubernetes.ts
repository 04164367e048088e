/** `add_kubernetes_metadata`: whose file this is, by its path, and what the API server says of that Pod. Models libbeat/processors/add_kubernetes_metadata and libbeat/autodiscover. */
import type { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Json } from '../../../../kube/json/value.ts';
import type { Event, GonePod } from './types.ts';

interface Owner {
  /** `namespace/name` */
  readonly pod: string;
  readonly container: string;
  /** The Pod's UID or the container's own id, whichever the path has. */
  readonly id: string;
}

/** `/var/log/pods/shop_web-1_UID/nginx/0.log` and `/var/log/containers/web-1_shop_nginx-ID.log` */
export function ownerOf(path: string): Owner | null {
  const file = /\/pods\/([^_/]+)_([^_/]+)_([^/]+)\/([^/]+)\/[^/]+$/.exec(path);
  if (file !== null) {
    const [, namespace, name, id = '', container = ''] = file;
    return { pod: `${namespace}/${name}`, container, id };
  }
  const link = /\/containers\/([^_/]+)_([^_/]+)_([^/]+)-([0-9a-f]{64})\.log$/.exec(path);
  if (link === null) return null;
  const [, name, namespace, container = '', id = ''] = link;
  return { pod: `${namespace}/${name}`, container, id };
}

/** What is known of a Pod that the API server has no more is kept for a minute: its last lines may not have been read. */
const KEPT_IN_US = 60_000_000;

export function withGone(gone: SortedMap<GonePod>, key: string, pod: Pod, nowUs: number): SortedMap<GonePod> {
  let kept = gone;
  for (const [old, { untilUs }] of gone) if (untilUs <= nowUs) kept = kept.without(old);
  return kept.with(key, { pod, untilUs: nowUs + KEPT_IN_US });
}

function hasId({ metadata, status }: Pod, { id, container }: Owner): boolean {
  if (metadata.uid === id) return true;
  const found = status?.containerStatuses?.find(({ name }) => name === container);
  return [found?.containerID, found?.lastState?.terminated?.containerID].some(
    (one) => one?.endsWith(id) === true,
  );
}

/** The Pod that a file belongs to: another one may have its name by now. */
export function podFor(owner: Owner, present: Pod | undefined, gone: GonePod | undefined): Pod | undefined {
  const isOwn = present !== undefined && hasId(present, owner);
  return isOwn ? present : (gone?.pod ?? present);
}

/** Elasticsearch takes a dot for a step down. */
const dedotted = (labels: Readonly<Record<string, string>>): Event =>
  Object.fromEntries(Object.entries(labels).map(([name, value]) => [name.replaceAll('.', '_'), value]));

/** Names of the workloads above a Pod. A ReplicaSet's is its Deployment's with a hash behind it. */
function workloadsOf({ metadata }: Pod): Event {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller);
  if (owner === undefined) return {};
  const named: Record<string, Json> = { [owner.kind.toLowerCase()]: { name: owner.name } };
  const hash = metadata.labels?.['pod-template-hash'];
  if (owner.kind === 'ReplicaSet' && hash !== undefined && owner.name.endsWith(`-${hash}`))
    named['deployment'] = { name: owner.name.slice(0, -hash.length - 1) };
  return named;
}

/** `container` of an event. */
function containerOf({ spec, status }: Pod, name: string): Event {
  const found = status?.containerStatuses?.find((one) => one.name === name);
  const [runtime = '', id = ''] = (found?.containerID ?? '').split('://');
  const image = spec.containers.find((one) => one.name === name)?.image ?? '';
  return { ...(id === '' ? {} : { id, runtime }), image: { name: image } };
}

export function metadataOf(pod: Pod, container: string): Event {
  const { name = '', namespace = 'default', uid = '', labels = {} } = pod.metadata;
  return {
    kubernetes: {
      namespace,
      pod: { name, uid, ip: pod.status?.podIP ?? '' },
      node: { name: pod.spec.nodeName ?? '' },
      container: { name: container },
      labels: dedotted(labels),
      ...workloadsOf(pod),
    },
    container: containerOf(pod, container),
  };
}
