/**
 * Tests keep every core busy, so V8's background threads take their time from other tests. A larger young
 * generation is collected less often. Node 20 has no mid-tier compiler, and optimizes too eagerly for code that
 * runs only briefly; later versions reject that flag.
 */
export const V8_FLAGS: readonly string[] = [
  '--max-semi-space-size=64',
  ...(process.versions.node.startsWith('20.') ? ['--interrupt-budget=600000'] : []),
];

/** For Node processes that run the engine from its source. */
export const NODE_FLAGS: readonly string[] = [
  ...V8_FLAGS,
  '--import',
  new URL('./strip-types.mjs', import.meta.url).href,
];
