/** The registry: how far each file has been read and arrived, in a file that a volume may keep for the next Pod. Models libbeat/statestore and filebeat/input/filestream/prospector.go. */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { isObject } from '../../../../kube/json/value.ts';
import type { AgentConfig } from './config.ts';
import type { Harvest, RegistryEntry } from './types.ts';

export const registryPath = ({ dataPath }: AgentConfig): string => `${dataPath}/registry/filebeat/log.json`;

/** One line a file. The real one has no `lines`: they tell a person how many were lost. */
export function registryText(
  { inputs }: AgentConfig,
  files: Iterable<Harvest>,
  remembered: SortedMap<RegistryEntry>,
): string {
  const lines: string[] = [];
  const write = (key: string, value: object) => lines.push(JSON.stringify({ k: key, v: value }));
  for (const { inode, path, input, ackedOffset, offset, lineCount, waitingCount } of files)
    write(`filestream::${inputs[input]?.id ?? ''}::native::${inode}`, {
      cursor: { offset: ackedOffset, lines: offset === ackedOffset ? lineCount : lineCount - waitingCount },
      meta: { source: path, identifier_name: 'native' },
    });
  for (const [inode, { offset, lineCount }] of remembered)
    write(`filestream::::native::${inode}`, { cursor: { offset, lines: lineCount } });
  return `${lines.join('\n')}\n`;
}

/** Lines that cannot be read are passed over: those files are read from their beginning. */
export function readRegistry(text: string): SortedMap<RegistryEntry> {
  let found = SortedMap.empty<RegistryEntry>();
  for (const line of text.split('\n')) {
    try {
      const { k, v } = JSON.parse(line) as { readonly k: unknown; readonly v: { readonly cursor: unknown } };
      const inode = String(k).split('::').at(-1) ?? '';
      const { cursor } = v;
      if (!isObject(cursor) || !/^\d+$/.test(inode)) continue;
      found = found.with(inode, {
        offset: Number(cursor['offset']) || 0,
        lineCount: Number(cursor['lines']) || 0,
      });
    } catch {
      continue;
    }
  }
  return found;
}
