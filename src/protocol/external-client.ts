/**
 * Requests and responses of clients outside the world, such as real kubectl, and the messages that relay them
 * to and from the open tab.
 */

/** A request of a client outside the world (real kubectl, a browser), as it came over a real wire. */
export interface ExternalRequest {
  /** Unique within the session. */
  readonly id: number;
  readonly method: string;
  /** Path and query as sent, percent-encoded: `/api/v1/pods?limit=500`. */
  readonly uri: string;
  /** Names in lower case, in the order in which they came. */
  readonly headers: readonly (readonly [string, string])[];
  /** The body's text as it came; empty for none. */
  readonly body: string;
}

/** On a TokenRequest: the `jti` claim to use. A random one makes the token impossible to guess. */
export const TOKEN_ID_HEADER = 'token-id';
/** The client's TLS certificate in PEM format, which takes precedence over an `authorization` header. */
export const CERTIFICATE_HEADER = 'client-certificate';
/** On `attach`: the client has closed standard input. */
export const STDIN_END_HEADER = 'stdin-end';
/** Name a port-forward tunnel and the Pod's port; see engine/wires/port-forward.ts. */
export const TUNNEL_HEADER = 'port-forward-tunnel';
export const PORT_HEADER = 'port-forward-port';

/** A message for a client outside as the engine hands it out; null: its connection to kube-apiserver broke. */
export type ExternalMessage = {
  readonly kind: string;
  /** Of a response: its status code. */
  readonly code?: number;
  readonly contentType?: string;
  readonly body?: unknown;
} | null;

/** The word has come that ends an exchange: no more follows. A stream opens with a response that has no body. */
export function endsExchange(message: ExternalMessage): boolean {
  if (message === null) return true;
  const opens = message.kind === 'response' && (message.code ?? 0) < 300 && message.body === null;
  return message.kind !== 'stream' && !opens;
}

/** A command that points kubectl at the simulated cluster, in the syntax of one shell. */
export interface ShellLine {
  readonly shell: string;
  readonly line: string;
}

/** What the server that stands between real clients and the open tab says to the tab. `call` is its own number for a request. */
export type ServerToTabMessage =
  | { readonly kind: 'welcome'; readonly lines: readonly ShellLine[] }
  | { readonly kind: 'request'; readonly call: number; readonly request: Omit<ExternalRequest, 'id'> }
  /** The client has closed its connection. */
  | { readonly kind: 'hang-up'; readonly call: number }
  /** A second has passed and somebody still waits: pages that are not seen have no clock of their own. */
  | { readonly kind: 'tick' }
  /** Another tab was used later and answers from now on; nothing more comes. */
  | { readonly kind: 'elsewhere' };

/** What the tab says back: one message of an answer; or that the world in which the request was made is not shown any more. */
export type TabToServerMessage =
  | { readonly call: number; readonly message: ExternalMessage }
  | { readonly call: number; readonly gone: true };
/** On `exec` and `attach`: send output in chunks while the command runs. The response then has only the rest. */
export const STREAM_OUTPUT_HEADER = 'stream-output';
