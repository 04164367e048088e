/** A Pod whose labels no longer match its owner's selector is released, and keeps running. */
import type { Write } from '../../cluster-model/objects/writes.ts';

/** The writes in which a controller gives up a Pod. */
export const releasesOf = (writes: readonly Write[]): readonly Write[] =>
  writes.filter(({ object, request }) => object.kind === 'Pod' && request.reason?.rule === 'release');
