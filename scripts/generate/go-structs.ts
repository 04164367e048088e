/**
 * Writes src/kube/kinds/pod-template.json: Go's names, types and order of the fields of a Pod template, which upstream's hash of a template
 * is made of; and internal-types.json, the same of the API server's internal types, which it prints where it shows a difference. Run: `npx tsx scripts/generate/go-structs.ts DIRECTORY`, where DIRECTORY is a checkout of Kubernetes.
 *
 * A struct is one string of `Name:type` or `Name=json:type`, where the JSON name differs by more than its case; `+` marks fields that stand
 * among those of the outer object. Other named types are given by what they are.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const source = process.argv[2];
if (source === undefined) throw new Error('usage: npx tsx scripts/generate/go-structs.ts DIRECTORY');

const text = ['api/core/v1/types.go', 'apimachinery/pkg/apis/meta/v1/types.go']
  .map((path) => readFileSync(join(source, 'staging/src/k8s.io', path), 'utf8'))
  .join('\n');

const BASIC = /^(string|bool|u?int\d*|float\d+|byte)$/;

/** A type with the package that Go prints before it. */
const qualified = (type: string): string =>
  type.replace(/[\w.]+/g, (word) =>
    word === 'map' || BASIC.test(word)
      ? word
      : word.includes('.')
        ? word.replace('metav1', 'v1')
        : `v1.${word}`,
  );

const field = (line: string): string | undefined => {
  const match = /^\t(?:(\w+)\s+)?([\w.*[\]]+)\s+`json:"([^"]*)"/.exec(line);
  if (match === null) return undefined;
  const [, given, type = '', tag = ''] = match;
  const name = given ?? type.replace(/^.*\./, '');
  const json = tag.split(',')[0] as string;
  if (json === '') return `+${name}:${qualified(type)}`;
  return `${name}${json.toLowerCase() === name.toLowerCase() ? '' : `=${json}`}:${qualified(type)}`;
};

function definition(name: string): string | undefined {
  const body = new RegExp(`^type ${name} struct \\{\\n([^]*?)^\\}`, 'm').exec(text)?.[1];
  if (body !== undefined)
    return body
      .split('\n')
      .map(field)
      .filter((f) => f !== undefined)
      .join(' ');
  const other = new RegExp(`^type ${name} (\\S+)`, 'm').exec(text)?.[1];
  return other === undefined || other === 'string' ? undefined : qualified(other);
}

/** The definitions that a few structs lead to. */
function reached(first: readonly string[], define: (name: string) => string | undefined, next: RegExp) {
  const out: Record<string, string> = {};
  const queue = [...first];
  for (const name of queue) {
    const found = define(name);
    if (found === undefined || name in out) continue;
    out[name] = found;
    for (const [, word = ''] of found.matchAll(next)) if (!(word in out)) queue.push(word);
  }
  return out;
}

function write(file: string, structs: Readonly<Record<string, string>>): void {
  const path = join(import.meta.dirname, '../../src/kube/kinds', file);
  writeFileSync(path, `${JSON.stringify(structs, null, 1)}\n`);
}

write('pod-template.json', reached(['PodTemplateSpec'], definition, /\bv1\.(\w+)/g));

/** The server's own types have no JSON names: they are printed with those of Go, and read by those of the API. */
const internal = ['core', 'storage', 'networking']
  .map((group) => readFileSync(join(source, 'pkg/apis', group, 'types.go'), 'utf8'))
  .join('\n');

const plainType = (type: string): string =>
  type.replaceAll(/\b(?:core|api)\.(?=[A-Z])/g, '').replaceAll(/(?<![\w.])[A-Z]\w*/g, (word) => {
    const other = new RegExp(`^type ${word} (?!struct)(\\S+)`, 'm').exec(internal)?.[1];
    return other === undefined ? word : plainType(other);
  });

function internalDefinition(name: string): string | undefined {
  const body = new RegExp(`^type ${name} struct \\{\\n([^]*?)^\\}`, 'm').exec(internal)?.[1];
  const served = (definition(name) ?? '').split(' ');
  return body
    ?.split('\n')
    .flatMap((line) => {
      const [, own, type = ''] = /^\t(?:(\w+)\s+)?([\w.*[\]]+)\s*(?:\/\/.*)?$/.exec(line) ?? [];
      if (type === '') return [];
      const json = served.find((other) => other.startsWith(`${own}=`))?.replace(/^\w+=(\w+):.*$/, '=$1');
      return [`${own ?? '+'}${own === undefined ? '' : (json ?? '')}:${plainType(type)}`];
    })
    .join(' ');
}

write(
  'internal-types.json',
  reached(
    [
      'PodSpec',
      'PersistentVolumeSource',
      'PersistentVolumeClaimSpec',
      'EphemeralContainer',
      'ObjectReference',
      'EventSource',
      'VolumeAttachmentSpec',
      'CSINodeDriver',
      'ParentReference',
    ],
    internalDefinition,
    /(?<![\w.])([A-Z]\w*)(?![\w:.=])/g,
  ),
);
