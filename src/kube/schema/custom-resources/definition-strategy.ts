/** What the server fills in, clears and counts in a definition. Models apis/apiextensions/v1/defaults.go and registry/customresourcedefinition/strategy.go. */
import type { Strategy } from '../strategy/kind-strategy.ts';
import { isObject, jsonEqual, type JsonObject, type KubeObject } from '../../json/value.ts';
import type { Definition, DefinitionNames, DefinitionStatus, DefinitionVersion } from './definition.ts';

/** Members that Go leaves out of a schema when they say nothing. */
const SILENT = new Set(['nullable', 'uniqueItems', 'exclusiveMinimum', 'exclusiveMaximum']);
const VERBATIM = new Set(['default', 'example', 'enum']);

function isSilent(word: string, value: unknown): boolean {
  if (word === 'default' || word === 'example') return value === undefined || value === null;
  if (value === '' || value === undefined) return true;
  if (value === false)
    return (
      SILENT.has(word) || word === 'x-kubernetes-embedded-resource' || word === 'x-kubernetes-int-or-string'
    );
  const isEmpty = Array.isArray(value)
    ? value.length === 0
    : isObject(value) && Object.keys(value).length === 0;
  return isEmpty && !['not', 'items', 'additionalProperties'].includes(word);
}

/** Schemas may stand anywhere below; what they say about values stays as it is. */
function withoutSilence(schema: JsonObject): JsonObject {
  const entries = Object.entries(schema).flatMap(([word, value]): readonly (readonly [string, unknown])[] => {
    if (isSilent(word, value)) return [];
    if (VERBATIM.has(word)) return [[word, value]];
    if (word === 'properties' && isObject(value))
      return [
        [word, Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, inSchema(inner)]))],
      ];
    return [[word, inSchema(value)]];
  });
  return Object.fromEntries(entries);
}

function inSchema(value: unknown): unknown {
  if (Array.isArray(value)) return (value as readonly unknown[]).map(inSchema);
  return isObject(value) ? withoutSilence(value) : value;
}

function versionDefaults(version: DefinitionVersion): DefinitionVersion {
  const schema = version.schema?.openAPIV3Schema;
  const clean =
    schema === undefined ? version : { ...version, schema: { openAPIV3Schema: withoutSilence(schema) } };
  // Only a body that was never looked at lacks them.
  const { name, served, storage }: Partial<DefinitionVersion> = clean;
  return { ...clean, name: name ?? '', served: served ?? false, storage: storage ?? false };
}

function namesDefaults(names: Partial<DefinitionNames> | undefined): DefinitionNames {
  const { kind = '', plural = '', singular, listKind, ...rest } = names ?? {};
  return {
    ...rest,
    plural,
    singular: singular || kind.toLowerCase(),
    kind,
    listKind: listKind || (kind === '' ? '' : `${kind}List`),
  };
}

/** Fills in names that follow from the kind, and that versions are not converted. */
export function definitionDefaults(object: KubeObject): KubeObject {
  const { spec } = object as Definition;
  return {
    ...object,
    spec: {
      ...spec,
      group: spec.group ?? '',
      scope: spec.scope ?? '',
      names: namesDefaults(spec.names),
      versions: (spec.versions ?? []).map(versionDefaults),
      conversion: spec.conversion ?? { strategy: 'None' },
    },
  };
}

const NO_STATUS: DefinitionStatus = {
  conditions: null,
  acceptedNames: { plural: '', kind: '' },
  storedVersions: [],
};

/** A version in which objects are stored is kept in mind: only a migration makes sure that there are none left. */
function withStoredVersion(definition: Definition, status: DefinitionStatus): Definition {
  const stored = definition.spec.versions.find(({ storage }) => storage)?.name;
  const isKnown = stored === undefined || status.storedVersions.includes(stored);
  return {
    ...definition,
    status: isKnown ? status : { ...status, storedVersions: [...status.storedVersions, stored] },
  };
}

export const definitionStrategy: Strategy = {
  prepareForCreate: (object) => withStoredVersion(object as Definition, NO_STATUS),
  prepareForUpdate: (next, old) =>
    jsonEqual((next as Definition).spec, (old as Definition).spec)
      ? { ...next, status: old['status'] }
      : withStoredVersion(next as Definition, (old as Definition).status ?? NO_STATUS),
};
