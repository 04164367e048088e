/** `#run=` links: commands that play in a new cluster. They can be written by hand. */
import { deflateSync } from 'fflate';
import { base64Url } from '../../../base/encoding/base64.ts';
import { normalizeLines } from '../../../base/encoding/user-text.ts';
import { ADD_ONS, readPreset } from '../../../protocol/presets.ts';
import type { Text } from '../../../protocol/text.ts';
import { type Locale, registerTranslations } from '../../kit/catalog.ts';
import en from '../../kit/i18n/en/run-link.json';
import zhCN from '../../kit/i18n/zh-CN/run-link.json';
import { isPreset } from '../worlds.ts';
import { runQueryOf } from './run-query.ts';
import { UnreadableLinkError } from './unreadable-link-error.ts';
import { hashOfDeflated, URL_LENGTH_MAX } from './url-hash.ts';

registerTranslations({ en, 'zh-CN': zhCN });

export interface Run {
  /** The last one is replayed, and the others are its setup. */
  readonly commands: readonly string[];
  /** By their paths in the terminal's home directory. */
  readonly files: Readonly<Record<string, string>>;
  /** The sizes in bytes of files that are there by name only. */
  readonly omitted?: Readonly<Record<string, number>>;
  readonly preset: string;
  readonly seed: number;
}

export interface RunLink extends Run {
  /** Counted from 1. */
  readonly step?: number | undefined;
  readonly locale?: Locale | undefined;
}

/** A link's parameters as they were written. A flag and a fence's option have the same names. */
export interface RunParameters extends Partial<Record<(typeof SINGLE)[number], string | undefined>> {
  readonly commands: readonly string[];
  readonly files: readonly (readonly [name: string, text: string])[];
  readonly omitted?: readonly (readonly [name: string, size: string])[];
}

/** Published links leave these out, so they never change, even if the Playground's cluster does. */
export const RUN_DEFAULTS = { preset: 'ha+dns+fast-metrics', seed: 42 } as const;

/** Whoever plays a run enforces `minutes`. */
export const RUN_LIMITS = { commands: 20, characters: URL_LENGTH_MAX, nodes: 100, minutes: 10 } as const;

/** Some chat programs cut off a longer link. */
const PLAIN_LENGTH_MAX = 2000;
const SINGLE = ['preset', 'seed', 'step', 'lang'] as const;
const NAMES: readonly string[] = ['run', 'file', 'omit', ...SINGLE];
const LOCALES: readonly Locale[] = ['en', 'zh-CN'];
const FORBIDDEN = /(?![\t\n])[\p{Cc}\p{Cs}\p{Bidi_Control}]/u;
const QUOTED_LENGTH_MAX = 60;

function refuse(code: keyof typeof en, params: Text['params'] = {}): never {
  throw new UnreadableLinkError({ code, params });
}

const codeOf = (character: string): string =>
  `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;

/** A short form that is safe to show in a message. */
function quoted(text: string): string {
  const shown = Array.from(text, (one) => (FORBIDDEN.test(one) || one === '\n' ? `<${codeOf(one)}>` : one));
  return shown.length > QUOTED_LENGTH_MAX ? `${shown.slice(0, QUOTED_LENGTH_MAX).join('')}…` : shown.join('');
}

function checkedText(given: string, code: keyof typeof en, params: Text['params']): string {
  const text = normalizeLines(given);
  const [character] = FORBIDDEN.exec(text) ?? [];
  return character === undefined ? text : refuse(code, { ...params, character: codeOf(character) });
}

function commandsOf(commands: readonly string[]): Run['commands'] {
  if (commands.length === 0) refuse('runLink.noCommand');
  return commands.map(
    (command, i) =>
      checkedText(command, 'runLink.commandCharacter', { n: i + 1 }).trim() ||
      refuse('runLink.emptyCommand', { n: i + 1 }),
  );
}

function filesOf(files: RunParameters['files']): Run['files'] {
  const texts = new Map<string, string>();
  for (const [name, text] of files) {
    const value = quoted(name);
    const isRelative = name.split('/').every((part) => !/^\.{0,2}$/.test(part));
    if (!isRelative || /[:\t\n]/.test(name) || FORBIDDEN.test(name)) refuse('runLink.fileName', { value });
    if (texts.has(name)) refuse('runLink.fileTwice', { value });
    texts.set(name, checkedText(text, 'runLink.character', { name: value }));
  }
  return Object.fromEntries(texts);
}

function presetOf(given: string): string {
  const preset = given.trim().replaceAll(' ', '+');
  const value = quoted(preset);
  if (!isPreset(preset, Number.POSITIVE_INFINITY)) {
    const [base = '', ...addOns] = preset.split('+');
    const unknown = addOns.find((name) => !ADD_ONS.some((one) => one === name));
    if (unknown !== undefined) refuse('runLink.addOn', { value, name: quoted(unknown) });
    const isBase = isPreset(`${base}+dns`, Number.POSITIVE_INFINITY);
    refuse(isBase ? 'runLink.conflict' : 'runLink.preset', { value });
  }
  const { kind, nodeCount: n } = readPreset(preset);
  if (kind === 'federation') refuse('runLink.federation', { value });
  return n > RUN_LIMITS.nodes ? refuse('runLink.nodes', { value, n, most: RUN_LIMITS.nodes }) : preset;
}

const numberOf = (text: string, pattern: RegExp, code: keyof typeof en): number =>
  pattern.test(text) ? Number(text) : refuse(code, { value: quoted(text) });

const localeOf = (text: string): Locale =>
  LOCALES.find((one) => one === text) ?? refuse('runLink.lang', { value: quoted(text) });

/** Throws an UnreadableLinkError that names the first mistake. Only a link limits how much a run holds. */
export function readRunParameters(parameters: RunParameters): RunLink {
  const { commands, files, omitted = [], preset, seed, step, lang } = parameters;
  const sizes = new Map(omitted.map(([name, size]) => [name, numberOf(size, /^\d{1,15}$/, 'runLink.size')]));
  const all = Object.entries(filesOf([...files, ...omitted]));
  return {
    commands: commandsOf(commands),
    files: Object.fromEntries(all.filter(([name]) => !sizes.has(name))),
    ...(sizes.size > 0 && { omitted: Object.fromEntries(sizes) }),
    preset: preset === undefined ? RUN_DEFAULTS.preset : presetOf(preset),
    seed: seed === undefined ? RUN_DEFAULTS.seed : numberOf(seed, /^-?\d{1,15}$/, 'runLink.seed'),
    ...(step !== undefined && { step: numberOf(step, /^[1-9]\d{0,3}$/, 'runLink.step') }),
    ...(lang !== undefined && { locale: localeOf(lang) }),
  };
}

/** What stays readable is harmless in Markdown, in HTML and in the templates of site generators. */
const encoded = (text: string): string =>
  encodeURIComponent(text)
    .replaceAll(/%(?:2F|3A|3D|2C|40)/g, decodeURIComponent)
    .replaceAll(/[()'!*]|[.,:]$/g, (sign) => `%${codeOf(sign).slice(-2)}`)
    .replaceAll('%20', '+');

export function checkCommandCount(n: number): void {
  if (n > RUN_LIMITS.commands) refuse('runLink.commands', { n, most: RUN_LIMITS.commands });
}

function checkSize(commandCount: number, length: number): void {
  const { characters } = RUN_LIMITS;
  checkCommandCount(commandCount);
  if (length > characters) refuse('runLink.long', { length, most: characters });
}

/**
 * The part of an address after `#`. A long one is compressed into the `v1.` form, by a library whose output is
 * the same everywhere. Throws an UnreadableLinkError if the run is too large.
 */
export function formatRunLink({
  commands,
  files,
  omitted = {},
  preset,
  seed,
  step,
  locale,
}: RunLink): string {
  const plain = [
    ...commands.map((command) => `run=${encoded(command)}`),
    ...Object.entries(files).map(([name, text]) => `file=${encoded(`${name}:${text}`)}`),
    ...Object.entries(omitted).map(([name, size]) => `omit=${encoded(`${name}:${size}`)}`),
    preset !== RUN_DEFAULTS.preset && `preset=${preset}`,
    seed !== RUN_DEFAULTS.seed && `seed=${seed}`,
    step !== undefined && `step=${step}`,
    locale !== undefined && `lang=${locale}`,
  ]
    .filter(Boolean)
    .join('&');
  checkSize(commands.length, plain.length);
  if (plain.length <= PLAIN_LENGTH_MAX) return plain;
  const packed = hashOfDeflated(base64Url(deflateSync(new TextEncoder().encode(plain), { level: 9 })));
  return packed.length < plain.length ? packed : plain;
}

function entriesOf(query: string): readonly (readonly [name: string, value: string])[] {
  return query.split('&').map((pair) => {
    const [name, value] = [...new URLSearchParams(pair)][0] ?? refuse('runLink.ampersand');
    if (!NAMES.includes(name))
      refuse('runLink.unknown', { name: quoted(name.trim()), names: NAMES.join(', ') });
    // URLSearchParams replaces the bytes that it cannot decode.
    if (value.includes('\ufffd') && !/\ufffd|%ef%bf%bd/i.test(pair)) refuse('runLink.encoding', { name });
    return [name, value];
  });
}

function fileOf(value: string): readonly [name: string, text: string] {
  const colon = value.indexOf(':');
  return colon < 0
    ? refuse('runLink.file', { value: quoted(value) })
    : [value.slice(0, colon), value.slice(colon + 1)];
}

/**
 * Null if the hash is not a run link. Throws an UnreadableLinkError that names its mistake. Call it before
 * `decodeMomentHash`, which takes any `v1.` link for a moment.
 */
export async function parseRunLink(hash: string): Promise<RunLink | null> {
  const query = await runQueryOf(hash);
  if (query === null) return null;
  checkSize(query.match(/(?:^|&)run=/g)?.length ?? 0, query.length);
  const entries = entriesOf(query);
  const all = (name: string) => entries.flatMap(([key, value]) => (key === name ? value : []));
  const single = SINGLE.map(
    (name) => [name, all(name).length > 1 ? refuse('runLink.twice', { name }) : all(name)[0]] as const,
  );
  return readRunParameters({
    ...Object.fromEntries(single),
    commands: all('run'),
    files: all('file').map(fileOf),
    omitted: all('omit').map(fileOf),
  });
}
