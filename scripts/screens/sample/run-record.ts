/** What a command really did, for a reader to compare with its frames. */
import type { KubeObject } from '../../../src/kube/json/value.ts';
import type { ObjectEvent, TraceEvent } from '../../../src/protocol/trace.ts';
import { changesBetween } from '../../../src/ui/panels/inspector/versions/changes.ts';
import type { TraceWindow } from '../../../src/ui/trace/trace-window.ts';
import type { Played } from './play.ts';

const LINE_LETTERS_MAX = 2000;

const objectAt = (trace: TraceWindow, key: string, us: number): KubeObject | undefined =>
  trace.objectAt(key, us)?.object as KubeObject | undefined;

function writeText(trace: TraceWindow, { verb, key, manager, atUs }: ObjectEvent): string {
  const after = objectAt(trace, key, atUs);
  const changes = after ? changesBetween(objectAt(trace, key, atUs - 1), after) : [];
  const fields = changes.map(({ sign, path, value }) => `${sign}${path}=${value}`);
  return `${verb} ${key} by ${manager} ${fields.join(' ')}`;
}

function textOf(trace: TraceWindow, event: TraceEvent): string | undefined {
  if (event.kind === 'object') return event.key.startsWith('leases.') ? undefined : writeText(trace, event);
  if (event.kind !== 'hop' || event.background || event.wire === 'raft') return undefined;
  const isClients = event.from === 'kubectl' || event.to === 'kubectl';
  return isClients || (event.role === 'request' && !event.to.startsWith('etcd'))
    ? `${event.from} -> ${event.to} ${event.verb} ${event.label}`
    : undefined;
}

/** The objects before the command, and then its requests and all writes, Events included. */
export function recordOf({ trace, action }: Played): string {
  const keys = trace.objectsAt(action.atUs).map(({ key }) => key);
  const lines = trace.events
    .filter(({ atUs }) => atUs >= action.atUs)
    .flatMap((event) => {
      const seconds = ((event.atUs - action.atUs) / 1_000_000).toFixed(3);
      const text = textOf(trace, event);
      return text === undefined ? [] : `${seconds} ${text.slice(0, LINE_LETTERS_MAX)}`;
    });
  const before = keys.filter((key) => !/^(?:leases\.|events\/)/.test(key));
  return `Before: ${before.join(' ')}\n\n${lines.join('\n')}\n`;
}
