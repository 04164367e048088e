/** Models kubectl pkg/cmd/top/top.go. */
import type { CommandLine } from '../command-line.ts';
import { raise } from '../results.ts';
import { AGGREGATED_DISCOVERY, ask, fail } from '../script.ts';
import { customResourcesFrom } from '../served-kinds.ts';
import { bodyOf, failureOf } from '../status-text.ts';
import type { Script, Shell } from '../types.ts';
import { topUsage } from './top-usage.ts';

/** kubectl top. It first looks for the Metrics API in discovery, where a stale version does not count. */
export function* top(line: CommandLine, shell: Shell): Script {
  const answer = yield* ask({
    method: 'GET',
    path: '/apis',
    query: [['timeout', '32s']],
    accept: AGGREGATED_DISCOVERY,
  });
  const failure = failureOf(answer);
  if (failure !== undefined) return yield* fail(failure);
  const isServed = customResourcesFrom(bodyOf(answer)).some(({ group }) => group === 'metrics.k8s.io');
  return yield* isServed
    ? topUsage(line, shell)
    : fail(raise({ kind: 'unknown-kind', name: 'metrics.k8s.io' }, 'error: Metrics API not available'));
}
