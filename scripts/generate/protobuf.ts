/**
 * Writes src/host/node/protobuf/fields.json: which number, name and type each field of a Kubernetes object has in protobuf, and how Go shows
 * it in JSON. Only these facts are taken over. Run: `npm run protobuf -- DIRECTORY`, where DIRECTORY is Kubernetes' `staging/src/k8s.io`.
 *
 * A message is one text, a field a piece of it: `1 replicas i*?` (src/host/node/protobuf/table.ts reads it).
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import resources from '../../src/kube/kinds/resources.json' with { type: 'json' };

const given = process.argv[2];
if (given === undefined) throw new Error('usage: npx tsx scripts/generate/protobuf.ts DIRECTORY');
const source: string = given;

const FOLDERS = [
  'apimachinery/pkg/apis/meta',
  'apiextensions-apiserver/pkg/apis/apiextensions',
  'kube-aggregator/pkg/apis/apiregistration',
  ...readdirSync(join(source, 'api'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => `api/${entry.name}`),
];

/** What kubectl sends or reads beside the resources of discovery. `*` stands for any group: each one registers DeleteOptions. */
const EXTRA_KINDS: Readonly<Record<string, string>> = {
  'v1/Status': 'meta/v1.Status',
  '*/DeleteOptions': 'meta/v1.DeleteOptions',
};

/** Types with a form of their own in JSON, and the scalars of proto2. */
const WORDS: Readonly<Record<string, string>> = {
  string: 's',
  bool: 'b',
  int32: 'i',
  int64: 'l',
  double: 'n',
  bytes: 'y',
  'api/resource.Quantity': 'q',
  'util/intstr.IntOrString': 'x',
  'meta/v1.Time': 't',
  'meta/v1.MicroTime': 'u',
  'meta/v1.FieldsV1': 'o',
  'pkg/runtime.RawExtension': 'o',
  'apiextensions/v1.JSON': 'o',
};

interface Package {
  /** `core/v1` */
  readonly name: string;
  /** What objects carry as apiVersion. */
  readonly apiVersion: string;
  /** Message → number → type word. */
  readonly types: ReadonlyMap<string, ReadonlyMap<number, string>>;
  /** Struct → its fields in the order of Go, which is that of the JSON. */
  readonly structs: ReadonlyMap<string, readonly GoField[]>;
}

interface GoField {
  readonly number: number;
  /** The name in JSON; `.` for an embedded struct, whose fields stand among those of its owner. Undefined where Go writes the message by hand. */
  readonly name: string | undefined;
  readonly marks: string;
}

function typeWord(type: string, home: string): string {
  const parts = type.split('.');
  const name = parts.pop() as string;
  const full = parts.length > 0 ? `${parts.slice(-2).join('/')}.${name}` : `${home}.${name}`;
  return WORDS[type] ?? WORDS[full] ?? `@${full.replace(`${home}.`, '')}`;
}

function readMessages(proto: string, home: string): Map<string, Map<number, string>> {
  const out = new Map<string, Map<number, string>>();
  for (const [, name, body] of proto.matchAll(/^message (\w+) \{\n(.*?)^\}/gms)) {
    const fields = new Map<number, string>();
    const lines = /^ +(?:(optional|required|repeated) |map<\w+, )([\w.]+)>? \w+ = (\d+)/gm;
    for (const [, label, type, number] of (body as string).matchAll(lines)) {
      const shape = label === undefined ? '{}' : label === 'repeated' ? '[]' : '';
      fields.set(Number(number), shape + typeWord(type as string, home));
    }
    out.set(name as string, fields);
  }
  return out;
}

function readStructs(go: string): [string, GoField[]][] {
  return [...go.matchAll(/^type (\w+) struct \{\n(.*?)^\}/gms)].map(([, name, body]) => {
    const fields: GoField[] = [];
    const lines = /^\t(?!\/\/)(?:\w+ +)?(\*?)[^`\n]*`([^`]*protobuf:"\w+,(\d+)[^`]*)`/gm;
    for (const [, pointer, tags, number] of (body as string).matchAll(lines)) {
      const json = /json:"([^"]*)"/.exec(tags as string)?.[1]?.split(',');
      fields.push({
        number: Number(number),
        name: json?.includes('inline') ? '.' : json?.[0],
        marks:
          (pointer as string) +
          (json?.includes('omitempty') ? '?' : '') +
          (json?.includes('omitzero') ? '0' : ''),
      });
    }
    return [name as string, fields];
  });
}

function readPackage(folder: string, version: string): Package {
  const path = join(source, folder, version);
  const name = `${folder.slice(folder.lastIndexOf('/') + 1)}/${version}`;
  const read = (file: string) => readFileSync(join(path, file), 'utf8');
  const group = /GroupName += "([^"]*)"/.exec(read('register.go'))?.[1] ?? '';
  return {
    name,
    apiVersion: group === '' ? version : `${group}/${version}`,
    types: readMessages(read('generated.proto'), name),
    structs: new Map(
      readdirSync(path)
        .filter((file) => /^types\w*\.go$/.test(file) && !file.includes('generated'))
        .flatMap((file) => readStructs(read(file))),
    ),
  };
}

/** Structs that Go writes by hand become a choice: the first of their fields that holds something is the whole value. */
function choice(types: readonly string[]): string {
  const rank = (type: string) => (type.startsWith('[]') ? 0 : type === 'b' ? 2 : 1);
  return types
    .toSorted((a, b) => rank(a.split(' ')[2] as string) - rank(b.split(' ')[2] as string))
    .join(';');
}

function messageText(home: Package, message: string): string {
  const types = home.types.get(message);
  if (types === undefined) throw new Error(`${home.name} has no message ${message}`);
  const fields = home.structs.get(message);
  // A list with a name of its own, such as ExtraValue, is a message with the one field `items`.
  if (fields === undefined) return choice([...types].map(([number, type]) => `${number} | ${type}`));
  const known = fields.filter((field) => types.has(field.number));
  if (known.length !== types.size) throw new Error(`${home.name}.${message}: .proto and Go differ`);
  const texts = known.map(
    ({ number, name, marks }) => `${number} ${name ?? '|'} ${types.get(number)}${marks}`,
  );
  return known.some((field) => field.name === undefined) ? choice(texts) : texts.join(';');
}

const packages = new Map<string, Package>();
for (const folder of FOLDERS) {
  for (const version of readdirSync(join(source, folder)).filter((name) => /^v\d+$/.test(name))) {
    if (!readdirSync(join(source, folder, version)).includes('generated.proto')) continue;
    const found = readPackage(folder, version);
    packages.set(found.name, found);
  }
}

function servedKinds(): Record<string, string> {
  const kinds: Record<string, string> = { ...EXTRA_KINDS };
  const homes = new Map([...packages.values()].map((home) => [home.apiVersion, home]));
  for (const resource of resources) {
    for (const sent of [resource, ...(resource.subresources ?? [])]) {
      const { group, version } = sent.version === '' ? resource : sent;
      const { kind } = sent;
      const apiVersion = group === '' ? version : `${group}/${version}`;
      const home = homes.get(apiVersion);
      if (home?.types.has(kind)) kinds[`${apiVersion}/${kind}`] = `${home.name}.${kind}`;
    }
  }
  return kinds;
}

const kinds = servedKinds();
const messages = new Map<string, string>();
const pending = Object.values(kinds);
for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
  if (messages.has(next)) continue;
  const dot = next.indexOf('.');
  const home = packages.get(next.slice(0, dot));
  if (home === undefined) throw new Error(`no package for ${next}`);
  const text = messageText(home, next.slice(dot + 1));
  messages.set(next, text);
  for (const [, name] of text.matchAll(/@([\w/.]+)/g))
    pending.push((name as string).includes('/') ? (name as string) : `${home.name}.${name}`);
}
const byName = ([a]: readonly [string, string], [b]: readonly [string, string]) => (a < b ? -1 : 1);
const lines = (entries: Iterable<[string, string]>) =>
  [...entries].sort(byName).map(([name, text]) => `${JSON.stringify(name)}:${JSON.stringify(text)}`);
writeFileSync(
  join(import.meta.dirname, '../../src/host/node/protobuf/fields.json'),
  `{"kinds":{\n${lines(Object.entries(kinds)).join(',\n')}\n},\n"messages":{\n${lines(messages).join(',\n')}\n}}\n`,
);
console.log(`${Object.keys(kinds).length} kinds, ${messages.size} messages`);
