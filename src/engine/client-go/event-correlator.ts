/**
 * What happens to an Event before it is sent: ten that differ only in their message become one "(combined from similar events)", one that
 * was seen before is counted up, and a source that talks too much about one object is cut off. Models client-go tools/record events_cache.go.
 */
import { appended } from '../../base/collections/appended.ts';
import { SmallMap } from '../../base/collections/small-map.ts';
import { SortedMap } from '../../base/collections/sorted-map.ts';
import type { Event } from '../../kube/types/event.ts';
import { timeText } from '../../kube/notation/time.ts';
import { takeToken, type TokenBucket, tokenBucket, tokenWaitInUs } from './rate-limiter.ts';

const SIMILAR_MAX = 10;
const SIMILAR_WITHIN_IN_US = 600_000_000;
const SPAM_BURST = 25;
const SPAM_QPS = 1 / 300;

interface Observation {
  readonly count: number;
  readonly firstTimestamp: string;
  readonly name: string;
}

/** What is known of Events that differ in nothing but message, field and action. */
interface Similar {
  /** Messages met, in no particular order that matters. */
  readonly messages: readonly string[];
  readonly lastAtUs: number;
  /** By `eventKey`; the combined Event under the empty key. */
  readonly observations: SmallMap<string, Observation>;
}

/** What one source has said of one object. */
interface SourceHistory {
  readonly spam: TokenBucket;
  /** By `aggregateKey`: a source has a handful of reasons. */
  readonly similar: SmallMap<string, Similar>;
}

/** By `spamKey`. Upstream has three tables whose keys all hold this one; here it is made and looked up once. */
export type Correlator = SortedMap<SourceHistory>;

const EMPTY_HISTORY: SourceHistory = { spam: tokenBucket(SPAM_QPS, SPAM_BURST), similar: SmallMap.empty() };
const NO_OBSERVATIONS: Similar['observations'] = SmallMap.empty();

export function createCorrelator(): Correlator {
  return SortedMap.empty();
}

function spamKey(event: Event): string {
  const { source, involvedObject: o } = event;
  return `${o.uid ?? ''}\u0001${o.name ?? ''}\u0001${o.namespace ?? ''}\u0001${o.kind ?? ''}\u0001${o.apiVersion ?? ''}\u0001${source?.component ?? ''}\u0001${source?.host ?? ''}`;
}

function aggregateKey(event: Event): string {
  return `${event.reason ?? ''}\u0001${event.type ?? ''}\u0001${event.reportingComponent ?? ''}\u0001${event.reportingInstance ?? ''}`;
}

function eventKey(event: Event): string {
  return `${event.message ?? ''}\u0001${event.involvedObject.fieldPath ?? ''}\u0001${event.action ?? ''}`;
}

/**
 * The Event to send (null = drop it), and whether it stands on the server already and is to be patched. `name` is for a combined Event,
 * which is a new one.
 */
export function correlate(
  correlator: Correlator,
  event: Event,
  name: () => string,
  nowUs: number,
  epochSeconds: number,
): { readonly correlator: Correlator; readonly event: Event | null; readonly existing: boolean } {
  const source = spamKey(event);
  const said = correlator.get(source) ?? EMPTY_HISTORY;
  const reason = aggregateKey(event);
  const known = said.similar.get(reason);
  const { messages, combined } = aggregate(known, event, nowUs);
  const sent: Event = combined ? combinedEvent(event, name(), timeText(nowUs, epochSeconds)) : event;
  const key = combined ? '' : eventKey(event);
  const before = known?.observations.get(key);
  const count = (before?.count ?? 0) + 1;
  const observed: Event = before
    ? {
        ...sent,
        metadata: { ...sent.metadata, name: before.name },
        firstTimestamp: before.firstTimestamp,
        count,
      }
    : sent;
  const observation = {
    count,
    firstTimestamp: observed.firstTimestamp as string,
    name: observed.metadata.name as string,
  };
  const observations = (known?.observations ?? NO_OBSERVATIONS).with(key, observation);
  const similar = said.similar.with(reason, { messages, lastAtUs: nowUs, observations });
  const bucket = said.spam;
  const isCutOff = tokenWaitInUs(bucket, nowUs) > 0;
  return {
    correlator: correlator.with(source, { spam: isCutOff ? bucket : takeToken(bucket, nowUs), similar }),
    event: isCutOff ? null : observed,
    existing: !isCutOff && count > 1,
  };
}

function aggregate(
  found: Similar | undefined,
  { message = '' }: Event,
  nowUs: number,
): { readonly messages: readonly string[]; readonly combined: boolean } {
  const known = found && nowUs - found.lastAtUs <= SIMILAR_WITHIN_IN_US ? found.messages : [];
  const messages = known.includes(message) ? known : appended(known, message);
  const combined = messages.length >= SIMILAR_MAX;
  return { messages: combined ? messages.slice(1) : messages, combined };
}

function combinedEvent(event: Event, name: string, time: string): Event {
  return {
    ...event,
    metadata: { name, namespace: event.metadata.namespace },
    message: `(combined from similar events): ${event.message ?? ''}`,
    firstTimestamp: time,
    lastTimestamp: time,
    count: 1,
    reportingComponent: '',
    reportingInstance: '',
  };
}
