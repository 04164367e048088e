/** Requests on their way through the controller. */
import type { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import type { RoutedRequest } from '../../../../../protocol/addons/ingress.ts';
import type { EventId } from '../../../../../protocol/ids.ts';
import type { Endpoint } from '../../../../wires/packet.ts';
import type { WebRequest } from '../../../../wires/web.ts';
import type { HeaderFilter } from '../gateway/objects.ts';
import type { Settings } from '../table/types.ts';
import type { Pool, PooledConnection } from './pool.ts';

/** How far the process is. */
export type Phase =
  /** Its caches are not full, or nginx has no configuration yet: nobody listens. */
  | 'starting'
  | 'serving'
  /** Was asked to end, and takes its address off the Ingresses first. */
  | 'leaving'
  /** No new connections; what is under way goes on. */
  | 'quitting'
  /** nginx has ended, and the process waits a little. */
  | 'waiting'
  | 'ended';

/** One attempt at an endpoint, as it ended. */
export interface Attempt {
  readonly endpoint: Endpoint;
  readonly code: number;
  readonly sizeInBytes: number;
  readonly tookInUs: number;
}

/** Who asked, and what the access log will say of it. */
export interface ClientRequest {
  /** The client's connection; answers go there. */
  readonly socket: string;
  readonly exchange: EventId;
  readonly address: string;
  readonly port: number;
  readonly request: WebRequest;
  /** X-Request-ID, the client's own or a new one. */
  readonly requestId: string;
  readonly sinceUs: number;
}

/** A request that a backend has. */
export interface ProxiedRequest {
  readonly asker: ClientRequest;
  /** The backend whose path it is, and the canary that got it, or an empty text. */
  readonly backend: string;
  readonly alternative: string;
  readonly settings: Settings;
  /** What an HTTPRoute does to the headers of the answer. */
  readonly responseFilters: readonly HeaderFilter[];
  /** As the backend gets it. */
  readonly request: WebRequest;
  readonly connection: PooledConnection;
  readonly triedAtUs: number;
  readonly attempts: readonly Attempt[];
}

/** How requests that several backends share were shared; `canary` is one of those that are not the first. */
export interface Share {
  readonly canary: string;
  readonly toCanary: number;
  readonly total: number;
}

export interface Traffic {
  /** By the socket to the backend. */
  readonly passages: SortedMap<ProxiedRequest>;
  /** Sockets to backends by the client's. */
  readonly askers: SortedMap<string>;
  readonly pool: Pool;
  /** Which endpoint of a backend is next. */
  readonly turns: SortedMap<number>;
  /** Answers given, by `host code`. */
  readonly answers: SortedMap<number>;
  /** By the name of the first backend; where there are more than two, with that of the other behind it. */
  readonly shares: SortedMap<Share>;
  /** Connections opened so far: names the next one. */
  readonly opened: number;
  readonly latest: RoutedRequest | null;
  /** Requests by `endpointCountKey`. */
  readonly counts: SortedMap<number>;
}
