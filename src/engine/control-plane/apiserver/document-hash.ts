import { fnv1a32 } from '../../../base/hashing/hash.ts';

/** Changes with the text of a document, and looks like the hashes of the real server. */
export function documentHash(body: object): string {
  return (fnv1a32(JSON.stringify(body)) >>> 0).toString(16).toUpperCase().padStart(8, '0').repeat(16);
}
