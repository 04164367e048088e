/** Values that fill the places of a template. */
export type TextParams = Readonly<Record<string, string | number>>;

/**
 * Fills a template: `{name}` is a value as it is, `{n, plural, one {# Pod} other {# Pods}}` picks by Intl.PluralRules (`=0 {…}` wins over a
 * category; `#` is the number), `{at, duration}` writes microseconds as people read them, and `{kind, many}` the English plural
 * of a kind. Unknown places stay visible as `{name}`.
 */
export const fillTemplate = (template: string, params: TextParams, locale: string): string =>
  fill(template, params, locale, '#');

/** `count` is the number of the innermost plural around the template. */
function fill(template: string, params: TextParams, locale: string, count: string): string {
  const literal = (from: number, to?: number) => template.slice(from, to).replaceAll('#', count);
  let out = '';
  let at = 0;
  while (at < template.length) {
    const open = template.indexOf('{', at);
    if (open < 0) return out + literal(at);
    const close = closingBrace(template, open);
    if (close < 0) return out + literal(at);
    out += literal(at, open) + fillPlaceholder(template.slice(open + 1, close), params, locale);
    at = close + 1;
  }
  return out;
}

function closingBrace(text: string, open: number): number {
  let depth = 0;
  for (let i = open; i < text.length; i += 1) {
    if (text[i] === '{') depth += 1;
    else if (text[i] === '}') {
      depth -= 1;
      if (depth === 0) return i;
    }
  }
  return -1;
}

function fillPlaceholder(place: string, params: TextParams, locale: string): string {
  const comma = place.indexOf(',');
  const name = (comma < 0 ? place : place.slice(0, comma)).trim();
  const value = params[name];
  if (value === undefined) return `{${name}}`;
  if (comma < 0) return String(value);
  const rest = place.slice(comma + 1).trim();
  if (rest === 'duration') return formatDuration(Number(value));
  if (rest === 'number') return withThousands(Number(value));
  if (rest === 'many') return pluralOfKind(String(value));
  if (!rest.startsWith('plural')) return String(value);
  const cases = pluralCases(rest.slice(rest.indexOf(',') + 1));
  const n = Number(value);
  const chosen = cases.get(`=${n}`) ?? cases.get(pluralCategory(n, locale)) ?? cases.get('other') ?? '';
  return fill(chosen, params, locale, String(n));
}

/** `Pods`, `Ingresses`, `NetworkPolicies`, and `Endpoints` as it is. */
const pluralOfKind = (kind: string): string =>
  /[^su]s$/.test(kind) ? kind : `${kind.replace(/(?<=[^aeiou])y$/, 'ie').replace(/(?:[sx]|[cs]h)$/, '$&e')}s`;

function pluralCases(text: string): ReadonlyMap<string, string> {
  const cases = new Map<string, string>();
  let at = 0;
  while (at < text.length) {
    const open = text.indexOf('{', at);
    if (open < 0) break;
    const close = closingBrace(text, open);
    if (close < 0) break;
    cases.set(text.slice(at, open).trim(), text.slice(open + 1, close));
    at = close + 1;
  }
  return cases;
}

// Not `Intl`, whose answers depend on the host. English has a singular and Chinese has none.
const pluralCategory = (n: number, locale: string): string =>
  locale === 'en' && Math.abs(n) === 1 ? 'one' : 'other';

/** `12,345.678`, in both languages. */
const withThousands = (n: number): string =>
  String(Number(n.toFixed(3))).replace(/\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ','));

/**
 * Names of the places in a template, for the test that both languages have the same ones. A number that only
 * chooses a plural and is not shown does not count: Chinese needs no choice.
 */
export function placeholdersOf(template: string): readonly string[] {
  const names = new Set<string>();
  collectPlaceholders(template, names);
  return [...names].sort();
}

function collectPlaceholders(template: string, names: Set<string>): void {
  let at = template.indexOf('{');
  while (at >= 0) {
    const close = closingBrace(template, at);
    if (close < 0) return;
    const [name = '', format = '', ...rest] = template.slice(at + 1, close).split(',');
    const cases = format.trim() === 'plural' ? [...pluralCases(rest.join(',')).values()] : [];
    if (cases.length === 0 || cases.some((text) => text.includes('#'))) names.add(name.trim());
    for (const text of cases) collectPlaceholders(text, names);
    at = template.indexOf('{', close);
  }
}

/** Microseconds as people read them: `320 µs`, `5.1 ms`, `1.9 s`, `4 m 10 s`. */
export function formatDuration(us: number): string {
  const abs = Math.abs(us);
  if (abs < 1_000) return `${Math.round(us)} µs`;
  if (abs < 1_000_000) return `${trim(us / 1_000)} ms`;
  if (abs < 60_000_000) return `${trim(us / 1_000_000)} s`;
  const seconds = Math.round(us / 1_000_000);
  return seconds % 60 === 0 ? `${seconds / 60} m` : `${Math.trunc(seconds / 60)} m ${seconds % 60} s`;
}

function trim(value: number): string {
  return Math.abs(value) >= 100 ? String(Math.round(value)) : String(Math.round(value * 10) / 10);
}
