/** Base64 and checksums. */
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { base64 as encode, fromBase64Url } from '../../../../base/encoding/base64.ts';
import type { Tool } from '../../tool.ts';
import { bytesOf, byteStringOf, fromByteString, toByteString } from '../support/bytes.ts';
import { defineTool, type Invocation, ToolError } from '../support/invocation.ts';

/** Prints what is valid before it fails, as the real tool does. */
function decode(call: Invocation, text: string): void {
  const digits = text.replace(call.has('i') || !call.isGnu ? /[^A-Za-z0-9+/=]/g : /\n/g, '');
  let [decoded, at] = ['', 0];
  for (; at < digits.length; at += 4) {
    const group = digits.slice(at, at + 4);
    decoded += byteStringOf(fromBase64Url(/^[A-Za-z0-9+/]*/.exec(group)?.[0] ?? '') ?? []);
    if (!/^[A-Za-z0-9+/]{2}(?:[A-Za-z0-9+/][A-Za-z0-9+/=]|==)$/.test(group)) break;
  }
  call.out(fromByteString(decoded));
  if (at < digits.length) throw new ToolError(call.wording('invalid input', 'truncated input'));
}

/** `-D` is how macOS spells `-d`. */
export const base64: Tool = defineTool(
  { short: 'dDiw:', long: 'decode=d ignore-garbage=i wrap=w', gnuOnly: 'D-' },
  (call) => {
    const text = call.tryRead(call.expectOperands(0, 1)[0] ?? '-');
    if (text === undefined) return;
    if (call.has('d', 'D')) return decode(call, text);
    const [digits, width] = [encode(bytesOf(toByteString(text))), call.count('w') ?? 76];
    if (width === 0) return call.out(digits);
    const rows = Array.from({ length: Math.ceil(digits.length / width) }, (_, i) =>
      digits.slice(i * width, (i + 1) * width),
    );
    call.outLines(rows);
  },
);

function verify(call: Invocation, list: string, digestOf: (text: string) => string): void {
  const entries = call.lines(list).flatMap((line) => {
    const [, digest, name] = /^([\da-f]{32,}) [ *]?(.+)$/i.exec(line) ?? [];
    return digest === undefined || name === undefined ? [] : [{ digest: digest.toLowerCase(), name }];
  });
  if (entries.length === 0) throw new ToolError('no properly formatted checksum lines found');
  let failures = 0;
  for (const { digest, name } of entries) {
    const text = call.tryRead(name);
    const isSame = text !== undefined && digestOf(text) === digest;
    if (!isSame) failures += 1;
    const verdict = isSame ? 'OK' : `FAILED${text === undefined && call.isGnu ? ' open or read' : ''}`;
    if (!call.has('status', 's') && !(isSame && call.has('quiet'))) call.out(`${name}: ${verdict}\n`);
  }
  if (failures > 0 && call.has('status', 's')) call.exitCode = 1;
  else if (failures > 0)
    call.warn(`WARNING: ${failures} computed checksum${failures > 1 ? 's' : ''} did NOT match`);
}

const checksumTool = (hash: (bytes: Uint8Array) => Uint8Array): Tool =>
  defineTool(
    { short: 'cbts', long: 'check=c binary=b text=t status quiet', notSimulated: 'wz', gnuOnly: '-' },
    (call) => {
      const digestOf = (text: string) => bytesToHex(hash(bytesOf(toByteString(text))));
      for (const { name, text } of call.inputs()) {
        if (call.has('c')) verify(call, text, digestOf);
        else call.out(`${digestOf(text)} ${call.has('b') && call.isGnu ? '*' : ' '}${name}\n`);
      }
    },
  );

export const md5sum: Tool = checksumTool(md5);
export const sha1sum: Tool = checksumTool(sha1);
export const sha256sum: Tool = checksumTool(sha256);
export const sha512sum: Tool = checksumTool(sha512);
