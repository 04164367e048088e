/** `:set`. */
import { Unsupported, VimError } from './errors.ts';
import type { Scanner } from './scanner.ts';

/** Vim's defaults, changed by the `set number expandtab tabstop=2 shiftwidth=2` that exam guides recommend. */
export const DEFAULT_OPTIONS = {
  autoindent: false,
  expandtab: true,
  ignorecase: false,
  list: false,
  number: true,
  paste: false,
  shiftwidth: 2,
  softtabstop: 0,
  tabstop: 2,
};

export type Options = Readonly<typeof DEFAULT_OPTIONS> & { readonly beforePaste?: Partial<Options> };
type OptionName = keyof typeof DEFAULT_OPTIONS;

const SHORT_NAMES: ReadonlyMap<string, string> = new Map([
  ['ai', 'autoindent'],
  ['et', 'expandtab'],
  ['ic', 'ignorecase'],
  ['nu', 'number'],
  ['sw', 'shiftwidth'],
  ['sts', 'softtabstop'],
  ['ts', 'tabstop'],
]);
const MAX_WIDTH = 100;

const isOptionName = (name: string): name is OptionName => Object.hasOwn(DEFAULT_OPTIONS, name);

/** `paste` turns three options off, and `nopaste` restores them. */
function withPaste(options: Options, paste: boolean): Options {
  if (!paste) return { ...options, ...options.beforePaste, paste, beforePaste: {} };
  const { autoindent, expandtab, softtabstop } = options;
  const saved = options.paste ? options : { ...options, beforePaste: { autoindent, expandtab, softtabstop } };
  return { ...saved, paste, autoindent: false, expandtab: false, softtabstop: 0 };
}

function withWidth(options: Options, name: OptionName, word: string): Options {
  const digits = /^[a-z]+[=:](0|[1-9]\d*)$/.exec(word)?.[1];
  if (digits === undefined || Number(digits) > MAX_WIDTH) throw new Unsupported(`:set ${word}`);
  if (name === 'tabstop' && digits === '0') throw new VimError(`E487: Argument must be positive: ${word}`);
  return { ...options, [name]: Number(digits) };
}

/** Returns the new options, or the answer to a query such as `ts?`. */
function setOption(options: Options, word: string): Options | string {
  const [, prefix = '', typed = '', suffix = ''] = /^(no|inv)?([a-z]*)(.*)$/.exec(word) ?? [];
  const name = SHORT_NAMES.get(typed) ?? typed;
  if (!isOptionName(name)) throw new Unsupported(`:set ${word}`);
  const value = options[name];
  if (typeof value === 'number')
    return /^[a-z]+\??$/.test(word) ? `${name}=${value}` : withWidth(options, name, word);
  if (suffix === '?') return value ? name : `no${name}`;
  if (suffix !== '' && suffix !== '!') throw new Unsupported(`:set ${word}`);
  const isOn = prefix === 'inv' || suffix === '!' ? !value : prefix === '';
  return name === 'paste' ? withPaste(options, isOn) : { ...options, [name]: isOn };
}

export function setOptions(state: { options: Options; message: string }, input: Scanner): void {
  const answers: string[] = [];
  const words = input.token(/^[^|"]*/).trim();
  for (const word of words.split(/\s+/)) {
    const result = setOption(state.options, word);
    if (typeof result === 'string') answers.push(result);
    else state.options = result;
  }
  state.message = answers.join('  ');
}
