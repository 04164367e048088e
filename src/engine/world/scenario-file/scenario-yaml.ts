/** Opens a scenario file as YAML, and rejects files that are something else. */
import { type Document, isMap, isNode, isScalar, LineCounter, parseAllDocuments, visit } from 'yaml';
import { normalizeYaml } from '../../../base/encoding/user-yaml.ts';
import { TOO_DEEP, tooDeepLineOf } from '../../../base/encoding/yaml-nesting.ts';
import { quoted } from '../../../base/schema/english.ts';
import type { Path } from '../../../base/schema/issue.ts';
import { offsetOf } from '../../../base/schema/yaml-file.ts';
import { ScenarioError } from './scenario-error.ts';

const ALIASES_MAX = 50;

export interface ScenarioYaml {
  readonly value: unknown;
  /** Top-level keys whose values have an anchor. They hold text that several steps share. */
  readonly anchorKeys: readonly string[];
  readonly lineOf: (path: Path) => number;
}

export function openScenarioYaml(text: string): ScenarioYaml {
  const lines = new LineCounter();
  const refuse = (offset: number, message: string): never => {
    throw new ScenarioError([{ line: Math.max(1, lines.linePos(offset).line), message }]);
  };
  const [source, second] = documentsIn(text, lines, refuse);
  if (source === undefined)
    return refuse(0, 'the file is empty; a scenario has the keys preset, until and steps');
  if (source.has('apiVersion') && source.has('kind'))
    refuse(
      startOf(source.contents),
      'this is a Kubernetes manifest, not a scenario; put it under "files" in a step that runs "kubectl apply -f"',
    );
  if (second !== undefined)
    refuse(second.range?.[0] ?? 0, 'a scenario is one YAML document; remove this "---"');
  checkNodes(source, refuse);
  const pairs = isMap(source.contents) ? source.contents.items : [];
  const anchorKeys = pairs.flatMap(({ key, value }) => (isNode(value) && value.anchor ? [String(key)] : []));
  try {
    const value: unknown = source.toJS({ maxAliasCount: ALIASES_MAX });
    return { value, anchorKeys, lineOf: (path) => lines.linePos(offsetOf(source, path)).line };
  } catch {
    return refuse(0, 'the file has too many aliases, or a merge key that does not refer to a mapping');
  }
}

type Refuse = (offset: number, message: string) => never;

const startOf = (node: unknown): number => (isNode(node) ? (node.range?.[0] ?? 0) : 0);

function documentsIn(text: string, lineCounter: LineCounter, refuse: Refuse): readonly Document[] {
  const source = normalizeYaml(text);
  const line = tooDeepLineOf(source);
  if (line !== undefined) throw new ScenarioError([{ line, message: TOO_DEEP }]);
  const options = { lineCounter, uniqueKeys: false, prettyErrors: false, logLevel: 'error' } as const;
  const documents: readonly Document[] = parseAllDocuments(source, options);
  const [error] = documents.flatMap(({ errors }) => errors);
  if (error !== undefined) refuse(error.pos[0], `invalid YAML: ${error.message}`);
  return documents.filter(
    ({ contents }) => contents !== null && !(isScalar(contents) && contents.value === null),
  );
}

function checkNodes(source: Document, refuse: Refuse): void {
  visit(source, {
    Alias: (_key, alias) => {
      if (alias.resolve(source) === undefined)
        refuse(startOf(alias), `there is no anchor for the alias ${quoted(`*${alias.source}`)}`);
    },
    Map: (_key, map) => {
      const seen = new Set<string>();
      for (const { key } of map.items) {
        const name = isScalar(key) ? String(key.value) : refuse(startOf(key), 'a key must be plain text');
        const hint = name === 'at' ? '; start each step with "- "' : '';
        if (seen.has(name)) refuse(startOf(key), `the key ${quoted(name)} appears twice${hint}`);
        seen.add(name);
      }
    },
  });
}
