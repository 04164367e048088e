/** Reads a Corefile, or says why CoreDNS would not start with it. Models caddy.go executeDirectives and core/dnsserver/register.go. */
import { ownValue } from '../../../../../base/lookup.ts';
import type { CorednsConfig, PluginConfig, ProcessConfig, SiteConfig } from '../config.ts';
import { readCache } from './cache-options.ts';
import {
  readErrors,
  readHosts,
  readLoadBalance,
  readLog,
  readLoop,
  readPrometheus,
} from './chain-options.ts';
import { DIRECTIVES } from './directives.ts';
import { readForwards } from './forward-options.ts';
import { readKubernetes } from './kubernetes-options.ts';
import { readHealth, readReady, readReload } from './process-options.ts';
import { type CorefileSource, readServerBlocks, type ServerBlock } from './server-blocks.ts';
import { CorefileError, type Token, TokenReader } from './token-reader.ts';
import { readZone } from './zones.ts';

export type { CorefileSource } from './server-blocks.ts';

type ProcessDraft = { -readonly [F in keyof ProcessConfig]: ProcessConfig[F] };

/** Plugins that change nothing that could be seen here. */
const NO_EFFECT = new Set(['debug', 'bind', 'pprof', 'metadata', 'cancel', 'multisocket', 'timeouts']);

/** A server block while its plugins are read. */
interface Draft {
  readonly block: ServerBlock;
  readonly plugins: PluginConfig[];
}

function readPlugin(
  name: string,
  reader: TokenReader,
  { block, plugins }: Draft,
  index: number,
  source: CorefileSource,
  process: ProcessDraft,
): void {
  const { keys } = block;
  switch (name) {
    case 'health':
      return void (process.health = readHealth(reader));
    case 'ready':
      return void (process.ready = readReady(reader));
    case 'reload':
      return void (process.reload = readReload(reader));
    case 'errors':
      return void plugins.push(readErrors(reader));
    case 'log':
      return void plugins.push(readLog(reader));
    case 'prometheus':
      return void plugins.push(readPrometheus(reader, keys));
    case 'loadbalance':
      return void plugins.push(readLoadBalance(reader));
    case 'cache':
      return void plugins.push(readCache(reader, keys, String(index)));
    case 'hosts':
      return void plugins.push(readHosts(reader, keys));
    case 'kubernetes':
      return void plugins.push(readKubernetes(reader, keys));
    case 'loop':
      return void plugins.push(readLoop(reader, keys));
    case 'forward':
      return void plugins.push(...readForwards(reader, (path) => ownValue(source.files, path)));
    default:
      reader.next();
      if (!NO_EFFECT.has(name)) throw reader.error(`plugin '${name}' is not simulated`);
  }
}

/** A complaint with the plugin's name in front, as CoreDNS prints it. */
function withPlugin<T>(name: string, words: readonly Token[], read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof CorefileError)) throw error;
    // Not every complaint of the real one has a place; a person needs one.
    const place = / - (Error during parsing|Syntax error): /.test(error.message)
      ? ''
      : `${words[0]?.file}:${words[0]?.line} - `;
    throw new CorefileError(`plugin/${name}: ${place}${error.message}`);
  }
}

function sitesOf({ block, plugins }: Draft): readonly SiteConfig[] {
  return block.keys.flatMap((key) => {
    const { zones, port, transport } = readZone(key);
    return zones.map((zone) => ({ zone: zone.toLowerCase(), port, transport, plugins }));
  });
}

function read(source: CorefileSource): CorednsConfig {
  const drafts = readServerBlocks(source, DIRECTIVES).map((block): Draft => ({ block, plugins: [] }));
  const sites = drafts.flatMap(sitesOf);
  const process: ProcessDraft = { health: null, ready: null, reload: null };
  // Plugin by plugin, not block by block: of several mistakes the first one in this order is told.
  for (const name of DIRECTIVES)
    drafts.forEach((draft, index) => {
      const words = draft.block.plugins.get(name);
      if (words === undefined) return;
      const reader = new TokenReader(words, source.file);
      withPlugin(name, words, () => readPlugin(name, reader, draft, index, source, process));
    });
  const seen = new Set<string>();
  for (const { transport, zone, port } of sites) {
    const address = `${transport}://${zone}:${port}`;
    if (seen.has(address)) throw new CorefileError(`cannot serve ${address} - it is already defined`);
    seen.add(address);
  }
  return { sites, ...process };
}

export function readCorefile(source: CorefileSource): CorednsConfig | { readonly error: string } {
  try {
    return read(source);
  } catch (error) {
    if (error instanceof CorefileError) return { error: error.message };
    throw error;
  }
}
