import type { Writable } from '../../../base/collections/copy.ts';
import type { Resource } from '../../../kube/kinds/kinds.ts';
import type { Event, EventV1 } from '../../../kube/types/event.ts';
import type { KubeObject } from '../../../kube/json/value.ts';

export const NEW_EVENTS = 'events.k8s.io/v1';

export const isNewEvent = (resource: Resource): boolean =>
  resource.plural === 'events' && resource.group === 'events.k8s.io';

/** What is stored of an object that came in the version of `resource`: both Event APIs are kept as core/v1. Models pkg/apis/events/v1/conversion.go. */
export function fromVersion(resource: Resource, object: KubeObject): KubeObject {
  if (!isNewEvent(resource) || object.apiVersion !== NEW_EVENTS) return object;
  const {
    apiVersion: _,
    regarding,
    note,
    reportingController,
    deprecatedSource,
    deprecatedFirstTimestamp,
    deprecatedLastTimestamp,
    deprecatedCount,
    ...rest
  } = object as EventV1;
  const event: Writable<Event> = rest as Event;
  event.apiVersion = 'v1';
  event.involvedObject = regarding ?? {};
  event.source = deprecatedSource ?? {};
  event.firstTimestamp = deprecatedFirstTimestamp ?? null;
  event.lastTimestamp = deprecatedLastTimestamp ?? null;
  event.reportingComponent = reportingController ?? '';
  if (note !== undefined) event.message = note;
  if (deprecatedCount !== undefined) event.count = deprecatedCount;
  return event;
}

/** Go always writes these, and so every client finds them. */
const ALWAYS_THERE = { source: {}, firstTimestamp: null, lastTimestamp: null };

/** A stored object in the version of `resource`. */
export function toVersion(resource: Resource, object: KubeObject): KubeObject {
  if (resource.plural !== 'events' || object.apiVersion !== 'v1') return object;
  if (!isNewEvent(resource)) {
    const isWhole = 'source' in object && 'firstTimestamp' in object && 'lastTimestamp' in object;
    return isWhole ? object : { ...ALWAYS_THERE, ...object };
  }
  const {
    apiVersion: _,
    involvedObject,
    message,
    source,
    firstTimestamp,
    lastTimestamp,
    count,
    reportingComponent,
    reportingInstance,
    ...rest
  } = object as Event;
  const event: Writable<EventV1> = rest as EventV1;
  event.apiVersion = NEW_EVENTS;
  event.eventTime ??= null;
  event.regarding = involvedObject;
  if (reportingComponent) event.reportingController = reportingComponent;
  if (reportingInstance) event.reportingInstance = reportingInstance;
  event.deprecatedSource = source ?? {};
  event.deprecatedFirstTimestamp = firstTimestamp ?? null;
  event.deprecatedLastTimestamp = lastTimestamp ?? null;
  if (message !== undefined) event.note = message;
  if (count !== undefined) event.deprecatedCount = count;
  return event;
}
