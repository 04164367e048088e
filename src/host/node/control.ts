/** The questions that a judge asks a cluster under test: one JSON object a line, each answered by one line. */
import { createInterface } from 'node:readline';
import type { Cluster } from './cluster.ts';
import { storeChangesOf, answeredRequestsOf } from './cluster-history.ts';

const SECOND_IN_US = 1_000_000;

interface Question {
  readonly settle?: number;
  readonly advance?: number;
  readonly nodeDown?: string;
  readonly changes?: boolean;
}

function answer(cluster: Cluster, question: Question): object {
  if (typeof question.settle === 'number') {
    cluster.settle(question.settle * SECOND_IN_US);
    return { settled: true };
  }
  if (typeof question.advance === 'number') {
    cluster.advance(question.advance * SECOND_IN_US);
    return { advanced: true };
  }
  if (typeof question.nodeDown === 'string') {
    const part = `kubelet/${question.nodeDown}`;
    if (!cluster.timeline.simulator.hasPart(part))
      return { error: `there is no node "${question.nodeDown}"` };
    cluster.break({ kind: 'stop', part });
    return { down: true };
  }
  if (question.changes === true) {
    const { trace } = cluster.timeline.simulator;
    return { changes: storeChangesOf(trace), requests: answeredRequestsOf(trace) };
  }
  return { error: 'ask for settle, advance, nodeDown or changes' };
}

function read(line: string): Question | undefined {
  try {
    const value: unknown = JSON.parse(line);
    return typeof value === 'object' && value !== null ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Answers until standard input closes; resolves then. */
export async function serveControlQueries(cluster: Cluster): Promise<void> {
  for await (const line of createInterface({ input: process.stdin })) {
    if (line.trim() === '') continue;
    const question = read(line);
    const told =
      question === undefined ? { error: 'this line is no JSON object' } : answer(cluster, question);
    process.stdout.write(`${JSON.stringify(told)}\n`);
  }
}
