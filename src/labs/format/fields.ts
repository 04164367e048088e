import { isSeq } from 'yaml';
import { parseDurationUs } from '../../base/go/duration.ts';
import {
  reportProblem,
  type YamlCursor,
  yamlEnum,
  yamlFields,
  yamlItems,
  yamlNumber,
  yamlScalar,
  yamlString,
  yamlStrings,
} from '../../lessons/format/yaml-cursor.ts';

const DURATION_MAX_IN_US = 3_600_000_000;

/** Reads the optional fields of a YAML mapping. A wrong value is reported, and the default is used. */
export class Fields {
  readonly place: YamlCursor;
  private readonly fields: ReadonlyMap<string, YamlCursor>;

  constructor(place: YamlCursor, allowed?: readonly string[]) {
    this.place = place;
    this.fields = yamlFields(place, allowed);
  }

  get(name: string): YamlCursor | undefined {
    return this.fields.get(name);
  }

  has(name: string): boolean {
    return this.fields.has(name);
  }

  require(name: string): this {
    if (!this.has(name)) reportProblem(this.place, `${this.place.path || 'the lab'} needs "${name}"`);
    return this;
  }

  private read<T>(name: string, fallback: T, read: (place: YamlCursor) => T): T {
    const place = this.get(name);
    return place === undefined ? fallback : read(place);
  }

  string(name: string, fallback = ''): string {
    return this.read(name, fallback, yamlString);
  }

  strings(name: string): readonly string[] {
    return this.read(name, [], yamlStrings);
  }

  number(name: string, min: number, max: number, fallback: number): number {
    return this.read(name, fallback, (place) => yamlNumber(place, min, max));
  }

  /** The first word is the default. */
  oneOf<T extends string>(name: string, words: readonly T[]): T {
    return this.read(name, words[0] as T, (place) => yamlEnum(place, words));
  }

  flag(name: string): boolean {
    return this.read(name, false, (place) => {
      const value = yamlScalar(place);
      if (typeof value !== 'boolean') reportProblem(place, `${place.path} must be true or false`);
      return value === true;
    });
  }

  durationInUs(name: string, fallbackInUs: number): number {
    return this.read(name, fallbackInUs, (place) => {
      const us = parseDurationUs(yamlString(place)) ?? -1;
      if (us >= 0 && us <= DURATION_MAX_IN_US) return us;
      reportProblem(place, `${place.path} must be a duration of at most 1h, such as 30s or 10m`);
      return fallbackInUs;
    });
  }

  /** A list. A single item may be written without one. */
  list(name: string): readonly YamlCursor[] {
    return this.read(name, [], itemsOf);
  }

  mapping(name: string): ReadonlyMap<string, YamlCursor> {
    return this.read<ReadonlyMap<string, YamlCursor>>(name, new Map(), (place) => yamlFields(place));
  }
}

export const itemsOf = (place: YamlCursor): readonly YamlCursor[] =>
  isSeq(place.node) ? yamlItems(place) : [place];
