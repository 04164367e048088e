/** The resources that definitions bring, as discovery tells them. Models pkg/apiserver/customresource_discovery_controller.go. */
import type { Resource, Subresource } from '../../kinds/kinds.ts';
import { compareVersions, type Definition, type DefinitionVersion, hasCondition } from './definition.ts';

export const CUSTOM_VERBS = [
  'delete',
  'deletecollection',
  'get',
  'list',
  'patch',
  'create',
  'update',
  'watch',
];
/** Whoever wants to get rid of a kind may look at what is left of it. */
const LAST_VERBS = ['delete', 'deletecollection', 'get', 'list', 'watch'];
const CHANGES = ['get', 'patch', 'update'];

function subresourcesOf({ subresources }: DefinitionVersion, kind: string): readonly Subresource[] {
  return [
    ...(subresources?.status === undefined
      ? []
      : [{ name: 'status', group: '', version: '', kind, verbs: CHANGES }]),
    ...(subresources?.scale === undefined
      ? []
      : [{ name: 'scale', group: 'autoscaling', version: 'v1', kind: 'Scale', verbs: CHANGES }]),
  ];
}

const known = new WeakMap<Definition, readonly Resource[]>();

/** The served versions of a definition, the best first; none before its names are accepted. */
export function resourcesOfDefinition(definition: Definition): readonly Resource[] {
  const before = known.get(definition);
  if (before !== undefined) return before;
  const { group, scope, versions } = definition.spec;
  const names = definition.status?.acceptedNames ?? definition.spec.names;
  const served = versions
    .filter((version) => version.served && hasCondition(definition, 'Established'))
    .toSorted((a, b) => compareVersions(a.name, b.name));
  const resources = served.map((version): Resource => {
    const subresources = subresourcesOf(version, names.kind);
    return {
      group,
      version: version.name,
      kind: names.kind,
      plural: names.plural,
      singular: names.singular ?? '',
      namespaced: scope === 'Namespaced',
      verbs: hasCondition(definition, 'Terminating') ? LAST_VERBS : CUSTOM_VERBS,
      ...(names.shortNames?.length ? { shortNames: names.shortNames } : {}),
      ...(names.categories?.length ? { categories: names.categories } : {}),
      ...(subresources.length > 0 ? { subresources } : {}),
      etcdPrefix: `${group}/${names.plural}`,
      custom: { definition, version },
    };
  });
  known.set(definition, resources);
  return resources;
}

/** What clients of an old version are told. Models defaultDeprecationWarning in customresource_handler.go. */
export function deprecationOf({ definition, version }: NonNullable<Resource['custom']>): string | undefined {
  if (version.deprecated !== true) return undefined;
  if (version.deprecationWarning !== undefined) return version.deprecationWarning;
  const { group, names, versions } = definition.spec;
  const better = versions
    .filter(({ served, deprecated }) => served && deprecated !== true)
    .map(({ name }) => name)
    .sort(compareVersions)[0];
  const text = (name: string) => `${group}/${name} ${names.kind}`;
  return `${text(version.name)} is deprecated${better === undefined ? '' : `; use ${text(better)}`}`;
}
