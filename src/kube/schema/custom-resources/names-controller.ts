/** Who has which names in a group, and when a definition is served. Models pkg/controller/status/naming_controller.go and pkg/controller/establish. */
import { type Condition, jsonEqual } from '../../json/value.ts';
import { type Definition, type DefinitionNames, type DefinitionStatus, hasCondition } from './definition.ts';

interface Taken {
  readonly resources: ReadonlySet<string>;
  readonly kinds: ReadonlySet<string>;
}

function takenIn(all: readonly Definition[], group: string): Taken {
  const names = all.flatMap(({ spec, status }) =>
    spec.group === group && status !== undefined ? [status.acceptedNames] : [],
  );
  const known = (list: readonly (string | undefined)[]) => new Set(list.filter((name) => name) as string[]);
  return {
    resources: known(
      names.flatMap(({ plural, singular, shortNames = [] }) => [plural, singular, ...shortNames]),
    ),
    kinds: known(names.flatMap(({ kind, listKind }) => [kind, listKind])),
  };
}

const inUse = (name: string) => `${JSON.stringify(name)} is already in use`;

/** The names that a definition gets, and why it does not get all that it wants. */
function accepted(
  { spec, status }: Definition,
  { resources, kinds }: Taken,
): { readonly names: DefinitionNames; readonly reason: string; readonly message: string } {
  const wanted = spec.names;
  const had: Partial<DefinitionNames> = status?.acceptedNames ?? {};
  let [reason, message] = ['NoConflicts', 'no conflicts found'];
  const names: Partial<Record<keyof DefinitionNames, unknown>> = { ...had };
  const look = (
    key: 'plural' | 'singular' | 'kind' | 'listKind',
    taken: ReadonlySet<string>,
    why: string,
  ) => {
    const name = wanted[key] ?? '';
    if (name !== (had[key] ?? '') && taken.has(name)) [reason, message] = [why, inUse(name)];
    else names[key] = name;
  };
  look('plural', resources, 'PluralConflict');
  look('singular', resources, 'SingularConflict');
  const refused = (wanted.shortNames ?? []).filter(
    (name) => !had.shortNames?.includes(name) && resources.has(name),
  );
  if (refused.length === 0) names.shortNames = wanted.shortNames;
  else {
    const texts = refused.map(inUse);
    [reason, message] = [
      'ShortNamesConflict',
      texts.length === 1 ? (texts[0] ?? '') : `[${texts.join(', ')}]`,
    ];
  }
  look('kind', kinds, 'KindConflict');
  look('listKind', kinds, 'ListKindConflict');
  names.categories = wanted.categories;
  const { plural, singular, shortNames, kind, listKind, categories } = names as unknown as DefinitionNames;
  return {
    names: {
      plural,
      singular,
      ...(shortNames?.length ? { shortNames } : {}),
      kind,
      listKind,
      ...(categories?.length ? { categories } : {}),
    },
    reason,
    message,
  };
}

function withCondition(conditions: readonly Condition[], next: Condition): readonly Condition[] {
  const at = conditions.findIndex(({ type }) => type === next.type);
  const old = conditions[at];
  if (old === undefined) return [...conditions, next];
  const since = old.status === next.status ? old.lastTransitionTime : next.lastTransitionTime;
  return conditions.with(at, { ...next, lastTransitionTime: since });
}

/** The status that a definition should have now; undefined when it has it. `now` is the time of what changes. */
export function nextStatus(
  definition: Definition,
  all: readonly Definition[],
  now: string,
): DefinitionStatus | undefined {
  const { status, spec } = definition;
  const conditions = status?.conditions ?? [];
  const storedVersions = status?.storedVersions ?? [];
  const condition = (type: string, is: boolean, reason: string, message: string): Condition => ({
    type,
    status: is ? 'True' : 'False',
    lastTransitionTime: now,
    reason,
    message,
  });
  if (!jsonEqual(spec.names, status?.acceptedNames)) {
    const { names, reason, message } = accepted(definition, takenIn(all, spec.group));
    const isAccepted = reason === 'NoConflicts';
    const named = withCondition(conditions, condition('NamesAccepted', isAccepted, reason, message));
    const next = hasCondition(definition, 'Established')
      ? named
      : withCondition(
          named,
          isAccepted
            ? condition('Established', false, 'Installing', 'the initial names have been accepted')
            : condition('Established', false, 'NotAccepted', 'not all names are accepted'),
        );
    const found = { conditions: next, acceptedNames: names, storedVersions };
    return jsonEqual(found, status) ? undefined : found;
  }
  if (!hasCondition(definition, 'NamesAccepted') || hasCondition(definition, 'Established')) return undefined;
  const established = condition(
    'Established',
    true,
    'InitialNamesAccepted',
    'the initial names have been accepted',
  );
  return { conditions: withCondition(conditions, established), acceptedNames: spec.names, storedVersions };
}
