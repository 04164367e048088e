/** Takes a Secret's values out of YAML, line by line, so that a diff keeps its signs. */
import { decodeBase64 } from '../../../../base/encoding/base64.ts';
import { isObject, type KubeObject } from '../../../../kube/json/value.ts';
import type { TraceEvent } from '../../../../protocol/trace.ts';
import type { DiffLine } from '../../../../protocol/update.ts';
import { HIDDEN } from '../../../story/poses/fields.ts';
import { resourceOf } from '../../../trace/request-resource.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';

/** What is known about a text, beside what it says itself. */
export interface Secrecy {
  /** It is about a Secret, although a patch has no `kind`. */
  readonly isOfSecret: boolean;
  /** Decoded values that it may have anywhere, as a container's environment does. */
  readonly values?: readonly string[];
}

const ENTRY = /^(\s*(?:- )*)("[^"]*"|[^\s:]+):(?: +(.*))?$/;
const IN_ONE_LINE = /(\b(?:data|stringData)\\?"?: ?)\{(?!\}).*/;
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** A Raft entry has `data` too, but with maps in it. A Secret's has only strings. */
function hasMapsBelow(lines: readonly string[], at: number, outer: number): boolean {
  const end = lines.findIndex((line, i) => i > at && line.trim() !== '' && line.search(/\S/) <= outer);
  const inner = lines.slice(at + 1, end < 0 ? undefined : end);
  const indent = inner[0]?.search(/\S/);
  return inner.some((line) => line.search(/\S/) === indent && /^\s*[^\s:]+:$/.test(line));
}

/** A map whose values are hidden, or a hidden value. */
interface Block {
  readonly outer: number;
  /** The indentation of a map's keys. */
  readonly inner?: number | undefined;
}

function blockAt(lines: readonly string[], at: number, isJsonPatch: boolean): Block | undefined {
  const [, lead = '', key, value] = ENTRY.exec(lines[at] ?? '') ?? [];
  const outer = lead.length;
  if (key === LAST_APPLIED || (isJsonPatch && key === 'value')) return { outer };
  if ((key !== 'data' && key !== 'stringData') || value === '{}') return undefined;
  if (value !== undefined) return { outer };
  return hasMapsBelow(lines, at, outer) ? undefined : { outer, inner: lines[at + 1]?.search(/\S/) };
}

/** Undefined for a further line of a hidden value. */
function withoutData(lines: readonly string[]): readonly (string | undefined)[] {
  const isJsonPatch = lines.some((line) => /^[- ] op: /.test(line));
  let open: Block | undefined;
  return lines.map((line, i) => {
    const [, lead, key] = ENTRY.exec(line) ?? [];
    const hidden = key && `${lead}${key}: ${HIDDEN}`;
    const indent = line.search(/\S/);
    if (open !== undefined && (indent < 0 || indent > open.outer))
      return indent === open.inner ? hidden : undefined;
    open = blockAt(lines, i, isJsonPatch);
    if (open === undefined) return line.replace(IN_ONE_LINE, `$1${HIDDEN}`);
    return open.inner === undefined ? hidden : line;
  });
}

function withoutValues(line: string, values: readonly string[]): string {
  for (const value of values) {
    const at = line.lastIndexOf(value);
    const before = line.slice(0, at);
    const after = line.slice(at + value.length);
    if (at >= 0 && /(?:^\s*|: |=)["']?$/.test(before) && /^["']?,?$/.test(after))
      return before + HIDDEN + after;
  }
  return line;
}

function hiddenLines(lines: readonly string[], { isOfSecret, values = [] }: Secrecy) {
  const hasSecret = isOfSecret || lines.some((line) => /\bkind"?: ?"?Secret(?:List)?\b/.test(line));
  return (hasSecret ? withoutData(lines) : lines).map((line) => line && withoutValues(line, values));
}

export const hiddenText = (text: string, secrecy: Secrecy): string =>
  hiddenLines(text.split('\n'), secrecy)
    .filter((line) => line !== undefined)
    .join('\n');

export function hiddenDiff(diff: readonly DiffLine[], secrecy: Secrecy): readonly DiffLine[] {
  const texts = hiddenLines(
    diff.map(({ text }) => text),
    secrecy,
  );
  return diff.flatMap((line, i) => (texts[i] === undefined ? [] : { ...line, text: texts[i] }));
}

/** The lines of the values of the Secrets that a Pod names. */
function valuesFor(trace: TraceWindow, podKey: string, us: number): readonly string[] {
  const pod = trace.objectAt(podKey, us)?.object as KubeObject | undefined;
  if (pod?.kind !== 'Pod') return [];
  const spec = JSON.stringify(pod['spec']);
  return trace
    .objectsAt(us, `secrets/${pod.metadata.namespace}/`)
    .map(({ object }) => object as KubeObject)
    .filter(({ metadata }) => spec.includes(JSON.stringify(metadata.name)))
    .flatMap(({ data }) => (isObject(data) ? Object.values(data) : []))
    .flatMap((value) => decodeBase64(String(value))?.split('\n') ?? [])
    .map((line) => line.trim())
    .filter((line) => line !== '');
}

export function secrecyOf(trace: TraceWindow, event: TraceEvent): Secrecy {
  const key = event.kind === 'object' ? event.key : 'subject' in event ? event.subject : '';
  if (event.kind !== 'hop') return { isOfSecret: key.startsWith('secrets/') };
  const request = trace.hopById(event.exchange) ?? event;
  const carriesObjects = ['http', 'etcd', 'raft'].includes(event.wire);
  return {
    isOfSecret: key.startsWith('secrets/') || resourceOf(request.label) === 'secrets',
    values: carriesObjects ? [] : valuesFor(trace, key, event.atUs),
  };
}
