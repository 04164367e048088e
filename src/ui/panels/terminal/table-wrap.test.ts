import { expect, test } from 'vitest';
import type { TerminalCommand } from '../../trace/terminal-commands.ts';
import { withWrappedTables } from './table-wrap.ts';

const PODS = [
  'NAME                     READY   STATUS    RESTARTS   AGE   IP            NODE     NOMINATED NODE   READINESS GATES',
  'api-8955956df-n7t4h      1/1     Running   0          10s   10.244.2.13   node-2   <none>           <none>',
  'cache-664ff8f86c-fppzp   0/1     Pending   0          10s   <none>        <none>   <none>           <none>',
];
const EVENTS = [
  'LAST SEEN   TYPE     REASON      OBJECT    MESSAGE',
  '10s         Normal   Scheduled   pod/web   Successfully assigned default/web to node-1, which had the highest score',
];

const wrap = (texts: readonly string[], columns: number) =>
  withWrappedTables(
    texts.map((text) => ({ text, command: {} as TerminalCommand })),
    columns,
  );
const rowsOf = (text: string, columns: number) =>
  Array.from({ length: Math.ceil(text.length / columns) }, (_, i) =>
    text.slice(i * columns, (i + 1) * columns).trimEnd(),
  );
const wordsOf = (texts: readonly string[]) => texts.flatMap((text) => text.trim().split(/ +/));

test('every row of a wide table wraps at the same column', () => {
  expect(wrap(PODS, 76).flatMap((text) => rowsOf(text, 76))).toEqual([
    'NAME                     READY   STATUS    RESTARTS   AGE   IP',
    '    NODE     NOMINATED NODE   READINESS GATES',
    'api-8955956df-n7t4h      1/1     Running   0          10s   10.244.2.13',
    '    node-2   <none>           <none>',
    'cache-664ff8f86c-fppzp   0/1     Pending   0          10s   <none>',
    '    <none>   <none>           <none>',
  ]);
});

test('no width splits a word of a table, on the screen or in a copy', () => {
  for (const table of [PODS, EVENTS])
    for (let columns = 30; columns < 130; columns += 1) {
      const texts = wrap(table, columns);
      expect(wordsOf(texts.flatMap((text) => rowsOf(text, columns)))).toEqual(wordsOf(table));
      expect(wordsOf(texts)).toEqual(wordsOf(table));
    }
});

test('other output, and a cell that is wider than the terminal, stay as they are', () => {
  const texts = [...PODS.slice(0, 1), 'x'.repeat(200), '', `message: ${'some words '.repeat(20)}`];
  expect(wrap(texts, 80).slice(1)).toEqual(texts.slice(1));
});
