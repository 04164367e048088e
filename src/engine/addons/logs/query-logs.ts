/**
 * Queries the Elasticsearch that runs in a world directly. No message is sent, so the query leaves nothing in
 * the trace.
 */
import type { LogsAnswer, LogsQuery } from '../../../protocol/addons/logs.ts';
import type { Simulator } from '../../sim/simulator.ts';
import type { ElasticState } from './elasticsearch/server/types.ts';
import { logsPanelViewOf } from './elasticsearch/server/view.ts';

/** Null when no member runs. */
export function queryLogs(simulator: Simulator, question: LogsQuery): LogsAnswer | null {
  const members: ElasticState[] = [];
  for (const [number, { kind }] of simulator.present()) {
    const state =
      kind === 'elasticsearch' ? (simulator.states[number] as ElasticState | undefined) : undefined;
    if (state?.phase === 'serving') members.push(state);
  }
  return members.length === 0 ? null : logsPanelViewOf(members, question, simulator.config.epochSeconds);
}
