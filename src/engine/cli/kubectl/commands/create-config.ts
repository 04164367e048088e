/** Models kubectl pkg/cmd/create: configmap, secret generic, secret tls, secret docker-registry. */
import { setOwnValue } from '../../../../base/lookup.ts';
import { readEnvFile } from '../env-file.ts';
import { encodeBase64 } from '../../../../base/encoding/base64.ts';
import { listLocalFiles, readLocalFile } from '../local-files.ts';
import { isOtherKey } from '../../../../kube/api/private-key.ts';
import { parseCertificate } from '../../../../kube/api/x509.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { listOfFlag, valueOfFlag, type CommandLine } from '../command-line.ts';
import { missingFile } from '../results.ts';
import type { Shell } from '../types.ts';
import type { Creation } from './creation.ts';

type Pairs = readonly (readonly [string, string])[];

const NO_FILE = 'no such file or directory';
const KEY_RULE =
  "a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')";

/** `PATH` or `KEY=PATH`. */
function readSource(source: string): readonly [string, string] | string {
  const [key = '', path, ...more] = source.split('=');
  if (more.length > 0) return "key names or file paths cannot contain '='";
  if (path === undefined) return [source.slice(source.lastIndexOf('/') + 1), source];
  if (key === '') return `key name for file path ${path} missing`;
  return path === '' ? `file path for key name ${key} missing` : [key, path];
}

function fromFiles(sources: readonly string[], shell: Shell): Pairs | string {
  const out: [string, string][] = [];
  for (const source of sources) {
    const read = readSource(source);
    if (typeof read === 'string') return read;
    const [key, path] = read;
    const text = readLocalFile(shell, path);
    const inDirectory = text === undefined ? listLocalFiles(shell, path, false) : [];
    if (inDirectory === undefined) return missingFile(path, `error reading ${path}: ${NO_FILE}`);
    if (text !== undefined) out.push([key, text]);
    else if (source.includes('=')) return 'cannot give a key name for a directory path';
    for (const name of inDirectory)
      out.push([name.slice(name.lastIndexOf('/') + 1), readLocalFile(shell, name) ?? '']);
  }
  return out;
}

function fromLiterals(literals: readonly string[]): Pairs | string {
  const wrong = literals.find((literal) => literal.indexOf('=') < 1);
  return wrong === undefined
    ? literals.map((literal) => {
        const equals = literal.indexOf('=');
        return [literal.slice(0, equals), literal.slice(equals + 1)] as const;
      })
    : `invalid literal source ${wrong}, expected key=value`;
}

function fromEnvFiles(paths: readonly string[], shell: Shell): Pairs | string {
  const out: (readonly [string, string])[] = [];
  for (const path of paths) {
    const text = readLocalFile(shell, path);
    if (text === undefined) return missingFile(path, `error reading ${path}: ${NO_FILE}`);
    const pairs = readEnvFile(
      text,
      shell.environment.variables,
      shell.allowsInvalidUtf8
        ? undefined
        : ({ number, bytes }) => `env file ${path} contains invalid utf8 bytes at line ${number}: ${bytes}`,
    );
    if (typeof pairs === 'string') return pairs;
    out.push(...pairs);
  }
  return out;
}

/** Everything that the line names, in kubectl's order. */
function contentsOf(line: CommandLine, shell: Shell): Pairs | string {
  const literals = line.flags.get('from-literal') ?? [];
  const [files, envFiles] = [listOfFlag(line, 'from-file'), listOfFlag(line, 'from-env-file')];
  if (envFiles.length > 0 && files.length + literals.length > 0)
    return 'from-env-file cannot be combined with from-file or from-literal';
  const all: (readonly [string, string])[] = [];
  for (const read of [fromLiterals(literals), fromFiles(files, shell), fromEnvFiles(envFiles, shell)]) {
    if (typeof read === 'string') return read;
    all.push(...read);
  }
  return all;
}

interface KeyWords {
  readonly wrong: (key: string) => string;
  readonly twice: (key: string) => string;
}

/** Pairs as a map; each key once, and made of the characters that a key may have. */
function toData(pairs: Pairs, words: KeyWords): Readonly<Record<string, string>> | string {
  const out: Record<string, string> = {};
  for (const [key, value] of pairs) {
    if (!/^[-._a-zA-Z0-9]+$/.test(key)) return `${words.wrong(key)} ${KEY_RULE}`;
    if (Object.hasOwn(out, key)) return words.twice(key);
    setOwnValue(out, key, value);
  }
  return out;
}

/** kubectl create configmap. */
export function configMap(line: CommandLine, shell: Shell, name: string): Creation | string {
  const pairs = contentsOf(line, shell);
  if (typeof pairs === 'string') return pairs;
  const data = toData(pairs, {
    wrong: (key) => `${JSON.stringify(key)} is not a valid key name for a ConfigMap:`,
    twice: (key) =>
      `cannot add key ${JSON.stringify(key)}, another key by that name already exists in Data for ConfigMap ${JSON.stringify(name)}`,
  });
  if (typeof data === 'string') return data;
  return {
    object: {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name },
      ...(pairs.length > 0 ? { data } : {}),
    },
    failing: 'failed to create configmap: ',
  };
}

function secretOf(name: string, type: string, pairs: Pairs): Creation | string {
  const data = toData(pairs, {
    wrong: (key) => `${JSON.stringify(key)} is not valid key name for a Secret`,
    twice: (key) => `cannot add key ${key}, another key by that name already exists`,
  });
  if (typeof data === 'string') return data;
  const encoded = Object.fromEntries(Object.entries(data).map(([key, text]) => [key, encodeBase64(text)]));
  const object: KubeObject = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name },
    ...(type === '' ? {} : { type }),
    ...(pairs.length > 0 ? { data: encoded } : {}),
  };
  return { object, failing: 'failed to create secret ' };
}

/** kubectl create secret generic. */
export function genericSecret(line: CommandLine, shell: Shell, name: string): Creation | string {
  const pairs = contentsOf(line, shell);
  return typeof pairs === 'string' ? pairs : secretOf(name, valueOfFlag(line, 'type'), pairs);
}

/** kubectl create secret tls. */
export function tlsSecret(line: CommandLine, shell: Shell, name: string): Creation | string {
  const [cert, key] = [valueOfFlag(line, 'cert'), valueOfFlag(line, 'key')];
  if (cert === '' || key === '') return 'key and cert must be specified';
  const [certText, keyText] = [readLocalFile(shell, cert), readLocalFile(shell, key)];
  if (certText === undefined) return missingFile(cert, `Cannot read file ${cert}, open ${cert}: ${NO_FILE}`);
  if (keyText === undefined) return missingFile(key, `Cannot read file ${key}, open ${key}: ${NO_FILE}`);
  if (!certText.includes('-----BEGIN CERTIFICATE-----'))
    return 'tls: failed to find any PEM data in certificate input';
  if (!/-----BEGIN [A-Z ]*PRIVATE KEY-----/.test(keyText))
    return 'tls: failed to find any PEM data in key input';
  if (isOtherKey(keyText, parseCertificate(certText)?.raw.publicKey))
    return 'tls: private key does not match public key';
  return secretOf(name, 'kubernetes.io/tls', [
    ['tls.crt', certText],
    ['tls.key', keyText],
  ]);
}

const DOCKER_CONFIG = '.dockerconfigjson';

/** kubectl create secret docker-registry. */
export function registrySecret(line: CommandLine, shell: Shell, name: string): Creation | string {
  const files = listOfFlag(line, 'from-file').map((source) =>
    source.includes('=') ? source : `${DOCKER_CONFIG}=${source}`,
  );
  const type = 'kubernetes.io/dockerconfigjson';
  if (files.length > 0) {
    const pairs = fromFiles(files, shell);
    return typeof pairs === 'string' ? pairs : secretOf(name, type, pairs);
  }
  const [username, password, email] = ['username', 'password', 'email'].map((field) =>
    valueOfFlag(line, `docker-${field}`),
  );
  const server = line.flags.has('docker-server')
    ? valueOfFlag(line, 'docker-server')
    : 'https://index.docker.io/v1/';
  if (username === '' || password === '' || server === '')
    return 'either --from-file or the combination of --docker-username, --docker-password and --docker-server is required';
  const entry = {
    username,
    password,
    ...(email === '' ? {} : { email }),
    auth: encodeBase64(`${username}:${password}`),
  };
  return secretOf(name, type, [[DOCKER_CONFIG, JSON.stringify({ auths: { [server]: entry } })]]);
}
