/** Which world the flags of `npm run serve` mean, as a record names one of one's own. */
import { TOO_DEEP, tooDeepLineOf } from '../../base/encoding/yaml-nesting.ts';
import type { CustomWorld } from '../../engine/world/presets.ts';
import { readTextFile } from './text-file.ts';

export interface WorldFlags {
  readonly nodes?: string | undefined;
  readonly 'nodes-file'?: string | undefined;
  readonly preset?: string | undefined;
}

function nodesOf(text: string): CustomWorld['nodes'] {
  const count = Number(text);
  if (!Number.isInteger(count) || count < 1 || count > 5000)
    throw new Error(`--nodes is "${text}"; give a number from 1 to 5000.`);
  return Array.from({ length: count }, (_, i) => ({ name: `node-${i + 1}` }));
}

function nodesIn(file: string): CustomWorld['nodes'] {
  const text = readTextFile(file);
  // JSON is YAML, too.
  const line = tooDeepLineOf(text);
  if (line !== undefined) throw new Error(`${file}:${line}: ${TOO_DEEP}`);
  try {
    return JSON.parse(text) as CustomWorld['nodes'];
  } catch (error) {
    throw new Error(`${file} is no JSON: ${error instanceof Error ? error.message : ''}`);
  }
}

/** Flags come before what a scenario names; without either there are three nodes. */
export function servedWorld(flags: WorldFlags, ofScenario?: string): Pick<CustomWorld, 'nodes' | 'preset'> {
  const { nodes, 'nodes-file': file, preset } = flags;
  if ([nodes, file, preset].filter((flag) => flag !== undefined).length > 1)
    throw new Error('--nodes, --nodes-file and --preset each say which nodes there are; give one of them.');
  if (file !== undefined) return { nodes: nodesIn(file) };
  if (nodes !== undefined) return { nodes: nodesOf(nodes) };
  const named = preset ?? ofScenario;
  return named === undefined ? { nodes: nodesOf('3') } : { preset: named };
}
