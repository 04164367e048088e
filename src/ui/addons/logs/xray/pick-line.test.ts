import { expect, test } from 'vitest';
import type { LogEvent } from '../../../../protocol/trace.ts';
import { pickLine, podsWithLogs } from './pick-line.ts';

const EVENTS = [
  ['pods/logging/logstash-1/logstash', 'started'],
  ['pods/kube-system/coredns-1/coredns', 'ready'],
  ['pods/default/shop/app', 'one\n\ntwo'],
  ['pods/default/shop/sidecar', 'three'],
  ['pods/default/shop/app', 'four'],
].map(([source, text], i) => ({ id: i + 1, atUs: i + 1, stream: 'stdout', source, text }) as LogEvent);

const logsOf = (source: string, us: number) =>
  EVENTS.filter((event) => event.source === source && event.atUs <= us);
const trace = {
  logSources: () => [...new Set(EVENTS.map(({ source }) => source))],
  logsOf,
  logCount: (source: string, us: number) => logsOf(source, us).length,
};

test("the user's Pods come first, and those whose logs are not collected are left out", () => {
  expect(podsWithLogs(trace, 10)).toEqual(['pods/default/shop', 'pods/kube-system/coredns-1']);
  expect(pickLine(trace, 1, '')).toBeUndefined();
});

test.each([
  ['', 3],
  ['pods/default/shop#2', 3],
  ['pods/default/shop#3', 4],
  ['pods/default/shop#last', 5],
  ['pods/default/shop#nonsense', 3],
])('"%s" follows a line of event %i', (about, event) => {
  expect(pickLine(trace, 10, about)).toMatchObject({ lineCount: 4, event });
});

test('a line is not known before it is printed', () => {
  expect(pickLine(trace, 4, 'pods/default/shop#4')).toMatchObject({ event: undefined, lineCount: 3 });
});
