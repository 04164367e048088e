/** The client's streams for `exec` and `attach`, over WebSocket or SPDY. Models the streaming server's remotecommand. */
import type { Duplex } from 'node:stream';
import type { Status } from '../../../kube/api/status.ts';
import { guarded } from '../http-server.ts';
import { bytesOf } from './bytes.ts';
import { serveSpdy } from './spdy.ts';
import { acceptSpdy, acceptWebSocket, channelsOf, isSpdy, refuseUpgrade, type Upgrade } from './upgrade.ts';

const V4 = 'v4.channel.k8s.io';
export const EXEC_PROTOCOLS = ['v5.channel.k8s.io', V4];

/** In the order of their WebSocket channel numbers. */
const STREAMS = ['stdin', 'stdout', 'stderr', 'error', 'resize'] as const;
type StreamName = (typeof STREAMS)[number];

/** What the engine returns for a command: the rest of its output, and the Status for the error stream. */
export interface CommandResult {
  readonly stdout: string;
  readonly stderr: string;
  /** For `attach`: the directory of the container's shell, unless it has exited. */
  readonly cwd?: string;
  readonly status: Pick<Status, 'status' | 'details'> &
    Partial<Pick<Status, 'message'>> & { readonly reason?: string };
}

export class ExecConnection {
  readonly query: URLSearchParams;
  readonly hasTty: boolean;
  readonly hasStdin: boolean;
  private readonly upgrade: Upgrade;
  private readonly protocol: string;
  private readonly streams = new Map<string, Duplex>();
  private state: 'new' | 'opening' | 'open' | 'over' = 'new';
  /** What has to wait for the client's streams. */
  private pending: (() => void)[] = [];
  private close = () => {};

  constructor(upgrade: Upgrade, protocol: string, uri: string) {
    this.upgrade = upgrade;
    this.protocol = protocol;
    this.query = new URLSearchParams(uri.split('?')[1]);
    this.hasTty = this.wants('tty');
    this.hasStdin = this.wants('stdin');
  }

  /** Completes the handshake, once. After that, errors can only go to the error stream. */
  open(): void {
    if (this.state !== 'new' || !this.upgrade.socket.writable) return;
    this.state = 'opening';
    if (isSpdy(this.upgrade)) return this.openSpdy();
    acceptWebSocket(this.upgrade, this.protocol, (webSocket) => {
      const channels = channelsOf(webSocket, STREAMS.length);
      for (const [i, name] of STREAMS.entries()) this.streams.set(name, channels[i] as Duplex);
      this.close = () => webSocket.close(1000);
      this.start();
    });
  }

  /** Waits for the streams without starting the handshake, so that a refusal can still be an HTTP response. */
  onceOpen(action: () => void): void {
    if (this.state === 'open') action();
    else this.pending.push(action);
  }

  read(onData: (bytes: Buffer) => void, onEnd: () => void): void {
    this.whenOpen(() =>
      this.streams.get('stdin')?.on('data', this.guard(onData)).on('end', this.guard(onEnd)),
    );
  }

  /** A terminal has one stream for both, and needs a carriage return with each newline. */
  write(name: 'stdout' | 'stderr', text: string): void {
    if (text === '') return;
    if (this.hasTty) this.send('stdout', text.replaceAll('\n', '\r\n'));
    else if (this.wants(name)) this.send(name, text);
  }

  finish(status: unknown): void {
    this.send('error', JSON.stringify(status));
    this.whenOpen(() => {
      this.state = 'over';
      for (const stream of this.streams.values()) stream.end();
      this.close();
    });
  }

  /** Passes on an error of the API server: as an HTTP response if that is still possible. */
  fail({ code, body }: { readonly code: number; readonly body: unknown }): void {
    if (this.state !== 'new') return this.finish(body);
    this.state = 'over';
    refuseUpgrade(this.upgrade.socket, code, body);
  }

  /** Runs `action` after a delay, unless the connection closes or the returned function is called first. */
  after(delayInMs: number, action: () => void): () => void {
    const timer = setTimeout(() => this.upgrade.socket.destroyed || this.guard(action)(), delayInMs);
    timer.unref();
    return () => clearTimeout(timer);
  }

  private guard<Args extends readonly unknown[]>(callback: (...args: Args) => void): (...args: Args) => void {
    return guarded(this.upgrade.socket, callback);
  }

  private wants(option: string): boolean {
    return !['', '0', 'false'].includes(this.query.get(option)?.toLowerCase() ?? '');
  }

  /** The client opens one stream for each that it asked for, and closes the connection at the end. */
  private openSpdy(): void {
    const isExpected: Record<StreamName, boolean> = {
      stdin: this.hasStdin,
      stdout: this.wants('stdout'),
      stderr: this.wants('stderr') && !this.hasTty,
      error: true,
      resize: this.hasTty,
    };
    serveSpdy(acceptSpdy(this.upgrade, V4), (headers, stream) => {
      this.streams.set(headers.get('streamtype') ?? '', stream);
      if (this.state === 'opening' && STREAMS.every((name) => this.streams.has(name) || !isExpected[name]))
        this.start();
    });
  }

  private start(): void {
    this.state = 'open';
    this.streams.get('resize')?.resume();
    for (const action of this.pending.splice(0)) this.whenOpen(action);
  }

  private whenOpen(action: () => void): void {
    this.open();
    if (this.state === 'open') action();
    else if (this.state === 'opening') this.pending.push(action);
  }

  private send(name: StreamName, text: string): void {
    this.whenOpen(() => this.streams.get(name)?.write(bytesOf(text)));
  }
}
