/** What the page's worker has of the engine: built as a program of its own by scripts/code-later.test.ts. */
export { loadCode } from '../later.ts';
export { createTimeline, createWorld } from '../world.ts';
