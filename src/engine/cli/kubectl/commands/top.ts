/** Models kubectl pkg/cmd/top/top.go. */
import type { CommandLine } from '../command-line.ts';
import { ask, fail, JSON_OR_ANY } from '../script.ts';
import { bodyOf, failureOf } from '../status-text.ts';
import type { Script, Shell } from '../types.ts';
import { topUsage } from './top-usage.ts';

interface Groups {
  readonly groups?: readonly { readonly name: string }[];
}

/** kubectl top: asks whether anybody serves the metrics of nodes and Pods. */
export function* top(line: CommandLine, shell: Shell): Script {
  const answer = yield* ask({
    method: 'GET',
    path: '/apis',
    query: [['timeout', '32s']],
    accept: JSON_OR_ANY,
  });
  const failure = failureOf(answer);
  if (failure !== undefined) return yield* fail(failure);
  const isServed = bodyOf<Groups>(answer).groups?.some(({ name }) => name === 'metrics.k8s.io');
  return yield* isServed ? topUsage(line, shell) : fail('error: Metrics API not available');
}
