import { utf8Bytes } from '../../base/encoding/utf8.ts';
import { templateDump } from '../json/go-dump.ts';
import { safeEncode } from '../notation/names.ts';
import type { PodTemplateSpec } from '../types/pod.ts';

const FNV_START = 0x811c9dc5;
const FNV_PRIME = 0x01000193;

const mix = (hash: number, bytes: Uint8Array) =>
  bytes.reduce((h, byte) => Math.imul(h ^ byte, FNV_PRIME), hash);

/** The `pod-template-hash` of a template: FNV-1a of its dump, the collision count mixed in last, encoded without vowels. Models controller.ComputeHash. */
export function podTemplateHash(template: PodTemplateSpec, collisionCount?: number): string {
  const hash = mix(FNV_START, utf8Bytes(templateDump(template)));
  const count = Uint8Array.from({ length: 8 }, (_, i) =>
    i < 4 ? ((collisionCount ?? 0) >>> (8 * i)) & 0xff : 0,
  );
  return safeEncode(String((collisionCount === undefined ? hash : mix(hash, count)) >>> 0));
}
