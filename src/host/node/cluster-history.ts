/**
 * A cluster's history as etcd and kube-apiserver would report it: the changes to the store and the
 * answered requests, as far back as the trace is stored.
 */
import { lookupTable } from '../../base/lookup.ts';
import type { Timeline } from '../../engine/world/world.ts';

type Trace = Timeline['simulator']['trace'];

interface Change {
  readonly revision: number;
  readonly verb: string;
  readonly key: string;
  readonly object: unknown;
}

/** Every change that the store took, oldest first. */
export function storeChangesOf(trace: Trace): readonly Change[] {
  const changes: Change[] = [];
  for (let place = trace.first; place < trace.size; place += 1) {
    const event = trace.rareAt(place);
    if (event?.kind !== 'object') continue;
    const { resourceVersion: revision, verb, key } = event;
    changes.push({ revision, verb, key, object: trace.payloadOf(event.id) });
  }
  return changes;
}

interface Asked {
  readonly at: number;
  readonly user: string;
  readonly agent: string;
  readonly verb: string;
  readonly uri: string;
  readonly code: number;
  readonly inUs: number;
  readonly stream?: true;
}

interface RequestBody {
  readonly method?: string;
  readonly credential?: string;
  readonly userAgent?: string;
}

const VERBS: Readonly<Record<string, string>> = lookupTable({
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
});

/** The API's word for a method and a URI: a GET of what has no name is a list, or a watch. */
function verbOf(method: string, uri: string): string {
  const [path = '', query = ''] = uri.split('?', 2);
  const parts = path.split('/').slice(path.startsWith('/apis/') ? 4 : 3);
  const isNamed = parts.length > (parts[0] === 'namespaces' && parts.length > 2 ? 3 : 1);
  if (method === 'GET') return /(^|&)watch=(true|1)/.test(query) ? 'watch' : isNamed ? 'get' : 'list';
  return method === 'DELETE' && !isNamed ? 'deletecollection' : (VERBS[method] ?? method.toLowerCase());
}

/** Every request that kube-apiserver answered, oldest first. */
export function answeredRequestsOf(trace: Trace): readonly Asked[] {
  const open = new Map<number, Omit<Asked, 'code' | 'inUs'>>();
  const asked: Asked[] = [];
  for (let place = trace.first; place < trace.size; place += 1) {
    const event = trace.at(place);
    if (event?.kind !== 'hop' || event.wire !== 'http') continue;
    if (event.role === 'request' && event.to.startsWith('kube-apiserver/')) {
      const { credential: user = '', userAgent: agent = '' } = trace.payloadOf(event.id) as RequestBody;
      open.set(event.id, {
        at: event.atUs,
        user,
        agent,
        verb: verbOf(event.verb, event.label),
        uri: event.label,
      });
      continue;
    }
    const request = open.get(event.exchange);
    if (request === undefined || !/^\d+$/.test(event.verb)) continue;
    open.delete(event.exchange);
    const told = { ...request, code: Number(event.verb), inUs: event.atUs - request.at };
    asked.push(event.role === 'event' ? { ...told, stream: true } : told);
  }
  return asked;
}
