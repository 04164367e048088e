/** The messages behind the lines of the Federation layer. */
import { localName, nameIn } from '../../protocol/cluster-id.ts';
import { type Evidence, observedAll } from '../../protocol/evidence.ts';
import type { HopEvent } from '../../protocol/trace.ts';
import { etcdCallOf, requestBehind, triggerOf } from '../cluster-model/objects/write-messages.ts';
import { lastCallOf } from '../pictures/federation/placement.ts';
import type { FederationPose, MemberPose } from '../pictures/map/federation-pose.ts';
import { firstMessage } from '../trace/connections.ts';
import { isWrite } from '../trace/hop-search.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import type { FederationSource } from './federation-source.ts';
import type { Step } from './storylines/step.ts';

export function karmadaMessagesOf(trace: TraceWindow, steps: readonly Step[]): FederationPose['messages'] {
  const messagesOf = (stage: keyof FederationPose['messages']) => {
    const write = steps.find(({ id }) => id === stage)?.hop;
    return {
      watch: observedAll([triggerOf(trace, write)]),
      write: observedAll([write]),
      store: observedAll([etcdCallOf(trace, write)]),
    };
  };
  return { template: messagesOf('template'), divide: messagesOf('divide'), work: messagesOf('work') };
}

/** `command` wrote the template, and `pods` are the keys of the member's Pods of it. */
export function memberMessagesOf(
  { trace, us, federation }: FederationSource,
  command: HopEvent,
  member: string,
  pods: readonly string[],
): MemberPose['messages'] {
  const [karmada = ''] = federation.names;
  const firstWrite = (from: string, test: (hop: HopEvent) => boolean) =>
    firstMessage(
      trace,
      { from: [from], to: [nameIn(member, 'kube-apiserver')], test: (hop) => isWrite(hop) && test(hop) },
      command.atUs,
      us,
    );
  const copy = nameIn(member, localName(command.subject));
  const push = firstWrite(nameIn(karmada, 'karmada-controller-manager'), ({ subject }) => subject === copy);
  const binding = firstWrite(nameIn(member, 'kube-scheduler'), ({ subject }) => pods.includes(subject));
  const creations = pods.map((key) => requestBehind(trace, key, trace.objectHistory(key)[0]?.atUs ?? 0));
  return {
    call: lastCallOf(trace, karmada, member, command.atUs, ({ role }) => role === 'request'),
    push: observedAll([push]),
    store: observedAll([etcdCallOf(trace, push)]),
    controllers: observedAll(creations),
    scheduler: observedAll([binding]),
  };
}

/** The first watch event that a member's kubelet got about one of these Pods. */
export function assignmentOf(
  { trace, us }: FederationSource,
  member: string,
  node: string,
  pods: readonly string[],
): Evidence | undefined {
  const connection = {
    from: [nameIn(member, 'kube-apiserver')],
    to: [nameIn(member, `kubelet/${node}`)],
    test: ({ role, subject }: HopEvent) => role === 'event' && pods.includes(subject),
  };
  return observedAll([firstMessage(trace, connection, 0, us)]);
}
