/**
 * The small BusyBox and coreutils programs that manifests and teachers use. Each finishes at once or reports
 * how long it takes.
 */
import { lookupTable, ownValue } from '../../../base/lookup.ts';
import { describeLimit, LIMITS } from '../../../base/limits.ts';
import { fromGrep } from '../../../base/pattern/dialects.ts';
import { MatchLimitError } from '../../../base/pattern/matcher.ts';
import { compilePattern } from '../../../base/pattern/pattern.ts';
import { PatternSyntaxError } from '../../../base/pattern/syntax.ts';
import { timeText } from '../../../kube/notation/time.ts';
import {
  absolute,
  exists,
  type Files,
  installProgram,
  isDevice,
  isDirectory,
  listDirectory,
  readFile,
  removeFile,
  writeFile,
} from './files.ts';
import {
  checkLength,
  countBytes,
  countSteps,
  lengthChecker,
  ShellLimitError,
  type Work,
} from './shell-limits.ts';

/** What a process can learn of the world around it. */
export interface ProcessEnv {
  readonly nowUs: number;
  readonly epochSeconds: number;
  readonly hostname: string;
  readonly ip: string;
  /** What answers a request to this container itself; undefined = nobody listens on the port. */
  readonly get: (port: number, path: string) => { readonly code: number; readonly body: string } | undefined;
  /** The command line of the container's first process. */
  readonly main: string;
  /** Whether the image holds a program of this name. */
  readonly has: (name: string) => boolean;
  /** Whether programs that talk to others can be run beside the shell; if not, they see this Pod only. */
  readonly canCall: boolean;
}

/** The part of a shell that its commands may change. */
export interface ShellDraft {
  /** Changed by `setVariable` only: what a step of the shell changes can be taken back. */
  env: ReadonlyMap<string, string>;
  cwd: string;
  status: number;
  onTerm: string | null;
  /** When the last job in the background ends; 0 = there is none. */
  jobsUntilUs: number;
  readonly files: Files;
  readonly around: ProcessEnv;
  readonly work: Work;
}

export function setVariable(shell: ShellDraft, name: string, value: string): void {
  if (shell.env.size >= LIMITS.shellVariables && !shell.env.has(name))
    throw new ShellLimitError(`out of memory: reached ${describeLimit(LIMITS.shellVariables, 'variables')}`);
  countBytes(shell.work, 2 * shell.env.size);
  shell.env = new Map(shell.env).set(name, value);
}

export interface Result {
  readonly out?: string;
  /** `wait`: a signal ends the sleep. */
  readonly isWait?: boolean;
  readonly err?: string;
  readonly status?: number;
  readonly sleepInUs?: number;
  readonly then?: 'exit' | 'hog' | 'stop-main';
  /** What it would have done or said in a real container. */
  readonly leftOut?: string;
}

type Tool = (args: readonly string[], stdin: string, shell: ShellDraft) => Result;

const OK: Result = {};
const SILENT: Tool = () => OK;
/** Of a program whose answer is not known. */
export const notKnown = (name: string) => `what ${name} does is not simulated; it is taken to succeed`;
const UNKNOWN =
  (name: string): Tool =>
  () => ({ leftOut: notKnown(name) });
const noWay = (name: string) =>
  `${name} sees only its own Pod here; it is taken to succeed and brings nothing`;
/** Of a program that talks to others. */
const UNREACHED =
  (name: string): Tool =>
  () => ({ leftOut: noWay(name) });
const lines = (text: string) =>
  text === '' ? [] : (text.endsWith('\n') ? text.slice(0, -1) : text).split('\n');
const joined = (rows: readonly string[]) => rows.map((row) => `${row}\n`).join('');
const isFlag = (arg: string) => arg.length > 1 && arg.startsWith('-');
const operands = (args: readonly string[]) => args.filter((arg) => !isFlag(arg));
const hasFlag = (args: readonly string[], letter: string) =>
  args.some((arg) => isFlag(arg) && !arg.startsWith('--') && arg.includes(letter));

const DAYS = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'];
const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** strftime for the letters that scripts use. */
export function dateText(
  format: string,
  { nowUs, epochSeconds }: Pick<ProcessEnv, 'nowUs' | 'epochSeconds'>,
): string {
  const seconds = epochSeconds + Math.floor(nowUs / 1_000_000);
  const time = timeText(nowUs, epochSeconds);
  const [year, month, day, clock] = [
    time.slice(0, 4),
    time.slice(5, 7),
    time.slice(8, 10),
    time.slice(11, 19),
  ];
  const field: Readonly<Record<string, string>> = lookupTable({
    Y: year,
    m: month,
    d: day,
    e: day.replace(/^0/, ' '),
    H: clock.slice(0, 2),
    M: clock.slice(3, 5),
    S: clock.slice(6, 8),
    T: clock,
    F: `${year}-${month}-${day}`,
    D: `${month}/${day}/${year.slice(2)}`,
    s: String(seconds),
    N: String((nowUs % 1_000_000) * 1000).padStart(9, '0'),
    a: DAYS[(Math.floor(seconds / 86_400) + 4) % 7] ?? '',
    b: MONTHS[Number(month) - 1] ?? '',
    Z: 'UTC',
    z: '+0000',
    '%': '%',
  });
  return format.replace(/%([a-zA-Z%])/g, (whole, letter: string) => field[letter] ?? whole);
}

/** `-n 5`, `-n5`, `-5`; otherwise ten. */
function countOf(args: readonly string[]): number {
  const at = args.findIndex((arg) => /^-(n|\d)/.test(arg));
  const text = (args[at] ?? '').replace(/^-n?/, '') || (args[at + 1] ?? '');
  return at < 0 ? 10 : Math.abs(Number.parseInt(text, 10) || 0);
}

/** Texts of the named files, or standard input; complaints about those that are not there. */
function inputs(
  name: string,
  paths: readonly string[],
  stdin: string,
  { files, cwd, work }: ShellDraft,
): { readonly texts: readonly (readonly [string, string])[]; readonly err: string } {
  if (paths.length === 0) return { texts: [['-', stdin]], err: '' };
  const texts: (readonly [string, string])[] = [];
  const check = lengthChecker();
  let err = '';
  for (const path of paths) {
    const full = absolute(path, cwd);
    const text = path === '-' ? stdin : full === '/dev/null' ? '' : readFile(files, full);
    countBytes(work, text?.length ?? 0);
    if (text !== undefined) texts.push([path, check(text)]);
    else if (isDirectory(files, full)) err += `${name}: read error: Is a directory\n`;
    else err += `${name}: can't open '${path}': No such file or directory\n`;
  }
  return { texts, err };
}

const cat: Tool = (args, stdin, shell) => {
  const { texts, err } = inputs('cat', operands(args), stdin, shell);
  return { out: texts.map(([, text]) => text).join(''), err, status: err === '' ? 0 : 1 };
};

const headOrTail =
  (tail: boolean): Tool =>
  (args, stdin, shell) => {
    const paths = operands(args.filter((_, i) => !/^-[nc]$/.test(args[i - 1] ?? '')));
    if (tail && paths.includes('/dev/zero')) return { then: 'hog' };
    const follows = tail && (hasFlag(args, 'f') || hasFlag(args, 'F'));
    const { texts, err } = inputs(tail ? 'tail' : 'head', paths, stdin, shell);
    const count = countOf(args);
    const rows = texts.map(([, text]) =>
      joined(
        tail ? lines(text).slice(count === 0 ? lines(text).length : -count) : lines(text).slice(0, count),
      ),
    );
    return {
      out: rows.join(''),
      err,
      status: err === '' ? 0 : 1,
      ...(follows ? { sleepInUs: Number.POSITIVE_INFINITY } : {}),
    };
  };

const ls: Tool = (args, _, { files, cwd }) => {
  const paths = operands(args);
  const all = hasFlag(args, 'a');
  let out = '';
  let err = '';
  for (const path of paths.length === 0 ? ['.'] : paths) {
    const full = absolute(path, cwd);
    if (readFile(files, full) !== undefined) out += `${path}\n`;
    else if (isDirectory(files, full))
      out += joined(listDirectory(files, full).filter((name) => all || !name.startsWith('.')));
    else err += `ls: ${path}: No such file or directory\n`;
  }
  return { out, err, status: err === '' ? 0 : 1 };
};

/** Whether a line matches. A pattern that is invalid or too costly to match is an error. */
function matcher(args: readonly string[], source: string): (line: string) => boolean {
  const has = (flag: string) => hasFlag(args, flag);
  const pattern = compilePattern(fromGrep(source, has), has('i') ? 'i' : '');
  if ('error' in pattern) throw new PatternSyntaxError(`bad regex '${source}': ${pattern.error}`);
  return (line) => pattern.findAll(line, 1).length > 0;
}

/** Makes an error in a pattern fail only the command. */
const withPatterns =
  (name: string, tool: Tool): Tool =>
  (args, stdin, shell) => {
    try {
      return tool(args, stdin, shell);
    } catch (error) {
      if (!(error instanceof PatternSyntaxError || error instanceof MatchLimitError)) throw error;
      return { err: `${name}: ${error.message}\n`, status: 2 };
    }
  };

const grep = withPatterns('grep', (args, stdin, shell) => {
  const [pattern = '', ...paths] = operands(args);
  const { texts, err } = inputs('grep', paths, stdin, shell);
  const matches = matcher(args, pattern);
  const inverted = hasFlag(args, 'v');
  const found = texts.flatMap(([path, text]) =>
    lines(text)
      .filter((line) => matches(line) !== inverted)
      .map((line) => (texts.length > 1 ? `${path}:${line}` : line)),
  );
  const out = hasFlag(args, 'q') ? '' : hasFlag(args, 'c') ? `${found.length}\n` : joined(found);
  return { out, err, status: found.length > 0 ? 0 : 1 };
});

const wc: Tool = (args, stdin, shell) => {
  const { texts, err } = inputs('wc', operands(args), stdin, shell);
  const out = texts.map(([path, text]) => {
    const counts = [
      ['l', text.split('\n').length - 1],
      ['w', text.split(/\s+/).filter((word) => word !== '').length],
      ['c', text.length],
    ] as const;
    const wanted = counts.filter(([letter]) => hasFlag(args, letter));
    const shown = (wanted.length > 0 ? wanted : counts).map(([, n]) => String(n));
    return [...shown, ...(path === '-' ? [] : [path])].join(' ');
  });
  return { out: joined(out), err, status: err === '' ? 0 : 1 };
};

const ESCAPES: Readonly<Record<string, string>> = lookupTable({
  n: '\n',
  t: '\t',
  r: '\r',
  '\\': '\\',
  a: '',
  e: '\u001B',
});
const unescaped = (text: string) =>
  text.replace(/\\(.)/g, (whole, letter: string) => ESCAPES[letter] ?? whole);

const echo: Tool = (args) => {
  let from = 0;
  while (/^-[neE]+$/.test(args[from] ?? '')) from += 1;
  const flags = args.slice(0, from).join('');
  const text = args.slice(from).join(' ');
  return { out: (flags.includes('e') ? unescaped(text) : text) + (flags.includes('n') ? '' : '\n') };
};

const printf: Tool = ([format = '', ...rest]) => {
  const text = unescaped(format);
  const holes = (text.match(/%[-0-9.]*[sdif]/g) ?? []).length;
  let out = '';
  for (let at = 0; at === 0 || (holes > 0 && at < rest.length); at += Math.max(1, holes)) {
    let next = at;
    out += text.replace(/%(%|[-0-9.]*[sdif])/g, (whole, kind: string) =>
      kind === '%' ? '%' : (rest[next++] ?? (whole.endsWith('s') ? '' : '0')),
    );
    checkLength(out.length);
  }
  return { out };
};

function seconds(text: string): number {
  if (text === 'infinity') return Number.POSITIVE_INFINITY;
  const unit = { s: 1, m: 60, h: 3600, d: 86_400 }[text.slice(-1)] ?? 0;
  const number = Number(unit === 0 ? text : text.slice(0, -1));
  return text !== '' && Number.isFinite(number) && number >= 0 ? number * (unit || 1) : Number.NaN;
}

/** `5`, `2m`; NaN for what is no time. */
export const durationInUs = (text: string): number => Math.round(seconds(text) * 1_000_000);

const sleep: Tool = (args) => {
  const total = args.reduce((sum, text) => sum + seconds(text), 0);
  if (args.length === 0 || Number.isNaN(total))
    return { err: `sleep: invalid number '${args[0] ?? ''}'\n`, status: 1 };
  return { sleepInUs: total === Number.POSITIVE_INFINITY ? total : Math.round(total * 1_000_000) };
};

const COMPARISONS: Readonly<Record<string, (a: number, b: number) => boolean>> = lookupTable({
  '-eq': (a, b) => a === b,
  '-ne': (a, b) => a !== b,
  '-lt': (a, b) => a < b,
  '-le': (a, b) => a <= b,
  '-gt': (a, b) => a > b,
  '-ge': (a, b) => a >= b,
});

function unary(flag: string, value: string, { files, cwd }: ShellDraft): boolean {
  const path = absolute(value, cwd);
  switch (flag) {
    case '-z':
      return value === '';
    case '-n':
      return value !== '';
    case '-d':
      return isDirectory(files, path);
    case '-f':
      return readFile(files, path) !== undefined;
    case '-s':
      return (readFile(files, path) ?? '') !== '';
    default:
      return exists(files, path);
  }
}

function holds(args: readonly string[], shell: ShellDraft): boolean {
  const either = args.indexOf('-o');
  if (either > 0) return holds(args.slice(0, either), shell) || holds(args.slice(either + 1), shell);
  const both = args.indexOf('-a');
  if (both > 0) return holds(args.slice(0, both), shell) && holds(args.slice(both + 1), shell);
  const [first = '', second, third = ''] = args;
  if (first === '!') return !holds(args.slice(1), shell);
  if (second === undefined) return first !== '';
  if (args.length === 2) return unary(first, second, shell);
  const compare = COMPARISONS[second];
  if (compare) return compare(Number(first), Number(third));
  if (second === '=~') return matcher(['-E'], third)(first);
  const same = second === '==' ? matchesGlob(first, third) : first === third;
  return second === '!=' ? !same : same;
}

const test = withPatterns('sh', (args, _, shell) => ({
  status: holds(args.at(-1) === ']' || args.at(-1) === ']]' ? args.slice(0, -1) : args, shell) ? 0 : 1,
}));

/** One complaint or one success for each path. */
const onPaths =
  (name: string, act: (path: string, args: readonly string[], shell: ShellDraft) => string): Tool =>
  (args, _, shell) => {
    let err = '';
    for (const path of operands(args)) {
      countSteps(shell.work, 1);
      const why = act(absolute(path, shell.cwd), args, shell);
      if (why !== '') err += `${name}: ${path}: ${why}\n`;
    }
    return { err, status: err === '' ? 0 : 1 };
  };

const touch = onPaths('touch', (path, _, { files }) =>
  exists(files, path) ? '' : writeFile(files, path, ''),
);
const remove = onPaths('rm', (path, args, { files }) => {
  if (!exists(files, path)) return hasFlag(args, 'f') ? '' : 'No such file or directory';
  if (isDirectory(files, path) && !hasFlag(args, 'r')) return 'is a directory';
  return removeFile(files, path);
});
const mkdir = onPaths('mkdir', (path, args, { files }) => {
  const parents = hasFlag(args, 'p');
  if (exists(files, path)) return parents ? '' : 'File exists';
  const parts = path.slice(1).split('/');
  if (parents)
    for (let i = 1; i < parts.length; i += 1) {
      const parent = `/${parts.slice(0, i).join('/')}`;
      if (!exists(files, parent)) writeFile(files, `${parent}/`, '');
    }
  return writeFile(files, `${path}/`, '');
});

const copy =
  (moves: boolean): Tool =>
  (args, _, { files, cwd }) => {
    const paths = operands(args).map((path) => absolute(path, cwd));
    const target = paths.pop() ?? '/';
    let err = '';
    for (const path of paths) {
      const to = isDirectory(files, target) ? `${target}/${path.split('/').pop()}` : target;
      const text = readFile(files, path);
      const why = text === undefined ? 'No such file or directory' : writeFile(files, to, text);
      if (why !== '') err += `${moves ? 'mv' : 'cp'}: can't stat '${path}': ${why}\n`;
      else if (moves) removeFile(files, path);
    }
    return { err, status: err === '' ? 0 : 1 };
  };

const variables: Tool = (args, _, { env }) => {
  const check = lengthChecker();
  const name = operands(args)[0];
  if (name !== undefined) return env.has(name) ? { out: `${env.get(name)}\n` } : { status: 1 };
  return { out: joined([...env].map(([key, value]) => check(`${key}=${value}`))) };
};

const assign: Tool = (args, _, shell) => {
  for (const arg of operands(args)) {
    const equals = arg.indexOf('=');
    if (equals > 0) setVariable(shell, arg.slice(0, equals), arg.slice(equals + 1));
  }
  return OK;
};

const seq: Tool = (args) => {
  const numbers = args.map(Number).filter(Number.isFinite);
  const [first, last] = numbers.length > 1 ? [numbers[0], numbers.at(-1)] : [1, numbers[0]];
  const step = numbers.length > 2 ? (numbers[1] as number) : 1;
  const rows: string[] = [];
  for (let n = first ?? 1; step > 0 && n <= (last ?? 0); n += step) {
    if (rows.length === LIMITS.seqLines)
      return { out: joined(rows), err: `seq: stopped at ${describeLimit(LIMITS.seqLines, 'lines')}\n` };
    rows.push(String(n));
  }
  return { out: joined(rows) };
};

const URL = /^(?:https?:\/\/)?(localhost|127\.0\.0\.1|[^/:]+)(?::(\d+))?(\/\S*)?$/;

/** Where no program can be run beside the shell, as for a probe: what runs in the Pod itself answers, and a request to others succeeds and brings nothing. */
const fetch =
  (name: string): Tool =>
  (args, _, { around }) => {
    const found = URL.exec(operands(args).at(-1) ?? '');
    const own = found && ['localhost', '127.0.0.1', around.ip, around.hostname].includes(found[1] as string);
    if (!found || !own) return { leftOut: noWay(name) };
    const port = Number(found[2] ?? 80);
    const answer = around.get(port, found[3] ?? '/');
    if (!answer) return { err: `can't connect to remote host (127.0.0.1): Connection refused\n`, status: 1 };
    const fails = answer.code >= 400;
    return {
      out: fails ? '' : answer.body,
      err: fails ? `server returned error: HTTP/1.1 ${answer.code}\n` : '',
      status: fails ? 1 : 0,
    };
  };

/** Packages whose program has another name. */
const PROGRAMS_OF: Readonly<Record<string, readonly string[]>> = lookupTable({
  'bind-tools': ['dig', 'nslookup'],
  dnsutils: ['dig', 'nslookup'],
  'iputils-ping': ['ping'],
  iputils: ['ping'],
  'netcat-openbsd': ['nc'],
  'netcat-traditional': ['nc'],
  netcat: ['nc'],
  'busybox-extras': ['telnet'],
  procps: ['ps', 'top', 'free'],
  'postgresql-client': ['psql'],
});

/** `apk add`, `apt-get install`: what a package is named for can be run afterwards. */
const install =
  (verb: string): Tool =>
  (args, _, { files }) => {
    const [first, ...packages] = operands(args);
    if (first !== verb) return OK;
    for (const name of packages)
      for (const program of PROGRAMS_OF[name] ?? [name]) installProgram(files, program);
    return { sleepInUs: packages.length * 800_000 };
  };

/** `git clone URL [FOLDER]` makes the folder; what a repository holds nobody knows here. */
const git: Tool = (args, _, { files, cwd }) => {
  const [
    verb,
    url = '',
    folder = url
      .split('/')
      .pop()
      ?.replace(/\.git$/, '') ?? '',
  ] = operands(args);
  if (verb !== 'clone') return { leftOut: notKnown('git') };
  const path = absolute(folder, cwd);
  if (!exists(files, path)) writeFile(files, `${path}/`, '');
  writeFile(files, `${path}/.git/`, '');
  return {
    err: `Cloning into '${folder}'...\n`,
    sleepInUs: 900_000,
    leftOut: 'the folder of a clone stays empty',
  };
};

/** The container's first process, and this one. */
const processes: Tool = (_, __, { around }) => ({
  out: `PID   USER     TIME  COMMAND\n    1 root      0:00 ${around.main}\n   29 root      0:00 ps\n`,
});

/** PID 1 gets no SIGKILL from inside its own namespace. */
const kill: Tool = (args) =>
  operands(args).includes('1') && !args.includes('-9') && !args.includes('-KILL')
    ? { then: 'stop-main' }
    : OK;

const trap: Tool = ([action = '', ...signals], _, shell) => {
  if (signals.some((name) => name.endsWith('TERM') || name === '15'))
    shell.onTerm = action === '-' ? null : action;
  return OK;
};

const expression: Tool = (args) => {
  const [a, sign, b] = [Number(args[0]), args[1], Number(args[2])];
  const results = { '+': a + b, '-': a - b, '*': a * b, '/': Math.trunc(a / b), '%': a % b };
  const value = ownValue(results, sign ?? '') ?? args[0];
  return { out: `${value ?? ''}\n`, status: value === 0 ? 1 : 0 };
};

const wait: Tool = (_, __, { jobsUntilUs, around }) => ({
  sleepInUs: Math.max(0, jobsUntilUs - around.nowUs),
  isWait: true,
});

interface Client {
  readonly port: number;
  /** The server whose image holds it. */
  readonly server: string;
  readonly says: string;
}

/** Programs that ask a server whether it is there, as probes use them. */
export const CLIENTS: ReadonlyMap<string, Client> = new Map([
  ['redis-cli', { port: 6379, server: 'redis-server', says: 'PONG' }],
  [
    'pg_isready',
    { port: 5432, server: 'postgres', says: '/var/run/postgresql:5432 - accepting connections' },
  ],
  ['psql', { port: 5432, server: 'postgres', says: '' }],
  ['mysqladmin', { port: 3306, server: 'mysqld', says: 'mysqld is alive' }],
  ['mysql', { port: 3306, server: 'mysqld', says: '' }],
  ['mariadb-admin', { port: 3306, server: 'mariadbd', says: 'mysqld is alive' }],
  ['mongosh', { port: 27017, server: 'mongod', says: '{ ok: 1 }' }],
  ['mongo', { port: 27017, server: 'mongod', says: '{ "ok" : 1 }' }],
  ['rabbitmq-diagnostics', { port: 5672, server: 'rabbitmq-server', says: 'Ping succeeded' }],
]);

const ask =
  (name: string, { port, says }: Client): Tool =>
  (_, __, { around }) =>
    around.get(port, '/')
      ? { out: says === '' ? '' : `${says}\n` }
      : { err: `${name}: could not connect to 127.0.0.1:${port}: Connection refused\n`, status: 1 };

export const TOOLS: ReadonlyMap<string, Tool> = new Map<string, Tool>([
  ...[...CLIENTS].map(([name, client]): [string, Tool] => [name, ask(name, client)]),
  ['cat', cat],
  ['wait', wait],
  ['head', headOrTail(false)],
  ['tail', headOrTail(true)],
  ['ls', ls],
  ['grep', grep],
  ['wc', wc],
  ['echo', echo],
  ['printf', printf],
  ['sleep', sleep],
  ['test', test],
  ['[', test],
  ['[[', test],
  ['touch', touch],
  ['rm', remove],
  ['mkdir', mkdir],
  ['cp', copy(false)],
  ['mv', copy(true)],
  ['env', variables],
  ['printenv', variables],
  ['export', assign],
  ['seq', seq],
  ['wget', fetch('wget')],
  ['curl', fetch('curl')],
  ['apk', install('add')],
  ['apt-get', install('install')],
  ['apt', install('install')],
  ['git', git],
  ['ps', processes],
  ['kill', kill],
  ['trap', trap],
  ['expr', expression],
  [
    'date',
    (args, _, { around }) => ({
      out: `${dateText(args.find((a) => a.startsWith('+'))?.slice(1) ?? '%a %b %e %T UTC %Y', around)}\n`,
    }),
  ],
  ['hostname', (args, _, { around }) => ({ out: `${hasFlag(args, 'i') ? around.ip : around.hostname}\n` })],
  ['whoami', () => ({ out: 'root\n' })],
  ['id', (args) => ({ out: hasFlag(args, 'u') ? '0\n' : 'uid=0(root) gid=0(root) groups=0(root)\n' })],
  [
    'uname',
    (args) => ({
      out: hasFlag(args, 'r') ? '6.1.0-40-amd64\n' : hasFlag(args, 'm') ? 'x86_64\n' : 'Linux\n',
    }),
  ],
  ['pwd', (_, __, { cwd }) => ({ out: `${cwd}\n` })],
  ['basename', ([path = '']) => ({ out: `${path.split('/').pop() ?? ''}\n` })],
  [
    'sort',
    (args, stdin, shell) => {
      const { texts, err } = inputs('sort', operands(args), stdin, shell);
      const rows = lines(texts.map(([, text]) => text).join('')).sort();
      return { out: joined(hasFlag(args, 'r') ? rows.reverse() : rows), err };
    },
  ],
  [
    'tee',
    (args, stdin, shell) => {
      const write = onPaths('tee', (path) => (isDevice(path) ? '' : writeFile(shell.files, path, stdin)));
      return { ...write(args, stdin, shell), out: stdin };
    },
  ],
  [
    'cd',
    ([path = '/root'], _, shell) => {
      const full = absolute(path, shell.cwd);
      if (!isDirectory(shell.files, full))
        return { err: `sh: cd: can't cd to ${path}: No such file or directory\n`, status: 2 };
      shell.cwd = full;
      return OK;
    },
  ],
  [
    'exit',
    ([code], _, { status }) => ({ status: code === undefined ? status : Number(code) & 255, then: 'exit' }),
  ],
  ['timeout', SILENT],
  ['true', SILENT],
  [':', SILENT],
  ['false', () => ({ status: 1 })],
  ['read', () => ({ status: 1 })],
  ['yes', () => ({ sleepInUs: Number.POSITIVE_INFINITY })],
  ['top', () => ({ sleepInUs: Number.POSITIVE_INFINITY })],
  ...['set', 'unset', 'ln', 'chmod', 'chown', 'sync'].map((name): [string, Tool] => [name, SILENT]),
  ...['nc', 'nslookup', 'ping', 'telnet', 'getent'].map((name): [string, Tool] => [name, UNREACHED(name)]),
  ...['df', 'free', 'sed', 'awk', 'tr', 'cut', 'uniq', 'xargs', 'vi', 'tar', 'find', 'chroot', 'mount'].map(
    (name): [string, Tool] => [name, UNKNOWN(name)],
  ),
]);

/** Whether a text matches a pattern of `*` and `?`. Takes time in proportion to the product of both lengths at most. */
export function matchesGlob(text: string, pattern: string): boolean {
  let [t, p, star, mark] = [0, 0, -1, 0];
  while (t < text.length) {
    if (pattern[p] === '*') {
      star = p;
      mark = t;
      p += 1;
    } else if (p < pattern.length && (pattern[p] === '?' || pattern[p] === text[t])) {
      p += 1;
      t += 1;
    } else if (star >= 0) {
      p = star + 1;
      mark += 1;
      t = mark;
    } else return false;
  }
  while (pattern[p] === '*') p += 1;
  return p === pattern.length;
}
