/** Explains the error message with which kubectl exited. */
import type { RefusalCause, RefusalKind } from '../../../protocol/refusal-cause.ts';
import { objectName } from '../captions/caption-names.ts';

/** Why kubectl ended with an error: the name of the text that says so, and what fills its places. */
export interface KubectlErrorCaption {
  readonly text: string;
  readonly params: Readonly<Record<string, string>>;
  /** True if nobody knows whether what was asked for will still happen. */
  readonly isOpen: boolean;
}

interface Rule {
  readonly text: string;
  readonly said: RegExp;
  readonly isOpen?: true;
}

const PROGRAM_MISSING: Rule = { text: 'program-missing', said: /^(?<word>\S+): command not found/ };

/** What the terminal says itself. */
const OWN_RULES: readonly Rule[] = [
  { text: 'command-missing', said: /(is|are) not simulated/ },
  PROGRAM_MISSING,
];

export const isOwnRefusal = (message: string): boolean => OWN_RULES.some(({ said }) => said.test(message));

/** Errors in the command line, which may follow another command's refusal. The group `word` is what is wrong. */
const USAGE_RULES: readonly Rule[] = [
  PROGRAM_MISSING,
  { text: 'flag-unknown', said: /^error: unknown (?:shorthand )?flag: (?:'.' in )?(?<word>\S+)/im },
  { text: 'command-unknown', said: /^error: unknown command "(?<word>[^"]+)"/im },
  { text: 'kind-unknown', said: /^error: the server doesn't have a resource type "(?<word>[^"]+)"/m },
  { text: 'file-missing', said: /^(?:error: )?the path "(?<word>[^"]+)" does not exist/m },
];

/** Errors without a typed cause, the most telling first. */
const RULES: readonly Rule[] = [
  ...OWN_RULES,
  { text: 'in-container', said: /command terminated with exit code (?<word>\d+)/ },
  { text: 'no-metrics', said: /Metrics API not available/ },
  { text: 'no-log', said: /previous terminated container|is waiting to start/ },
  { text: 'not-drained', said: /cannot delete (Pods|DaemonSet-managed)/ },
  { text: 'not-so', said: /timed out waiting for the condition/ },
  { text: 'no-kubelet', said: /dial tcp \S+:10250/ },
  { text: 'timed-out', said: /timed out|Timeout|etcdserver/, isOpen: true },
  { text: 'no-server', said: /was refused - did you specify/ },
  { text: 'no-answer', said: /Unable to connect to the server|unexpected EOF/, isOpen: true },
  { text: 'forbidden', said: /\(Forbidden\)/ },
  { text: 'conflict', said: /\(Conflict\)/ },
  { text: 'invalid', said: /is invalid|Invalid value|\(BadRequest\)|Invalid image name/ },
];

function explainText(rules: readonly Rule[], message: string): KubectlErrorCaption | undefined {
  const rule = rules.find(({ said }) => said.test(message));
  const word = rule?.said.exec(message)?.groups?.['word'] ?? '';
  return rule && { text: rule.text, params: { word }, isOpen: rule.isOpen ?? false };
}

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

/** What kubectl's error means in plain words. `hasAsked`: whether anything was sent to the cluster. */
export function explainKubectlError(
  message: string,
  cause: RefusalCause | undefined,
  hasAsked: boolean,
): KubectlErrorCaption {
  const known =
    explainText(USAGE_RULES, message) ?? (cause && explainRefusal(cause)) ?? explainText(RULES, message);
  return known ?? { text: hasAsked ? 'failed' : 'line-wrong', params: {}, isOpen: false };
}
