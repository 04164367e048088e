/** Short ways to build the parts of a finding. */
import type { KubeObject } from '../kube/json/value.ts';
import type { KeyedObject } from '../kube/relations/object-index.ts';
import type { Text } from '../protocol/text.ts';
import type { Evidence, Link, RootCause } from './chain.ts';
import { kubectl } from './objects.ts';
import { TEXT_PREFIX } from './rule.ts';

/** A link whose rule is named after its claim. */
export function linkAt(subject: string, claim: Text, evidence: readonly Evidence[], command: string): Link {
  return { rule: claim.code.slice(TEXT_PREFIX.length), subject, claim, evidence, command };
}

/** A link at an object. By default, `kubectl describe` shows its evidence. */
export function linkTo(
  { key, object }: KeyedObject<KubeObject>,
  claim: Text,
  evidence: readonly Evidence[] = [],
  command = kubectl('describe', object),
): Link {
  return linkAt(key, claim, evidence, command);
}

/** A root cause whose field and value are the text's `field` and `value` parameters. */
export function causeAt(subject: string, text: Text): RootCause {
  const { field, value } = text.params ?? {};
  return {
    subject,
    text,
    ...(field !== undefined && { field: String(field) }),
    ...(value !== undefined && { value: String(value) }),
  };
}

export function unknownCauseAt(subject: string, text: Text): RootCause {
  return { subject, text, isUnknown: true };
}

/** Text from a manifest or a log, made fit for a code span in one sentence. */
export function excerpt(text: string, maxLength = 120): string {
  const line = text.replaceAll('`', "'").replace(/\s+/g, ' ').trim();
  return line.length > maxLength ? `${line.slice(0, maxLength - 1)}…` : line;
}
