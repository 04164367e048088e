/** What a request says, for the client's panel and its trail. */
import { type Cited, observed } from '../../../protocol/evidence.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import { type Calls, citeRequests, citeResponses } from '../command/call-evidence.ts';
import type { NamedRecord } from './boxes.ts';
import { type DocumentLine, documentOf } from './document.ts';

export interface Sent extends Cited {
  readonly title: string;
  readonly lines: readonly DocumentLine[];
  /** The lines are the request's attributes, and no document. */
  readonly isAttributes?: boolean;
  /** The lines are the stored object with the request's changes. */
  readonly isProduced?: boolean;
}

/** The words on an arrow, and the messages that it stands for. */
export interface Label extends Cited {
  readonly verb: string;
}

export const shortUser = (user: string): string => user.replace(/^system:serviceaccount:[^:]*:/, '');

export const isWholeObject = ({ request }: Call): boolean => /^P(?:OST|UT)$/.test(request.verb);

function verbOf(calls: readonly Call[]): string {
  const verbs = new Set(
    calls.map(({ attributes: { verb, subresource }, request }) =>
      subresource === 'eviction'
        ? 'evict'
        : /^(?:exec|attach|log)$/.test(subresource)
          ? subresource
          : verb || request.verb,
    ),
  );
  // After several verbs, a count would seem to belong to the last.
  return `${[...verbs].slice(0, 2).join(', ')}${verbs.size === 1 && calls.length > 1 ? ` ×${calls.length}` : ''}`;
}

/** `calls` is not empty. */
export const requestLabelOf = (calls: readonly Call[]): Label => ({
  verb: verbOf(calls),
  evidence: citeRequests(calls as Calls),
});

/** `calls` is not empty. */
export const responseLabelOf = (verb: string, calls: readonly Call[]): Label => ({
  verb,
  evidence: citeResponses(calls as Calls),
});

export const withCode = (calls: readonly Call[], code: number): readonly Call[] =>
  calls.filter((call) => call.code === code);

export const resourceOf = ({ attributes: { resource, subresource, path } }: Call): string =>
  [resource ?? path, subresource].filter(Boolean).join('/');

/** What the authorizer decides on. */
export function attributesOf(call: Call, t: Translate): Sent {
  const { verb, namespace, name } = call.attributes;
  const fields = {
    user: shortUser(call.facts?.user ?? ''),
    verb,
    resource: resourceOf(call),
    namespace,
    name,
  };
  return {
    title: t('replay.sent.request'),
    evidence: observed(call.request),
    isAttributes: true,
    lines: Object.entries(fields).flatMap(([path, value]) =>
      value === '' ? [] : { path, value, indent: 0, text: `${path}: ${value}` },
    ),
  };
}

/** The body, unless it only holds options. */
export function sentOf(call: Call, t: Translate): Sent {
  const { facts, request, attributes } = call;
  const hasObject = request.verb.startsWith('P') && attributes.subresource !== 'eviction';
  const lines = hasObject ? documentOf(facts?.sent, facts?.kind) : [];
  if (lines.length === 0) return attributesOf(call, t);
  const title = t(isWholeObject(call) ? 'replay.sent.object' : 'replay.sent.patch');
  return { title, lines, evidence: observed(request) };
}

export function storedRecordOf(key: string, cluster: Snapshot): NamedRecord | undefined {
  const object = cluster.get(key);
  return (
    object && {
      key,
      kind: object.kind,
      name: object.metadata.name ?? '',
      colour: cluster.colourOf(object),
      evidence: cluster.evidenceOf(key),
    }
  );
}
