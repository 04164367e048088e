/**
 * Decides who may use the endpoint. Simulated credentials are deterministic and can be guessed, so a request
 * must also prove that it knows a secret of this process. The simulated API server then decides who the user is.
 */
import { createHash, randomBytes, randomUUID, timingSafeEqual, X509Certificate } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import type { ServerOptions } from 'node:https';
import type { PeerCertificate, TLSSocket } from 'node:tls';
import { claimsOf } from '../../../kube/api/service-account-token.ts';
import { noSuchResource, type Status, unauthorized } from '../../../kube/api/status.ts';
import {
  CERTIFICATE_HEADER,
  type ExternalRequest,
  TOKEN_ID_HEADER,
} from '../../../protocol/external-client.ts';

/** What a kubeconfig needs in order to connect as the administrator. */
export interface Access {
  readonly url: string;
  readonly tls?: {
    /** The CA certificate, in PEM format. */
    readonly authority: string;
    readonly serverName: string;
    readonly adminToken: string;
  };
}

type Headers = ExternalRequest['headers'];

export type Verdict =
  /** `identity` replaces the client's own credentials. The engine takes a request without any for the administrator's. */
  | { readonly uri: string; readonly identity: Headers }
  | { readonly refusal: Status; readonly warning?: string };

export interface Guard {
  /** Undefined for plain HTTP. */
  readonly serverOptions: ServerOptions | undefined;
  readonly accessAt: (port: number) => Access;
  readonly check: (request: IncomingMessage) => Verdict;
}

const DOMAIN = 'kube-orrery.localhost';
/** Like kube-apiserver, the engine ignores schemes other than Bearer. */
const ANONYMOUS: Headers = [['authorization', 'None anonymous']];
const TOKEN_REQUEST = /^\/api\/v1\/namespaces\/[^/]+\/serviceaccounts\/[^/]+\/token(\?|$)/;
const NOT_FOUND: Verdict = {
  refusal: { ...noSuchResource(), message: 'there is no cluster at this address; use the kubeconfig' },
};
const NEEDS_SECRET =
  'Kube Orrery: this credential works only together with the tls-server-name in the printed kubeconfig. ' +
  'Copy its cluster entry, or use a token from "kubectl create token".';

/** Any other Host header may come from a web page that has pointed its own name at this computer. */
export function hasLocalHostHeader({ headers }: IncomingMessage): boolean {
  return /^(127\.0\.0\.1|localhost)(:\d+)?$/.test(headers.host ?? '');
}

/** Browsers send an Origin header with requests from scripts; API clients do not. */
function isLocalProgram(request: IncomingMessage): boolean {
  return hasLocalHostHeader(request) && request.headers.origin === undefined;
}

function isSecret(given: string, secret: string): boolean {
  const digest = (text: string) => createHash('sha256').update(text).digest();
  return timingSafeEqual(digest(given), digest(secret));
}

function bearerTokenOf({ headers }: IncomingMessage): string | undefined {
  return /^Bearer +(\S+)/i.exec(headers.authorization ?? '')?.[1];
}

const bearer = (token: string): Headers => [['authorization', `Bearer ${token}`]];

/**
 * Accepts any one of three secrets:
 * - the administrator's token, which `--token` replaces as it would on a real cluster;
 * - the TLS server name, which is in the kubeconfig's cluster entry and so applies to every user;
 * - the random ID of a token that was requested through this endpoint, for clients with nothing but a token.
 */
export async function createTlsGuard(): Promise<Guard> {
  const adminToken = randomBytes(24).toString('base64url');
  const serverName = `${randomBytes(24).toString('hex')}.${DOMAIN}`;
  const tokenIds = new Set<string>();
  // Loaded here, because most commands open no endpoint.
  const { createCertificates } = await import('./certificates.ts');
  // Anybody can read the certificate, so it has a wildcard in place of the secret.
  const { authority, cert, key } = await createCertificates(['localhost', `*.${DOMAIN}`]);

  const isIssuedHere = (token: string) => {
    const claims = claimsOf(token) ?? {};
    return 'jti' in claims && tokenIds.has(String(claims.jti));
  };

  const identify = (socket: TLSSocket, token: string | undefined): Headers | undefined => {
    const isAdmin = isSecret(token ?? '', adminToken);
    if (!isAdmin && !isSecret(socket.servername || '', serverName) && !isIssuedHere(token ?? ''))
      return undefined;
    // TLS has proved that the client holds the key. The simulated API server checks who signed it.
    const { raw } = socket.getPeerCertificate() as Partial<PeerCertificate>;
    if (raw !== undefined) return [[CERTIFICATE_HEADER, new X509Certificate(raw).toString()]];
    if (isAdmin) return [];
    return token === undefined ? ANONYMOUS : bearer(token);
  };

  const check = (request: IncomingMessage): Verdict => {
    if (!isLocalProgram(request)) return NOT_FOUND;
    const uri = request.url ?? '/';
    const token = bearerTokenOf(request);
    const identity = identify(request.socket as TLSSocket, token);
    if (identity === undefined) {
      const mayBeValid = token === undefined || claimsOf(token) !== undefined;
      return { refusal: unauthorized(), ...(mayBeValid ? { warning: NEEDS_SECRET } : {}) };
    }
    if (request.method !== 'POST' || !TOKEN_REQUEST.test(uri)) return { uri, identity };
    const id = randomUUID();
    tokenIds.add(id);
    return { uri, identity: [...identity, [TOKEN_ID_HEADER, id]] };
  };

  return {
    serverOptions: { cert, key, requestCert: true, rejectUnauthorized: false },
    accessAt: (port) => ({ url: `https://127.0.0.1:${port}`, tls: { authority, serverName, adminToken } }),
    check,
  };
}

/** For `--plain-http`: the secret is a path prefix, and a request without a token is the administrator's. */
export function createPathGuard(): Guard {
  const prefix = `/${randomBytes(24).toString('base64url')}`;
  return {
    serverOptions: undefined,
    accessAt: (port) => ({ url: `http://127.0.0.1:${port}${prefix}` }),
    check: (request) => {
      const url = request.url ?? '/';
      const uri = url.slice(prefix.length) || '/';
      if (!isLocalProgram(request) || !isSecret(url.slice(0, prefix.length), prefix) || !uri.startsWith('/'))
        return NOT_FOUND;
      if (request.headers.authorization === undefined) return { uri, identity: [] };
      const token = bearerTokenOf(request);
      return { uri, identity: token === undefined ? ANONYMOUS : bearer(token) };
    },
  };
}
