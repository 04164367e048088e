/** HTTP as the text that a connection carries, for programs that know nothing of HTTP and pass on what they are given. */
import { utf8Size } from '../../../base/encoding/utf8.ts';
import type { WebRequest, WebResponse } from '../../wires/web.ts';
import { statusLine } from './http-text.ts';
import { type Header, headerOf } from './types.ts';

interface Message {
  readonly first: string;
  readonly headers: readonly Header[];
  readonly body: string;
}

const END_OF_HEAD = /\r?\n\r?\n/;

function messageOf(text: string): Message {
  const end = END_OF_HEAD.exec(text);
  const head = end === null ? text : text.slice(0, end.index);
  const [first = '', ...lines] = head.split(/\r?\n/);
  const headers = lines.flatMap((line): Header[] => {
    const colon = line.indexOf(':');
    return colon < 1 ? [] : [[line.slice(0, colon), line.slice(colon + 1).trim()]];
  });
  return { first: first.trim(), headers, body: end === null ? '' : text.slice(end.index + end[0].length) };
}

const lines = (first: string, headers: readonly Header[], body: string) =>
  `${[first, ...headers.map(([name, value]) => `${name}: ${value}`)].join('\r\n')}\r\n\r\n${body}`;

/** Undefined: that is no HTTP. `host` stands where the text names none. */
export function requestFromText(text: string, host: string): WebRequest | undefined {
  const { first, headers, body } = messageOf(text);
  const [, method = '', path = '/'] = /^([A-Z]+) (\S+)(?: HTTP\/\d(?:\.\d)?)?$/.exec(first) ?? [];
  return method === '' ? undefined : { method, host: headerOf(headers, 'Host') ?? host, path, headers, body };
}

export function responseFromText(text: string): WebResponse | undefined {
  const { first, headers, body } = messageOf(text);
  const code = /^HTTP\/\d(?:\.\d)? (\d{3})\b/.exec(first)?.[1];
  return code === undefined ? undefined : { code: Number(code), headers, body };
}

export const textOfRequest = ({ method, path, host, headers, body }: WebRequest): string =>
  lines(`${method} ${path} HTTP/1.1`, [['Host', host], ...headers], body);

export const textOfResponse = ({ code, headers, body }: WebResponse): string =>
  lines(statusLine(code, headerOf(headers, 'Server')), headers, body);

/** A response as it leaves the simulation: its JSON as text, and with a Content-Length instead of chunks. */
export function withTextBody({ code, headers, body, data }: WebResponse): WebResponse {
  const text = data === undefined ? body : JSON.stringify(data);
  // The response to HEAD has the length of a body that is not sent.
  if (text === '' && headerOf(headers, 'Content-Length') !== undefined) return { code, headers, body: text };
  const length: Header = ['Content-Length', String(utf8Size(text))];
  const kept = headers.flatMap((header) =>
    /^transfer-encoding$/i.test(header[0]) ? [] : [/^content-length$/i.test(header[0]) ? length : header],
  );
  return { code, headers: kept.includes(length) ? kept : [...kept, length], body: text };
}
