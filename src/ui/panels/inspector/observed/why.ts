/** Why an event happened, which is the nearest message, timer or action behind it, and what it led to. */
import type { HopEvent, ObjectEvent, TraceEvent } from '../../../../protocol/trace.ts';
import { kindIn } from '../../../canvas/evidence/summary.ts';
import { isOnNetwork } from '../../../inside/node-kernel/connections.ts';
import type { TranslatableText } from '../../../kit/i18n.ts';
import {
  describeEvent,
  type EventTextContext,
  nameInKey,
  subjectOfHop,
  verbWithReason,
} from '../../../narration/event-text.ts';
import { watchEventsOf } from '../../../trace/api-requests/watch-events.ts';
import { resourceOf } from '../../../trace/request-resource.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { shortName } from '../../../widgets/objects/short-name.ts';
import { effectLines } from '../cause-chain.ts';
import { requestOfWrite } from '../versions/writes.ts';
import { replicationAround } from './replication.ts';

/** How far apart kube-apiservers may learn of one write. */
const SKEW_IN_US = 50_000;
const NAME_LETTERS_MAX = 20;
const PART_LETTERS_MAX = 16;

export const isWatchEvent = (event: TraceEvent): boolean =>
  event.kind === 'hop' &&
  event.wire === 'http' &&
  event.role === 'event' &&
  ['ADDED', 'MODIFIED', 'DELETED'].includes(event.verb);

/** The write that a watch event reports. Undefined for an object of an initial list. */
export function writeBehind(trace: TraceWindow, event: TraceEvent): ObjectEvent | undefined {
  if (event.kind === 'object') return event;
  if (event.kind !== 'hop' || !isWatchEvent(event)) return undefined;
  return trace
    .eventsBetween(event.atUs - SKEW_IN_US, event.atUs + SKEW_IN_US)
    .filter((one) => one.kind === 'object')
    .find((write) => write.key === event.subject && watchEventsOf(trace, write).includes(event));
}

/** The answer to a read only continues what the reader had begun. */
function readOf(trace: TraceWindow, event: TraceEvent): HopEvent | undefined {
  const request = event.kind === 'hop' && event.role === 'answer' ? trace.hopById(event.exchange) : undefined;
  return request?.wire === 'http' && request.verb === 'GET' ? request : undefined;
}

const PROPOSED_WITHIN_IN_US = 1_000_000;

/** The leader sends several entries at once, all with the cause of the first. This finds an append's own proposal. */
function proposalOf(trace: TraceWindow, event: TraceEvent): HopEvent | undefined {
  if (event.kind !== 'hop' || event.verb !== 'MsgApp' || event.subject === '') return undefined;
  const subjectOf = (hop: HopEvent) => (hop.verb === 'Txn' ? trace.answerOf(hop.id)?.subject : hop.subject);
  return trace
    .eventsBetween(event.atUs - PROPOSED_WITHIN_IN_US, event.atUs)
    .filter((one) => one.kind === 'hop')
    .filter(
      ({ to, verb, dueAtUs }) =>
        to === event.from && dueAtUs <= event.atUs && ['Txn', 'MsgProp'].includes(verb),
    )
    .findLast((hop) => subjectOf(hop) === event.subject);
}

/** A follower that was busy starts its fsync with the cause of an earlier message. This finds the append that brought the entry. */
function appendOf(trace: TraceWindow, event: TraceEvent): HopEvent | undefined {
  if (event.kind !== 'phase') return undefined;
  return replicationAround(trace, event)?.members.find(({ fsync }) => fsync?.id === event.id)?.append;
}

/** Undefined for a root, and if the cause has left the trace. */
export function whyOf(trace: TraceWindow, event: TraceEvent): TraceEvent | undefined {
  const write = writeBehind(trace, event);
  const request =
    (write && requestOfWrite(trace, write)) ??
    proposalOf(trace, event) ??
    appendOf(trace, event) ??
    (event.kind === 'hop' && event.role === 'answer' ? trace.hopById(event.exchange) : undefined);
  if (request !== undefined) return request;
  let cause = trace.eventById(event.cause);
  while (cause !== undefined) {
    const read = event.kind === 'hop' ? readOf(trace, cause) : undefined;
    const isReason = cause.kind === 'hop' || (cause.kind === 'note' && cause.cause === 0);
    if (isReason && read === undefined) return cause;
    cause = trace.eventById((read ?? cause).cause);
  }
  return undefined;
}

/** The sentence of the link from `event` to its `cause`. */
export function describeWhy(
  trace: TraceWindow,
  event: TraceEvent,
  cause: TraceEvent,
  context: EventTextContext,
): TranslatableText {
  if (cause.kind !== 'hop') return describeEvent(cause, context);
  const params = {
    from: context.nameOf(cause.from),
    verb: verbWithReason(cause.verb),
    what: subjectOfHop(cause),
    kind: kindIn(trace, cause.subject),
    name: shortName(nameInKey(cause.subject), NAME_LETTERS_MAX),
  };
  if (isWatchEvent(cause)) {
    const isBinding = event.kind === 'hop' && resourceOf(event.label) === 'pods/binding';
    const isOfPod = isBinding && event.subject === cause.subject;
    return { code: isOfPod ? 'evidence.why.unbound' : `evidence.why.${cause.verb}`, params };
  }
  if (cause === appendOf(trace, event))
    return {
      code: 'evidence.why.append',
      params: { ...params, index: replicationAround(trace, event)?.index ?? 0 },
    };
  if (cause.role === 'request') return { code: 'evidence.why.request', params };
  const request = cause.role === 'answer' ? trace.hopById(cause.exchange) : undefined;
  if (request === undefined && isOnNetwork(cause))
    return {
      code: 'evidence.why.packet',
      params: {
        ...params,
        from: shortName(params.from, PART_LETTERS_MAX),
        to: shortName(context.nameOf(cause.to), PART_LETTERS_MAX),
      },
    };
  if (request === undefined) return describeEvent(cause, context);
  return { code: 'evidence.why.answer', params: { ...params, request: request.verb } };
}

const EFFECTS_READ = 40;
const EFFECTS_SHOWN = 4;

/** The first requests and writes that followed, and the last state that each chart reached on the way. */
export function mainEffectsOf(trace: TraceWindow, { id }: TraceEvent): readonly TraceEvent[] {
  const effects = effectLines(trace, id, EFFECTS_READ).events;
  const isMain = (effect: TraceEvent, i: number): boolean => {
    const next = effects[i + 1];
    if (effect.kind === 'phase') return !(next?.kind === 'phase' && next.part === effect.part);
    // That a process became a part of the simulation says nothing about Kubernetes.
    if (effect.kind === 'note') return effect.code !== 'part.joined' && effect.code !== 'part.left';
    if (effect.kind !== 'hop') return effect.kind !== 'log';
    return effect.role === 'request' && effect.wire !== 'etcd';
  };
  return effects.filter(isMain).slice(0, EFFECTS_SHOWN);
}
