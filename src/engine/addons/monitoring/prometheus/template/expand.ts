/** Templates with Prometheus' own functions. Models template/template.go of Prometheus. */
import { compileRegexp } from '../../../../../base/go/regexp.ts';
import { parseDuration } from '../../../../../protocol/addons/prometheus-operator/duration.ts';
import { toLower, toUpper } from '../go/case.ts';
import { generalFloat, parseFloat64, roundedFloat } from '../../../../../base/go/float.ts';
import { GoInt, GoStruct, type GoValue, STRING_MAP, withType } from '../../../../../base/go/value.ts';
import { type Labels, recordOf } from '../labels.ts';
import { executeTemplate, type Functions } from '../../../../../base/go/template/execute.ts';
import {
  BUILT_IN,
  CallProblem,
  escapeQuery,
  type TemplateFunction,
} from '../../../../../base/go/template/functions.ts';
import { parseTemplate } from '../../../../../base/go/template/parse.ts';
import { GoDuration, GoTime } from './time.ts';

const VECTOR = 'template.queryResult';
const SAMPLE = '*template.sample';

export const labelMapOf = (labels: Labels): GoValue => withType(STRING_MAP, { ...recordOf(labels) });

export interface TemplateSample {
  readonly labels: Labels;
  readonly value: number;
}

export interface TemplateContext {
  /** The time of evaluation. */
  readonly atMs: number;
  readonly externalUrl: string;
  /** Runs an expression at the time of evaluation. */
  readonly query: (expression: string) => readonly TemplateSample[] | { readonly error: string };
}

function floatOf(value: GoValue): number {
  if (typeof value === 'number') return value;
  if (value instanceof GoInt) return value.value;
  if (value instanceof GoDuration) return value.nanoseconds / 1e9;
  if (typeof value !== 'string') throw new CallProblem(`can't convert ${typeof value} to float`);
  const parsed = parseFloat64(value);
  if (typeof parsed !== 'number') throw new CallProblem(parsed.error);
  return parsed;
}

const rounded = (value: number) => roundedFloat(value, 4);

/** With the first unit that leaves less than `step`, or more than one. */
function withUnit(value: number, step: number, units: string, isSmall: boolean): string {
  let rest = value;
  let unit = '';
  for (const next of units.split(' ')) {
    if (isSmall ? Math.abs(rest) >= 1 : Math.abs(rest) < step) break;
    unit = next;
    rest = isSmall ? rest * step : rest / step;
  }
  return `${rounded(rest)}${unit}`;
}

const SMALL_UNITS = 'm u n p f a z y';

export function humanize(value: number): string {
  if (value === 0 || !Number.isFinite(value)) return rounded(value);
  return Math.abs(value) >= 1
    ? withUnit(value, 1000, 'k M G T P E Z Y', false)
    : withUnit(value, 1000, SMALL_UNITS, true);
}

function humanize1024(value: number): string {
  if (Math.abs(value) <= 1 || !Number.isFinite(value)) return rounded(value);
  return withUnit(value, 1024, 'ki Mi Gi Ti Pi Ei Zi Yi', false);
}

function humanizeDuration(value: number): string {
  if (!Number.isFinite(value)) return rounded(value);
  if (value === 0) return `${rounded(value)}s`;
  const size = Math.abs(value);
  if (size < 1) return `${withUnit(value, 1000, SMALL_UNITS, true)}s`;
  if (size < 60) return `${rounded(value)}s`;
  const whole = Math.trunc(size);
  const [days, hours, minutes] = [
    Math.floor(whole / 86_400),
    Math.floor(whole / 3600) % 24,
    Math.floor(whole / 60) % 60,
  ];
  const parts = [`${minutes}m`, `${whole % 60}s`];
  if (days > 0 || hours > 0) parts.unshift(`${hours}h`);
  if (days > 0) parts.unshift(`${days}d`);
  return `${value < 0 ? '-' : ''}${parts.join(' ')}`;
}

const LONGEST_IN_NS = 2 ** 63;

function timeOf(seconds: number): GoTime {
  if (Math.abs(seconds * 1e9) >= LONGEST_IN_NS)
    throw new CallProblem(
      `${generalFloat(seconds)} cannot be represented as a nanoseconds timestamp since it overflows int64`,
    );
  // By way of whole nanoseconds: what is below a millisecond is cut off.
  return new GoTime(Math.trunc(Math.trunc(seconds * 1e9) / 1e6));
}

/** `host:port` and `[::1]:port`; undefined: there is no port. */
function splitHostPort(text: string): readonly [host: string, port: string] | undefined {
  const match = /^(?:\[([^\]]*)\]|([^:[\]]*)):([^:[\]]*)$/.exec(text);
  return match === null ? undefined : [match[1] ?? match[2] ?? '', match[3] as string];
}

function stripDomain(text: string): string {
  const [host, port] = splitHostPort(text) ?? [text, ''];
  if (/^\d{1,3}(?:\.\d{1,3}){3}$/.test(host) || host.includes(':')) return text;
  const first = host.split('.')[0] ?? '';
  return port === '' ? first : `${first}:${port}`;
}

function regexOf(pattern: GoValue) {
  const regex = compileRegexp(String(pattern));
  if ('error' in regex) throw new CallProblem(regex.error);
  return regex;
}

function replaceAll(pattern: GoValue, replacement: GoValue, text: GoValue): string {
  return regexOf(pattern).replaceAll(String(text), String(replacement));
}

function sampleOf({ labels, value }: TemplateSample): GoStruct {
  return new GoStruct(SAMPLE, { Labels: labelMapOf(labels), Value: value });
}

function fieldOf(sample: GoValue, name: string): GoValue {
  return sample instanceof GoStruct ? sample.fields.get(name) : undefined;
}

function labelOf(sample: GoValue, label: GoValue): string {
  const labels = fieldOf(sample, 'Labels') as Readonly<Record<string, string>> | undefined;
  return labels?.[String(label)] ?? '';
}

const text = (call: (value: string) => GoValue): TemplateFunction => ({
  takes: ['string'],
  call: (value) => call(String(value)),
});
const number = (call: (value: number) => GoValue): TemplateFunction => ({
  takes: ['any'],
  call: (value) => call(floatOf(value)),
});

/** Those that need nothing but their arguments. */
const PURE: Functions = {
  ...BUILT_IN,
  first: {
    takes: [VECTOR],
    call: (vector) => {
      const [sample] = vector as readonly GoValue[];
      if (sample === undefined) throw new CallProblem('first() called on vector with no elements');
      return sample;
    },
  },
  label: { takes: ['string', SAMPLE], call: (label, sample) => labelOf(sample, label) },
  value: { takes: [SAMPLE], call: (sample) => fieldOf(sample, 'Value') },
  strvalue: { takes: [SAMPLE], call: (sample) => labelOf(sample, '__value__') },
  args: {
    takes: ['any'],
    isVariadic: true,
    call: (...args) => Object.fromEntries(args.map((value, i) => [`arg${i}`, value])),
  },
  reReplaceAll: { takes: ['string', 'string', 'string'], call: replaceAll },
  match: {
    takes: ['string', 'string'],
    call: (pattern, value) => regexOf(pattern).test(String(value)),
  },
  safeHtml: text((value) => value),
  title: text((value) =>
    value.replace(
      /[\p{L}\p{N}][\p{L}\p{N}\p{M}'’]*/gu,
      (word) => word.charAt(0).toUpperCase() + word.slice(1),
    ),
  ),
  toUpper: text(toUpper),
  toLower: text(toLower),
  graphLink: text((value) => `/graph?g0.expr=${escapeQuery(value)}&g0.tab=0`),
  tableLink: text((value) => `/graph?g0.expr=${escapeQuery(value)}&g0.tab=1`),
  sortByLabel: {
    takes: ['string', VECTOR],
    call: (label, vector) =>
      withType(VECTOR, [...(vector as readonly GoValue[])]).sort((a, b) => {
        const [left, right] = [labelOf(a, label), labelOf(b, label)];
        return left < right ? -1 : left > right ? 1 : 0;
      }),
  },
  stripPort: text((value) => splitHostPort(value)?.[0] ?? value),
  stripDomain: text(stripDomain),
  humanize: number(humanize),
  humanize1024: number(humanize1024),
  humanizeDuration: number(humanizeDuration),
  humanizePercentage: number((value) => `${rounded(value * 100)}%`),
  humanizeTimestamp: number((value) => (Number.isFinite(value) ? timeOf(value).toString() : rounded(value))),
  toTime: number((value) => {
    if (!Number.isFinite(value)) throw new CallProblem('value is NaN or Inf');
    return timeOf(value);
  }),
  toDuration: number((value) => new GoDuration(Math.trunc(value * 1e9))),
  parseDuration: text((value) => {
    const read = parseDuration(value.replace(/^-/, ''));
    if ('error' in read) throw new CallProblem(read.error);
    return (value.startsWith('-') ? -1 : 1) * (read.milliseconds / 1000);
  }),
  urlQueryEscape: text(escapeQuery),
};

function functionsIn({ atMs, externalUrl, query }: TemplateContext): Functions {
  return {
    ...PURE,
    query: text((expression) => {
      const result = query(expression);
      if ('error' in result) throw new CallProblem(result.error);
      return withType(VECTOR, result.map(sampleOf));
    }),
    now: { takes: [], call: () => atMs / 1000 },
    pathPrefix: { takes: [], call: () => /^[a-z]+:\/\/[^/]*(\/.*)?$/i.exec(externalUrl)?.[1] ?? '' },
    externalURL: { takes: [], call: () => externalUrl },
  };
}

const NAMES: ReadonlySet<string> = new Set([
  ...Object.keys(PURE),
  'query',
  'now',
  'pathPrefix',
  'externalURL',
]);

/** What is wrong with the text of a template, before it is ever filled. */
export function templateProblem(name: string, template: string): string | undefined {
  const parsed = parseTemplate(name, template, NAMES);
  return 'error' in parsed ? parsed.error : undefined;
}

export function expand(
  name: string,
  template: string,
  data: GoValue,
  context: TemplateContext,
): { readonly text: string } | { readonly error: string } {
  const parsed = parseTemplate(name, template, NAMES);
  if ('error' in parsed) return { error: `error parsing template ${name}: ${parsed.error}` };
  const result = executeTemplate(parsed, functionsIn(context), data, 'zero');
  return result.error === undefined ? result : { error: `error executing template ${name}: ${result.error}` };
}
