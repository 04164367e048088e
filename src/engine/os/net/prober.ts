/**
 * What a network probe or an httpGet hook sends, and what it makes of the outcome. The kubelet uses this for
 * real connections, and the runtime for those that it can predict. Models pkg/probe and lifecycle/handlers.go.
 */
import type { CriTarget, ProbeResult } from '../../wires/cri.ts';
import type { WebRequest, WebResponse } from '../../wires/web.ts';
import { headerOf } from '../http-servers/types.ts';

const BAD_STATUS = 'HTTP probe failed with statuscode: ';

/** Empty unless an HTTP probe failed because of its response's status. */
export const statusCodeOf = (output: string): string =>
  output.startsWith(BAD_STATUS) ? output.slice(BAD_STATUS.length) : '';

export type NetworkTarget = Exclude<CriTarget, { by: 'exec' }>;
type HttpTarget = Extract<CriTarget, { by: 'http' }>;

/** One connection of a probe. A redirect leads to another. */
export interface ProbeAttempt {
  readonly target: NetworkTarget;
  readonly timeoutInSeconds: number;
  readonly redirects: number;
  /** A hook that is tried again without TLS. */
  readonly isFallback?: true;
}

export type ConnectionOutcome =
  | { readonly kind: 'response'; readonly response: WebResponse }
  /** `connected` is a success for a TCP or gRPC probe. `closed`: the server hung up without a response. */
  | { readonly kind: 'connected' | 'closed' | 'timeout' }
  /** In the words of Go's net package. */
  | { readonly kind: 'failed'; readonly error: string };

const MAX_REDIRECTS = 10;
const REDIRECTS: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);
const SUCCESS: ProbeResult = { ok: true, output: '' };

const failure = (output: string): ProbeResult => ({ ok: false, output });

export const commandTimedOut = (command: readonly string[], timeoutInSeconds: number): ProbeResult =>
  failure(`command timed out: "${command.join(' ')}" timed out after ${timeoutInSeconds}s`);

export function probeRequestOf({ host, port, path, scheme, headers = [], isHook }: HttpTarget): WebRequest {
  const defaults = [
    ['User-Agent', isHook ? 'kube-lifecycle/1.36' : 'kube-probe/1.36'],
    ['Accept', '*/*'],
    ['Connection', 'close'],
  ] as const;
  return {
    method: 'GET',
    host: headerOf(headers, 'Host') || `${host}:${port}`,
    path,
    headers: [
      ...defaults.filter(([name]) => headerOf(headers, name) === undefined),
      ...headers.filter(([name, value]) => value !== '' && name.toLowerCase() !== 'host'),
    ],
    body: '',
    ...(scheme === 'HTTPS' ? { isTls: true } : {}),
  };
}

function redirected(from: HttpTarget, location: string): HttpTarget {
  const [, scheme, host, port, path] = /^(https?):\/\/([^/:?#]+)(?::(\d+))?(.*)$/i.exec(location) ?? [];
  if (scheme === undefined || host === undefined)
    return {
      ...from,
      path: location.startsWith('/') ? location : from.path.replace(/[^/]*$/, '') + location,
    };
  const upper = scheme.toUpperCase();
  return {
    ...from,
    scheme: upper,
    host,
    port: Number(port ?? (upper === 'HTTPS' ? 443 : 80)),
    path: path || '/',
  };
}

const getError = ({ scheme, host, port, path }: HttpTarget, why: string): ProbeResult =>
  failure(`Get "${scheme.toLowerCase()}://${host}:${port}${path}": ${why}`);

function judgeResponse(
  attempt: ProbeAttempt,
  target: HttpTarget,
  { code, headers, body }: WebResponse,
): ProbeResult | ProbeAttempt {
  const location = REDIRECTS.has(code) ? headerOf(headers, 'Location') : undefined;
  const next = location === undefined ? undefined : redirected(target, location);
  // A probe does not follow a redirect to another host.
  if (next !== undefined && (target.isHook || next.host === target.host)) {
    const redirects = attempt.redirects + 1;
    if (redirects < MAX_REDIRECTS) return { ...attempt, target: next, redirects };
    return failure(`Get "${location}": stopped after ${MAX_REDIRECTS} redirects`);
  }
  if (attempt.isFallback) {
    const output = `request to HTTPS lifecycle hook ${target.host}:${target.port} got HTTP response, retry with HTTP succeeded`;
    return { ok: true, output, isWarning: true };
  }
  if (target.isHook) return SUCCESS;
  if (code < 200 || code >= 400) return failure(`${BAD_STATUS}${code}`);
  if (code < 300) return SUCCESS;
  return { ok: true, output: `Probe terminated redirects, Response body: ${body}`, isWarning: true };
}

function judgeHttp(
  attempt: ProbeAttempt,
  target: HttpTarget,
  outcome: ConnectionOutcome,
): ProbeResult | ProbeAttempt {
  if (outcome.kind === 'response') return judgeResponse(attempt, target, outcome.response);
  if (outcome.kind === 'failed') return getError(target, outcome.error);
  if (outcome.kind === 'timeout')
    return getError(target, 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)');
  // In the model, an HTTP server hangs up on a TLS handshake where a real one replies with a plain 400.
  if (target.scheme !== 'HTTPS') return getError(target, 'EOF');
  if (target.isHook) return { ...attempt, target: { ...target, scheme: 'HTTP' }, isFallback: true };
  return getError(target, 'http: server gave HTTP response to HTTPS client');
}

/** The probe's result, or the connection to make next. */
export function judgeProbe(attempt: ProbeAttempt, outcome: ConnectionOutcome): ProbeResult | ProbeAttempt {
  const { target, timeoutInSeconds } = attempt;
  if (target.by === 'http') return judgeHttp(attempt, target, outcome);
  if (outcome.kind === 'connected') return SUCCESS;
  const address = `${target.host}:${target.port}`;
  if (target.by === 'tcp')
    return failure(outcome.kind === 'failed' ? outcome.error : `dial tcp ${address}: i/o timeout`);
  // The gRPC client keeps reconnecting, so every failure to connect ends as a timeout.
  return failure(
    `timeout: failed to connect service "${address}" within ${timeoutInSeconds}s: context deadline exceeded`,
  );
}
