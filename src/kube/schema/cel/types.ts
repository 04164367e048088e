/** Types of expressions, how they are written, and which fit each other. Models cel-go common/types and checker/types.go. */

const SIMPLE = [
  'int',
  'uint',
  'double',
  'string',
  'bytes',
  'bool',
  'null',
  'dyn',
  'duration',
  'timestamp',
  'type',
] as const;
export type SimpleName = (typeof SIMPLE)[number];

/** Types that Kubernetes adds. */
const NAMED = ['Quantity', 'URL', 'IP', 'CIDR', 'NamedFormat', 'Semver'] as const;
export type NamedName = (typeof NAMED)[number];

/** How large a value of the type can be, where a schema says so: characters, elements or entries, and the least bytes it takes as JSON. */
interface Limits {
  readonly max?: number;
  readonly minBytes?: number;
}

export interface ObjectField {
  /** As it is written in the object; the field's name in expressions may have signs that stand for others. */
  readonly name: string;
  readonly type: Type;
}

export type Type = Limits &
  (
    | { readonly is: SimpleName }
    | { readonly is: 'named'; readonly name: NamedName }
    | { readonly is: 'list'; readonly of: Type }
    | { readonly is: 'map'; readonly key: Type; readonly of: Type }
    | { readonly is: 'optional'; readonly of: Type }
    | {
        readonly is: 'object';
        readonly name: string;
        readonly fields: ReadonlyMap<string, ObjectField>;
        /** Expressions may make such objects. */
        readonly made?: boolean;
      }
    /** Stands for any type in the signature of a function. */
    | { readonly is: 'parameter'; readonly name: string }
  );

export const DYN: Type = { is: 'dyn' };
export const BOOL: Type = { is: 'bool' };
export const INT: Type = { is: 'int' };
export const STRING: Type = { is: 'string' };

/** A type as messages name it. */
export function typeText(type: Type): string {
  switch (type.is) {
    case 'list':
      return `list(${typeText(type.of)})`;
    case 'map':
      return `map(${typeText(type.key)}, ${typeText(type.of)})`;
    case 'optional':
      return `optional_type(${typeText(type.of)})`;
    case 'named':
      return `kubernetes.${type.name}`;
    case 'object':
    case 'parameter':
      return type.name;
    default:
      return type.is;
  }
}

/** What the parameters of a signature stand for in one call. */
export type Bindings = Map<string, Type>;

function simpleFits(type: Type, given: Type): boolean {
  if (type.is === 'named' && given.is === 'named') return type.name === given.name;
  if (type.is === 'object' && given.is === 'object') return type.name === given.name;
  if (given.is === 'null')
    return ['object', 'named', 'optional', 'duration', 'timestamp', 'null'].includes(type.is);
  return type.is === given.is;
}

/** A parameter is what it was first given; null is any type that can be null. */
function parameterFits(name: string, given: Type, bindings: Bindings): boolean {
  const before = bindings.get(name);
  if (before === undefined) {
    bindings.set(name, given);
    return true;
  }
  if (before.is !== 'null' || given.is === 'null') return isAssignable(before, given, bindings);
  bindings.set(name, given);
  return simpleFits(given, before);
}

/** Whether a value of type `given` can stand where `type` is wanted; notes what the parameters have to be for that. */
export function isAssignable(type: Type, given: Type, bindings: Bindings): boolean {
  if (type.is === 'parameter') return parameterFits(type.name, given, bindings);
  if (type.is === 'dyn' || given.is === 'dyn' || given.is === 'parameter') return true;
  if (type.is === 'map' && given.is === 'map')
    return isAssignable(type.key, given.key, bindings) && isAssignable(type.of, given.of, bindings);
  const isSame = type.is === given.is;
  if (isSame && (type.is === 'list' || type.is === 'optional'))
    return isAssignable(type.of, (given as typeof type).of, bindings);
  return simpleFits(type, given);
}

/** The type with its parameters replaced; what stays open can be anything. */
export function substituteTypeParams(type: Type, bindings: Bindings): Type {
  switch (type.is) {
    case 'parameter':
      return bindings.get(type.name) ?? DYN;
    case 'list':
    case 'optional':
      return { is: type.is, of: substituteTypeParams(type.of, bindings) };
    case 'map':
      return {
        is: 'map',
        key: substituteTypeParams(type.key, bindings),
        of: substituteTypeParams(type.of, bindings),
      };
    default:
      return type;
  }
}

/** One way in which a function can be called: `target` is what it is called on. */
export interface Signature {
  readonly target: Type | undefined;
  readonly args: readonly Type[];
  readonly result: Type;
}

function splitAtCommas(text: string): readonly string[] {
  const parts: string[] = [];
  let depth = 0;
  let from = 0;
  for (let i = 0; i < text.length; i += 1) {
    if (text[i] === '<') depth += 1;
    else if (text[i] === '>') depth -= 1;
    else if (text[i] === ',' && depth === 0) {
      parts.push(text.slice(from, i));
      from = i + 1;
    }
  }
  return text.slice(from).trim() === '' ? parts : [...parts, text.slice(from)];
}

/** Reads `list<map<string, A>>`; a single capital letter is a parameter. */
export function parseType(text: string): Type {
  const word = text.trim();
  const open = word.indexOf('<');
  if (open >= 0) {
    const [first = 'dyn', second = 'dyn'] = splitAtCommas(word.slice(open + 1, -1)).map((part) =>
      part.trim(),
    );
    const outer = word.slice(0, open);
    if (outer === 'map') return { is: 'map', key: parseType(first), of: parseType(second) };
    return { is: outer === 'list' ? 'list' : 'optional', of: parseType(first) };
  }
  const simple = SIMPLE.find((name) => name === word);
  if (simple !== undefined) return { is: simple };
  const named = NAMED.find((name) => name === word);
  return named === undefined ? { is: 'parameter', name: word } : { is: 'named', name: named };
}

/** Reads `string.startsWith(string): bool`; names of functions that have a dot of their own begin with a slash: `/sets.contains(…)`. */
export function parseSignature(text: string): readonly [name: string, signature: Signature] {
  const open = text.indexOf('(');
  const close = text.lastIndexOf('): ');
  const front = text.slice(0, open);
  const dot = front.startsWith('/') ? -1 : front.lastIndexOf('.');
  return [
    front.slice(front.startsWith('/') ? 1 : dot + 1),
    {
      target: dot < 0 ? undefined : parseType(front.slice(0, dot)),
      args: splitAtCommas(text.slice(open + 1, close)).map(parseType),
      result: parseType(text.slice(close + 3)),
    },
  ];
}
