/**
 * Port forwarding: client → kube-apiserver → kubelet → runtime → localhost in the Pod's network namespace.
 *
 * A GET or POST of `pods/NAME/portforward` opens a tunnel. The answer is an error Status, or a 200 without a
 * body. The tunnel stays open until the client cancels the request, or until the kubelet or the runtime goes
 * away (`end`). The client then sends an `HttpFrame` with a `ForwardedRequest` for each connection, and gets a
 * `CHUNK` with its `ForwardedReply`. A connection carries one request and one reply, not a byte stream.
 *
 * A client outside the world uses only ordinary requests and their responses:
 *
 * 1. It opens the tunnel with the header `TUNNEL_HEADER`, set to a name that no other open tunnel has.
 * 2. For each whole HTTP request that it reads from a local connection (or each chunk of another protocol),
 *    it sends a POST to the same path with the same `TUNNEL_HEADER`, the Pod's port in `PORT_HEADER`, and
 *    the raw text as the body. An empty body only connects.
 * 3. The response is a 200 whose body is the raw text of the reply, or a 502 whose body is the text for the
 *    error stream. An HTTP reply always has a Content-Length. An empty reply to a request means that the
 *    server closed the connection. If the tunnel ends first, there is no response: cancel the request.
 */
import type { WebRequest, WebResponse } from './web.ts';

export interface ForwardedRequest {
  /** The client's number for the connection. */
  readonly connection: number;
  readonly port: number;
  /** Text that is an HTTP request is delivered as one. Empty text only connects. */
  readonly data: WebRequest | string;
}

export interface ForwardedReply {
  readonly connection: number;
  /** Text if the request was text. Empty if the server sent nothing. */
  readonly data: WebResponse | string;
  /** What the error stream carries. kubectl closes the tunnel after an error. */
  readonly error?: string;
}

/** The verb and label of a hop that carries forwarded data. */
export function describeForwarded(data: WebRequest | WebResponse | string): {
  readonly verb: string;
  readonly label: string;
} {
  if (typeof data === 'string')
    return { verb: 'DATA', label: (data.split(/\r?\n/, 1)[0] ?? '').slice(0, 80) };
  return { verb: 'DATA', label: 'code' in data ? String(data.code) : `${data.method} ${data.path}` };
}
