/** Finds the request that the view shows. */
import type { HopEvent } from '../../../protocol/trace.ts';
import { incrementalReader } from '../incremental-reader.ts';
import { resourceOf } from '../request-resource.ts';
import { countUpTo } from '../sorted-index.ts';
import type { TraceWindow } from '../trace-window.ts';
import { type About, matchesAny } from './about.ts';

const DISCOVERY = /^\/(api(\/[^/?]+)?|apis(\/[^/?]+){0,2}|version|openapi[^?]*)(\?|$)/;
const RECENT_MAX = 6;

export const isApiRequest = ({ wire, role, to }: HopEvent): boolean =>
  wire === 'http' && role === 'request' && to.startsWith('kube-apiserver');

export const isWatch = ({ label }: HopEvent): boolean => /[?&]watch=(true|1)/.test(label);

const isUsers = ({ from, background, atUs }: HopEvent, trace: TraceWindow): boolean =>
  !background && (from.startsWith('kubectl') || trace.dynamicComponents.kindAt(from, atUs) === 'dashboard');

/** A list of the trace's API requests that pass a test, read incrementally and cut at an instant. */
export function requestList(
  test: (hop: HopEvent, trace: TraceWindow) => boolean,
): (trace: TraceWindow, us: number) => readonly HopEvent[] {
  const readers = new WeakMap<TraceWindow, () => readonly HopEvent[]>();
  return (trace, us) => {
    const read =
      readers.get(trace) ??
      incrementalReader(trace, trace.hops, (hop) => (isApiRequest(hop) && test(hop, trace) ? hop : null));
    readers.set(trace, read);
    const all = read();
    return all.slice(
      0,
      countUpTo(all, us, ({ atUs }) => atUs),
    );
  };
}

const allRequests = requestList(({ label }) => !DISCOVERY.test(label));
const usersRequests = requestList((hop, trace) => isUsers(hop, trace) && !DISCOVERY.test(hop.label));
const componentsWrites = requestList(
  (hop, trace) =>
    !hop.background && !isUsers(hop, trace) && hop.verb !== 'GET' && resourceOf(hop.label) !== 'events',
);

export function answerAt(trace: TraceWindow, request: HopEvent, us: number): HopEvent | undefined {
  // A watch gets its status code as the first event of the stream.
  return trace.byExchange(request.id).find((hop) => hop.atUs <= us && /^\d{3}$/.test(hop.verb));
}

function matches(trace: TraceWindow, request: HopEvent, about: About, us: number): boolean {
  if (!matchesAny(about.method, request.verb) || !matchesAny(about.from, request.from)) return false;
  const answer = answerAt(trace, request, us);
  // A collection has no key, and an object with a generated name has none until it is stored.
  const resource = resourceOf(request.label);
  // A kubelet files its token requests under the Pod that they are for.
  const subjects = resource.endsWith('/token') ? [] : [request.subject, `${request.subject}/`];
  const keys = [...subjects, answer?.subject ?? '', resource];
  return matchesAny(about.code, answer?.verb ?? '') && matchesAny(about.key, ...keys);
}

/** kubectl reads again after some writes (`delete` waits for the object to go), but the write is the point. */
function mainRequestOf(trace: TraceWindow, requests: readonly HopEvent[]): HopEvent | undefined {
  const last = requests.at(-1);
  if (last?.verb !== 'GET' || !last.from.startsWith('kubectl')) return last;
  const write = requests.findLast(({ verb }) => verb !== 'GET');
  if (write?.verb !== 'DELETE' || resourceOf(write.label) !== resourceOf(last.label)) return last;
  return trace.causesOf(last.id).includes(write) ? write : last;
}

/** The latest request that matches `about`; with no terms, the user's latest. */
export function requestAt(trace: TraceWindow, about: About, us: number): HopEvent | undefined {
  if (about.key + about.method + about.code + about.from === '')
    return mainRequestOf(trace, usersRequests(trace, us));
  return allRequests(trace, us).findLast((request) => matches(trace, request, about, us));
}

/** The user's latest requests, then the latest writes of components; each group newest first. */
export function recentRequests(trace: TraceWindow, us: number): readonly HopEvent[] {
  return [usersRequests, componentsWrites].flatMap((list) => list(trace, us).slice(-RECENT_MAX).reverse());
}
