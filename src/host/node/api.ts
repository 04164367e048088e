import type { HttpMessage } from '../../engine/world/world.ts';
import type { ExternalRequest } from '../../protocol/external-client.ts';

export type ApiRequest = Omit<ExternalRequest, 'id'>;

/** Receives the messages of one response. Null means that the connection to kube-apiserver broke. */
export type Listener = (message: HttpMessage | null) => void;

/** The cluster behind the endpoint: a world in this process, or the one in the open tab. */
export interface Api {
  /** Sends a request to kube-apiserver, and returns a function that cancels it. `listener` may run at once. */
  readonly ask: (request: ApiRequest, listener: Listener) => () => void;
}
