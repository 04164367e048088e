/**
 * Serves `kubectl exec` and `attach` over a WebSocket (v5.channel.k8s.io): the first byte of each message is
 * its stream number. The simulator takes all of standard input in one request and returns all output at once.
 */
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import type { HttpMessage } from '../../engine/world/world.ts';
import { guarded } from './http-server.ts';

const PROTOCOLS = ['v5.channel.k8s.io', 'v4.channel.k8s.io'];
const [STDIN, STDOUT, STDERR, ERROR, CLOSED] = [0, 1, 2, 3, 255];
/** kubectl waits some seconds for the connection, but as long as it takes for the command. */
const PATIENCE_IN_MS = 1_000;

const webSockets = new WebSocketServer({
  noServer: true,
  clientTracking: false,
  maxPayload: 4 * 1024 * 1024,
  handleProtocols: (offered) => PROTOCOLS.find((protocol) => offered.has(protocol)) ?? false,
});

/** The arguments of Node's `upgrade` event. */
export interface Upgrade {
  readonly request: IncomingMessage;
  readonly stream: Duplex;
  readonly head: Buffer;
}

/** Asks the world to run the command; gives back how to hang up. */
export type ExecRunner = (stdin: string, listener: (message: HttpMessage | null) => void) => () => void;

/** What kubectl wants. */
export interface ExecOptions {
  readonly query: URLSearchParams;
  /** It talks to the shell that the container began with, not to a command of its own. */
  readonly isAttach: boolean;
  readonly run: ExecRunner;
}

interface Result {
  readonly stdout: string;
  readonly stderr: string;
  readonly status: unknown;
}

const LOST = { metadata: {}, status: 'Failure', message: 'the connection to the cluster broke' };

/** Answers an upgrade request with a plain HTTP error and closes the connection. */
export function refuseUpgrade(stream: Duplex, code: number, status: unknown): void {
  if (!stream.writable) return;
  const body = `${JSON.stringify(status)}\n`;
  stream.once('finish', () => stream.destroy());
  stream.end(
    `HTTP/1.1 ${code} Refused\r\nContent-Type: application/json\r\nContent-Length: ${Buffer.byteLength(body)}\r\nConnection: close\r\n\r\n${body}`,
  );
}

/** Somebody types to a shell: their own, or the one that the container began with. */
function isTerminal({ query, isAttach }: ExecOptions): boolean {
  if (query.get('tty') !== 'true' || query.get('stdin') !== 'true') return false;
  if (isAttach) return true;
  const command = query.getAll('command');
  return command.length === 1 && /(^|\/)(ba|a|da)?sh$/.test(command[0] ?? '');
}

/** Whether the client asks for a WebSocket with a subprotocol that is supported. */
export function supportsStreamProtocol({ headers }: IncomingMessage): boolean {
  const offered = (headers['sec-websocket-protocol'] ?? '').split(',').map((name) => name.trim());
  return headers.upgrade?.toLowerCase() === 'websocket' && PROTOCOLS.some((name) => offered.includes(name));
}

class Session {
  private socket: WebSocket | null = null;
  private stdin: Buffer[] = [];
  private line = '';
  private cwd = '/';
  private hangUp = () => {};

  private readonly upgrade: Upgrade;
  private readonly terms: ExecOptions;

  constructor(upgrade: Upgrade, terms: ExecOptions) {
    this.upgrade = upgrade;
    this.terms = terms;
    upgrade.stream.on(
      'close',
      guarded(upgrade.stream, () => this.hangUp()),
    );
  }

  start(): void {
    if (isTerminal(this.terms)) {
      this.open((text) => this.type(text));
      this.prompt();
    } else if (this.terms.query.get('stdin') === 'true') this.open(() => {});
    else this.ask('');
  }

  /** Completes the handshake, once. If it is invalid, `ws` answers with an error and closes the connection. */
  private open(onInput: (text: string) => void): void {
    const { request, stream, head } = this.upgrade;
    if (this.socket !== null || !stream.writable) return;
    const receive = (message: Buffer) => {
      const [channel, closed] = message;
      if (channel === CLOSED && closed === STDIN) this.endInput();
      if (channel !== STDIN) return;
      this.stdin.push(message.subarray(1));
      onInput(message.subarray(1).toString('utf8'));
    };
    webSockets.handleUpgrade(request, stream, head, (socket) => {
      this.socket = socket;
      socket.on('error', () => socket.terminate());
      socket.on('message', guarded(stream, receive));
    });
  }

  /** A shell that reads the end of its input is done. */
  private endInput(): void {
    const text = Buffer.concat(this.stdin).toString('utf8');
    this.ask(this.terms.isAttach ? `${text}\nexit` : text);
  }

  private send(channel: number | undefined, text: string): void {
    if (text !== '') this.socket?.send(Buffer.concat([Buffer.from([channel ?? 0]), Buffer.from(text)]));
  }

  private ask(stdin: string): void {
    const patience = setTimeout(
      guarded(this.upgrade.stream, () => this.open(() => {})),
      PATIENCE_IN_MS,
    );
    this.hangUp = this.terms.run(stdin, (message) => {
      clearTimeout(patience);
      const code = message?.kind === 'response' ? message.code : 500;
      const body = message?.kind === 'response' ? message.body : LOST;
      if (code >= 400 && this.socket === null) return refuseUpgrade(this.upgrade.stream, code, body);
      this.open(() => {});
      this.finish(code >= 400 ? { stdout: '', stderr: '', status: body } : (body as Result));
    });
  }

  private finish({ stdout, stderr, status }: Result): void {
    const isTty = this.terms.query.get('tty') === 'true';
    this.send(STDOUT, isTty ? (stdout + stderr).replaceAll('\n', '\r\n') : stdout);
    if (!isTty) this.send(STDERR, stderr);
    this.send(ERROR, JSON.stringify(status));
    this.socket?.close(1000);
  }

  private prompt(): void {
    this.send(STDOUT, `${this.cwd} # `);
  }

  /** A terminal: what is typed is shown, and each line is a command of its own in the folder where the last one ended. */
  private type(text: string): void {
    for (const letter of text) {
      if (letter === '\r' || letter === '\n') {
        this.send(STDOUT, '\r\n');
        this.enter(this.line.trim());
        this.line = '';
      } else if (letter === '\u007F' || letter === '\b') {
        if (this.line !== '') this.send(STDOUT, '\b \b');
        this.line = this.line.slice(0, -1);
      } else if (letter === '\u0004' && this.line === '') this.leave(0);
      else if (letter === '\u0003') {
        this.line = '';
        this.send(STDOUT, '^C\r\n');
        this.prompt();
      } else if (letter >= ' ') {
        this.line += letter;
        this.send(STDOUT, letter);
      }
    }
  }

  private leave(code: number): void {
    const causes = [{ reason: 'ExitCode', message: String(code) }];
    const failure = { status: 'Failure', reason: 'NonZeroExitCode', details: { causes } };
    this.finish({
      stdout: '',
      stderr: '',
      status: { metadata: {}, ...(code === 0 ? { status: 'Success' } : failure) },
    });
  }

  /** The container's own shell knows where it is, and ends with `exit`. */
  private enterThere(line: string, isLast: boolean): void {
    this.hangUp = this.terms.run(line, (message) => {
      const answer =
        message?.kind === 'response' && message.code < 400 ? (message.body as Result) : undefined;
      if (!answer || isLast) return this.finish(answer ?? { stdout: '', stderr: '', status: LOST });
      this.send(STDOUT, (answer.stderr + answer.stdout).replaceAll('\n', '\r\n'));
      this.prompt();
    });
  }

  private enter(line: string): void {
    const exit = /^exit(?:\s+(\S+))?$/.exec(line);
    if (this.terms.isAttach) return this.enterThere(line, exit !== null);
    if (exit) return this.leave(Number(exit[1] ?? 0) & 255);
    if (line === '') return this.prompt();
    this.hangUp = this.terms.run(`cd ${this.cwd}\n${line}\necho; pwd`, (message) => {
      const answer =
        message?.kind === 'response' && message.code < 400 ? (message.body as Result) : undefined;
      if (!answer) return this.finish({ stdout: '', stderr: '', status: LOST });
      const [, shown = '', cwd] = /^([\s\S]*)\n(\/[^\n]*)\n$/.exec(answer.stdout) ?? [];
      this.cwd = cwd ?? this.cwd;
      this.send(STDOUT, (answer.stderr + (cwd ? shown : answer.stdout)).replaceAll('\n', '\r\n'));
      this.prompt();
    });
  }
}

/** Serves one `exec` or `attach`. */
export function serveStreams(upgrade: Upgrade, terms: ExecOptions): void {
  new Session(upgrade, terms).start();
}
