/** What a caption says about written objects, with the versions that it cites. */
import { countOf, fact, type Fact } from '../../../protocol/cited-text.ts';
import { allOf, deleted, type Evidence, stored } from '../../../protocol/evidence.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { nameOf } from '../poses/names.ts';

/** The version that a write has stored, or the last one if it has removed the object. */
export const versionAfter = ({ key, object, after }: Write): Evidence =>
  (after ? stored : deleted)(key, object);

/** For what a write has changed. A field that it has removed is only in the earlier version. */
export const versionsAround = (write: Write): Evidence =>
  write.before ? allOf(stored(write.key, write.before), versionAfter(write)) : versionAfter(write);

export const citedNameOf = (write: Write): Fact<string> => fact(nameOf(write.object), versionAfter(write));

/** The last write of each object, in the order of their first writes. */
export const lastWritesOf = (writes: readonly Write[]): readonly Write[] => [
  ...new Map(writes.map((write) => [write.key, write])).values(),
];

export const objectCountOf = (writes: readonly Write[]): Fact<number> =>
  countOf(lastWritesOf(writes).map(versionAfter));
