/** What became of a request that kube-apiserver passed on to a Pod's kubelet. */
import type { Pod } from '../../../kube/types/pod.ts';
import { fact, type Variables } from '../../../protocol/cited-text.ts';
import { observed } from '../../../protocol/evidence.ts';
import type { NodeFailure } from '../../../protocol/node-failure.ts';
import type { HopEvent, TraceEvent } from '../../../protocol/trace.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { citePod } from '../../cluster-model/pods/pod-evidence.ts';
import { lastVersionOf } from '../../cluster-model/steps/subjects.ts';
import type { Translate } from '../../kit/i18n.ts';
import { partId } from '../../shapes/card.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { type Call, resourceKeyOf } from '../../cluster-model/messages/calls.ts';
import type { Exchange } from '../command/command.ts';
import { clusterAt } from '../parts/places.ts';
import { titleOf } from '../parts/title.ts';
import type { ShownRecord, Station } from './pieces.ts';

const EFFECTS_MAX = 400;

export interface Relay {
  readonly cluster: Snapshot;
  readonly key: string;
  readonly pod: Pod;
  readonly colour: string;
  readonly node: string;
  readonly runtime: string;
  /** kube-apiserver's message to the kubelet, and the kubelet's to the runtime. */
  readonly onward: HopEvent;
  readonly runtimeCall: HopEvent | undefined;
  /** `refused` is the kubelet's own error, and `failed` is the runtime's. */
  readonly outcome: 'unreachable' | 'refused' | 'failed' | 'reached';
  /** What that error means, if the kubelet or the runtime says. */
  readonly failure: NodeFailure | undefined;
}

/** The hops that a hop led to, nearest first. */
export function hopsAfter(trace: TraceWindow, first: HopEvent): readonly HopEvent[] {
  const events: TraceEvent[] = [first];
  for (const { id } of events) if (events.length < EFFECTS_MAX) events.push(...trace.effectsOf(id));
  return events.filter((event) => event.kind === 'hop');
}

export const podAt = (trace: TraceWindow, key: string, us: number): Pod | undefined =>
  key.startsWith('pods/') ? (lastVersionOf(trace, key, us) as Pod | undefined) : undefined;

/** `onward` is kube-apiserver's message to the kubelet. */
export function relayOf(trace: TraceWindow, onward: HopEvent | undefined): Relay | undefined {
  const pod = onward && podAt(trace, onward.subject, onward.atUs);
  if (!pod) return undefined;
  const [cluster, effects] = [clusterAt(trace, onward.atUs), trace.effectsOf(onward.id)];
  const sent = effects.filter((event) => event.kind === 'hop').filter(({ from }) => from === onward.to);
  const call = sent.find(({ wire }) => wire === 'cri');
  const reply = trace.answerOf(onward.id);
  const hasFailed = call && (trace.answerOf(call.id)?.verb === 'error' || Number(reply?.verb) >= 400);
  const answered = hasFailed ? 'failed' : 'reached';
  const unanswered = sent.some(({ verb }) => Number(verb) >= 400) ? 'refused' : 'unreachable';
  return {
    cluster,
    pod,
    key: onward.subject,
    colour: cluster.colourOf(pod),
    node: pod.spec.nodeName ?? '',
    runtime: call?.to.split('/')[0] ?? 'containerd',
    onward,
    runtimeCall: call,
    outcome: call ? answered : unanswered,
    failure: (call ? trace.answerOf(call.id) : sent.find(({ failure }) => failure))?.failure,
  };
}

export const kubeletOf = ({ node, outcome }: Pick<Relay, 'node' | 'outcome'>): Station => ({
  id: partId(`kubelet/${node}`),
  symbol: 'kubelet',
  name: 'kubelet',
  isBroken: outcome === 'unreachable',
});

export const runtimeOf = ({ node, runtime }: Relay): Station => ({
  id: partId(`${runtime}/${node}`),
  symbol: 'container',
  name: runtime,
});

/** The caption variables of every stream to a Pod. */
export function relayVariablesOf({ pod, node, runtime, runtimeCall }: Relay): Variables {
  const { evidence } = citePod(pod);
  return {
    name: fact(titleOf(pod), evidence),
    node: fact(node, evidence),
    ...(runtimeCall && { runtime: fact(runtime, observed(runtimeCall)) }),
  };
}

export const podRecordOf = ({ key, pod, node }: Relay): ShownRecord => ({
  key,
  object: pod,
  field: 'nodeName',
  value: node,
});

/** The Service or workload from which the client picked the Pod. */
export function originOf({ allCalls }: Exchange, cluster: Snapshot, t: Translate): ShownRecord | undefined {
  const isOrigin = ({ attributes: { verb, resource, namespace } }: Call) =>
    verb === 'get' && namespace !== '' && resource !== 'pods' && resource !== 'namespaces';
  const call = allCalls.find(isOrigin);
  const key = call ? `${resourceKeyOf(call)}/${call.attributes.namespace}/${call.attributes.name}` : '';
  const object = cluster.get(key);
  return object && { key, object, field: t('replay.stream.picked') };
}
