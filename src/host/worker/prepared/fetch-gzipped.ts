/** Downloads a prepared run. It is stored compressed, because few hosts compress a binary file. */
import type { FetchFile } from './prepared-runs.ts';

/** On a slower network, simulating is quicker. */
const WAIT_MAX_IN_MS = 6_000;

export const fetchGzipped: FetchFile = async (url) => {
  try {
    const { ok, body } = await fetch(url, { signal: AbortSignal.timeout(WAIT_MAX_IN_MS) });
    if (!ok || body === null) return undefined;
    return new Uint8Array(
      await new Response(body.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer(),
    );
  } catch {
    return undefined;
  }
};
