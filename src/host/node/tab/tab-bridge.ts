/** Real clients ask, the open tab answers: the world that they see is the one on its screen. */
import type { HttpMessage } from '../../../engine/world/world.ts';
import { expired, serviceUnavailable } from '../../../kube/api/status.ts';
import {
  endsExchange,
  type ExternalMessage,
  type ExternalRequest,
  type ShellLine,
  type ServerToTabMessage,
  type TabToServerMessage,
} from '../../../protocol/external-client.ts';
import type { Api, Listener } from '../api.ts';

const TICK_IN_MS = 1_000;

/** A page that is connected. */
export interface Tab {
  readonly say: (order: ServerToTabMessage) => void;
  /** Nothing more is said. */
  readonly end: () => void;
}

interface Call {
  readonly listener: Listener;
  /** Its answer has begun, and more of it may come. */
  isOpen: boolean;
  /** A watch can be told why it ends; a log just ends. */
  isWatch: boolean;
}

/** One tab answers at a time: the one that was used last. */
export class TabBridge implements Api {
  /** Where the page can be opened, for who asks while none is. */
  address = '';
  private readonly lines: () => readonly ShellLine[];
  private tab: Tab | null = null;
  private readonly calls = new Map<number, Call>();
  private lastCall = 0;
  private ticking: NodeJS.Timeout | undefined;

  /** `lines` returns the commands that point kubectl at this bridge. */
  constructor(lines: () => readonly ShellLine[]) {
    this.lines = lines;
  }

  ask(request: Omit<ExternalRequest, 'id'>, listener: Listener): () => void {
    const { tab } = this;
    if (tab === null) {
      answerAlone(request, this.address).then(listener, () => listener(null));
      return () => undefined;
    }
    this.lastCall += 1;
    const call = this.lastCall;
    this.calls.set(call, { listener, isOpen: false, isWatch: false });
    this.ticking ??= setInterval(() => this.tab?.say({ kind: 'tick' }), TICK_IN_MS);
    tab.say({ kind: 'request', call, request });
    return () => {
      if (this.over(call)) this.tab?.say({ kind: 'hang-up', call });
    };
  }

  /** A page has come, or was used again: it answers from now on. */
  take(tab: Tab): void {
    const before = this.tab;
    this.tab = tab;
    before?.say({ kind: 'elsewhere' });
    before?.end();
    this.expireAll();
    tab.say({ kind: 'welcome', lines: this.lines() });
  }

  /** The page was closed. */
  lose(tab: Tab): void {
    if (tab !== this.tab) return;
    this.tab = null;
    this.expireAll();
  }

  hear(tab: Tab, word: TabToServerMessage): void {
    const call = tab === this.tab ? this.calls.get(word.call) : undefined;
    if (call === undefined) return;
    if ('gone' in word) return this.expire(word.call);
    const { message } = word;
    if (endsExchange(message)) this.over(word.call);
    else {
      call.isOpen = true;
      call.isWatch ||= isWatch(message);
    }
    call.listener(message as HttpMessage | null);
  }

  private expireAll(): void {
    for (const call of this.calls.keys()) this.expire(call);
  }

  /** The world that was asked is gone. A watch is told to begin anew; whoever waits for an answer sees the connection close, and may ask again. */
  private expire(id: number): void {
    const call = this.calls.get(id);
    if (call === undefined) return;
    this.over(id);
    if (!call.isOpen) return call.listener(null);
    if (call.isWatch) call.listener({ kind: 'stream', id: 0, type: 'ERROR', object: expired(LEFT) });
    call.listener({ kind: 'end', id: 0 });
  }

  private over(call: number): boolean {
    const wasOpen = this.calls.delete(call);
    if (this.calls.size === 0) {
      clearInterval(this.ticking);
      this.ticking = undefined;
    }
    return wasOpen;
  }
}

const LEFT = 'the page shows another time or another cluster now';

/**
 * Without a page there is no cluster. kubectl repeats a refusal only when it asks for an object: what it asks before that is answered, since it is the
 * same in every cluster. The engine is loaded for that, and not before.
 */
async function answerAlone(
  { method, uri, headers }: Omit<ExternalRequest, 'id'>,
  address: string,
): Promise<HttpMessage> {
  const { planDocument, requestFrom } = await import('../../../engine/world/world.ts');
  const plan = planDocument(requestFrom(0, { id: 0, method, uri, headers, body: '' }, ''));
  const status = serviceUnavailable(`no page of Kube Orrery is open. Open ${address} and try again`);
  const {
    code,
    body,
    contentType = 'application/json',
  } = plan.kind === 'answer' && plan.code < 400 ? plan : { code: status.code, body: status };
  return { kind: 'response', id: 0, code, warnings: [], body, contentType };
}

/** Logs come as text. */
function isWatch(message: ExternalMessage): boolean {
  return message?.kind === 'response' && !(message.contentType ?? '').startsWith('text/');
}
