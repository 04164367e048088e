/** The Corefile, read at the start and again when it has changed. Models coremain/run.go and plugin/reload/reload.go. */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { jsonEqual } from '../../../../kube/json/value.ts';
import type { Context } from '../../../sim/part.ts';
import { closeInformers, createInformers, startInformers } from '../../../client-go/informer.ts';
import { EMPTY_INDEX } from './cluster-index.ts';
import type { CorednsConfig } from './config.ts';
import { type CorefileSource, readCorefile } from './corefile/corefile.ts';
import { fingerprintOf } from './corefile/fingerprint.ts';
import type { CorednsOptions, CorednsState } from './state.ts';
import { informersOf } from './watching.ts';

export const RELOAD_TIMER = 'reload';

const FAILED_RELOADS = 'coredns_reload_failed_total';

export const sourceOf = ({ resolvConf }: CorednsOptions, text: string): CorefileSource => ({
  text,
  file: '/etc/coredns/Corefile',
  files: { '/etc/resolv.conf': resolvConf },
});

/** How often this process looks at its Corefile, drawn once; 0 without the plugin. */
export function reloadInterval({ reload }: CorednsConfig, context: Context): number {
  if (reload === null) return 0;
  return Math.round(reload.intervalInUs + (context.random.next() - 0.5) * reload.jitterInUs);
}

/** What the process says of a configuration that it runs with: where it listens, and the hash. */
export function startupLogLines(options: CorednsOptions, { server, corefile }: CorednsState): string {
  const { config } = server;
  const told = fingerprintOf(sourceOf(options, corefile));
  return [
    ...config.sites.map(({ zone, port }) => `${zone}:${port}`),
    ...(config.reload && 'hash' in told
      ? [`[INFO] plugin/reload: Running configuration SHA512 = ${told.hash}`]
      : []),
  ].join('\n');
}

/** The file in the container is another now. Looks at it that would find nothing are left out: only the next one is waited for. */
export function noteCorefile(state: CorednsState, text: string, context: Context): CorednsState {
  const { reloadInUs, startedAtUs } = state;
  if (reloadInUs > 0) {
    const untilNext = reloadInUs - ((context.nowUs - startedAtUs) % reloadInUs);
    context.timer({ name: RELOAD_TIMER, afterInUs: untilNext });
  }
  return { ...state, corefile: text };
}

/** New lists, where another configuration watches something else. */
function withInformers(state: CorednsState, config: CorednsConfig, context: Context): CorednsState {
  const wanted = informersOf(config);
  if (jsonEqual(wanted, informersOf(state.server.config))) return state;
  const { client } = closeInformers(state.informers, context);
  const fresh = createInformers(client.config, wanted);
  const informers = startInformers({ client, informers: fresh.informers }, context);
  return { ...state, informers, server: { ...state.server, cluster: EMPTY_INDEX, hasSynced: false } };
}

/** Looks at the Corefile. One that cannot be used is complained about, and the old configuration goes on. */
export function reload(options: CorednsOptions, state: CorednsState, context: Context): CorednsState {
  const { corefile, readCorefile: before, server } = state;
  const [old, now] = [before, corefile].map((text) => fingerprintOf(sourceOf(options, text)));
  const say = (line: string) => options.outside.print(line, context);
  if (now === undefined || 'error' in now) {
    say(`[WARNING] plugin/reload: Corefile parse failed: ${now?.error}`);
    return state;
  }
  const seen = { ...state, readCorefile: corefile };
  if (old !== undefined && 'hash' in old && old.hash === now.hash) return seen;
  say('[INFO] Reloading');
  const config = readCorefile(sourceOf(options, corefile));
  if ('error' in config) {
    say(`[ERROR] plugin/reload: Corefile changed but reload failed: ${config.error}`);
    const counters = server.counters.with(FAILED_RELOADS, (server.counters.get(FAILED_RELOADS) ?? 0) + 1);
    return { ...seen, server: { ...server, counters } };
  }
  const watching = withInformers(seen, config, context);
  const next: CorednsState = {
    ...watching,
    server: { ...watching.server, config, caches: SortedMap.empty() },
    reloadInUs: reloadInterval(config, context),
    startedAtUs: context.nowUs,
  };
  say(`${startupLogLines(options, next)}\n[INFO] Reloading complete`);
  return next;
}
