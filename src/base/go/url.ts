/**
 * Percent-decoding and query strings. Models Go's net/url, except that text with a malformed escape or
 * invalid UTF-8 is kept as it is, where Go reports an error or keeps the raw bytes.
 */

/** `encodeURIComponent` throws on half a surrogate pair, which cutting a string can leave behind. */
export const percentEncode = (text: string): string =>
  encodeURIComponent(text.replace(/\p{Surrogate}/gu, '\ufffd'));

/** Decodes `%XX` escapes; undefined if one is malformed or the bytes are not UTF-8. */
export function tryUnescape(text: string): string | undefined {
  try {
    return decodeURIComponent(text);
  } catch {
    return undefined;
  }
}

/** Models url.PathUnescape: `+` stays `+`. */
export const pathUnescape = (text: string): string => tryUnescape(text) ?? text;

/** Models url.QueryUnescape: `+` is a space. */
export const queryUnescape = (text: string): string => tryUnescape(text.replaceAll('+', ' ')) ?? text;

function cut(text: string, separator: string): readonly [string, string] {
  const at = text.indexOf(separator);
  return at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
}

/** Splits a request target at its first `?`, without decoding either side. */
export const splitTarget = (target: string): readonly [path: string, query: string] => cut(target, '?');

/** The decoded pairs of a query string or form body, in order. Models url.ParseQuery. */
export function parseQuery(query: string): readonly (readonly [name: string, value: string])[] {
  return query
    .split('&')
    .filter((pair) => pair !== '')
    .map((pair) => {
      const [name, value] = cut(pair, '=');
      return [queryUnescape(name), queryUnescape(value)];
    });
}
