/** What the picture of a rejection shows of its cause: the fields at fault, and the error. */
import type { FaultyField, RefusalCause, RefusalKind } from '../../../protocol/refusal-cause.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import type { OutputLine } from '../parts/output.ts';
import type { Message } from './boxes.ts';

const FIELDS: Readonly<Partial<Record<RefusalKind, readonly string[]>>> = {
  exists: ['metadata.name'],
  noNamespace: ['metadata.namespace'],
  conflict: ['metadata.resourceVersion'],
  replaced: ['metadata.uid'],
  selector: ['spec.selector.matchLabels', 'spec.template.metadata.labels'],
};

/** kube-apiserver copies `clusterIP` into the list that it validates. */
const dotted = (path: string): string =>
  path.replaceAll(/\[([^\]]*)\]/g, '.$1').replace(/^spec\.clusterIPs(?:\.0)?$/, 'spec.clusterIP');

const COMPUTE = /^(?:requests\.|limits\.)?(?:cpu|memory)$/;

export function fieldsOf(cause: RefusalCause | undefined): readonly FaultyField[] {
  if (cause === undefined) return [];
  if ('fields' in cause) return cause.fields.map((field) => ({ ...field, path: dotted(field.path) }));
  if (cause.kind === 'quota' && cause.limits.some(({ resource }) => COMPUTE.test(resource)))
    return [{ path: 'spec.containers.0.resources' }];
  return (FIELDS[cause.kind] ?? []).map((path) => ({ path }));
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
