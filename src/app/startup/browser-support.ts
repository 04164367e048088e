/** The oldest supported browsers, and the test that tells older ones apart. */

/** The build's targets, the page's message and the manual all take their versions from here. */
export const OLDEST_BROWSERS = { chrome: '111', firefox: '121', safari: '16.4' } as const;

/** Each feature is one that the page needs, and that the version before the oldest lacks. */
export function isBrowserSupported(): boolean {
  try {
    // Safari. As a literal, it would be a syntax error there.
    new RegExp('(?<=a)b').test('');
    // Chrome, then Firefox.
    return CSS.supports('color: color-mix(in srgb, red, blue)') && CSS.supports('selector(:has(a))');
  } catch {
    return false;
  }
}
