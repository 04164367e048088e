import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';

/** A JSON value as compressed text: what repeats itself takes a small part of its room. Fields that are undefined are left out. */
export function packedJson(value: unknown): Uint8Array {
  // Left to itself it takes two megabytes for its table at every call, and finds no more with them.
  return deflateSync(strToU8(JSON.stringify(value)), { level: 1, mem: 2 });
}

export function unpackedJson(packed: Uint8Array): unknown {
  return JSON.parse(strFromU8(inflateSync(packed)));
}
