/**
 * The HTTP endpoint for the page's side of the bridge: messages go to the tab as server-sent events and come
 * back by POST. Only pages served by this server may connect.
 */
import { randomBytes } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { TabToServerMessage } from '../../../protocol/external-client.ts';
import { hasLocalHostHeader } from '../access/guard.ts';
import { guarded, parseTarget, readBody, sendText } from '../http-server.ts';
import type { Tab, TabBridge } from './tab-bridge.ts';

/** Below this path, beside the page. */
export const TAB_PATH = '/terminal/';
/** A list of a few thousand Pods. */
const MESSAGES_BYTES_MAX = 64 * 1024 * 1024;
const UNUSED_KEYS_MAX = 64;

export class TabEndpoint {
  private readonly bridge: TabBridge;
  /** Keys that were issued and not used yet. Several tabs may be connecting at once. */
  private unusedKeys: readonly string[] = [];
  private readonly tabs = new Map<string, Tab>();

  constructor(bridge: TabBridge) {
    this.bridge = bridge;
  }

  /** Handles a request below `TAB_PATH`. Resolves to false for any other request. */
  async receive(request: IncomingMessage, response: ServerResponse): Promise<boolean> {
    const target = parseTarget(request);
    if (target === undefined || !target.path.startsWith(TAB_PATH)) return false;
    const key = target.query.get('tab') ?? '';
    const tab = this.tabs.get(key);
    const route = `${request.method} ${target.path.slice(TAB_PATH.length)}`;
    if (!isFromOwnPage(request)) sendText(response, 403, 'only the page of this server may speak here');
    else if (route === 'POST tab') this.knock(response);
    else if (route === 'GET orders' && this.unusedKeys.includes(key)) this.connect(key, response);
    else if (route === 'POST words' && tab !== undefined) await this.hear(tab, request, response);
    else sendText(response, 404, 'no tab is known by this key');
    return true;
  }

  /** Browsers name the origin of every POST: who gets a key here is surely our own page. */
  private knock(response: ServerResponse): void {
    const key = randomBytes(16).toString('base64url');
    this.unusedKeys = [...this.unusedKeys, key].slice(-UNUSED_KEYS_MAX);
    response.writeHead(200, { 'content-type': 'application/json', 'cache-control': 'no-store' });
    response.end(JSON.stringify({ tab: key }));
  }

  private connect(key: string, response: ServerResponse): void {
    this.unusedKeys = this.unusedKeys.filter((other) => other !== key);
    response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' });
    const tab: Tab = {
      say: (order) => void response.write(`data: ${JSON.stringify(order)}\n\n`),
      end: () => void response.end(),
    };
    this.tabs.set(key, tab);
    const disconnect = () => {
      this.tabs.delete(key);
      this.bridge.lose(tab);
    };
    response.on('close', guarded(response, disconnect));
    this.bridge.take(tab);
  }

  private async hear(tab: Tab, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const bytes = await readBody(request, MESSAGES_BYTES_MAX);
    if (bytes === undefined) return sendText(response, 413, 'more than 64 MiB at once');
    const words = parseTabMessages(bytes.toString('utf8'));
    if (words === undefined) return sendText(response, 400, 'these are no words of a tab');
    for (const word of words) this.bridge.hear(tab, word);
    response.writeHead(204).end();
  }
}

/** Browsers leave the origin out only where a page asks its own server for something. */
function isFromOwnPage(request: IncomingMessage): boolean {
  const { origin, host } = request.headers;
  const isOwn = origin === `http://${host}` || (origin === undefined && request.method === 'GET');
  return hasLocalHostHeader(request) && isOwn;
}

function parseTabMessages(text: string): readonly TabToServerMessage[] | undefined {
  try {
    const words: unknown = JSON.parse(text);
    return Array.isArray(words) && words.every(isWord) ? words : undefined;
  } catch {
    return undefined;
  }
}

function isWord(word: unknown): word is TabToServerMessage {
  if (typeof word !== 'object' || word === null || !('call' in word)) return false;
  if ('gone' in word) return true;
  if (!('message' in word) || typeof word.message !== 'object') return false;
  return word.message === null || 'kind' in word.message;
}
