import { findResource } from '../../../kube/kinds/kinds.ts';
import { resourceOfKey } from '../../../kube/relations/object-index.ts';
import type { HopEvent, TraceEvent } from '../../../protocol/trace.ts';
import type { Citation, Selection } from '../../session/state.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { COMMAND_PREFIX } from '../../widgets/diagnosis/open-diagnosis.ts';

/** What a selection means in the trace that is known now. */
export type InspectorSubject =
  | { readonly kind: 'message'; readonly hop: HopEvent }
  | { readonly kind: 'event'; readonly event: Exclude<TraceEvent, HopEvent> }
  | { readonly kind: 'part'; readonly part: string }
  | { readonly kind: 'object'; readonly key: string }
  | { readonly kind: 'edge'; readonly id: string }
  /** An inference, a count, a link or a part's state. */
  | { readonly kind: 'sources'; readonly cited: Citation }
  /** An event that this future does not have. */
  | { readonly kind: 'unknown' };

/** The kind of an object that is known only by its key. */
export const kindOfKey = (key: string): string =>
  findResource(resourceOfKey(key))?.kind ?? resourceOfKey(key);

export function resolveSelection(trace: TraceWindow, selection: Selection): InspectorSubject {
  switch (selection.kind) {
    case 'hop':
    case 'event': {
      const event = trace.eventById(Number(selection.id));
      if (event === undefined) return { kind: 'unknown' };
      return event.kind === 'hop' ? { kind: 'message', hop: event } : { kind: 'event', event };
    }
    case 'part':
      return { kind: 'part', part: selection.id };
    case 'pod':
    case 'object':
      return selection.id.startsWith(COMMAND_PREFIX)
        ? resolveSelection(trace, { kind: 'event', id: selection.id.slice(COMMAND_PREFIX.length) })
        : { kind: 'object', key: selection.id };
    case 'edge':
      return { kind: 'edge', id: selection.id };
    case 'evidence':
      return selection.cited === undefined
        ? { kind: 'unknown' }
        : { kind: 'sources', cited: selection.cited };
  }
}
