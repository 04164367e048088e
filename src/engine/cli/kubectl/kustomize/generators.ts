/** ConfigMaps and Secrets made from files and words. Models kustomize api/internal/generators and api/hasher. */
import { lookupTable, setOwnValue } from '../../../../base/lookup.ts';
import { encodeBase64 } from '../../../../base/encoding/base64.ts';
import { sha256 } from '../../../../base/hashing/sha256.ts';
import { readEnvFile } from '../env-file.ts';
import { goJson } from '../../../../kube/json/go-json.ts';
import type { JsonObject } from '../../../../kube/json/value.ts';
import { KustomizeError, type Resource } from './resource.ts';

export interface GeneratorOptions {
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly disableNameSuffixHash?: boolean;
  readonly immutable?: boolean;
}

export interface GeneratorArgs {
  readonly name?: string;
  readonly namespace?: string;
  readonly behavior?: string;
  readonly type?: string;
  readonly literals?: readonly string[];
  readonly files?: readonly string[];
  readonly env?: string;
  readonly envs?: readonly string[];
  readonly options?: GeneratorOptions;
}

type ReadFile = (path: string) => string;

function literalPair(source: string): readonly [string, string] {
  const equals = source.indexOf('=');
  if (equals < 1)
    throw new KustomizeError(`literal values: invalid literal source ${source}, expected key=value`);
  const value = source.slice(equals + 1);
  const quote = value.charAt(0);
  const isQuoted = value.length > 1 && (quote === '"' || quote === "'") && value.endsWith(quote);
  return [source.slice(0, equals), isQuoted ? value.slice(1, -1) : value];
}

function filePair(source: string, read: ReadFile): readonly [string, string] {
  const equals = source.indexOf('=');
  const path = source.slice(equals + 1);
  return [equals < 0 ? path.slice(path.lastIndexOf('/') + 1) : source.slice(0, equals), read(path)];
}

function envPairs(
  paths: readonly string[],
  read: ReadFile,
  allowsInvalidUtf8: boolean,
): readonly (readonly [string, string])[] {
  return paths.flatMap((path) => {
    const pairs = readEnvFile(
      read(path),
      {},
      allowsInvalidUtf8 ? undefined : ({ text, bytes }) => `line ${bytes} has invalid utf8 bytes : ${text}`,
    );
    if (typeof pairs !== 'string') return pairs;
    throw new KustomizeError(`loading KV pairs: env source files: [${paths.join(' ')}]: ${pairs}`);
  });
}

function dataOf(
  args: GeneratorArgs,
  read: ReadFile,
  allowsInvalidUtf8: boolean,
): Readonly<Record<string, string>> {
  const envs = [...(args.envs ?? []), ...(args.env === undefined ? [] : [args.env])];
  const pairs = [
    ...envPairs(envs, read, allowsInvalidUtf8),
    ...(args.files ?? []).map((source) => filePair(source, read)),
    ...(args.literals ?? []).map(literalPair),
  ];
  const data: Record<string, string> = {};
  for (const [key, value] of pairs) {
    if (Object.hasOwn(data, key))
      throw new KustomizeError(
        `configmap generator ${args.name ?? ''}: cannot add key "${key}", another key by that name already exists`,
      );
    setOwnValue(data, key, value);
  }
  return data;
}

/** The object that an entry of configMapGenerator or secretGenerator stands for. */
export function generateResource(
  kind: 'ConfigMap' | 'Secret',
  args: GeneratorArgs,
  common: GeneratorOptions,
  read: ReadFile,
  allowsInvalidUtf8: boolean,
): Resource {
  const { name, namespace, type = 'Opaque', options = {} } = args;
  if (!name) throw new KustomizeError(`generator for a ${kind} has no name`);
  const labels = { ...common.labels, ...options.labels };
  const annotations = { ...common.annotations, ...options.annotations };
  const plain = dataOf(args, read, allowsInvalidUtf8);
  const data =
    kind === 'Secret'
      ? Object.fromEntries(Object.entries(plain).map(([key, value]) => [key, encodeBase64(value)]))
      : plain;
  const object: JsonObject = {
    apiVersion: 'v1',
    kind,
    metadata: {
      name,
      ...(namespace ? { namespace } : {}),
      ...(Object.keys(labels).length > 0 ? { labels } : {}),
      ...(Object.keys(annotations).length > 0 ? { annotations } : {}),
    },
    ...(Object.keys(data).length > 0 ? { data } : {}),
    ...(kind === 'Secret' ? { type } : {}),
    ...((options.immutable ?? common.immutable) ? { immutable: true } : {}),
  };
  return { object, oldNames: [], isHashed: !(options.disableNameSuffixHash ?? common.disableNameSuffixHash) };
}

/** Digits that could spell something, or be taken for a number. */
const STAND_INS: Readonly<Record<string, string>> = lookupTable({ 0: 'g', 1: 'h', 3: 'k', a: 'm', e: 't' });

/** Ten letters that change with what the object holds; its name is no part of it. */
export function nameSuffixHash({ object }: Resource): string {
  const { kind, data = '', binaryData, stringData, type = '' } = object;
  const held =
    kind === 'Secret' ? { data, kind, name: '', stringData, type } : { binaryData, data, kind, name: '' };
  const digits = [...sha256(goJson(held))].slice(0, 5).map((byte) => byte.toString(16).padStart(2, '0'));
  return digits.join('').replaceAll(/[013ae]/g, (digit) => STAND_INS[digit] ?? digit);
}
