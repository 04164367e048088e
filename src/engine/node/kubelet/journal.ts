/** The kubelet's log, which `journalctl -u kubelet` shows. Lines have klog's structured format. */
import type { ClientEvent } from '../../client-go/client.ts';
import { journalLine } from '../../sim/service-state.ts';
import type { Env, PodWorker } from './types.ts';

type Pairs = Readonly<Record<string, string>>;

const structured = (message: string, pairs: Pairs): string =>
  [`"${message}"`, ...Object.entries(pairs).map(([key, value]) => `${key}=${JSON.stringify(value)}`)].join(
    ' ',
  );

/** `source` is the place in the upstream code that logs the line. */
export function logInfo({ context }: Env, source: string, message: string, pairs: Pairs = {}): void {
  context.writeJournal(journalLine('info', source, structured(message, pairs)));
}

export function logError({ context }: Env, source: string, message: string, pairs: Pairs): void {
  context.writeJournal(journalLine('error', source, structured(message, pairs)));
}

/** Logs why the containers of a Pod could not be started. */
export function logSyncErrors({ key, uid, containers }: PodWorker, env: Env): void {
  const errors = containers.flatMap(({ name, waiting }) =>
    waiting?.message === undefined
      ? []
      : [
          `failed to "StartContainer" for "${name}" with ${waiting.reason}: ${JSON.stringify(waiting.message)}`,
        ],
  );
  if (errors.length > 0)
    logError(env, 'pod_workers.go:1324', 'Error syncing pod, skipping', {
      err: errors.join(', '),
      pod: key,
      podUID: uid,
    });
}

const DEFAULT_SERVER = 'https://192.0.2.1:6443';

/** client-go's error for a request that failed. `unsent` means that the kubeconfig leads to no API server. */
export function requestError(
  { config }: Env,
  method: 'Get' | 'Post' | 'Put' | 'Patch',
  path: string,
  outcome: Exclude<ClientEvent, { kind: 'reset' }> | 'lost' | 'unsent',
): string {
  if (typeof outcome !== 'string' && outcome.kind === 'answer') {
    const { body, code } = outcome.response;
    return (body as { readonly message?: string } | null)?.message ?? `the server responded with ${code}`;
  }
  const { server = DEFAULT_SERVER, error = '' } = config.kubeconfig ?? {};
  const kind = typeof outcome === 'string' ? outcome : outcome.kind;
  const reasons: Pairs = {
    unsent: error,
    refused: `dial tcp ${server.replace(/^\w+:\/\//, '')}: connect: connection refused`,
    timeout: 'net/http: request canceled (Client.Timeout exceeded while awaiting headers)',
  };
  return `${method} "${server}${path}": ${reasons[kind] ?? 'http2: client connection lost'}`;
}
