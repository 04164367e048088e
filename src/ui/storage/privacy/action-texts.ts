/** The places in an action where the user's text can be. */
import type { Action } from '../../../protocol/action.ts';
import { relativeToHome } from '../../../protocol/terminal.ts';

/** `path` is set for a file's text, and is relative if the file is in the home directory. */
export type TextChange = (text: string, path?: string) => string;

export function mapTexts(action: Action, change: TextChange): Action {
  const changeHeaders = (headers: readonly (readonly [string, string])[]) =>
    headers.map(([name, value]) => [name, change(value)] as const);
  switch (action.kind) {
    case 'kubectl': {
      const files = Object.entries(action.files ?? {}).map(
        ([name, text]) => [name, change(text, relativeToHome(name))] as const,
      );
      const line = change(action.line);
      return { ...action, line, ...(action.files && { files: Object.fromEntries(files) }) };
    }
    case 'editor': {
      if (action.save === undefined) return action;
      const { path, text } = action.save;
      return { ...action, save: { path, text: change(text, relativeToHome(path)) } };
    }
    case 'download': {
      const { url, result } = action;
      const changed = 'text' in result ? { ...result, text: change(result.text) } : result;
      return { ...action, url: change(url), result: changed };
    }
    case 'http': {
      const { request } = action;
      const { uri, headers, body } = request;
      const changed = { uri: change(uri), headers: changeHeaders(headers), body: change(body) };
      return { ...action, request: { ...request, ...changed } };
    }
    case 'traffic': {
      const { url, headers } = action.traffic;
      return { ...action, traffic: { ...action.traffic, url: change(url), headers: changeHeaders(headers) } };
    }
    case 'dashboard':
      return { ...action, click: { ...action.click, value: change(action.click.value) } };
    default:
      return action;
  }
}

export interface UserText {
  readonly text: string;
  readonly path?: string | undefined;
  readonly atUs: number;
}

export function textsOf(action: Action, atUs: number): readonly UserText[] {
  const texts: UserText[] = [];
  mapTexts(action, (text, path) => {
    texts.push({ text, path, atUs });
    return text;
  });
  return texts;
}

/** Changes every string in plain data, but no key. */
export function mapStrings<T>(data: T, change: (text: string) => string): T {
  if (typeof data === 'string') return change(data) as T;
  if (Array.isArray(data)) return data.map((item: unknown) => mapStrings(item, change)) as T;
  if (typeof data !== 'object' || data === null) return data;
  const entries = Object.entries(data).map(([key, value]) => [key, mapStrings(value as unknown, change)]);
  return Object.fromEntries(entries) as T;
}

export function stringsIn(data: unknown): readonly string[] {
  if (typeof data === 'string') return [data];
  if (typeof data !== 'object' || data === null) return [];
  return (data instanceof Map ? [...data.values()] : Object.values(data)).flatMap(stringsIn);
}
