/**
 * The server side of SPDY/3.1 as client-go speaks it: streams that the client opens, without flow control. The
 * SPDY packages on npm accept only streams that are HTTP requests.
 */
import type { Duplex } from 'node:stream';
import { constants, createDeflate, createInflate, type Deflate, type Inflate } from 'node:zlib';
import { SPDY_DICTIONARY } from './spdy-dictionary.ts';
import { createChannel } from './upgrade.ts';

const [SYN_STREAM, SYN_REPLY, RST_STREAM, PING] = [1, 2, 3, 6];
/** The control bit and the version. */
const CONTROL = 0x8003_0000;
const FIN = 1;
const HEADER_SIZE = 8;
const DATA_SIZE_MAX = 65_536;
const HEADER_BLOCK_SIZE_MAX = 4096;
/** A header block with no entries. */
const NO_HEADERS = Buffer.alloc(4);
const ZLIB_OPTIONS = { dictionary: SPDY_DICTIONARY };

type OnStream = (headers: ReadonlyMap<string, string>, stream: Duplex) => void;

interface Frame {
  /** The stream ID of a data frame, or `CONTROL` plus the type of a control frame. */
  readonly word: number;
  readonly flags: number;
  readonly payload: Buffer;
}

function encodeFrame({ word, flags, payload }: Frame): Buffer {
  const header = Buffer.alloc(HEADER_SIZE);
  header.writeUInt32BE(word);
  header.writeUInt8(flags, 4);
  header.writeUIntBE(payload.length, 5, 3);
  return Buffer.concat([header, payload]);
}

async function* framesOf(connection: Duplex): AsyncGenerator<Frame> {
  let pending = Buffer.alloc(0);
  for await (const chunk of connection) {
    pending = Buffer.concat([pending, chunk as Buffer]);
    while (pending.length >= HEADER_SIZE) {
      const end = HEADER_SIZE + pending.readUIntBE(5, 3);
      if (pending.length < end) break;
      const payload = pending.subarray(HEADER_SIZE, end);
      yield { word: pending.readUInt32BE(), flags: pending.readUInt8(4), payload };
      pending = pending.subarray(end);
    }
  }
}

/** All header blocks in one direction are parts of a single zlib stream. */
function transform(zlib: Deflate | Inflate, block: Buffer): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    zlib.removeAllListeners('error').on('error', reject);
    zlib.removeAllListeners('data').on('data', (chunk: Buffer) => chunks.push(chunk));
    zlib.write(block);
    zlib.flush(constants.Z_SYNC_FLUSH, () => resolve(Buffer.concat(chunks)));
  });
}

function parseHeaders(block: Buffer): ReadonlyMap<string, string> {
  let at = 4;
  const next = () => {
    const start = at + 4;
    at = start + block.readUInt32BE(at);
    return block.toString('utf8', start, at);
  };
  const headers = new Map<string, string>();
  for (let count = block.readUInt32BE(); count > 0; count -= 1) headers.set(next().toLowerCase(), next());
  return headers;
}

class SpdySession {
  private readonly streams = new Map<number, Duplex>();
  private readonly inflate = createInflate(ZLIB_OPTIONS);
  private readonly deflate = createDeflate(ZLIB_OPTIONS);
  private readonly connection: Duplex;
  private readonly onStream: OnStream;

  constructor(connection: Duplex, onStream: OnStream) {
    this.connection = connection;
    this.onStream = onStream;
  }

  async run(): Promise<void> {
    try {
      for await (const frame of framesOf(this.connection)) await this.receive(frame);
    } catch {
      // A malformed frame or a broken connection ends the session, like a regular close.
    }
    for (const stream of [...this.streams.values(), this.inflate, this.deflate, this.connection])
      stream.destroy();
  }

  private async receive({ word, flags, payload }: Frame): Promise<void> {
    if (word === CONTROL + SYN_STREAM) await this.accept(payload, flags);
    else if (word === CONTROL + RST_STREAM) this.streams.get(payload.readUInt32BE())?.destroy();
    else if (word === CONTROL + PING) this.send(word, 0, payload);
    else {
      const stream = this.streams.get(word);
      if (payload.length > 0) stream?.push(payload);
      if (flags & FIN) stream?.push(null);
    }
  }

  private async accept(payload: Buffer, flags: number): Promise<void> {
    if (payload.length > HEADER_BLOCK_SIZE_MAX) throw new RangeError('header block too large');
    const id = payload.readUInt32BE();
    const headers = parseHeaders(await transform(this.inflate, payload.subarray(10)));
    const reply = await transform(this.deflate, NO_HEADERS);
    this.send(CONTROL + SYN_REPLY, 0, Buffer.concat([payload.subarray(0, 4), reply]));
    const stream = createChannel(
      (bytes) => {
        for (let at = 0; at < bytes.length; at += DATA_SIZE_MAX)
          this.send(id, 0, bytes.subarray(at, at + DATA_SIZE_MAX));
      },
      () => this.send(id, FIN, Buffer.alloc(0)),
    );
    this.streams.set(id, stream);
    stream.on('close', () => this.streams.delete(id));
    if (flags & FIN) stream.push(null);
    this.onStream(headers, stream);
  }

  private send(word: number, flags: number, payload: Buffer): void {
    if (this.connection.writable) this.connection.write(encodeFrame({ word, flags, payload }));
  }
}

/** Calls `onStream` for each stream that the client opens. Header names are in lower case. */
export function serveSpdy(connection: Duplex, onStream: OnStream): void {
  connection.on('error', () => connection.destroy());
  void new SpdySession(connection, onStream).run();
}
