import { expect, test } from 'vitest';
import type { LogEvent } from '../../../../protocol/trace.ts';
import type { ObjectNow } from '../../../trace/trace-window.ts';
import { pickLine, podsWithLogs } from './pick-line.ts';

const EVENTS = [
  ['pods/logging/logstash-1/logstash', 'started'],
  ['pods/kube-system/coredns-1/coredns', 'ready'],
  ['pods/default/shop/app', 'one\n\ntwo'],
  ['pods/default/shop/sidecar', 'three'],
  ['pods/default/shop/app', 'four'],
].map(([source, text], i) => ({ id: i + 1, atUs: i + 1, stream: 'stdout', source, text }) as LogEvent);
const REPLACED_AT_US = 100;

const logsOf = (source: string, us: number) =>
  EVENTS.filter((event) => event.source === source && event.atUs <= us);
const podOn = (nodeName: string) =>
  ({ object: { metadata: { uid: nodeName }, spec: { nodeName } } }) as ObjectNow;
const trace = {
  logSources: () => [...new Set(EVENTS.map(({ source }) => source))],
  logsOf,
  logCount: (source: string, us: number) => logsOf(source, us).length,
  objectAt: (_: string, us: number) => podOn(us < REPLACED_AT_US ? 'node-1' : 'node-2'),
};

test("the user's Pods come first, and those whose logs are not collected are left out", () => {
  expect(podsWithLogs(trace, 10)).toEqual(['pods/default/shop', 'pods/kube-system/coredns-1']);
  expect(pickLine(trace, 1, '')).toBeUndefined();
});

test.each([
  ['', 'one', 'app'],
  ['pods/default/shop#2', 'two', 'app'],
  ['pods/default/shop#3', 'three', 'sidecar'],
  ['pods/default/shop#last', 'four', 'app'],
  ['pods/default/shop#nonsense', 'one', 'app'],
])('"%s" follows the line "%s"', (about, text, container) => {
  expect(pickLine(trace, 10, about)).toMatchObject({
    lineCount: 4,
    isDeleted: false,
    line: { pod: 'default/shop', container, text },
  });
});

test('a line is not known before it is printed', () => {
  expect(pickLine(trace, 4, 'pods/default/shop#4')).toMatchObject({ line: undefined, lineCount: 3 });
});

test('a line stays with its node when a Pod of the same name replaces its Pod', () => {
  expect(pickLine(trace, REPLACED_AT_US, '')).toMatchObject({ node: 'node-1', isDeleted: true });
});
