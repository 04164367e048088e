/** Finds the values in a text that may be credentials. */
import { isMap, isScalar, isSeq, parseAllDocuments, visit, type YAMLMap } from 'yaml';
import { textOfBase64 } from '../../../base/encoding/base64.ts';
import { isPrintable, withDecoded } from './base64-runs.ts';
import { looksRandom } from './vocabulary.ts';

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
  /(?:pass(?:word|wd|phrase)?|pwd?|pin|secret|token|\wkey|[_.-]key(?:[_-]?(?:id|data))?|credentials?|auth|certificate-data)$/i.test(
    key,
  );

const PEM_BODY = /-----BEGIN ([A-Z ]+)-----(?:\s|\\[nr])*([^]*?)(?:\s|\\[nr])*-----END [A-Z ]+-----/g;
const PEM_START_IN_BASE64 = 'LS0tLS1CRUdJTi';
const ASSIGNMENT = /^\s*(?:export\s+|- )?["']?([\w./:-]*\w)["']?(?:\s*=|:(?=\s))\s*(\S.*?),?\s*$/;
const LOGIN_IN_URL = /:\/\/[^\s:/@]*:(\S{1,200})@/;
/** A variable with its default, a command's output or a template's field. */
const REFERENCE = /\$\{[A-Za-z_][\w.]*(?::?[-=]?([^{}]*))?\}|\$\([\w ./-]+\)|\$[A-Z][A-Z_]+\b|\{\{.*?\}\}/g;
const NESTED_PASSWORD = /\b(?:password|pwd|token)=([^\s;&]+)/gi;
const QUOTED_LINES = /^[ \t]*(?:export\s+)?(\w+)=(["'])((?:(?!\2)[^\\\n]|\\.)*\n(?:(?!\2)[^\\]|\\.)*)\2/gm;
/** Such as `listen 80;`. Other files have the same line. */
const DIRECTIVE = /^(?!.*(?:pass|secret|token|key|auth)).*[{};]\s*$/i;
/** The formats that their issuers have made recognizable: AWS, GitHub, GitLab, Docker, npm, Slack, Google, Stripe and others. */
const ISSUED_TOKEN =
  /\b(?:(?:AKIA|ASIA)[A-Z0-9]{16}|gh[oprsu]_\w{36,}|github_pat_\w{50,}|glpat-[\w-]{20,}|dckr_pat_[\w-]{20,}|npm_\w{36}|xox[abprs]-[\w-]{20,}|AIza[\w-]{35}|[rs]k_live_\w{20,}|sk-[\w-]{32,})/g;
const SHELL_WORD = String.raw`((?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|[^\s'"\\;|&])+)`;
/** A longer pattern may be too large to compile. */
const VALUE_LENGTH_MAX = 4000;

const unquoted = (text: string): string =>
  /^(["'])(.*)\1(?:\s+#.*)?$/.exec(text)?.[2] ?? text.replace(/\s+#.*/, '');

const isReference = (text: string): boolean => text.trim().replaceAll(REFERENCE, '') === '';

/** The passwords in a URL or a connection string. */
function passwordsIn(text: string): readonly FoundValue[] {
  const values = [
    LOGIN_IN_URL.exec(text)?.[1],
    ...[...text.matchAll(NESTED_PASSWORD)].map(([, value]) => value),
  ];
  return values.flatMap((value) =>
    value === undefined || isReference(value) ? [] : { key: 'password', value },
  );
}

function lineValues(key: string, line: string): readonly FoundValue[] {
  const pieces = line.trim().match(new RegExp(`.{1,${VALUE_LENGTH_MAX}}`, 'gs')) ?? [];
  const isBase64 = /^(?:auth|client-(?:key|certificate)-data)$/.test(key);
  return [...pieces.map((value) => ({ key, value, isBase64 })), ...passwordsIn(line)];
}

/** A reference stays, so that it still works. In a password, the same signs are more likely a part of it. */
function assignedValues(key: string, value: string): readonly FoundValue[] {
  const references = [...value.matchAll(REFERENCE)];
  if (references.length === 0 || (isSecretKey(key) && !isReference(value))) return lineValues(key, value);
  const defaults = references.flatMap(([, fallback = '']) => lineValues(key, fallback));
  const words = value.replaceAll(REFERENCE, ' ').match(/[^\s:/@?&=]+/g) ?? [];
  return [
    ...defaults,
    ...passwordsIn(value),
    ...words.filter(looksRandom).map((word) => ({ key, value: word })),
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
  const rest = text.replaceAll(PEM_BODY, '');
  const lines = rest.replaceAll(QUOTED_LINES, '').split('\n');
  return [
    ...bodies.flatMap((body) => lineValues('pem-key', body)),
    ...[...rest.matchAll(QUOTED_LINES)].flatMap(([, name = '', , value = '']) => lineValues(name, value)),
    ...lines.flatMap((line) => {
      const [, name, value = ''] = ASSIGNMENT.exec(line) ?? [];
      // Base64 ends in one or two equals signs.
      if (name !== undefined && value !== '=')
        return (/^\s*(?:export\s+)?\w+='/.test(line) ? lineValues : assignedValues)(name, unquoted(value));
      const isSyntax = DIRECTIVE.test(line) || /:\s*$|^\s*[\w.-]+=\s*$/.test(line);
      return isSyntax && !looksRandom(line) ? [] : lineValues(key, line.replace(/^\s*- /, ''));
    }),
  ];
}

/** The values in one field of a Secret, which may hold a whole file. */
export function valuesIn(key: string, text: string): readonly FoundValue[] {
  const isFile = text.trim().includes('\n') || jsonIn(text) !== undefined || text.includes('-----BEGIN ');
  return isFile ? valuesOfFile(key, text) : lineValues(key, text.replace(/^(["'])(.+)\1$/, '$2'));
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
  const piped = line.match(/\b(?:echo|printf)\b[^|\n]*(?=\|.*--password-stdin)/g) ?? [];
  const passwords = [
    ...piped.flatMap((command) => argumentsOf(String.raw`echo(?: -n)?|printf(?: \S*%s\S*)?`, ` ${command}`)),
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
  return Object.fromEntries(pairs.filter(([, text]) => !isReference(text)));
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
