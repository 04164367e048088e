/** Sends a request through the plugins of a server block. */
import type { PluginConfig } from './config.ts';
import { serveCache } from './plugins/cache.ts';
import { serveErrors } from './plugins/errors.ts';
import { serveForward } from './plugins/forward.ts';
import { serveHosts } from './plugins/hosts.ts';
import { serveKubernetes } from './plugins/kubernetes.ts';
import { serveLoadBalance } from './plugins/loadbalance.ts';
import { serveLog } from './plugins/log.ts';
import { serveLoop } from './plugins/loop.ts';
import { servePrometheus } from './plugins/prometheus.ts';
import type { Next, Outcome, Run } from './run.ts';
import type { DnsRequest } from './types.ts';

function serveBy(config: PluginConfig, request: DnsRequest, next: Next, run: Run, behind: string): Outcome {
  switch (config.plugin) {
    case 'prometheus':
      return servePrometheus(config, request, next, run, behind);
    case 'errors':
      return serveErrors(request, next, run);
    case 'log':
      return serveLog(config, request, next, run);
    case 'loadbalance':
      return serveLoadBalance(request, next, run);
    case 'cache':
      return serveCache(config, request, next, run);
    case 'hosts':
      return serveHosts(config, request, next);
    case 'kubernetes':
      return serveKubernetes(config, request, next, run);
    case 'loop':
      return serveLoop(config, request, next, run);
    case 'forward':
      return serveForward(config, request, next, run);
  }
}

export function runChain(plugins: readonly PluginConfig[], request: DnsRequest, run: Run): Outcome {
  const from =
    (index: number): Next =>
    (asked) => {
      const config = plugins[index];
      const before = plugins[index - 1]?.plugin ?? '';
      if (config === undefined)
        return { kind: 'failed', rcode: 'SERVFAIL', error: `plugin/${before}: no next plugin found` };
      return serveBy(config, asked, from(index + 1), run, plugins[index + 1]?.plugin ?? '');
    };
  return from(0)(request);
}
