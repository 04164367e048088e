/** Explains the error with which kubectl exited. */
import {
  type ConnectionFailure,
  type ProgramCall,
  type ProgramResult,
  resultOf,
} from '../../../protocol/program-call.ts';
import type { RefusalCause, RefusalKind } from '../../../protocol/refusal-cause.ts';
import { hasKubectlFailed, isKubectl } from '../../trace/program-calls.ts';
import { objectName } from '../captions/caption-names.ts';

/** Why kubectl ended with an error: the name of the text that says so, and what fills its places. */
export interface KubectlErrorCaption {
  readonly text: string;
  readonly params: Readonly<Record<string, string>>;
  /** True if nobody knows whether what was asked for will still happen. */
  readonly isOpen: boolean;
}

const captionOf = (text: string, word = ''): KubectlErrorCaption => ({
  text,
  params: { word },
  isOpen: text === 'no-answer',
});

function explainResult(result: ProgramResult): KubectlErrorCaption | undefined {
  switch (result.kind) {
    case 'unknown-flag':
      return captionOf('flag-unknown', result.name);
    case 'unknown-command':
      return captionOf('command-unknown', result.name);
    case 'unknown-kind':
      return captionOf(result.name === 'metrics.k8s.io' ? 'no-metrics' : 'kind-unknown', result.name);
    case 'missing-file':
      return captionOf('file-missing', result.path);
    case 'remote-exit':
      return captionOf('in-container', String(result.code));
    case 'timeout':
      return captionOf('not-so');
    case 'no-connection':
      return captionOf(CONNECTION_TEXTS[result.failure] ?? 'no-answer');
    default:
      return undefined;
  }
}

const CONNECTION_TEXTS: Readonly<Partial<Record<ConnectionFailure, string>>> = {
  refused: 'no-server',
  noConfig: 'no-server',
  address: 'failed',
  certificate: 'failed',
};

const REFUSAL_TEXTS: Readonly<Partial<Record<RefusalKind, string>>> = {
  webhook: 'webhook',
  webhookDown: 'webhook',
  timeout: 'timed-out',
  missing: 'not-found',
  noNamespace: 'not-found',
  exists: 'exists',
  authorization: 'forbidden',
  admission: 'forbidden',
  quota: 'forbidden',
  podSecurity: 'forbidden',
  conflict: 'conflict',
  replaced: 'conflict',
  owned: 'conflict',
  decoding: 'invalid',
  unknownField: 'invalid',
  wrongType: 'invalid',
  immutable: 'invalid',
  selector: 'invalid',
  required: 'invalid',
  invalid: 'invalid',
};

function explainRefusal(cause: RefusalCause): KubectlErrorCaption | undefined {
  const text = REFUSAL_TEXTS[cause.kind];
  if (text === undefined) return undefined;
  const object = 'name' in cause ? objectName(`${cause.resource}/${cause.name}`) : '';
  const word = 'webhook' in cause ? cause.webhook : '';
  return { text, params: { object, word }, isOpen: cause.kind === 'timeout' };
}

/** Undefined for another program's error, and for a plain no. `hasAsked`: whether anything was sent to the cluster. */
export function explainKubectlError(
  call: ProgramCall,
  cause: RefusalCause | undefined,
  hasAsked: boolean,
): KubectlErrorCaption | undefined {
  if (resultOf(call, 'not-simulated')) return captionOf('command-missing');
  if (resultOf(call, 'missing-program')) return captionOf('program-missing', call.command);
  if (!isKubectl(call)) return undefined;
  const known = call.results.map(explainResult).findLast(Boolean) ?? (cause && explainRefusal(cause));
  return known ?? (hasKubectlFailed(call) ? captionOf(hasAsked ? 'failed' : 'line-wrong') : undefined);
}
