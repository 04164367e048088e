/** The fields of a record that an output template, or a jq or yq after the program, selects. */
import { type JsonPath, parseJsonPath, relaxedJsonPath } from '../../../kube/notation/json-path.ts';
import type { Run } from '../command/runs.ts';
import { formatOf } from '../parts/processing.ts';

type Nodes = Extract<JsonPath['parts'][number], { kind: 'path' }>['nodes'];

/** A filter of jq or yq that only goes down: `.name`, `."name"`, `["name"]`, `[0]` and `[]`. */
const PLAIN_FILTER = /^(?:\.\w+|\."[^"\\]*"|\.?\[(?:\d*|"[^"\\]*")\])+$/;
const FILTER_NAME = /\.(\w+)|"([^"]*)"/g;
const ITEMS = /^\.items(?=\.|$)/;

const stepTo = (name: string): string => `.${name.replaceAll('.', '\\.')}`;

/** Without indexes and filters. It ends before a step that has no name, unless that is a `..` at its start. */
function pathOf(nodes: Nodes): string {
  let path = '';
  for (const node of nodes) {
    if (node.kind === 'field') path += node.name && stepTo(node.name);
    else if (node.kind === 'recursive' && (path === '' || path === '.items')) path += '.';
    else if (node.kind === 'recursive' || node.kind === 'wildcard' || node.kind === 'union') break;
  }
  return path;
}

function pathsOfParts(parts: JsonPath['parts'], outer: Nodes): readonly string[] {
  return parts.flatMap((part) => {
    if (part.kind === 'range') return pathsOfParts(part.body, [...outer, ...part.over]);
    return part.nodes.some(({ kind }) => kind === 'literal') ? [] : pathOf([...outer, ...part.nodes]);
  });
}

const pathsOf = (parsed: JsonPath | string): readonly string[] =>
  typeof parsed === 'string' ? [] : pathsOfParts(parsed.parts, []);

/** A Go template of only paths, ranges and strings is a JSONPath with doubled braces. No other one parses. */
const asJsonPath = (template: string): string =>
  template.replaceAll(/\{\{|\}\}|[{}]/g, (braces) => braces.slice(1));

/** Whatever follows the plain filters at the start of a program works only on what they select. */
function pathOfProgram(program: string): string {
  const filters = program.split(/\|(?!=)/).map((filter) => filter.trim());
  const end = filters.findIndex((filter) => !PLAIN_FILTER.test(filter));
  const plain = filters.slice(0, end < 0 ? undefined : end).join('');
  return [...plain.matchAll(FILTER_NAME)].map(([, bare, quoted = '']) => stepTo(bare ?? quoted)).join('');
}

function pathsOfStage({ command, flags, stages }: Run, format: string): readonly string[] {
  const isWhole = format === 'json' || format === 'yaml' || 'raw' in flags;
  const printsRecords = command === 'curl' || (command === 'kubectl get' && isWhole);
  const [first] = stages;
  if (!printsRecords || (first?.command !== 'jq' && first?.command !== 'yq')) return [];
  return [pathOfProgram(first.args.find((word) => word !== 'e' && word !== 'eval') ?? '')];
}

function pathsOfRun(run: Run): readonly string[] {
  const { flags } = run;
  const format = formatOf(run);
  const template = flags['template'] || (flags['output'] ?? '').slice(format.length + 1);
  if (format === 'jsonpath' || format === 'jsonpath-as-json') return pathsOf(parseJsonPath(template));
  if (format === 'go-template' || format === 'template') return pathsOf(parseJsonPath(asJsonPath(template)));
  if (format === 'custom-columns')
    return template.split(',').flatMap((one) => pathsOf(relaxedJsonPath(one.slice(one.indexOf(':') + 1))));
  return pathsOfStage(run, format);
}

/** From a List to its records. Empty if one of the paths selects a field of the List itself. */
function belowItems(paths: readonly string[]): readonly string[] {
  const reachesItems = (path: string) => path === '' || path.startsWith('..') || ITEMS.test(path);
  return paths.every(reachesItems) ? paths.map((path) => path.replace(ITEMS, '')) : [];
}

/** Paths such as `.spec.containers.image`, from the record. A dot in a name is escaped. */
export function selectionOf(run: Run, isList: boolean): readonly string[] {
  // Columns apply to each record, and everything else to the List that holds them.
  const paths = isList && formatOf(run) !== 'custom-columns' ? belowItems(pathsOfRun(run)) : pathsOfRun(run);
  return [...new Set(paths)].filter((path) => path !== '' && path !== '.');
}
