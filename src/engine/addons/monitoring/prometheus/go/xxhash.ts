/** XXH64 with seed 0, by which Prometheus spreads series. 64-bit numbers are slow here: it is for a few thousand texts at a time. */
const P1 = 0x9e3779b185ebca87n;
const P2 = 0xc2b2ae3d27d4eb4fn;
const P3 = 0x165667b19e3779f9n;
const P4 = 0x85ebca77c2b2ae63n;
const P5 = 0x27d4eb2f165667c5n;

const whole = (value: bigint): bigint => BigInt.asUintN(64, value);

function turned(value: bigint, by: bigint): bigint {
  return whole((value << by) | (value >> (64n - by)));
}

function round(sum: bigint, input: bigint): bigint {
  return whole(turned(whole(sum + input * P2), 31n) * P1);
}

/** Four lanes over blocks of 32 bytes. */
function lanes(view: DataView): bigint {
  const sums = [whole(P1 + P2), P2, 0n, whole(-P1)];
  for (let at = 0; at + 32 <= view.byteLength; at += 32)
    for (let lane = 0; lane < 4; lane += 1)
      sums[lane] = round(sums[lane] as bigint, view.getBigUint64(at + 8 * lane, true));
  const turns = [1n, 7n, 12n, 18n];
  let hash = whole(sums.reduce((sum, value, lane) => sum + turned(value, turns[lane] as bigint), 0n));
  for (const value of sums) hash = whole((hash ^ round(0n, value)) * P1 + P4);
  return hash;
}

export function xxhash64(bytes: Uint8Array): bigint {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  let hash = whole((bytes.length >= 32 ? lanes(view) : P5) + BigInt(bytes.length));
  let at = bytes.length - (bytes.length % 32);
  for (; at + 8 <= bytes.length; at += 8)
    hash = whole(turned(hash ^ round(0n, view.getBigUint64(at, true)), 27n) * P1 + P4);
  if (at + 4 <= bytes.length) {
    hash = whole(turned(hash ^ whole(BigInt(view.getUint32(at, true)) * P1), 23n) * P2 + P3);
    at += 4;
  }
  for (; at < bytes.length; at += 1)
    hash = whole(turned(hash ^ whole(BigInt(bytes[at] as number) * P5), 11n) * P1);
  hash = whole((hash ^ (hash >> 33n)) * P2);
  hash = whole((hash ^ (hash >> 29n)) * P3);
  return hash ^ (hash >> 32n);
}
