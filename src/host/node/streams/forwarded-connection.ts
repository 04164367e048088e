/**
 * One forwarded TCP connection. The engine's network carries whole messages instead of a byte stream, so HTTP
 * is split into requests, and any other protocol is sent chunk by chunk.
 */
import { createServer, type IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { describeLimit, LIMITS } from '../../../base/limits.ts';
import type { Listener } from '../api.ts';
import { guarded, logError, readBody } from '../http-server.ts';
import { bytesOf, textOf } from './bytes.ts';
import { CONNECTION_LOST, createChannel } from './upgrade.ts';

/** A client that stays silent this long may be waiting for the server's greeting, or only testing the port. */
const CONNECT_DELAY_IN_MS = 300;
const REQUEST_LINE = /^[A-Z]+ \S+ HTTP\/1\.[01]\r\n/;
const TOO_LARGE = `the request body exceeds ${describeLimit(LIMITS.fileSizeInBytes, 'bytes')}\n`;

type Send = (text: string, listener: Listener) => () => void;

/** The request as text, with a Content-Length instead of chunks. */
function requestText({ method, url, httpVersion, rawHeaders }: IncomingMessage, body: Buffer): string {
  const lines = [`${method} ${url} HTTP/${httpVersion}`];
  for (let i = 0; i < rawHeaders.length; i += 2) {
    const name = rawHeaders[i] as string;
    if (/^transfer-encoding$/i.test(name)) lines.push(`Content-Length: ${body.length}`);
    else if (!/^expect$/i.test(name)) lines.push(`${name}: ${rawHeaders[i + 1]}`);
  }
  return textOf(Buffer.concat([Buffer.from(`${lines.join('\r\n')}\r\n\r\n`, 'latin1'), body]));
}

class ForwardedConnection {
  private readonly data: Duplex;
  private readonly errors: Duplex;
  private readonly send: Send;
  /** Messages go out one at a time, so that the replies are in order. */
  private turn = Promise.resolve();
  private cancel = () => {};
  private parser: Duplex | undefined;
  private isFirstChunk = true;

  constructor(data: Duplex, errors: Duplex, send: Send) {
    this.data = data;
    this.errors = errors;
    this.send = send;
  }

  start(): void {
    const { data } = this;
    const connect = setTimeout(() => this.enqueue(() => this.exchange('')), CONNECT_DELAY_IN_MS);
    data.once('data', () => clearTimeout(connect));
    data.on(
      'data',
      guarded(data, (chunk: Buffer) => this.receive(chunk)),
    );
    data.on('end', () => {
      clearTimeout(connect);
      if (this.isFirstChunk) this.enqueue(() => this.exchange(''));
      // The parser reports a request one tick after its last byte.
      setImmediate(() => {
        this.parser?.destroy();
        this.enqueue(() => this.close());
      });
    });
    data.on('close', () => {
      clearTimeout(connect);
      this.cancel();
      this.parser?.destroy();
      this.close();
    });
  }

  private receive(chunk: Buffer): void {
    if (this.isFirstChunk && REQUEST_LINE.test(chunk.toString('latin1'))) this.parser = this.createParser();
    this.isFirstChunk = false;
    if (this.parser === undefined) this.enqueue(() => this.exchange(textOf(chunk)));
    else this.parser.push(chunk);
  }

  /** Node's HTTP server finds the requests in a stream. Its own responses are dropped, except for errors and 100 Continue. */
  private createParser(): Duplex {
    const parser = createChannel((bytes) => {
      if (/^HTTP\/1\.1 (100|4\d\d) /.test(bytes.toString('latin1'))) this.data.write(bytes);
    });
    const server = createServer({ requireHostHeader: false }, (request, response) => {
      const body = readBody(request, LIMITS.fileSizeInBytes).catch(() => null);
      void body.then(() => response.end());
      this.enqueue(async () => {
        const bytes = await body;
        if (bytes === undefined) return this.refuseTooLarge();
        if (bytes !== null) await this.exchange(requestText(request, bytes), !response.shouldKeepAlive);
      });
    });
    parser.on('close', () => this.enqueue(() => this.close()));
    server.emit('connection', parser);
    return parser;
  }

  private refuseTooLarge(): void {
    this.data.write(`HTTP/1.1 413 Content Too Large\r\nConnection: close\r\n\r\n${TOO_LARGE}`);
    this.close();
  }

  private enqueue(step: () => Promise<void> | void): void {
    this.turn = this.turn
      .then(() => (this.data.writable ? step() : undefined))
      .catch((error: unknown) => {
        logError(error);
        this.close();
      });
  }

  private exchange(text: string, isLast = false): Promise<void> {
    return new Promise((resolve) => {
      this.cancel = this.send(text, (message) => {
        resolve();
        if (message?.kind !== 'response') return this.close(CONNECTION_LOST.message);
        if (message.code >= 400)
          return this.close(typeof message.body === 'string' ? message.body : JSON.stringify(message.body));
        const reply = String(message.body);
        this.data.write(bytesOf(reply));
        const head = reply.split('\r\n\r\n', 1)[0] as string;
        const endsHttp =
          this.parser !== undefined && (!head.startsWith('HTTP/') || /^connection: *close/im.test(head));
        if (isLast || endsHttp || (reply === '' && text !== '')) this.close();
      });
    });
  }

  private close(error = ''): void {
    if (!this.errors.writable) return;
    if (error !== '') this.errors.write(error);
    this.data.end();
    this.errors.resume().end();
  }
}

/** Serves a connection until either side closes it. `send` delivers one message to the Pod's port. */
export function forwardConnection(data: Duplex, errors: Duplex, send: Send): void {
  new ForwardedConnection(data, errors, send).start();
}
