/** Settings of a plugin, each as the kind that the plugin wants. What is wrong with them is told with its place. */
import type { Json } from '../../../../../kube/json/value.ts';
import type { SourcePosition, PluginNode, Section, Setting, Value } from './syntax.ts';

export class SettingProblem extends Error {}

const at = ({ line, column }: SourcePosition) => `at line ${line}, column ${column}`;

/** The sentence about a plugin that is not there, with those that are. */
export function missingPlugin(
  kind: Section,
  { name, place }: PluginNode,
  known: readonly string[],
): SettingProblem {
  return new SettingProblem(
    `Couldn't find any ${kind} plugin named '${name}'. Are you sure this is correct? It stands ${at(place)}; the model knows ${known.join(', ')}`,
  );
}

export function jsonOf(value: Value): Json {
  switch (value.kind) {
    case 'text':
      return value.text;
    case 'number':
      return value.number;
    case 'list':
      return value.items.map(jsonOf);
    case 'hash':
      return Object.fromEntries(value.entries.map(([key, inner]) => [key, jsonOf(inner)]));
    case 'plugin':
      return value.plugin.name;
  }
}

const textOf = (value: Value): string => {
  const json = jsonOf(value);
  return typeof json === 'object' && json !== null ? JSON.stringify(json) : String(json);
};

/** What every filter takes besides its own. */
const COMMON = [
  'id',
  'enable_metric',
  'periodic_flush',
  'add_field',
  'add_tag',
  'remove_field',
  'remove_tag',
];

export class Settings {
  private readonly plugin: PluginNode;

  /** `known`: names of the plugin's own settings. */
  constructor(kind: string, plugin: PluginNode, known: readonly string[]) {
    this.plugin = plugin;
    const stranger = plugin.settings.find(({ name }) => !known.includes(name) && !COMMON.includes(name));
    if (stranger !== undefined)
      throw new SettingProblem(
        `Unknown setting '${stranger.name}' for ${plugin.name} (${kind}) ${at(stranger.place)}`,
      );
  }

  private find(name: string): Setting | undefined {
    return this.plugin.settings.findLast((setting) => setting.name === name);
  }

  /** The sentence about a setting that cannot be used. */
  problem(name: string, why: string): SettingProblem {
    const place = this.find(name)?.place ?? this.plugin.place;
    return new SettingProblem(`Invalid setting for ${this.plugin.name}: ${name}: ${why} ${at(place)}`);
  }

  has(name: string): boolean {
    return this.find(name) !== undefined;
  }

  text(name: string, otherwise: string): string {
    const value = this.find(name)?.value;
    if (value === undefined) return otherwise;
    if (value.kind === 'hash') throw this.problem(name, 'expected string, got hash');
    return value.kind === 'list' && value.items[0] !== undefined ? textOf(value.items[0]) : textOf(value);
  }

  number(name: string, otherwise: number): number {
    const text = this.text(name, String(otherwise));
    if (text.trim() === '' || !Number.isFinite(Number(text)))
      throw this.problem(name, `expected number, got "${text}"`);
    return Number(text);
  }

  flag(name: string, otherwise: boolean): boolean {
    const text = this.text(name, String(otherwise));
    if (text !== 'true' && text !== 'false') throw this.problem(name, `expected boolean, got "${text}"`);
    return text === 'true';
  }

  /** One text stands for a list of one; a setting that stands twice, for both. */
  texts(name: string): readonly string[] {
    return this.plugin.settings
      .filter((setting) => setting.name === name)
      .flatMap(({ value }) => (value.kind === 'list' ? value.items.map(textOf) : [textOf(value)]));
  }

  /** `{ "a" => "b" }`, or as older configurations have it, `["a", "b"]`. */
  pairs(name: string): readonly (readonly [key: string, value: Value])[] {
    return this.plugin.settings
      .filter((setting) => setting.name === name)
      .flatMap(({ value }) => {
        if (value.kind === 'hash') return value.entries;
        if (value.kind !== 'list' || value.items.length % 2 !== 0)
          throw this.problem(name, `expected hash, got ${JSON.stringify(jsonOf(value))}`);
        const found: (readonly [string, Value])[] = [];
        for (let i = 0; i < value.items.length; i += 2)
          found.push([textOf(value.items[i] as Value), value.items[i + 1] as Value]);
        return found;
      });
  }

  textPairs(name: string): readonly (readonly [key: string, value: string])[] {
    return this.pairs(name).map(([key, value]) => [key, textOf(value)] as const);
  }
}
