/** Why kube-apiserver rejected a request, from the stage, the status code and the message. */
import type { Step } from '../../trace/api-requests/request-model.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import type { OutputLine } from '../parts/output.ts';
import type { Message } from './boxes.ts';
import type { NamedField } from './document.ts';

/** The first match counts. A pattern is tested against "STAGE CODE MESSAGE". */
const CAUSES = [
  ['authentication', /^authentication 40/],
  ['authorization', /^authorization 403/],
  ['webhookDown', /failed calling webhook/],
  ['webhook', /admission webhook "/],
  ['budget', /^\S+ 429 .*disruption budget/],
  ['busy', /^\S+ 429/],
  ['timeout', /^\S+ (?:504|5\d\d .*(?:timed out|deadline exceeded))/],
  ['noNamespace', /^\S+admission 404 namespaces "/],
  ['missing', /^\S+ 404 \S+ "[^"]+" not found/],
  ['noNode', /does not have a host assigned/],
  ['exists', /^\S+ 409 .*already exists/],
  ['owned', /^\S+ 409 Apply failed/],
  ['conflict', /^\S+ 409 .*has been modified/],
  ['replaced', /^\S+ 409 .*UID in precondition/],
  ['expired', /^\S+ 410/],
  ['unsupported', /^\S+ 4(?:05|06|15)/],
  ['quota', /^\S+admission .*(?:exceeded|failed) quota/],
  ['podSecurity', /violates PodSecurity/],
  ['admission', /^\S+admission 4/],
  ['unknownField', /unknown field "/],
  ['wrongType', /cannot unmarshal/],
  ['decoding', /^defaulting 4/],
  ['immutable', /^\S+ 422 [^]*(?:immutable|may not change|updates to .* are forbidden)/],
  ['selector', /`selector` does not match template/],
  ['required', /^\S+ 422 [^:]*: \[?\S+: Required value/],
  ['invalid', /^\S+ 422/],
  ['server', /^\S+ 5/],
] as const;

export type Cause = (typeof CAUSES)[number][0] | 'other';

export const causeOf = (stage: Step, { code, message }: Call): Cause =>
  CAUSES.find(([, pattern]) => pattern.test(`${stage} ${code} ${message}`))?.[0] ?? 'other';

const FIELDS: Readonly<Partial<Record<Cause, readonly string[]>>> = {
  exists: ['metadata.name'],
  noNamespace: ['metadata.namespace'],
  conflict: ['metadata.resourceVersion'],
  replaced: ['metadata.uid'],
  quota: ['spec.containers.0.resources'],
  selector: ['spec.selector.matchLabels', 'spec.template.metadata.labels'],
};

/** kube-apiserver copies `clusterIP` into the list that it validates. */
const dotted = (path: string): string =>
  path.replaceAll(/\[([^\]]*)\]/g, '.$1').replace(/^spec\.clusterIPs(?:\.0)?$/, 'spec.clusterIP');

export function fieldsOf(cause: Cause, message: string): readonly NamedField[] {
  const known =
    cause === 'quota' && !/(?:specify|requested:) \S*(?:cpu|memory)/.test(message) ? [] : FIELDS[cause];
  if (known) return known.map((path) => ({ path }));
  const [, type, decoded] = /cannot unmarshal (\w+).* into Go struct field \w*\.(\S+)/.exec(message) ?? [];
  if (type && decoded) return [{ path: decoded, type }];
  const named = [
    ...message.matchAll(/(?:unknown|duplicate) field "([^"]+)"/g),
    ...message.matchAll(
      /(?:: \[?|, )([a-z][\w.[\]/-]*): (Required|Invalid|Unsupported|Duplicate|Not found|Forbidden|Too )/g,
    ),
    ...(cause === 'owned' ? message.matchAll(/ \.([\w.]+)$/gm) : []),
  ];
  return named.map(([, path = '', problem]) => ({ path: dotted(path), isMissing: problem === 'Required' }));
}

const EXAMPLE = / \(e\.g\. .*?regex used for validation is '.*?'\)/g;
const PREAMBLE =
  /^(?:.*strict decoding error: |.*cannot be handled as a \w+: |.{0,160}? is (?:forbidden|invalid): \[?)/;

/** The error that the terminal printed about this request. If it printed none, the server's own message. */
export function messageOf({ message }: Call, output: readonly OutputLine[]): Message {
  const lines = output.filter(({ isError }) => isError).map(({ text }) => text.replaceAll(EXAMPLE, ' …'));
  const start = message.replace(PREAMBLE, '').split('\n')[0]?.slice(0, 24) ?? '';
  const index = lines.findIndex((line) => start !== '' && line.includes(start));
  const line = lines[index];
  if (line === undefined) return { lead: '', reason: lines.join('\n') || message };
  const first = lines.findLastIndex((one, i) => i <= index && /^(?:error|The )/i.test(one));
  const end = lines.findIndex((one, i) => i > index && !one.startsWith('* '));
  const at = line.startsWith('* ') || line.includes(`(${start}`) ? 0 : line.indexOf(start);
  return {
    lead: [...lines.slice(first < 0 ? index : first, index), line.slice(0, at)].join(' ').trim(),
    reason: [line.slice(at), ...lines.slice(index + 1, end < 0 ? undefined : end)].join('\n'),
  };
}
