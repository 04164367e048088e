/** JSON and text as Go writes them. */
import { isObject } from './value.ts';

function escapeHtml(text: string): string {
  return text.replaceAll('&', '\\u0026').replaceAll('<', '\\u003c').replaceAll('>', '\\u003e');
}

/** Like encoding/json's Marshal: sorted keys, no blanks, `&`, `<` and `>` escaped. */
export function goJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(goJson).join(',')}]`;
  if (!isObject(value)) return escapeHtml(JSON.stringify(value ?? null));
  return `{${Object.keys(value)
    .filter((key) => value[key] !== undefined)
    .sort()
    .map((key) => `${escapeHtml(JSON.stringify(key))}:${goJson(value[key])}`)
    .join(',')}}`;
}

/** Like Marshal of a struct, or MarshalIndent: the fields keep their order. */
export function goStructJson(value: unknown, indent = 0): string {
  return escapeHtml(JSON.stringify(value, undefined, indent));
}

/** Like fmt's %v: `map[a:1 b:[x y]]`. */
export function goText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(goText).join(' ')}]`;
  if (!isObject(value)) return value === null || value === undefined ? '<nil>' : String(value);
  return `map[${Object.keys(value)
    .sort()
    .map((key) => `${key}:${goText(value[key])}`)
    .join(' ')}]`;
}

/** Like fmt's %#v of what encoding/json reads: `map[string]interface {}{"a":1}`. */
export function goSyntax(value: unknown): string {
  if (Array.isArray(value)) return `[]interface {}{${value.map(goSyntax).join(', ')}}`;
  if (isObject(value))
    return `map[string]interface {}{${Object.keys(value)
      .sort()
      .map((key) => `${JSON.stringify(key)}:${goSyntax(value[key])}`)
      .join(', ')}}`;
  return value === null || value === undefined ? 'interface {}(nil)' : JSON.stringify(value);
}
