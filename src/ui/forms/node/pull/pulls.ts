/** The images that a workload's Pods need, and what the registry has answered. */
import { keyOf, type KubeObject } from '../../../../kube/json/value.ts';
import { parseImageReference } from '../../../../kube/notation/image-reference.ts';
import { matchesLabelSelector } from '../../../../kube/notation/labels.ts';
import { pullFailurePrefix } from '../../../../kube/pods/pull-failure.ts';
import type { Event } from '../../../../kube/types/event.ts';
import type { Container, Pod } from '../../../../kube/types/pod.ts';
import type { HopEvent, PhaseEvent } from '../../../../protocol/trace.ts';
import { allOf, stateOf, stored, type Cited } from '../../../../protocol/evidence.ts';
import { responseTo } from '../../../trace/hop-search.ts';
import { latestHop } from '../../parts/sources.ts';
import type { Reading } from './declaration.ts';
import {
  containerRowOf,
  containersOf,
  focusedOn,
  imageIn,
  podOnNode,
  type PodOnNode,
  runtimeAt,
} from '../../parts/pod-on-node.ts';

export interface Workload extends KubeObject {
  readonly spec: {
    readonly replicas?: number;
    readonly selector?: Parameters<typeof matchesLabelSelector>[0];
    readonly template?: Pick<Pod, 'spec'>;
    readonly strategy?: { readonly rollingUpdate?: { readonly maxUnavailable?: number | string } };
  };
  readonly status?: Partial<
    Record<'readyReplicas' | 'updatedReplicas' | 'desiredNumberScheduled' | 'numberReady', number>
  >;
}

export interface Pull {
  /** Its main container is the one whose pull has failed, if any. */
  readonly own: PodOnNode;
  readonly tag: string;
  readonly state: 'present' | 'pending' | 'failed';
  /** The latest phase of the runtime's pull of this image. A pull has no message of its own to the registry. */
  readonly phase: PhaseEvent | undefined;
}

/** Its evidence is that of the registry's tags. */
export interface Pulls extends Cited {
  /** Undefined for a single Pod. */
  readonly workload: Workload | undefined;
  /** One for each Pod, oldest first. */
  readonly all: readonly Pull[];
  readonly registry: string;
  readonly repository: string;
  /** Those that a node has pulled, and those that `with:tag` adds. */
  readonly tags: readonly string[];
  /** How many other images the Pod needs. */
  readonly otherImageCount: number;
  /** The first Pod whose pull has failed, with the message of its Event. */
  readonly failure: (Pull & Cited & { readonly message: string; readonly isMissing: boolean }) | undefined;
}

function pullOf(reading: Reading, found: PodOnNode): Pull {
  const isPresent = ({ image }: Container) => imageIn(runtimeAt(reading, found.runtime), image) !== undefined;
  const hasFailed = (one: Container) =>
    /ErrImagePull|ImagePullBackOff/.test(containerRowOf(found, one.name)?.state ?? '') ||
    (found.samples.at(-1)?.pullBackoff?.key === `${found.row?.uid}_${one.image}` && !isPresent(one));
  const own = focusedOn(found, hasFailed);
  const reference = parseImageReference(own.main.image ?? '');
  const tag = typeof reference === 'string' ? '?' : reference.tag || reference.digest;
  const phase = reading.trace
    .phasesOf(own.runtime)
    .findLast(
      ({ chart, subject, atUs }) =>
        chart === 'image' &&
        atUs <= reading.us &&
        typeof reference !== 'string' &&
        subject === reference.full,
    );
  return {
    own,
    tag,
    phase,
    state: hasFailed(own.main) ? 'failed' : isPresent(own.main) ? 'present' : 'pending',
  };
}

/** The start of the kubelet's message, and its cause at the end. */
function messageOf({ trace, us }: Reading, own: PodOnNode): Cited & { readonly message: string } {
  const { pod, main } = own;
  const event = trace
    .objectsAt(us, `events/${pod.metadata.namespace}/${pod.metadata.name}.`)
    .map(({ key, object }) => ({ key, object: object as Event }))
    .find(
      ({ object: { involvedObject, message } }) =>
        involvedObject.uid === pod.metadata.uid && message?.startsWith(pullFailurePrefix(main.image ?? '')),
    );
  const clauses = (event?.object.message ?? containerRowOf(own)?.message ?? '').split(': ');
  return {
    message: clauses.length > 2 ? `${clauses[0]}: … ${clauses.at(-1)}` : clauses.join(': '),
    evidence: event ? stored(event.key, event.object) : own.onNode,
  };
}

/** The registry has answered the latest finished pull by saying that it does not have the image. */
function isMissing(reading: Reading, { key, pod, main }: PodOnNode): boolean {
  const responseOf = (request: HopEvent) => responseTo(reading.trace, request, reading.us);
  const pull = latestHop(
    reading,
    (hop) =>
      hop.verb === 'PullImage' &&
      hop.subject === key &&
      hop.label === `${keyOf(pod)}/${main.name}` &&
      responseOf(hop) !== undefined,
  );
  return pull !== undefined && responseOf(pull)?.failure === 'missing-image';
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
        .map((one) => one.key)
    : [key];
  const all = keys.flatMap((one) => podOnNode(reading, one) ?? []).map((own) => pullOf(reading, own));
  const failed = all.find(({ state }) => state === 'failed');
  const { own } = failed ?? all.findLast((pull) => pull.own.node !== '') ?? {};
  const reference = parseImageReference(own?.main.image ?? '');
  if (own === undefined || typeof reference === 'string') return undefined;
  const prefix = `${reference.registry}/${reference.repository}:`;
  const tags = topology.machines
    .flatMap(({ runtime }) => runtimeAt(reading, runtime)?.images ?? [])
    .flatMap(({ name }) => (name.startsWith(prefix) ? name.slice(prefix.length) : []))
    .concat(reading.settings('with:tag'));
  const runtimes = topology.machines.flatMap(({ runtime }) =>
    runtime && runtimeAt(reading, runtime)?.images.some(({ name }) => name.startsWith(prefix))
      ? stateOf(runtime)
      : [],
  );
  return {
    evidence: allOf(own.evidence, ...runtimes),
    workload,
    tags: [...new Set(tags)].filter((tag) => tag !== failed?.tag).toSorted(),
    all,
    otherImageCount: new Set(containersOf(own.pod).map(({ image }) => image)).size - 1,
    registry: reference.registry,
    repository: reference.repository.replace('library/', ''),
    failure: failed && {
      ...failed,
      ...messageOf(reading, failed.own),
      isMissing: isMissing(reading, failed.own),
    },
  };
}
