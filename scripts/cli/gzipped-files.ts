/** Compresses each file of the page once, however many browsers ask for it. */
import { readFileSync, statSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { gzipSync } from 'node:zlib';

const COMPRESSIBLE = /\.(?:html|js|css|json|svg|txt)$/;
const ACCEPTS_GZIP = /\bgzip\b(?!\s*;\s*q=0(?:\.0*)?\s*(?:,|$))/i;

const cache = new Map<string, { readonly modifiedAtMs: number; readonly bytes: Buffer }>();

/** Undefined if the file should be sent as it is. */
export function gzippedFor({ headers }: IncomingMessage, file: string): Buffer | undefined {
  if (!COMPRESSIBLE.test(file) || !ACCEPTS_GZIP.test(headers['accept-encoding'] ?? '')) return undefined;
  const modifiedAtMs = statSync(file).mtimeMs;
  if (cache.get(file)?.modifiedAtMs !== modifiedAtMs)
    cache.set(file, { modifiedAtMs, bytes: gzipSync(readFileSync(file)) });
  return cache.get(file)?.bytes;
}
