/** A program that runs in a Pod for the user's terminal, and what its picture says. */
import type { Pod } from '../../../kube/types/pod.ts';
import { type Caption, countOf, fact, type Fact, type Variables } from '../../../protocol/cited-text.ts';
import { allOf, observed, stateOf, stored } from '../../../protocol/evidence.ts';
import { nextHop } from '../../trace/hop-search.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { relaySectionsOf, type Section } from './sections.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { citePod } from '../../cluster-model/pods/pod-evidence.ts';
import type { Translate } from '../../kit/i18n.ts';
import { fullNameOf } from '../../story/poses/names.ts';
import type { Command } from '../command/command.ts';
import { caption, type Named } from '../parts/texts.ts';
import { type StreamTerminal, terminalOf, withPrompt } from './output.ts';
import { podAt, type Relay, relayOf } from './relay.ts';
import { type Delivery, type Lookup, type PodRequest, podRequestOf } from './pod-request.ts';

/** The messages that create a new Pod, bring it to its kubelet, start it and delete it. */
type Lifecycle = Readonly<Record<'create' | 'watch' | 'start' | 'delete', HopEvent | undefined>>;

export interface PodRun extends Relay {
  readonly t: Translate;
  readonly terminal: StreamTerminal;
  /** Empty if the image decides. */
  readonly argv: readonly string[];
  /** Undefined while it runs. */
  readonly exitCode: number | undefined;
  /** The command has created the Pod, and may have deleted it again. */
  readonly life: 'existing' | 'created' | 'deleted';
  readonly lifecycle?: Lifecycle;
  /** Of the stream that carries its output. */
  readonly sections: readonly Section[];
  readonly request: PodRequest | undefined;
}

function exitCodeOf({ status }: Pod): number | undefined {
  const { state, lastState } = status?.containerStatuses?.[0] ?? {};
  return (state?.terminated ?? lastState?.terminated)?.exitCode;
}

function lifecycleOf(
  creation: Write,
  writes: readonly Write[],
  { node, cluster }: Relay,
  endUs: number,
): Lifecycle {
  const { key, event, request } = creation;
  const next = (test: (hop: HopEvent) => boolean) =>
    nextHop(cluster.trace, event, endUs, (hop) => hop.subject === key && test(hop));
  const later = writes.slice(writes.indexOf(creation));
  return {
    create: request,
    watch: next(({ to, verb }) => to === `kubelet/${node}` && verb === 'ADDED'),
    start: next(({ verb }) => verb === 'StartContainer'),
    delete: later.find((one) => one.isOwn && one.key === key && one.request.verb === 'DELETE')?.request,
  };
}

/** Undefined unless the command writes nothing but new Pods, and then reads the output of one. */
export function newPodRunOf(
  command: Command,
  writes: readonly Write[],
  endUs: number,
  t: Translate,
): PodRun | undefined {
  const { trace, exchanges } = command;
  const own = writes
    .filter(({ isOwn }) => isOwn)
    .filter(({ key }, i, all) => all.findIndex((other) => other.key === key) === i);
  if (!own.every(({ object, before }) => object.kind === 'Pod' && !before)) return undefined;
  const created = own.at(-1);
  const streams = exchanges.filter(
    ({ kind, program }) => /^(?:exec|log)$/.test(kind) && /run|debug/.test(program),
  );
  const [exchange] = streams;
  const relay = streams
    .flatMap(({ calls }) => calls)
    .flatMap((call) => {
      const own = relayOf(trace, call.onward);
      return own ? { ...own, call } : [];
    })
    .findLast(({ key, outcome }) => key === created?.key && outcome === 'reached');
  if (!created || !exchange || !relay) return undefined;
  const { key, colour } = relay;
  // A loop may create several Pods of one name. The last is drawn.
  const creation = writes.findLast((one) => one.key === key && !one.before) ?? created;
  const pod = podAt(trace, key, endUs) as Pod;
  const { command: program = [], args = [] } = pod.spec.containers[0] ?? {};
  const printed = terminalOf(exchange, command, t, colour);
  return {
    ...relay,
    pod,
    t,
    terminal: withPrompt(printed, command, colour, command.exit === null),
    argv: [...program, ...args],
    exitCode: exitCodeOf(pod),
    life: trace.objectAt(key, endUs)?.object ? 'created' : 'deleted',
    lifecycle: lifecycleOf(creation, writes, relay, endUs),
    sections: relaySectionsOf(relay, endUs),
    request: podRequestOf(trace, key, [creation.event.atUs, endUs]),
  };
}

const NAME_LETTERS_MAX = 24;

type Wording = readonly [what: Named<'what'>, why: Named<'why'>];

function requestWordingOf({ lookup, delivery }: PodRequest): Wording {
  if (delivery === undefined) {
    if (lookup?.missing) return ['podRun.noService', 'podRun.lookup'];
    return [lookup?.isFound ? 'podRun.resolved' : 'podRun.unresolved', 'podRun.lookup'];
  }
  const { outcome, service, pod, policies } = delivery;
  if (policies.length > 0) return ['podRun.blocked', 'podRun.blocked'];
  if (outcome === 'rejected' && service) return ['podRun.noEndpoints', 'podRun.noEndpoints'];
  if (outcome !== 'answered' && outcome !== 'waiting') return ['podRun.failed', 'podRun.network'];
  if (!pod) return ['podRun.sent', 'podRun.network'];
  return service ? ['podRun.service', 'podRun.service'] : ['podRun.direct', 'podRun.network'];
}

function wordingOf({ request, life, exitCode }: PodRun): Wording {
  if (request) return requestWordingOf(request);
  if (life === 'deleted') return ['podRun.deleted', 'podRun.deleted'];
  return exitCode === undefined ? ['podRun.attached', 'podRun.attached'] : ['podRun.exited', 'podRun.exited'];
}

function citedNameOf(pod: Pod): Fact {
  const { name = '' } = pod.metadata;
  return fact(name.length <= NAME_LETTERS_MAX ? name : fullNameOf(pod), citePod(pod).evidence);
}

const lookupVariablesOf = ({ query, name, answer, missing }: Lookup): Variables => ({
  host: fact(name, observed(query)),
  answer,
  ...(missing && { service: fact(missing.name, observed(query)) }),
});

const deliveryVariablesOf = ({
  first,
  onward,
  service,
  pod,
  destination,
  policies,
}: Delivery): Variables => ({
  ...(service && { service: fact(service.object.metadata.name ?? '', stored(service.key, service.object)) }),
  ...(pod && { server: citedNameOf(pod) }),
  // A packet that stays on its node has its addresses only in the kernel's state.
  address: fact(destination, allOf(observed(first, ...onward), stateOf(first.to, first.dueAtUs))),
  ...(policies[0] && { policy: policies[0] }),
  n: countOf(policies.map(({ evidence }) => evidence)),
});

export function podRunCaptionOf(run: PodRun): Caption {
  const { lookup, delivery } = run.request ?? {};
  return caption(...wordingOf(run), {
    name: citedNameOf(run.pod),
    code: fact(run.exitCode ?? 0, citePod(run.pod).evidence),
    ...(lookup && lookupVariablesOf(lookup)),
    ...(delivery && deliveryVariablesOf(delivery)),
  });
}
