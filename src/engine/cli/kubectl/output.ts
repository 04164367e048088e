/** What `-o` asks for, and objects printed that way. Models cli-runtime genericclioptions/print_flags.go and pkg/cmd/get/customcolumn.go. */
import { goSyntax, goText } from '../../../kube/json/go-json.ts';
import {
  findJsonPath,
  type JsonPath,
  jsonPathText,
  parseJsonPath,
  relaxedJsonPath,
} from '../../../kube/notation/json-path.ts';
import type { Resource } from '../../../kube/kinds/kinds.ts';
import { alignColumns } from '../../../kube/printers/print-table.ts';
import { outputObject, printJson, printYaml } from '../../../kube/printers/yaml-json.ts';
import type { JsonObject, KubeObject } from '../../../kube/json/value.ts';
import { isOn, valueOfFlag, type CommandLine } from './command-line.ts';
import { objectName } from './resource-args.ts';

interface Column {
  readonly header: string;
  readonly path: JsonPath;
}

export type Format =
  /** Tables and sentences: no `-o`, or `-o wide`. */
  | { readonly kind: 'text' | 'yaml' | 'json' | 'name' }
  | {
      readonly kind: 'json-path';
      readonly path: JsonPath;
      readonly template: string;
      readonly asJson: boolean;
    }
  | { readonly kind: 'columns'; readonly columns: readonly Column[] };

const TEMPLATES =
  'go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,kyaml,name,template,templatefile';
const ALLOWED = `${TEMPLATES},yaml`;
const ALLOWED_OF_GET = `custom-columns,custom-columns-file,${TEMPLATES},wide,yaml`;
const NOT_YET = [
  'go-template',
  'template',
  'templatefile',
  'go-template-file',
  'kyaml',
  'custom-columns-file',
  'jsonpath-file',
];

function columnsOf(spec: string): Format | string {
  if (spec === '') return 'error: custom-columns format specified but no custom columns given';
  const columns: Column[] = [];
  for (const part of spec.split(',')) {
    const colon = part.indexOf(':');
    if (colon < 0)
      return `error: unexpected custom-columns spec: ${part}, expected <header>:<json-path-expr>`;
    const path = relaxedJsonPath(part.slice(colon + 1));
    if (typeof path === 'string') return `error: ${path}`;
    columns.push({ header: part.slice(0, colon), path });
  }
  return { kind: 'columns', columns };
}

function jsonPathOf(template: string, asJson: boolean): Format | string {
  if (template === '') return 'error: template format specified but no template given';
  const path = parseJsonPath(template);
  return typeof path === 'string'
    ? `error: error parsing jsonpath ${template}, ${path}`
    : { kind: 'json-path', path, template, asJson };
}

/** The format that a line asks for, or what is wrong with it. */
export function formatOf(line: CommandLine): Format | string {
  const output = valueOfFlag(line, 'output');
  const equals = output.indexOf('=');
  const name = equals < 0 ? output : output.slice(0, equals);
  const rest = equals < 0 ? '' : output.slice(equals + 1);
  const ofGet = line.command.name === 'get';
  if (name === '' || (ofGet && name === 'wide')) return { kind: 'text' };
  if (name === 'yaml' || name === 'json' || name === 'name') return { kind: name };
  if (name === 'jsonpath' || name === 'jsonpath-as-json') return jsonPathOf(rest, name !== 'jsonpath');
  if (ofGet && name === 'custom-columns') return columnsOf(rest);
  if (NOT_YET.includes(name))
    return `kube-orrery: -o ${name} is not simulated yet: use yaml, json, name or jsonpath`;
  return `error: unable to match a printer suitable for the output format "${output}", allowed formats are: ${ofGet ? ALLOWED_OF_GET : ALLOWED}`;
}

function pathText(format: Extract<Format, { kind: 'json-path' }>, value: JsonObject): Printed {
  const found = findJsonPath(format.path, value);
  if (typeof found === 'string')
    return {
      error: `error: error executing jsonpath ${JSON.stringify(format.template)}: Error executing template: ${found}. Printing more information for debugging the template:\n\ttemplate was:\n\t\t${format.template}\n\tobject given to jsonpath engine was:\n\t\t${goSyntax(value)}\n\n`,
    };
  if (format.asJson) return { text: found.map((values) => printJson(values)).join('') };
  return { text: found.map((values) => values.map(jsonPathText).join(' ')).join('') };
}

function cellOf(column: Column, object: KubeObject): string {
  const found = findJsonPath(column.path, object);
  const values = typeof found === 'string' ? [] : found.flat();
  return values.length === 0 ? '<none>' : values.map(goText).join(',');
}

export type Printed = { readonly text: string } | { readonly error: string };

/** Objects as `-o` wants them; `asList` wraps them in a List where the format has one. */
export function printObjects(
  line: CommandLine,
  format: Exclude<Format, { kind: 'text' | 'name' }>,
  objects: readonly KubeObject[],
  asList: boolean,
): Printed {
  const plain = objects as unknown as readonly JsonObject[];
  if (format.kind === 'columns') {
    const header = isOn(line, 'no-headers') ? [] : [format.columns.map(({ header: name }) => name)];
    const rows = objects.map((object) => format.columns.map((column) => cellOf(column, object)));
    return { text: alignColumns([...header, ...rows]) };
  }
  if (format.kind === 'json-path') return pathText(format, outputObject(plain, asList, true));
  const value = outputObject(plain, asList, isOn(line, 'show-managed-fields'));
  return { text: format.kind === 'json' ? printJson(value) : printYaml(value) };
}

/** none, client or server. */
export function dryRunOf(line: CommandLine): string {
  const value = valueOfFlag(line, 'dry-run');
  return value === '' || value === 'none' ? 'none' : value === 'unchanged' ? 'client' : value;
}

/** ` (dry run)` behind what was not done. */
export function dryRunMark(line: CommandLine): string {
  const dry = dryRunOf(line);
  return dry === 'client' ? ' (dry run)' : dry === 'server' ? ' (server dry run)' : '';
}

/** What was done to an object, or would be: one line, or the object when `-o` asks for it. */
export function operationResultText(
  line: CommandLine,
  resource: Resource,
  object: KubeObject,
  done: string,
  mark = dryRunMark(line),
): string {
  const name = objectName(resource, object.metadata.name ?? '');
  const format = formatOf(line);
  if (typeof format === 'string' || format.kind === 'text') return `${name} ${done}${mark}`;
  if (format.kind === 'name') return name;
  const printed = printObjects(line, format, [object], false);
  return 'text' in printed ? printed.text : printed.error;
}
