/** Reads the kubeconfig of a component on a machine. Models client-go tools/clientcmd. */
import { isObject, type JsonObject } from '../../kube/json/value.ts';
import { parseManifest } from '../../kube/manifest/manifest.ts';
import type { FileSystem } from './files/file-system.ts';
import { readAsGo } from './machine-disk.ts';

export const NO_CONFIGURATION =
  'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable';

/** The first document of a file, or the error of Go's YAML reader. */
export function decodeYaml(text: string): { readonly value: JsonObject } | { readonly error: string } {
  const parsed = parseManifest(text);
  if ('documents' in parsed) return { value: parsed.documents[0]?.value ?? {} };
  const { message } = parsed.error;
  return { error: message.slice(Math.max(0, message.search(/\b(?:yaml|json): (?!error)/))) };
}

/** The entry of a list such as `clusters` that has this name. */
function entryOf(config: JsonObject, kind: string, name: unknown): JsonObject | undefined {
  const list = config[`${kind}s`];
  const found: unknown = Array.isArray(list) && list.find((one) => isObject(one) && one['name'] === name);
  const entry = isObject(found) ? found[kind] : undefined;
  return isObject(entry) ? entry : undefined;
}

/** The API server's URL in the current context. */
export function readKubeconfig(
  files: FileSystem,
  path: string,
): { readonly server: string } | { readonly error: string } {
  const text = readAsGo(files, path);
  if (typeof text !== 'string') return { error: text.error.replace(/^open/, 'stat') };
  const decoded = decodeYaml(text);
  if ('error' in decoded) return { error: `error loading config file "${path}": ${decoded.error}` };
  const context = entryOf(decoded.value, 'context', decoded.value['current-context']);
  const server = entryOf(decoded.value, 'cluster', context?.['cluster'])?.['server'];
  if (typeof server !== 'string') return { error: NO_CONFIGURATION };
  const user = entryOf(decoded.value, 'user', context?.['user']);
  for (const [field, what] of [
    ['client-certificate', 'client-cert'],
    ['client-key', 'client-key'],
  ] as const) {
    const file = user?.[field];
    const found = typeof file === 'string' ? readAsGo(files, file) : '';
    if (typeof found !== 'string')
      return {
        error: `invalid configuration: unable to read ${what} ${file as string} due to ${found.error}`,
      };
  }
  return { server };
}

const API_PORT = '6443';

export interface ClusterAddresses {
  /** The address of every machine, by name. */
  readonly machines: ReadonlyMap<string, string>;
  /** The addresses at which the API is served. */
  readonly apiservers: readonly string[];
}

/** Go's error for a request to this URL. Undefined if it leads to the API server. */
export function connectionErrorOf(
  server: string,
  { machines, apiservers }: ClusterAddresses,
): string | undefined {
  const [, scheme = 'https', host = '', port = scheme === 'http' ? '80' : '443'] =
    /^(?:(\w+):\/\/)?([^:/]*)(?::([^/]*))?/.exec(server) ?? [];
  const address = host === 'localhost' ? '127.0.0.1' : (machines.get(host) ?? host);
  if (!/^\d+\.\d+\.\d+\.\d+$/.test(address))
    return `dial tcp: lookup ${host} on 192.0.2.254:53: no such host`;
  if (apiservers.includes(address) && port === API_PORT)
    return scheme === 'https' ? undefined : 'Client sent an HTTP request to an HTTPS server.';
  const exists = [...machines.values(), ...apiservers, '127.0.0.1'].includes(address);
  return `dial tcp ${address}:${port}: connect: ${exists ? 'connection refused' : 'no route to host'}`;
}
