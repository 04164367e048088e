/**
 * Documents of a shard as Lucene keeps them: what has come since the last refresh, and segments that never change. States share segments, so that a checkpoint costs a
 * reference; what is needed to search one is made when somebody first asks, and remembered by identity (segment-index.ts).
 */
import { AppendList } from '../../../../../base/collections/append-list.ts';
import type { JsonObject } from '../../../../../kube/json/value.ts';

export interface Doc {
  readonly id: string;
  /** Counts what a shard took, over all its copies. */
  readonly seqNo: number;
  readonly version: number;
  /** Null: it was deleted. */
  readonly source: JsonObject | null;
  readonly sizeInBytes: number;
  /** There was one with this id before. */
  readonly replaces: boolean;
}

export interface Segment {
  readonly docs: readonly Doc[];
  /** Places of documents that were replaced or deleted since, in order. */
  readonly gone: readonly number[];
  readonly sizeInBytes: number;
}

export interface ShardStore {
  readonly segments: readonly Segment[];
  /** Written, and not found yet. */
  readonly buffer: AppendList<Doc>;
  /** The last that was taken; −1: none. */
  readonly seqNo: number;
  readonly sizeInBytes: number;
}

export const EMPTY_SHARD: ShardStore = {
  segments: [],
  buffer: AppendList.empty(),
  seqNo: -1,
  sizeInBytes: 0,
};

/** So many segments of one size become one. */
const MERGE_FACTOR = 8;

const places = new WeakMap<readonly Doc[], ReadonlyMap<string, number>>();

function placesOf(docs: readonly Doc[]): ReadonlyMap<string, number> {
  let known = places.get(docs);
  if (known === undefined) {
    known = new Map(docs.map(({ id }, i) => [id, i]));
    places.set(docs, known);
  }
  return known;
}

const segmentOf = (docs: readonly Doc[]): Segment => ({
  docs,
  gone: [],
  sizeInBytes: docs.reduce((sum, doc) => sum + doc.sizeInBytes, 0),
});

/** The newest document with an id, whether or not it can be found already; null when there is none. */
export function docOf({ buffer, segments }: ShardStore, id: string): Doc | null {
  for (let at = buffer.end - 1; at >= buffer.first; at -= 1) {
    const doc = buffer.at(at) as Doc;
    if (doc.id === id) return doc.source === null ? null : doc;
  }
  for (let i = segments.length - 1; i >= 0; i -= 1) {
    const { docs, gone } = segments[i] as Segment;
    const place = placesOf(docs).get(id);
    if (place !== undefined && !gone.includes(place)) return docs[place] as Doc;
  }
  return null;
}

export function write(store: ShardStore, doc: Doc): ShardStore {
  return {
    segments: store.segments,
    buffer: store.buffer.append(doc),
    seqNo: Math.max(store.seqNo, doc.seqNo),
    sizeInBytes: store.sizeInBytes + doc.sizeInBytes,
  };
}

function without(segment: Segment, ids: readonly string[]): Segment {
  const known = placesOf(segment.docs);
  const gone = ids.flatMap((id) => known.get(id) ?? []).filter((place) => !segment.gone.includes(place));
  return gone.length === 0 ? segment : { ...segment, gone: [...segment.gone, ...gone].sort((a, b) => a - b) };
}

function living({ docs, gone }: Segment): readonly Doc[] {
  if (gone.length === 0) return docs;
  const isGone = new Set(gone);
  return docs.filter((_, i) => !isGone.has(i));
}

/** Segments of one tier are alike within a factor of eight, so that each document is written anew once for each tier. */
const tierOf = ({ docs }: Segment): number => Math.floor((31 - Math.clz32(docs.length + 1)) / 3);
const LAST_TIER = 10;

function merged(segments: readonly Segment[]): readonly Segment[] {
  for (let tier = 0; tier <= LAST_TIER; tier += 1) {
    let from = segments.length;
    let count = 0;
    for (; from > 0 && tierOf(segments[from - 1] as Segment) <= tier; from -= 1)
      if (tierOf(segments[from - 1] as Segment) === tier) count += 1;
    if (count >= MERGE_FACTOR)
      return merged([...segments.slice(0, from), segmentOf(segments.slice(from).flatMap(living))]);
  }
  return segments;
}

/** What has come becomes a segment, and is found from now on. */
export function refresh(store: ShardStore): ShardStore {
  const { buffer } = store;
  if (buffer.size === 0) return store;
  const fresh = buffer.slice(buffer.first);
  const replaced = fresh.filter(({ replaces }) => replaces).map(({ id }) => id);
  const last = new Map(replaced.length === 0 ? [] : fresh.map((doc) => [doc.id, doc]));
  const docs = fresh.filter((doc) => doc.source !== null && (last.get(doc.id) ?? doc) === doc);
  const older = replaced.length === 0 ? store.segments : store.segments.map((one) => without(one, replaced));
  const segments = merged(docs.length === 0 ? older : [...older, segmentOf(docs)]);
  const sizeInBytes = segments.reduce((sum, one) => sum + one.sizeInBytes, 0);
  return { segments, buffer: AppendList.empty(), seqNo: store.seqNo, sizeInBytes };
}

/** How many can be found. */
export const countOf = ({ segments }: Pick<ShardStore, 'segments'>): number =>
  segments.reduce((sum, { docs, gone }) => sum + docs.length - gone.length, 0);
