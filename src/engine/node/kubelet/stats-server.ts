/** `GET /metrics/resource` and `/stats/summary`: the runtime is asked what its containers use. Models pkg/kubelet/server/server.go and stats/cri_stats_provider.go. */
import type { CriResponse } from '../../wires/cri.ts';
import type { HttpRequest } from '../../wires/http.ts';
import { call } from './cri-calls.ts';
import { respond } from './logs-server.ts';
import { resourceMetrics } from './resource-metrics.ts';
import { statsSummary } from './stats-summary.ts';
import type { CriPurpose, Env, KubeletState } from './types.ts';

const PATHS = ['/metrics/resource', '/stats/summary'];

export const asksForStats = ({ path }: HttpRequest) => PATHS.includes(path);

export function serveStats(
  state: KubeletState,
  { id, path }: HttpRequest,
  from: string,
  exchange: number,
  env: Env,
): KubeletState {
  const reply = { id, to: from, exchange };
  return call(state, { method: 'ListContainerStats' }, { for: 'stats', reply, path }, env);
}

export function onStatsAnswer(
  state: KubeletState,
  { reply, path }: Extract<CriPurpose, { for: 'stats' }>,
  answer: CriResponse | { readonly method: 'lost' },
  env: Env,
): KubeletState {
  const { config, context } = env;
  if (answer.method !== 'ListContainerStats')
    respond(reply, 500, 'failed to list all container stats: container runtime is down', env);
  else if (path === '/stats/summary')
    respond(reply, 200, statsSummary(answer, config.node, context.epochSeconds), env);
  else respond(reply, 200, resourceMetrics(answer, context.epochSeconds), env);
  return state;
}
