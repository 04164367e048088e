/** Compression streams that use no thread, so that their work takes no time on the test's clock. */
import { constants, deflateRawSync, inflateRawSync } from 'node:zlib';

function streamClass(convert: (input: Buffer, emit: (output: Uint8Array) => void) => void) {
  return class extends TransformStream<Uint8Array, Uint8Array> {
    constructor() {
      const chunks: Uint8Array[] = [];
      super(
        {
          transform: (chunk) => void chunks.push(chunk),
          flush: (stream) => convert(Buffer.concat(chunks), (output) => stream.enqueue(output)),
        },
        // Accepts input only once the reader waits, so that an error cannot discard unread output.
        undefined,
        { highWaterMark: 0 },
      );
    }
  };
}

export const COMPRESSION = {
  CompressionStream: streamClass((input, emit) => emit(deflateRawSync(input))),
  // Like a browser's, it emits what a truncated input holds, and then fails.
  DecompressionStream: streamClass((input, emit) => {
    emit(inflateRawSync(input, { finishFlush: constants.Z_SYNC_FLUSH }));
    inflateRawSync(input);
  }),
};
