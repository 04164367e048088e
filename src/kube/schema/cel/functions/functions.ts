/** All functions that expressions may call, by name. */
import { parseSignature, type Signature } from '../types.ts';
import { kindOf, noOverload, type Value } from '../values.ts';
import { conversions } from './conversions.ts';
import { kubernetes } from './kubernetes.ts';
import type { CelFunction, Library } from './library.ts';
import { lists } from './lists.ts';
import { operators } from './operators.ts';
import { strings } from './strings.ts';
import { times } from './times.ts';

const LIBRARIES: readonly Library[] = [operators, conversions, strings, lists, times, kubernetes];

let signatures: Map<string, Signature[]> | undefined;

/** Read when the first expression is checked: most clusters have none. */
function allSignatures(): Map<string, Signature[]> {
  if (signatures !== undefined) return signatures;
  signatures = new Map();
  for (const text of LIBRARIES.flatMap((library) => library.signatures)) {
    const [name, signature] = parseSignature(text);
    const known = signatures.get(name);
    if (known === undefined) signatures.set(name, [signature]);
    else known.push(signature);
  }
  return signatures;
}

/** The ways in which a function can be called; none when there is no such function. */
export function signaturesOf(name: string): readonly Signature[] {
  return allSignatures().get(name) ?? [];
}

const functions: ReadonlyMap<string, CelFunction> = new Map(
  LIBRARIES.flatMap((library) => Object.entries(library.functions)),
);

/** Calls a function; what it is called on is the first argument. */
export function callFunction(name: string, args: readonly Value[]): Value {
  const first = args[0];
  const called =
    (first === undefined ? undefined : functions.get(`${name} ${kindOf(first)}`)) ?? functions.get(name);
  return called === undefined ? noOverload() : called(...args);
}
