/** The page's connection to the kubectl bridge: server-sent events in, ordered POST requests out. */
import type { ServerToTabMessage, TabToServerMessage } from '../../../protocol/external-client.ts';

const RETRY_MIN_IN_MS = 2_000;
const RETRY_MAX_IN_MS = 60_000;

interface TabLineOptions {
  /** Where the server's door is, `/terminal/`. */
  readonly path: string;
  readonly hear: (order: ServerToTabMessage) => void;
  /** The server does not speak any more. It is asked again by itself. */
  readonly lost: () => void;
}

/** The page's line to the server that served it: orders come as server-sent events, words go by POST, in order. */
export class BridgeConnection {
  private readonly options: TabLineOptions;
  private key = '';
  private orders: EventSource | null = null;
  private words: readonly TabToServerMessage[] = [];
  private isSending = false;
  private isCalling = false;
  private retryInMs = RETRY_MIN_IN_MS;
  private retry: ReturnType<typeof setTimeout> | undefined;

  constructor(options: TabLineOptions) {
    this.options = options;
  }

  get isOpen(): boolean {
    return this.orders !== null;
  }

  /** Takes the line; another tab that has it loses it. */
  async open(): Promise<void> {
    if (this.isOpen || this.isCalling) return;
    clearTimeout(this.retry);
    this.isCalling = true;
    try {
      const answer = await fetch(`${this.options.path}tab`, { method: 'POST' });
      this.key = ((await answer.json()) as { readonly tab: string }).tab;
      this.listen();
    } catch {
      this.dropped();
    }
    this.isCalling = false;
  }

  say(word: TabToServerMessage): void {
    this.words = [...this.words, word];
    if (!this.isSending) void this.send();
  }

  private listen(): void {
    const orders = new EventSource(`${this.options.path}orders?tab=${this.key}`);
    this.orders = orders;
    orders.addEventListener('message', (event: MessageEvent<string>) => {
      const order = JSON.parse(event.data) as ServerToTabMessage;
      if (order.kind === 'welcome') this.retryInMs = RETRY_MIN_IN_MS;
      if (order.kind === 'elsewhere') this.close();
      this.options.hear(order);
    });
    // The key was good for one line: the browser's own second try would not be heard.
    orders.addEventListener('error', () => {
      if (this.orders === orders) this.dropped();
    });
  }

  private close(): void {
    this.orders?.close();
    this.orders = null;
    this.words = [];
  }

  private dropped(): void {
    this.close();
    this.options.lost();
    this.retry = setTimeout(() => void this.open(), this.retryInMs);
    this.retryInMs = Math.min(RETRY_MAX_IN_MS, this.retryInMs * 2);
  }

  private async send(): Promise<void> {
    this.isSending = true;
    while (this.words.length > 0) {
      const body = JSON.stringify(this.words);
      this.words = [];
      // If the server is gone, the orders break off, too, and that is told.
      await fetch(`${this.options.path}words?tab=${this.key}`, { method: 'POST', body }).catch(
        () => undefined,
      );
    }
    this.isSending = false;
  }
}
