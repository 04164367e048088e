import { percentEncode } from '../../base/go/url.ts';
import type { NodeFailure } from '../../protocol/node-failure.ts';
import type { RequestReport } from '../../protocol/program-call.ts';
import type { Reason } from '../../protocol/reason.ts';
import type { ForwardedRequest } from './port-forward.ts';

/** HTTP between clients, kube-apiserver and kubelets. Bodies are immutable plain data, not bytes; a request's `id` is unique within its client. */
export interface HttpRequest {
  readonly kind: 'request';
  readonly id: number;
  readonly method: 'GET' | 'HEAD' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** Path without the query, percent-decoded: `/api/v1/namespaces/default/pods`. */
  readonly path: string;
  /** Query parameters in the order of the URI. */
  readonly query: readonly (readonly [string, string])[];
  readonly contentType: string;
  readonly accept: string;
  readonly userAgent: string;
  /**
   * The client's credentials, in one of four forms:
   * - `Bearer TOKEN`: a ServiceAccount token. kube-apiserver verifies it, and responds with 401 if it is invalid.
   * - A PEM client certificate, issued for a CertificateSigningRequest. It is verified in the same way.
   * - A user name, such as `kubernetes-admin` or `system:node:node-1`. It stands for a valid client certificate,
   *   so only parts of the cluster may set it.
   * - Empty: no credentials. The user is `system:anonymous`.
   *
   * kube-apiserver ignores `Authorization` in `headers`. Convert that header with `credentialOfHeader`.
   */
  readonly credential: string;
  /** `Kubectl-Command` header, empty for others. */
  readonly kubectlCommand: string;
  readonly body: unknown;
  /** All headers as they were sent, names in lower case; only clients outside the world send any. */
  readonly headers?: readonly (readonly [string, string])[];
  /** The text of a body that nobody has read yet: `body` is made of it when the request arrives. */
  readonly text?: string;
  /** For the trace only. It takes no room on the wire, and no server reads it. */
  readonly reason?: Reason;
  /** The same goes for this, on a request of the terminal. */
  readonly programs?: RequestReport;
}

export interface HttpResponse {
  readonly kind: 'response';
  readonly id: number;
  readonly code: number;
  readonly contentType: string;
  /** `Warning` headers. */
  readonly warnings: readonly string[];
  /** The simulator's advice, which only its own terminal prints. Real clients must get what a real server sends. */
  readonly remark?: string;
  readonly body: unknown;
  /** Headers beside the type and the warnings, names in lower case. */
  readonly headers?: readonly (readonly [string, string])[];
  /** The client's error if the TLS handshake failed. The request was then never read, and `code` is 503. */
  readonly tlsError?: string;
  /** Not HTTP: what a kubelet's error means, for the page. */
  readonly failure?: NodeFailure;
}

/** One message of an open stream: a watch event, a chunk of a log. */
export interface HttpStreamEvent {
  readonly kind: 'stream';
  readonly id: number;
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR' | 'CHUNK';
  readonly object: unknown;
}

/** The server ended the stream in good order. */
export interface HttpStreamEnd {
  readonly kind: 'end';
  readonly id: number;
}

/** The client closed the request `id` (a watch it no longer wants, a time-out of its own). */
export interface HttpCancel {
  readonly kind: 'cancel';
  readonly id: number;
}

/** What a client sends on the port-forward tunnel that its request `id` opened. */
export interface HttpFrame {
  readonly kind: 'frame';
  readonly id: number;
  readonly forwarded: ForwardedRequest;
}

export type HttpMessage =
  HttpRequest | HttpResponse | HttpStreamEvent | HttpStreamEnd | HttpCancel | HttpFrame;

/** First value of a header, or empty. */
export function headerOf(request: Pick<HttpRequest, 'headers'>, name: string): string {
  return request.headers?.find(([key]) => key === name)?.[1] ?? '';
}

/** The token in a credential or an `Authorization` header; empty if it holds none. */
export function bearerTokenOf(value: string): string {
  return /^bearer ([^ ]+)/i.exec(value)?.[1] ?? '';
}

/** The credential for an `Authorization` header. Anything but a bearer token is anonymous. */
export function credentialOfHeader(value: string): string {
  const token = bearerTokenOf(value.trim());
  return token === '' ? '' : `Bearer ${token}`;
}

/** First value of a query parameter, or empty. */
export function queryValue(request: HttpRequest, name: string): string {
  return request.query.find(([key]) => key === name)?.[1] ?? '';
}

function encodeQuery(text: string): string {
  return percentEncode(text).replaceAll('%20', '+');
}

/** Queries as they stand in addresses: each is asked for again by whoever shows or logs its request. */
const written = new WeakMap<HttpRequest['query'], string>();

/** Path and query as they stand in an access log. */
export function uriOf({ path, query }: Pick<HttpRequest, 'path' | 'query'>): string {
  if (query.length === 0) return path;
  let text = written.get(query);
  if (text === undefined) {
    text = query.map(([k, v]) => `${encodeQuery(k)}=${encodeQuery(v)}`).join('&');
    written.set(query, text);
  }
  return `${path}?${text}`;
}
