/** Compresses text for a URL (UTF-8, deflate, base64url) and decompresses it with a size limit. */
import { base64Url, fromBase64Url } from '../../../base/encoding/base64.ts';

/** What came out of squeezed bytes: the text as far as it goes, and whether that is all of it. */
export interface Inflated {
  readonly text: string;
  readonly end: 'whole' | 'torn' | 'too-much';
}

/** A text as characters that stand in an address as they are: UTF-8, deflate, base64url. */
export async function deflateText(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'));
  return base64Url(new Uint8Array(await new Response(stream).arrayBuffer()));
}

/** The text again; never more than `bytesMax` of it, however much the characters claim to hold. */
export async function inflateText(characters: string, bytesMax: number): Promise<Inflated> {
  const stream = new Blob([Uint8Array.from(fromBase64Url(characters) ?? [])])
    .stream()
    .pipeThrough(new DecompressionStream('deflate-raw'));
  const reader = stream.getReader();
  const decoder = new TextDecoder();
  let text = '';
  let left = bytesMax;
  try {
    for (;;) {
      const { done, value } = await reader.read();
      if (done) return { text: text + decoder.decode(), end: 'whole' };
      if (value.length > left) {
        text += decoder.decode(value.subarray(0, left));
        await reader.cancel();
        return { text, end: 'too-much' };
      }
      left -= value.length;
      text += decoder.decode(value, { stream: true });
    }
  } catch {
    return { text, end: 'torn' };
  }
}
