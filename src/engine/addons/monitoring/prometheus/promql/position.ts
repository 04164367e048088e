import { utf8Bytes } from '../../../../../base/encoding/utf8.ts';

/** `line:column` from 1, in bytes, as Prometheus shows places in a query. Models promql/parser/posrange. */
export function textPosition(text: string, at: number): string {
  const lines = text.slice(0, at).split('\n');
  return `${lines.length}:${utf8Bytes(lines.at(-1) as string).length + 1}`;
}
