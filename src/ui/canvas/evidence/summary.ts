/** Says in one line what a piece of evidence is, for tooltips and screen readers. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { type Evidence, isInferred } from '../../../protocol/evidence.ts';
import type { HopEvent, TraceEvent } from '../../../protocol/trace.ts';
import type { Translate } from '../../kit/i18n.ts';
import { formatDuration } from '../../kit/template.ts';
import { describeEvent, nameInKey, resourceInKey } from '../../narration/event-text.ts';
import type { PartNames } from '../../narration/part-names.ts';
import { urlPathOfLabel } from '../../trace/hop-path.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { shortName } from '../../widgets/objects/short-name.ts';

export interface Summary {
  readonly text: string;
  readonly isCode: boolean;
  /** How many further events it cites. */
  readonly more: number;
}

const NAME_LETTERS_MAX = 16;
const BEFORE_RESOURCE = /^\/(?:api\/[^/]+|apis\/[^/]+\/[^/]+)(?:\/namespaces\/[^/]+)?(?=\/[^/]+)/;

/** `…/pods/web-…d9hws/binding` */
export function shortPathOf({ label }: HopEvent): string {
  const path = urlPathOfLabel(label);
  const rest = path.replace(BEFORE_RESOURCE, '');
  if (rest === path) return path;
  const steps = rest.split('/').map((step, i) => (i === 2 ? shortName(step, NAME_LETTERS_MAX) : step));
  return `…${steps.join('/')}`;
}

/** `Pod`, or the resource if the object was never stored. */
export function kindIn(trace: TraceWindow, key: string): string {
  const version = trace.objectHistory(key).find(({ object }) => object !== null);
  return (version?.object as KubeObject | undefined)?.kind ?? resourceInKey(key);
}

function eventSummary(trace: TraceWindow, event: TraceEvent, names: PartNames, t: Translate) {
  if (event.kind !== 'hop' || event.wire !== 'http' || event.role !== 'request')
    return { text: t.say(describeEvent(event, { ...names, has: t.has })), isCode: false };
  const answer = trace.answerOf(event.exchange);
  const result = answer === undefined ? [] : [answer.verb, formatDuration(answer.dueAtUs - event.atUs)];
  return { text: [`${event.verb} ${shortPathOf(event)}`, ...result].join(' · '), isCode: true };
}

export function summaryOf(trace: TraceWindow, evidence: Evidence, names: PartNames, t: Translate): Summary {
  const plain = (text: string): Summary => ({ text, isCode: false, more: 0 });
  switch (evidence.kind) {
    case 'observed': {
      const event = trace.eventById(evidence.events[0]);
      if (event === undefined) return plain(t('canvas.evidence.gone'));
      return { ...eventSummary(trace, event, names, t), more: evidence.events.length - 1 };
    }
    case 'object': {
      const { key, resourceVersion: version } = evidence;
      return plain(t('canvas.evidence.object', { kind: kindIn(trace, key), name: nameInKey(key), version }));
    }
    case 'absent':
      return plain(t('canvas.evidence.absent', { key: evidence.key }));
    case 'state':
      return plain(t('canvas.evidence.state', { part: names.nameOf(evidence.part) }));
    case 'count':
      return plain(t('canvas.evidence.count', { n: evidence.of.length }));
    case 'all':
      if (isInferred(evidence)) return plain(t('canvas.evidence.inferred'));
      return plain(t('canvas.evidence.all', { n: evidence.of.length }));
    case 'inferred':
      return plain(t('canvas.evidence.inferred'));
  }
}
