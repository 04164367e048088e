/** Parses nginx's configuration. Directives that the model does not act on are skipped. Models src/core/ngx_conf_file.c. */
import { lookupTable } from '../../../../base/lookup.ts';
import { FileError, type FileSystem } from '../../../os/files/file-system.ts';
import { orUndefined } from '../../../os/files/open.ts';
import { absolute } from '../../../os/files/paths.ts';
import type { NginxLocation, NginxRules, NginxServer, NginxUpstreams } from '../../../wires/program.ts';
import { NGINX_TEMP_DIRECTORIES } from '../known-images/nginx-files.ts';
import { errnoOf } from './launch.ts';
import type { Directive } from './nginx-arguments.ts';
import { firstDirectiveError, flatten, ignoredDirectivesOf } from './nginx-directives.ts';

type ConfigurationFiles = Pick<FileSystem, 'read' | 'list'>;

/** A server that is named, and has to have an address when nginx starts. */
export interface NamedHost {
  readonly name: string;
  /** As the complaint about it has it. */
  readonly shown: string;
  readonly where: string;
}

export interface NginxConfiguration {
  readonly servers: readonly NginxServer[];
  readonly upstreams: NginxUpstreams;
  readonly hosts: readonly NamedHost[];
  /** Directives that would change what a client sees, and have no effect here. */
  readonly ignored: readonly string[];
  /** The `user` directive. */
  readonly user: { readonly name: string; readonly where: string } | undefined;
  /** `daemon off`. */
  readonly isForeground: boolean;
  readonly pidPath: string;
  readonly tempPaths: readonly string[];
  /** The files of certificates and their keys. */
  readonly certificates: readonly string[];
  readonly accessLog: string | undefined;
  readonly errorLog: string | undefined;
}

/** Thrown inside this file only: nginx refuses its configuration. */
class Refusal extends Error {}

export const MAIN_CONFIGURATION = '/etc/nginx/nginx.conf';
const TOKEN =
  /\s+|#[^\n]*|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|[{};]|(?:\$\{\w+\}|[^\s;{}"'\\]|\\.)(?:\$\{\w+\}|[^\s;{}\\]|\\.)*|./gsu;
const DEPTH_MAX = 20;

interface Token {
  readonly text: string;
  readonly isWord: boolean;
  readonly line: number;
}

function tokensOf(text: string): readonly Token[] {
  const tokens: Token[] = [];
  let line = 1;
  for (const [piece] of text.matchAll(TOKEN)) {
    const isQuoted = /^["']/.test(piece);
    if (isQuoted) tokens.push({ text: unquoted(piece), isWord: true, line });
    else if (/[^\s]/.test(piece) && !piece.startsWith('#'))
      tokens.push({ text: piece, isWord: !'{};'.includes(piece), line });
    line += piece.split('\n').length - 1;
  }
  return tokens;
}

const unquoted = (piece: string) =>
  piece.slice(1, -1).replace(/\\([ntr"'\\])/g, (_, c: string) => ({ n: '\n', t: '\t', r: '\r' })[c] ?? c);

interface Reader {
  readonly files: ConfigurationFiles;
  readonly depth: number;
  readonly tokens: readonly Token[];
  readonly path: string;
  at: number;
}

const whereIn = ({ path, tokens, at }: Reader) => `in ${path}:${(tokens[at] ?? tokens.at(-1))?.line ?? 1}`;

function textAt(files: ConfigurationFiles, path: string, where?: string): string {
  try {
    return files.read(path);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const call = error.code === 'EISDIR' ? 'pread' : 'open';
    throw new Refusal(
      `${call}() "${path}" failed (${errnoOf(error)}: ${error.message})${where ? ` ${where}` : ''}`,
    );
  }
}

/** Files that `include` names, with a star in the last part or without. */
function included(reader: Reader, pattern: string): readonly Directive[] {
  const { files, depth } = reader;
  const full = pattern.startsWith('/') ? pattern : `/etc/nginx/${pattern}`;
  const slash = full.lastIndexOf('/');
  const [before = '', behind] = full.slice(slash + 1).split('*', 2);
  if (depth >= DEPTH_MAX) return [];
  const read = (path: string) => directivesOf(files, path, textAt(files, path, whereIn(reader)), depth + 1);
  if (behind === undefined) return read(full);
  const folder = full.slice(0, slash);
  const names = orUndefined(() => files.list(folder)) ?? [];
  return names
    .filter((name) => !name.startsWith('.') && name.startsWith(before) && name.endsWith(behind))
    .flatMap((name) => read(`${folder}/${name}`));
}

function blockOf(reader: Reader, isInner: boolean): readonly Directive[] {
  const found: Directive[] = [];
  for (;;) {
    const token = reader.tokens[reader.at];
    if (token === undefined) {
      if (isInner) throw new Refusal(`unexpected end of file, expecting "}" ${whereIn(reader)}`);
      return found;
    }
    if (token.text === '}' && !token.isWord) {
      if (!isInner) throw new Refusal(`unexpected "}" ${whereIn(reader)}`);
      reader.at += 1;
      return found;
    }
    if (!token.isWord) throw new Refusal(`unexpected "${token.text}" ${whereIn(reader)}`);
    found.push(...directiveAt(reader));
  }
}

function directiveAt(reader: Reader): readonly Directive[] {
  const words: string[] = [];
  while (reader.tokens[reader.at]?.isWord) words.push((reader.tokens[reader.at++] as Token).text);
  const where = whereIn(reader);
  const end = reader.tokens[reader.at];
  const [name = '', ...rest] = words;
  if (end === undefined) throw new Refusal(`unexpected end of file, expecting ";" or "}" ${whereIn(reader)}`);
  if (end.text === '}') throw new Refusal(`unexpected "}" ${whereIn(reader)}`);
  reader.at += 1;
  if (end.text === '{') {
    if (reader.tokens.length > 20_000) throw new Refusal(`too long a file ${whereIn(reader)}`);
    return [{ name, words: rest, block: blockOf(reader, true), where }];
  }
  return name === 'include' ? included(reader, rest[0] ?? '') : [{ name, words: rest, block: null, where }];
}

function directivesOf(
  files: ConfigurationFiles,
  path: string,
  text: string,
  depth: number,
): readonly Directive[] {
  return blockOf({ files, depth, tokens: tokensOf(text.slice(0, 100_000)), path, at: 0 }, false);
}

const UNITS: Readonly<Record<string, number>> = lookupTable({
  ms: 1_000,
  s: 1_000_000,
  m: 60_000_000,
  h: 3_600_000_000,
});

function durationOf(text: string | undefined, byDefault: number): number {
  const [, number, unit = 's'] = /^(\d+)(ms|s|m|h)?$/.exec(text ?? '') ?? [];
  return number === undefined ? byDefault : Number(number) * (UNITS[unit] ?? 1);
}

const MINUTE_IN_US = 60_000_000;
const FIRST: NginxRules = {
  root: '/etc/nginx/html',
  index: ['index.html'],
  type: 'application/octet-stream',
  connectInUs: MINUTE_IN_US,
  readInUs: MINUTE_IN_US,
  tries: [],
};

/** `return 200 "text"`, `return 302 /there`, `return http://there`. */
function answerIn([first = '', text = '']: readonly string[]): NginxRules['answer'] {
  return /^\d+$/.test(first) ? { code: Number(first), text } : { code: 302, text: first };
}

/** What a block says, over what the block around it says. */
function rulesOf(block: readonly Directive[], outer: NginxRules): NginxRules {
  const last = (name: string) => block.findLast((directive) => directive.name === name)?.words;
  const answer = last('return');
  const proxyTo = last('proxy_pass')?.[0];
  return {
    root: last('root')?.[0]?.replace(/\/$/, '') ?? outer.root,
    index: last('index') ?? outer.index,
    type: last('default_type')?.[0] ?? outer.type,
    connectInUs: durationOf(last('proxy_connect_timeout')?.[0], outer.connectInUs),
    readInUs: durationOf(last('proxy_read_timeout')?.[0], outer.readInUs),
    tries: last('try_files') ?? outer.tries,
    ...(answer ? { answer: answerIn(answer) } : {}),
    ...(proxyTo === undefined ? {} : { proxyTo }),
  };
}

const MATCHES = new Map<string, Pick<NginxLocation, 'match' | 'isCaseSensitive'>>([
  ['=', { match: 'exact', isCaseSensitive: true }],
  ['^~', { match: 'first', isCaseSensitive: true }],
  ['~', { match: 'regex', isCaseSensitive: true }],
  ['~*', { match: 'regex', isCaseSensitive: false }],
]);

function locationOf({ words, block }: Directive, outer: NginxRules): NginxLocation {
  const [first = '/', second] = words;
  const match = second === undefined ? undefined : MATCHES.get(first);
  const alias = block?.find(({ name }) => name === 'alias')?.words[0];
  return {
    ...(match ?? { match: 'prefix', isCaseSensitive: true }),
    path: second ?? first,
    ...(alias === undefined ? {} : { alias }),
    rules: rulesOf(block ?? [], outer),
  };
}

/** One entry for every port that the server listens on. */
function serversOf({ block }: Directive, outer: NginxRules): readonly NginxServer[] {
  const own = block ?? [];
  const common = rulesOf(own, outer);
  // A server's own answer, and where it passes requests on, do not hold inside its locations.
  const { answer: _, proxyTo: __, ...inherited } = common;
  const locations = own.filter(({ name }) => name === 'location').map((one) => locationOf(one, inherited));
  const names = own.filter(({ name }) => name === 'server_name').flatMap(({ words }) => words);
  const listens = own.filter(({ name }) => name === 'listen').map(({ words }) => words);
  const ports = new Map<number, { isDefault: boolean; isTls: boolean; isLoopback: boolean }>();
  for (const [where = '', ...flags] of listens.length === 0 ? [['80']] : listens) {
    const port = Number(/(\d+)$/.exec(where.replace(/^(\d+\.){3}\d+$/, ''))?.[1] ?? 80);
    const { isDefault = false, isTls = false, isLoopback = true } = ports.get(port) ?? {};
    ports.set(port, {
      isDefault: isDefault || flags.includes('default_server'),
      isTls: isTls || flags.includes('ssl'),
      isLoopback: isLoopback && /^(127\.|localhost|\[::1\])/.test(where),
    });
  }
  return [...ports].map(([port, { isDefault, isTls, isLoopback }]) => {
    const socket = { ...(isTls && { speaks: 'tls' as const }), ...(isLoopback && { isLoopback }) };
    return { port, names, isDefault, common, locations, ...((isTls || isLoopback) && { socket }) };
  });
}

const isAddress = (name: string) => /^[\d.]+$/.test(name) || name.includes('$') || name.startsWith('unix');

/** Every server that a block names, to pass requests on to it or as one of several. */
function hostsIn(block: readonly Directive[]): readonly NamedHost[] {
  return block.flatMap(({ name, words: [first = ''], block: inner, where }): readonly NamedHost[] => {
    if (inner !== null) return hostsIn(inner);
    const isUpstream = name === 'server';
    if (!isUpstream && name !== 'proxy_pass') return [];
    const authority = isUpstream ? first : (/^https?:\/\/([^/]+)/.exec(first)?.[1] ?? '');
    const host = authority.replace(/:\d+$/, '');
    return host === '' || isAddress(host)
      ? []
      : [{ name: host, shown: isUpstream ? authority : host, where }];
  });
}

function processSettingsOf(
  main: readonly Directive[],
  http: readonly Directive[],
): Omit<NginxConfiguration, 'servers' | 'upstreams' | 'hosts'> {
  const find = (block: readonly Directive[], wanted: string) => block.findLast(({ name }) => name === wanted);
  const pathOf = (block: readonly Directive[], name: string, byDefault: string) =>
    absolute(find(block, name)?.words[0] ?? byDefault, '/etc/nginx');
  const logOf = (block: readonly Directive[], name: string, byDefault: string) =>
    /^(?:off|stderr|syslog:|\/proc\/)/.test(find(block, name)?.words[0] ?? '')
      ? undefined
      : pathOf(block, name, byDefault);
  const user = find(main, 'user');
  const inServers = http.flatMap(({ name, block }) => (name === 'server' ? (block ?? []) : []));
  return {
    ignored: ignoredDirectivesOf(main),
    user: user && { name: user.words[0] ?? '', where: user.where },
    isForeground: find(main, 'daemon')?.words[0] === 'off',
    pidPath: pathOf(main, 'pid', '/run/nginx.pid'),
    tempPaths: NGINX_TEMP_DIRECTORIES.map(([name, folder]) =>
      pathOf(http, name, `/var/cache/nginx/${folder}`),
    ),
    certificates: flatten(http).flatMap(({ name, words: [path = ''] }) =>
      /^ssl_certificate(?:_key)?$/.test(name) && !/[$:]/.test(path) ? [absolute(path, '/etc/nginx')] : [],
    ),
    accessLog: logOf([...http, ...inServers], 'access_log', '/var/log/nginx/access.log'),
    errorLog: logOf(main, 'error_log', '/var/log/nginx/error.log'),
  };
}

/** The configuration, or the error with which nginx rejects it. */
export function readNginx(
  files: ConfigurationFiles,
  path = MAIN_CONFIGURATION,
): NginxConfiguration | { readonly error: string } {
  try {
    const main = directivesOf(files, path, textAt(files, path), 0);
    const http = main.filter(({ name }) => name === 'http').flatMap(({ block }) => block ?? []);
    const error = firstDirectiveError(main);
    if (error !== undefined) return { error };
    if (!main.some(({ name }) => name === 'events')) return { error: 'no "events" section in configuration' };
    const common = rulesOf(http, FIRST);
    const upstreams = http.flatMap(({ name, words, block }): [string, readonly string[]][] => {
      const servers = (block ?? []).flatMap((inner) =>
        inner.name === 'server' ? inner.words.slice(0, 1) : [],
      );
      return name === 'upstream' ? [[words[0] ?? '', servers]] : [];
    });
    const servers = http
      .filter(({ name }) => name === 'server')
      .flatMap((server) => serversOf(server, common));
    const known = new Set(upstreams.map(([name]) => name));
    const hosts = hostsIn(http).filter(({ shown }) => !known.has(shown));
    return { servers, upstreams, hosts, ...processSettingsOf(main, http) };
  } catch (thrown) {
    if (thrown instanceof Refusal) return { error: thrown.message };
    throw thrown;
  }
}
