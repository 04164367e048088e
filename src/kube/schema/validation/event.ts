/** Models pkg/apis/core/validation/events.go: the old API takes nearly everything, the new one asks for whole Events and lets none be changed. */
import { invalidValue, requiredValue, type FieldError } from '../../api/field-error.ts';
import { dns1123SubdomainErrors, qualifiedNameErrors } from '../../notation/names.ts';
import type { Event } from '../../types/event.ts';
import { jsonEqual } from '../../json/value.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from './metadata.ts';
import { validateName, validateUnchanged, validateUnchangedObject } from './primitives.ts';

const WORD_MAX = 128;
const MESSAGE_MAX = 1024;

function validateLength(text: string, max: number, field: string, out: FieldError[]): void {
  if (text.length > max) out.push(invalidValue(field, '', `can have at most ${max} characters`));
}

function validateWord(text: string | undefined, field: string, out: FieldError[]): void {
  if (!text) out.push(requiredValue(field));
  else validateLength(text, WORD_MAX, field, out);
}

/** An Event about something without a namespace lies in `default`, or, with a time of its own, in `kube-system`. */
function validateNamespace(event: Event, out: FieldError[]): void {
  const own = event.metadata.namespace ?? '';
  const { namespace = '' } = event.involvedObject ?? {};
  const isHome = own === 'default' || (Boolean(event.eventTime) && own === 'kube-system');
  const fits = namespace === '' ? own === '' || isHome : namespace === own || Boolean(event.eventTime);
  if (!fits) out.push(invalidValue('involvedObject.namespace', namespace, 'does not match event.namespace'));
}

/** What both APIs ask for. The field that names the controller is called by its name in the API of the request. */
function validateBasics(event: Event, controller: string, out: FieldError[]): void {
  validateNamespace(event, out);
  if (event.eventTime) {
    const { reportingComponent: name = '' } = event;
    if (name === '') out.push(requiredValue(controller));
    validateName(name, controller, qualifiedNameErrors, out);
    validateWord(event.reportingInstance, 'reportingInstance', out);
    validateWord(event.action, 'action', out);
    validateWord(event.reason, 'reason', out);
    validateLength(event.message ?? '', MESSAGE_MAX, 'message', out);
  }
  validateName(event.metadata.namespace ?? '', 'namespace', dns1123SubdomainErrors, out);
}

export const validateEvent = (event: Event, out: FieldError[]): void =>
  validateBasics(event, 'reportingComponent', out);

export const validateEventUpdate = (next: Event, _old: Event, out: FieldError[]): void =>
  validateEvent(next, out);

function validateSeries({ series }: Event, out: FieldError[]): void {
  if (!series) return;
  if ((series.count ?? 0) < 2) out.push(invalidValue('series.count', '', 'should be at least 2'));
  if (!series.lastObservedTime) out.push(requiredValue('series.lastObservedTime'));
}

/** Fields that only the old recorder filled. */
const OLD_FIELDS = {
  firstTimestamp: ({ firstTimestamp }: Event) => firstTimestamp,
  lastTimestamp: ({ lastTimestamp }: Event) => lastTimestamp,
  count: ({ count }: Event) => count,
  source: ({ source }: Event) => source?.component || source?.host,
};

/** An Event that came through events.k8s.io, in the form in which it is stored. */
export function validateNewEvent(event: Event, out: FieldError[]): void {
  const { type = '' } = event;
  validateBasics(event, 'reportingController', out);
  validateObjectMeta(event.metadata, true, dns1123SubdomainErrors, 'metadata', out);
  validateSeries(event, out);
  if (!event.eventTime) out.push(requiredValue('eventTime'));
  if (type !== 'Normal' && type !== 'Warning')
    out.push(invalidValue('type', '', `has invalid value: ${type}`));
  for (const [field, valueOf] of Object.entries(OLD_FIELDS))
    if (valueOf(event)) out.push(invalidValue(field, '', 'needs to be unset'));
}

/** In the order in which upstream looks at them, with what they are when they are not there; it looks at the reason twice. */
const FIXED = [
  ['firstTimestamp', null],
  ['lastTimestamp', null],
  ['count', 0],
  ['reason', ''],
  ['type', ''],
  ['eventTime', null],
  ['action', ''],
] as const;

/** Only its series goes on. */
export function validateNewEventUpdate(next: Event, old: Event, out: FieldError[]): void {
  const validateText = (
    name: 'reason' | 'message' | 'reportingComponent' | 'reportingInstance',
    field: string,
  ) => validateUnchanged(next[name] ?? '', old[name] ?? '', field, out);
  validateBasics(next, 'reportingController', out);
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  if (!jsonEqual(next.series, old.series)) validateSeries(next, out);
  validateUnchangedObject('ObjectReference', next.involvedObject, old.involvedObject, 'involvedObject', out);
  validateText('reason', 'reason');
  validateText('message', 'message');
  validateUnchangedObject('EventSource', next.source, old.source, 'source', out);
  for (const [field, none] of FIXED) validateUnchanged(next[field] ?? none, old[field] ?? none, field, out);
  validateUnchangedObject('ObjectReference', next.related, old.related, 'related', out);
  validateText('reportingComponent', 'reportingController');
  validateText('reportingInstance', 'reportingInstance');
}
