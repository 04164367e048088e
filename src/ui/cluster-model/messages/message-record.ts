/** The API object that a message carries or is about. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { type App, appOf } from '../../../kube/relations/app.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { urlPathOfLabel } from '../../trace/hop-path.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { carriedObjectOf, carriesObject, kindLabel } from './message-labels.ts';
import { nodeOf } from '../pods/pod-view.ts';

export interface MessageRecord {
  /** A Binding also names its node. */
  readonly kind: string;
  readonly name: string;
  readonly app?: App;
}

/** A POST to these subresources of an object carries another kind. */
const SUBRESOURCE_KINDS: Readonly<Record<string, string>> = {
  binding: 'Binding',
  eviction: 'Eviction',
  token: 'TokenRequest',
};

/** An object with a generated name has none until it is stored. */
export function recordIn(trace: TraceWindow, hop: HopEvent): MessageRecord | undefined {
  const thing = hop.wire === 'http' && carriesObject(hop) ? carriedObjectOf(hop) : null;
  if (thing === null) return undefined;
  const history = trace.objectHistory(hop.subject).filter(({ object }) => object !== null);
  const stored = history[0]?.object as KubeObject | undefined;
  if (stored === undefined)
    return { kind: kindLabel(thing.resource), name: hop.subject.split('/').length > 2 ? thing.name : '…' };
  const sent =
    hop.verb === 'POST' ? SUBRESOURCE_KINDS[urlPathOfLabel(hop.label).split('/').at(-1) ?? ''] : undefined;
  const bound =
    sent === 'Binding'
      ? history.find(({ atUs, object }) => atUs >= hop.atUs && nodeOf(object) !== '')
      : undefined;
  const kind = bound ? `${sent} · ${nodeOf(bound.object)}` : (sent ?? stored.kind);
  return { kind, name: thing.name, app: appOf(stored) };
}
