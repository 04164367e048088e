/** Generates command lines with an empty, missing or odd argument. */
import { type RandomStream, streamSeed, WordStream } from '../../../src/base/hashing/random-stream.ts';
import { CONTAINER_TOOLS } from '../../../src/engine/node/runtime/shell/container-tools.ts';
import { BUILTIN_NAMES, UTILITIES } from '../../../src/engine/shell/builtins/builtins.ts';
import { quotedIfNeeded } from '../../../src/engine/shell/syntax/escapes.ts';
import { TOOLS } from '../../../src/engine/shell/tools/tools.ts';
import { MACHINE_PROGRAMS } from '../../../src/engine/wires/machine.ts';
import { CLIENT_PROGRAMS } from '../../../src/engine/wires/program.ts';
import { ODD_NAMES } from '../../../src/host/testing/hostile-actions.ts';
import {
  COMMANDS,
  type CommandSpec,
  type FlagSpec,
  GLOBAL_FLAGS,
} from '../../../src/kube/cli/kubectl-grammar.ts';
import { SHELL_COMMANDS } from '../../../src/kube/cli/shell-commands.ts';
import {
  CONTAINER_SAMPLES,
  FLAG_VALUES,
  KUBECTL_SAMPLES,
  NODE_SAMPLES,
  type Sample,
  TERMINAL_SAMPLES,
} from './samples.ts';

const ODD_WORDS = [
  ...String.raw`- -- . .. / a/ /a a/b/c pod/ ../a = a= =a a=b=c , a, : a: :a @ % %zz * ? # [ ] ( { } {} [] " ' \ $ a.b.c.d A_B`.split(
    ' ',
  ),
  ...'-1 1.5 1e99 65536 99999999999999999999 NaN Infinity 0x 0s -1s 9999999h null true'.split(' '),
  ...'empty.yaml unnamed.yaml null.yaml app 中文 😀 \ud83d \0'.split(' '),
  ...ODD_NAMES,
  ' ',
  '\n',
  'a'.repeat(300),
];

const ARGUMENTS: Readonly<Record<CommandSpec['args'], readonly string[]>> = {
  resource: [
    'deployment web',
    'deployment/web',
    'pod shell',
    'svc/web',
    'node node-1',
    'cronjob/tick',
    'pods',
  ],
  pod: ['shell', 'deployment/web'],
  node: ['node-1'],
  context: ['kubernetes-admin@kubernetes'],
  name: ['new'],
  none: [''],
};
const TYPED_VALUES = { bool: 'false', int: '1', duration: '1s' } as const;

const SHELL_NAMES = [...BUILTIN_NAMES, ...Object.keys(UTILITIES), ...Object.keys(TOOLS)];
const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'.split('');

const bare = (name: string): Sample => ({ words: [name], optional: ['text', 'app', '1'] });

/** The commands of one place, which are taken in a shuffled rotation so that a short run reaches many. */
class Rotation<T> {
  private readonly all: readonly T[];
  private left: T[] = [];

  constructor(all: readonly T[]) {
    this.all = all;
  }

  next(random: RandomStream): T {
    if (this.left.length === 0) this.left = [...this.all];
    return this.left.splice(Math.floor(random.next() * this.left.length), 1)[0] as T;
  }
}

const commandsOf = (samples: readonly Sample[], names: Iterable<string>) =>
  new Rotation([...samples, ...[...new Set(names)].map(bare)]);

export class LineGenerator {
  private readonly random: RandomStream;
  private readonly placeholders: Readonly<Record<string, string>>;
  private readonly kubectl = new Rotation(COMMANDS);
  private readonly terminal = commandsOf(TERMINAL_SAMPLES, [...SHELL_NAMES, ...SHELL_COMMANDS]);
  private readonly node = commandsOf(NODE_SAMPLES, MACHINE_PROGRAMS);
  private readonly container = commandsOf(CONTAINER_SAMPLES, [
    ...CLIENT_PROGRAMS,
    ...Object.keys(CONTAINER_TOOLS),
  ]);

  /** `placeholders` has the values of `ID` and `NODE_IP` in the samples. */
  constructor(seed: number, placeholders: Readonly<Record<string, string>>) {
    this.random = new WordStream(new Int32Array(streamSeed(seed, 'odd-lines')), 0);
    this.placeholders = placeholders;
  }

  next(machine: string): string {
    const { random } = this;
    const chance = random.next();
    if (chance < 0.45) return `kubectl ${this.kubectlArguments()}`;
    if (chance < 0.62) return `${random.pick(['', 'cat text | '])}${this.line(this.terminal)}`;
    if (chance < 0.8) return `ssh ${machine} ${quotedIfNeeded(`. ./etcd.env; ${this.line(this.node)}`)}`;
    if (chance < 0.86) return `kubectl exec shell -- ${this.line(this.terminal)}`;
    if (chance < 0.96) return `kubectl exec tools -- ${this.line(this.container)}`;
    return `kubectl run new --image=example/tools --command -- ${this.line(this.container)}`;
  }

  private kubectlArguments(): string {
    const { random } = this;
    const { name, args, flags } = this.kubectl.next(random);
    const prefix = name.split(' ');
    const own = KUBECTL_SAMPLES.filter(
      ({ words }) => `${words.join(' ')} `.startsWith(`${name} `) && (name !== 'create' || words[1] === '-f'),
    );
    const words =
      own.length > 0 && random.next() < 0.8
        ? random.pick(own).words.slice(prefix.length)
        : random.pick(ARGUMENTS[args]).split(' ').filter(Boolean);
    const options = this.several(() =>
      this.flag(random.pick(flags.length > 0 && random.next() < 0.85 ? flags : GLOBAL_FLAGS)),
    );
    const end = words.includes('--') ? words.indexOf('--') : words.length;
    return this.join([...prefix, ...this.damage(words.toSpliced(end, 0, ...options))]);
  }

  private flag({ name, value, values = [], type }: FlagSpec): string {
    const { random } = this;
    if (value !== 'required' && random.next() < 0.8) return `--${name}`;
    const sampled = FLAG_VALUES.find(({ words }) => words[0] === name)?.words.slice(1) ?? [];
    const valid = [...values, ...sampled];
    const text = valid.length > 0 ? random.pick(valid) : type ? TYPED_VALUES[type] : 'web';
    return `--${name}=${random.next() < 0.25 ? this.damageWord(text) : text}`;
  }

  private line(commands: Rotation<Sample>): string {
    const { random } = this;
    const { words, optional } = commands.next(random);
    const extra = this.several(() =>
      optional.length > 0 && random.next() < (words.length > 1 ? 0.85 : 0.5)
        ? random.pick(optional)
        : `-${random.pick(LETTERS)}`,
    );
    // A bare command has nothing else to damage, and its flags come first.
    const args = words.length > 1 ? [...words.slice(1), ...(optional.length > 0 ? extra : [])] : extra.sort();
    return this.join([words[0] as string, ...this.damage(args)]);
  }

  private several(make: () => string): string[] {
    return Array.from({ length: this.random.pick([0, 1, 1, 2, 3]) }, make);
  }

  private oddWord(): string {
    return this.random.next() < 0.25 ? '' : this.random.pick(ODD_WORDS);
  }

  /** Replaces the word or one of its pieces, or cuts it short. */
  private damageWord(word: string): string {
    const { random } = this;
    const chance = random.next();
    if (chance < 0.35) return word.replace(/^(--[\w-]+=|-\w)?.*/s, (_, flag = '') => flag + this.oddWord());
    if (chance < 0.5) return word.slice(0, Math.floor(random.next() * word.length));
    const [, flag = '', value = ''] = /^(--[\w-]+=)?(.*)$/s.exec(word) ?? [];
    const pieces = value.match(/\w+|\W/g) ?? [''];
    return flag + pieces.with(Math.floor(random.next() * pieces.length), this.oddWord()).join('');
  }

  private damage(words: readonly string[]): readonly string[] {
    const { random } = this;
    const at = Math.floor(random.next() * words.length);
    const chance = random.next();
    if (chance < 0.1) return words;
    if (chance < 0.2) return words.toSpliced(at, 1);
    if (chance < 0.27) return words.slice(0, at);
    if (chance < 0.42 || words.length === 0)
      return words.toSpliced(at + random.pick([0, 1]), 0, this.oddWord());
    const damaged = words.with(at, this.damageWord(words[at] as string));
    return chance < 0.85 ? damaged : this.damage(damaged);
  }

  private join(words: readonly string[]): string {
    const filled = (word: string) =>
      word.replace(/\b(?:ID|NODE_IP)\b/, (name) => this.placeholders[name] ?? name);
    return words.map((word) => quotedIfNeeded(filled(word))).join(' ');
  }
}
