/**
 * Tests keep every core busy, so V8's background threads take their time from other tests. A larger young
 * generation is collected less often.
 */
export const V8_FLAGS: readonly string[] = ['--max-semi-space-size=64'];

/** For Node processes that run the engine from its source. */
export const NODE_FLAGS: readonly string[] = [
  ...V8_FLAGS,
  '--import',
  new URL('./strip-types.mjs', import.meta.url).href,
];
