/** The built-in objects `.Chart`, `.Files` and `.Capabilities`, and the methods of all values. */
import { charge, chargedKeys } from '../../../../../base/go/step-budget.ts';
import { CallProblem, type TemplateFunction } from '../../../../../base/go/template/functions.ts';
import {
  GoStringer,
  GoStruct,
  type GoValue,
  STRING_MAP,
  typeName,
  valueText,
  withType,
} from '../../../../../base/go/value.ts';
import { ownValue } from '../../../../../base/lookup.ts';
import type { ChartFiles } from '../charts/archive.ts';
import { toBase64 } from '../charts/bytes.ts';
import { baseName, matchesGlob } from '../charts/glob.ts';
import type { Metadata } from '../charts/metadata.ts';
import { compareVersions, parseConstraint, parseVersion, type Version } from '../charts/semver.ts';
import { type Dict, fromPlain, isList, valueAt } from '../values/values.ts';
import { BUILD_INFO, type Capabilities, plainVersion } from './capabilities.ts';
import { toYaml } from './encodings.ts';
import { fn, type Functions, int, int64, strings } from './signature.ts';
import { GoTime, timeMethods } from './times.ts';

export const VALUES_TYPE = 'common.Values';
const FILES_TYPE = 'engine.files';
const VERSION_SET_TYPE = 'common.VersionSet';

/** A value that prints as `text`, and has nothing but methods. */
class Opaque extends GoStringer {
  readonly type: string;
  readonly methods: Functions;
  private readonly text: string;

  constructor(type: string, text: string, methods: Functions = {}) {
    super();
    this.type = type;
    this.text = text;
    this.methods = methods;
  }

  toString(): string {
    return this.text;
  }
}

class Bytes extends Opaque {
  constructor(text: string) {
    super('[]uint8', text);
  }

  get json(): string {
    return toBase64(this.toString());
  }
}

const getter = (value: GoValue) => fn([], () => value);

export function chartObject(metadata: Metadata, IsRoot: boolean): Dict {
  const texts = [
    'name',
    'home',
    'version',
    'description',
    'icon',
    'condition',
    'tags',
    'appVersion',
    'kubeVersion',
    'type',
  ] as const;
  return {
    ...Object.fromEntries(
      texts.map((key) => [key.charAt(0).toUpperCase() + key.slice(1), metadata[key] ?? '']),
    ),
    APIVersion: metadata.apiVersion,
    Sources: [...(metadata.sources ?? [])],
    Keywords: [...(metadata.keywords ?? [])],
    Maintainers: (metadata.maintainers ?? []).map(({ name = '', email = '', url = '' }) => ({
      Name: name,
      Email: email,
      URL: url,
    })),
    Deprecated: metadata.deprecated === true,
    Annotations: withType(STRING_MAP, { ...metadata.annotations }),
    Dependencies: (metadata.dependencies ?? []).map((one) => ({
      Name: one.name,
      Version: one.version ?? '',
      Repository: one.repository,
      Condition: one.condition ?? '',
      Tags: [...(one.tags ?? [])],
      Enabled: one.enabled === true,
      ImportValues: fromPlain(one['import-values'] ?? []),
      Alias: one.alias ?? '',
    })),
    IsRoot,
  };
}

export const filesObject = (files: ChartFiles): GoValue =>
  withType(FILES_TYPE, Object.fromEntries([...files].map(([path, text]) => [path, new Bytes(text)])));

function filesMethods(files: Dict): Functions {
  const get = (path: string) => valueText(ownValue(files, path) ?? '');
  const byBaseName = (encode: (text: string) => string) =>
    fn([], () =>
      toYaml(Object.fromEntries(chargedKeys(files).map((path) => [baseName(path), encode(get(path))]))),
    );
  return {
    Get: fn(['string'], get),
    GetBytes: fn(['string'], (path) => new Bytes(get(path))),
    Lines: fn(['string'], (path) =>
      strings(get(path) === '' ? [] : get(path).replace(/\n$/, '').split('\n')),
    ),
    Glob: fn(['string'], (glob) =>
      withType(
        FILES_TYPE,
        Object.fromEntries(
          Object.entries(files).filter(([path]) => {
            charge(path.length + glob.length);
            return matchesGlob(glob, path);
          }),
        ),
      ),
    ),
    AsConfig: byBaseName((text) => text),
    AsSecrets: byBaseName(toBase64),
  };
}

export function capabilitiesObject({ kubeVersion, apiVersions }: Capabilities): GoValue {
  const [major = '', minor = ''] = kubeVersion.slice(1).split(/\D/);
  const [version, plain] = [getter(kubeVersion), plainVersion(kubeVersion)];
  const methods = {
    Version: version,
    GitVersion: version,
    Major: getter(major),
    Minor: getter(minor),
    String: getter(plain),
  };
  return new GoStruct('*common.Capabilities', {
    KubeVersion: new Opaque('common.KubeVersion', plain, methods),
    APIVersions: withType(VERSION_SET_TYPE, [...apiVersions]),
    HelmVersion: new GoStruct('version.BuildInfo', BUILD_INFO),
  });
}

function versionOf(text: string): Version {
  const version = parseVersion(text);
  if (version === undefined) throw new CallProblem('invalid semantic version');
  return version;
}

function semver(text: string): GoValue {
  const version = versionOf(text);
  const { numbers, prerelease, metadata } = version;
  const canonical = numbers.join('.') + (prerelease && `-${prerelease}`) + (metadata && `+${metadata}`);
  const comparison = (result: (order: number) => GoValue) =>
    fn(['any'], (other) => result(compareVersions(version, versionOf(valueText(other)))));
  return new Opaque('*semver.Version', canonical, {
    Major: getter(int64(numbers[0])),
    Minor: getter(int64(numbers[1])),
    Patch: getter(int64(numbers[2])),
    Prerelease: getter(prerelease),
    Metadata: getter(metadata),
    Original: getter(text),
    String: getter(canonical),
    Compare: comparison(int),
    Equal: comparison((order) => order === 0),
    LessThan: comparison((order) => order < 0),
    GreaterThan: comparison((order) => order > 0),
  });
}

export const VERSION_FUNCTIONS: Functions = {
  semver: fn(['string'], semver),
  semverCompare: fn(['string', 'string'], (constraint, version) => {
    const matches = parseConstraint(constraint);
    if (matches === undefined) throw new CallProblem(`improper constraint: ${JSON.stringify(constraint)}`);
    return matches(versionOf(version));
  }),
};

const valuesMethods = (values: Dict): Functions => ({
  AsMap: fn([], () => Object.fromEntries(chargedKeys(values).map((key) => [key, values[key]]))),
  YAML: fn([], () => `${toYaml(values)}\n`),
  Table: fn(['string'], (path) => valueAt(values, path)),
  PathValue: fn(['string'], (path) => valueAt(values, path)),
});

function methodsOf(receiver: GoValue): Functions | undefined {
  if (receiver instanceof Opaque) return receiver.methods;
  if (receiver instanceof GoTime) return timeMethods(receiver);
  const type = typeName(receiver);
  if (type === VERSION_SET_TYPE && isList(receiver))
    return { Has: fn(['string'], (name) => receiver.includes(name)) };
  if (type === VALUES_TYPE) return valuesMethods(receiver as Dict);
  return type === FILES_TYPE ? filesMethods(receiver as Dict) : undefined;
}

export const methodOf = (receiver: GoValue, name: string): TemplateFunction | undefined =>
  name < 'a' ? ownValue(methodsOf(receiver), name) : undefined;
