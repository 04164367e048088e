/** Building blocks that the network rules share. */
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Text } from '../../../protocol/text.ts';
import type { Evidence, Fix, Link } from '../../chain.ts';
import { jsonPatch, type Named } from '../../objects.ts';
import { type Finding, textsOf } from '../../rule.ts';
import { linkAt } from '../../findings.ts';
import type english from './en.json';

export const text = textsOf<typeof english>();

/** Objects that are applied together reach the API server one at a time. */
export const SETTLE_IN_SECONDS = 2;

/** Like `linkAt`, but evidence may be a plain text. */
export function link(
  subject: string,
  claim: Text,
  command: string,
  ...evidence: readonly (Text | Evidence)[]
): Link {
  return linkAt(
    subject,
    claim,
    evidence.map((one) => ('code' in one ? { text: one } : one)),
    command,
  );
}

/** Puts links in front of each finding. */
export const after = (links: readonly Link[], findings: readonly Finding[]): readonly Finding[] =>
  findings.map((finding) => ({ ...finding, links: [...links, ...finding.links] }));

/** A fix that sets one field, such as `spec.ports[0].targetPort`. */
export function setField(object: Named, field: string, value: unknown, shown = String(value)): Fix {
  const path = `/${field.replace(/\[(\d+)\]/g, '.$1').replaceAll('.', '/')}`;
  const name = field.slice(field.lastIndexOf('.') + 1);
  return {
    title: text('network.fix.set', { field: name, value: shown }),
    actions: [jsonPatch(object, [{ op: 'add', path, value }])],
  };
}

export const nameOf = ({ object }: KeyedObject<Named>): string => object.metadata.name ?? '';
export const namespaceOf = ({ object }: KeyedObject<Named>): string => object.metadata.namespace ?? 'default';
