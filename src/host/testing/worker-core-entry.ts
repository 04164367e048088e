/**
 * The engine code that the page's worker starts with. The test of the lazy modules plugin builds it as a
 * separate program.
 */

export { loadLazyModules } from '../worker/lazy-modules.ts';
export { createTimeline, createWorld } from '../../engine/world/world.ts';
export { Inbox } from '../worker/inbox.ts';
export { NotLoadedError } from '../../base/not-loaded.ts';
export { SessionHost } from '../worker/session-host.ts';
