/** Encodes text as GB18030, which is GBK for every character that GBK has. Node only has the decoder. */

const FOUR_BYTE_CODES_IN_BMP = 39_420;
const INDEX_OF_U10000 = 189_000;

const fourBytesAt = (index: number): readonly number[] => [
  0x81 + Math.floor(index / 12_600),
  0x30 + (Math.floor(index / 1260) % 10),
  0x81 + (Math.floor(index / 10) % 126),
  0x30 + (index % 10),
];

function* codesInBmp(): Iterable<readonly number[]> {
  for (let lead = 0x81; lead <= 0xfe; lead += 1)
    for (let trail = 0x40; trail <= 0xfe; trail += 1) if (trail !== 0x7f) yield [lead, trail];
  for (let index = 0; index < FOUR_BYTE_CODES_IN_BMP; index += 1) yield fourBytesAt(index);
}

function buildTable(): ReadonlyMap<string, readonly number[]> {
  const decoder = new TextDecoder('gb18030');
  // If two codes have the same character, the first wins.
  return new Map([...codesInBmp()].toReversed().map((code) => [decoder.decode(Uint8Array.from(code)), code]));
}

let table: ReadonlyMap<string, readonly number[]> | undefined;

function codeOf(character: string): readonly number[] {
  const point = character.codePointAt(0) ?? 0;
  if (point < 0x80) return [point];
  if (point > 0xffff) return fourBytesAt(INDEX_OF_U10000 + point - 0x10000);
  table ??= buildTable();
  return table.get(character) ?? codeOf('\ufffd');
}

export const encodeGb18030 = (text: string): Buffer => Buffer.from(Array.from(text, codeOf).flat());
