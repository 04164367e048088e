import { expect, test } from 'vitest';
import type { LogsAnswer } from '../../../src/protocol/addons/logs.ts';
import { queryLogs } from '../../../src/engine/addons/logs/query-logs.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

const SECOND = 1_000_000;
const JSON_TYPE = "-H 'Content-Type: application/json'";

test('members find each other by name, and what a deleted one had is on its volume', () => {
  const { timeline, wait, type } = terminal('standard+dns+logs');
  wait(12);
  const ask = (member: number, args: string) =>
    type(`kubectl exec -n logging elasticsearch-${member} -- curl -s ${args}`, 2);
  expect(ask(0, 'localhost:9200/_cat/nodes?h=name').split('\n').sort()).toEqual([
    'elasticsearch-0',
    'elasticsearch-1',
    'elasticsearch-2',
  ]);
  const note = (at: string, message: string) =>
    ask(
      1,
      `${JSON_TYPE} -d '{"@timestamp":"${at}","message":"${message}"}' http://elasticsearch:9200/logs-a/_doc`,
    );
  expect(note('2026-01-05T09:00:10Z', 'one')).toContain('"result":"created"');
  const betweenUs = timeline.frontierUs;
  note('2026-01-05T09:00:20Z', 'two');
  // The template of the add-on wants a replica, and words as they stand.
  expect(ask(2, 'localhost:9200/_cat/indices/logs-a?h=health,pri,rep')).toBe('green 1 1');
  const primary = /\bp\b.*(elasticsearch-\d)/.exec(ask(0, 'localhost:9200/_cat/shards/logs-a'))?.[1] ?? '';
  const other = [0, 1, 2].find((member) => !primary.endsWith(String(member))) as number;
  type(`kubectl delete pod -n logging ${primary} --grace-period=1 --wait=false`, 4);
  expect(ask(other, 'localhost:9200/_cat/health?h=status')).toBe('yellow');
  expect(ask(other, 'localhost:9200/logs-a/_count')).toContain('"count":2');
  wait(12);
  expect(ask(other, 'localhost:9200/_cat/health?h=status,node.total')).toBe('green 3');
  expect(ask(other, 'localhost:9200/_cat/shards/logs-a?h=node')).toContain(primary);

  const found = (atUs: number, query: string) =>
    timeline.at(atUs, (simulator) =>
      queryLogs(simulator, {
        atUs,
        query,
        language: 'kql',
        fromUs: 0,
        toUs: 60 * SECOND,
        barInUs: 10 * SECOND,
      }),
    ) as LogsAnswer;
  const now = found(timeline.frontierUs, 'message: (one or two)');
  expect(now.bars).toEqual([0, 1, 1, 0, 0, 0]);
  expect(now.lines.map(({ atUs, message }) => [atUs / SECOND, message])).toEqual([
    [20, 'two'],
    [10, 'one'],
  ]);
  expect(now).toMatchObject({ total: 2, health: 'green', members: 3, missing: [] });
  expect(found(betweenUs, 'message: (one or two)').total).toBe(1);
  expect(found(timeline.frontierUs, 'one or').problem).toMatchObject({ at: 6 });
});

test('where nobody collects logs, nobody answers', () => {
  const { timeline } = terminal('standard');
  const question = {
    atUs: SECOND,
    query: '',
    language: 'kql',
    fromUs: 0,
    toUs: SECOND,
    barInUs: SECOND,
  } as const;
  expect(timeline.at(SECOND, (simulator) => queryLogs(simulator, question))).toBeNull();
});
