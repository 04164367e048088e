/** Finds the values in a text that may be credentials. */
import { isMap, isScalar, isSeq, parseAllDocuments, visit, type YAMLMap } from 'yaml';
import { textOfBase64 } from '../../../base/encoding/base64.ts';
import { isPrintable, withDecoded } from './base64-runs.ts';

export interface FoundValue {
  /** The name of its variable, field or file. */
  readonly key: string;
  readonly value: string;
  /** Its placeholder has to be valid base64 too. */
  readonly isBase64?: boolean;
}

export interface SecretValues {
  readonly secret: string;
  readonly values: readonly FoundValue[];
}

export const isSecretKey = (key: string): boolean =>
  /(?:pass(?:word|wd|phrase)?|pwd|pin|secret|token|\wkey|[_.-]key(?:[_-]?(?:id|data))?|credentials?|auth|certificate-data)$/i.test(
    key,
  );

const PEM_BODY = /-----BEGIN ([A-Z ]+)-----(?:\s|\\[nr])*([^]*?)(?:\s|\\[nr])*-----END [A-Z ]+-----/g;
const PEM_START_IN_BASE64 = 'LS0tLS1CRUdJTi';
const ASSIGNMENT = /^\s*(?:export\s+|- )?["']?([\w./:-]*\w)["']?(?:\s*=|:(?=\s))\s*(\S.*?),?\s*$/;
const LOGIN_IN_URL = /:\/\/[^\s:/@]*:(\S{1,200})@/;
/** A variable, a command's output or a template's field. */
const REFERENCE = /\$[{(]|^\$[A-Z_]+$|\{\{/;
/** The formats that their issuers have made recognizable: AWS, GitHub, GitLab, Docker, npm, Slack, Google, Stripe and others. */
const ISSUED_TOKEN =
  /\b(?:(?:AKIA|ASIA)[A-Z0-9]{16}|gh[oprsu]_\w{36,}|github_pat_\w{50,}|glpat-[\w-]{20,}|dckr_pat_[\w-]{20,}|npm_\w{36}|xox[abprs]-[\w-]{20,}|AIza[\w-]{35}|[rs]k_live_\w{20,}|sk-[\w-]{32,})/g;
const SHELL_WORD = String.raw`((?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s'"\\;|&])+)`;
/** A longer pattern may be too large to compile. */
const VALUE_LENGTH_MAX = 4000;

const unquoted = (text: string): string =>
  /^(["'])(.*)\1(?:\s+#.*)?$/.exec(text)?.[2] ?? text.replace(/\s+#.*/, '');

function lineValues(key: string, line: string): readonly FoundValue[] {
  const [, password] = LOGIN_IN_URL.exec(line) ?? [];
  const pieces = line.trim().match(new RegExp(`.{1,${VALUE_LENGTH_MAX}}`, 'gs')) ?? [];
  const isBase64 = /^(?:auth|client-(?:key|certificate)-data)$/.test(key);
  return [
    ...pieces.map((value) => ({ key, value, isBase64 })),
    ...(password === undefined ? [] : [{ key: 'password', value: password }]),
  ];
}

function leavesOf(key: string, value: unknown): readonly FoundValue[] {
  if (typeof value === 'string') return valuesIn(key, value);
  if (typeof value === 'number') return lineValues(key, String(value));
  return Object.entries(value ?? {}).flatMap(([field, inner]) =>
    leavesOf(Array.isArray(value) ? key : field, inner),
  );
}

function jsonIn(text: string): unknown {
  try {
    return /^\s*[[{]/.test(text) ? JSON.parse(text) : undefined;
  } catch {
    return undefined;
  }
}

/** The values of a file's assignments. Any other line is a value of `key`. */
export function valuesOfFile(key: string, text: string): readonly FoundValue[] {
  const json = jsonIn(text);
  if (json !== undefined) return leavesOf(key, json);
  const bodies = [...text.matchAll(PEM_BODY)].map(([, , body = '']) => body.replaceAll(/\\[nr]/g, '\n'));
  const lines = text.replaceAll(PEM_BODY, '').split('\n');
  return [
    ...bodies.flatMap((body) => lineValues('pem-key', body)),
    ...lines.flatMap((line) => {
      const [, name, value = ''] = ASSIGNMENT.exec(line) ?? [];
      // Base64 ends in one or two equals signs.
      if (name === undefined || value === '=')
        return /[:=]\s*$/.test(line) && !/^[\w+/]{16,}=+\s*$/.test(line) ? [] : lineValues(key, line);
      return REFERENCE.test(value) ? [] : lineValues(name, unquoted(value));
    }),
  ];
}

/** The values in one field of a Secret, which may hold a whole file. */
export function valuesIn(key: string, text: string): readonly FoundValue[] {
  const isFile = text.trim().includes('\n') || jsonIn(text) !== undefined || text.includes('-----BEGIN ');
  return isFile ? valuesOfFile(key, text) : lineValues(key, text);
}

export function valuesOfData(data: Readonly<Record<string, string>>): readonly FoundValue[] {
  return Object.entries(data).flatMap(([key, digits]) => {
    const text = textOfBase64(digits);
    const encoded = isPrintable(text) ? [] : lineValues(key, digits);
    return [...valuesIn(key, text), ...encoded.map((found) => ({ ...found, isBase64: true }))];
  });
}

/** Private keys and tokens, which their form gives away in any text. */
export function recognizedValues(text: string): readonly FoundValue[] {
  const whole = text.includes(PEM_START_IN_BASE64) ? withDecoded(text) : text;
  const keys = [...whole.matchAll(PEM_BODY)].filter(([, label = '']) => label.includes('PRIVATE KEY'));
  return [
    ...keys.flatMap(([pem]) => valuesOfFile('pem-key', pem)),
    ...[...text.matchAll(ISSUED_TOKEN)].map(([value]) => ({ key: 'token', value })),
  ];
}

/** The words behind a flag, as the shell passes them on. Those that it expands first are left to the replay. */
function argumentsOf(flag: string, line: string): readonly string[] {
  return [...line.matchAll(new RegExp(`\\s(?:${flag})[= ]${SHELL_WORD}`, 'g'))]
    .map(([, word = '']) => word)
    .filter((word) => !/(?<!\\)[$`]/.test(word.replaceAll(/'[^']*'/g, '')))
    .map((word) =>
      word.replaceAll(
        /'([^']*)'|"((?:\\.|[^"\\])*)"|\\(.)/g,
        (_, single?: string, double?: string, sign?: string) =>
          single ?? sign ?? (double ?? '').replaceAll(/\\([$`"\\])/g, '$1'),
      ),
    );
}

function pairValues(pair: string): readonly FoundValue[] {
  const [key = '', value = ''] = pair.split(/=(.*)/s);
  return valuesIn(key, value);
}

/** Passwords and tokens that a command takes as flags. */
export function flagValues(line: string): readonly FoundValue[] {
  const logins = line.match(/\b(?:docker|podman|registry) login\b.*/g) ?? [];
  const passwords = [
    ...argumentsOf('--(?:docker-)?password|--token', line),
    ...logins.flatMap((login) => argumentsOf('-p', login)),
  ];
  const settings = argumentsOf('--set|--set-string|--build-arg', line).flatMap((list) =>
    list.split(/,(?=[\w.-]+=)/),
  );
  return [
    ...passwords.map((value) => ({ key: 'password', value })),
    ...settings.flatMap(pairValues).filter(({ key }) => isSecretKey(key)),
  ];
}

function textsOfField(map: YAMLMap, field: string): Readonly<Record<string, string>> {
  const inner = map.get(field);
  const pairs = (isMap(inner) ? inner.items : []).flatMap(({ key, value }) =>
    isScalar(key) && isScalar(value) ? [[String(key.value), String(value.value ?? '')] as const] : [],
  );
  return Object.fromEntries(pairs.filter(([, text]) => !REFERENCE.test(text)));
}

function secretOf(map: YAMLMap, isGenerator: boolean): SecretValues | undefined {
  if (isGenerator) {
    const literals = map.get('literals');
    const pairs = (isSeq(literals) ? literals.items : []).filter(isScalar);
    const values = pairs.flatMap(({ value }) => pairValues(String(value)));
    return { secret: String(map.get('name')), values };
  }
  if (map.get('kind') !== 'Secret') return undefined;
  const plain = Object.entries(textsOfField(map, 'stringData')).flatMap(([key, text]) => valuesIn(key, text));
  const values = [...valuesOfData(textsOfField(map, 'data')), ...plain];
  return { secret: String(map.getIn(['metadata', 'name'])), values };
}

function secretsInManifest(text: string): readonly SecretValues[] {
  const secrets: SecretValues[] = [];
  for (const document of parseAllDocuments(text, { schema: 'failsafe' }))
    visit(document, {
      Map: (_, map, path) => {
        const field = path.at(-2);
        const name = field !== undefined && 'key' in field && isScalar(field.key) ? field.key.value : '';
        const secret = secretOf(map, name === 'secretGenerator');
        if (secret !== undefined) secrets.push(secret);
      },
    });
  return secrets;
}

function manifestsIn(text: string): readonly string[] {
  if (!/\bkind["']?: *["']?Secret\b|\bsecretGenerator:/.test(text)) return [];
  const hereDocuments = [...text.matchAll(/<<-?\s*["']?(\w+)["']?.*\n([^]*?)\n\s*\1\s*$/gm)];
  return [text, ...hereDocuments.map(([, , body = '']) => body)];
}

/** The Secrets that a text describes, even if they were never stored: a dry run, a refusal or a draft. */
export function secretsIn(text: string): readonly SecretValues[] {
  const commands = [...text.matchAll(/\bcreate\b.{0,200}?\bsecrets? +\S+ +(?:-\S+ +)*([\w.-]+)(?:\\\n|.)*/g)];
  return [
    ...commands.map(([command, secret = '']) => ({
      secret,
      values: [
        ...argumentsOf('--from-literal', command).flatMap(pairValues),
        ...argumentsOf('--docker-password', command).map((value) => ({ key: 'password', value })),
      ],
    })),
    ...manifestsIn(text).flatMap(secretsInManifest),
  ];
}
