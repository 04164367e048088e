/** What the page's worker has of the engine: built as a program of its own by scripts/code-later.test.ts. */
export { loadCode } from '../../engine/world/later.ts';
export { createTimeline, createWorld } from '../../engine/world/world.ts';
export { Inbox } from '../inbox.ts';
export { NotLoaded } from '../../base/not-loaded.ts';
export { SessionHost } from '../session-host.ts';
