/** Undefined if the text is no URL. `URL.canParse` and `URL.parse` are newer than the oldest supported browsers. */
export function parseUrl(text: string, base?: string): URL | undefined {
  try {
    return new URL(text, base);
  } catch {
    return undefined;
  }
}
