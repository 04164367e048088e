/** Performs `name=value`, `name+=value`, `name[i]=value` and `name=(…)`. */
import { evaluateArithmetic, keyOf } from '../expansion/arithmetic.ts';
import { expandText, expandWords } from '../expansion/words.ts';
import type { Assignment, Word } from '../syntax/ast.ts';
import type { Process } from './state.ts';
import { elementsOf, getVariable, nextIndexOf, setElement, setElements, setVariable } from './variables.ts';

/** Honours `declare -i`. */
export function assignText(process: Process, name: string, text: string, isAppend: boolean): void {
  const old = isAppend ? (getVariable(process, name) ?? '') : '';
  if (!process.scope.variables.get(name)?.isInteger) return setVariable(process, name, old + text);
  setVariable(process, name, String(evaluateArithmetic(process, old) + evaluateArithmetic(process, text)));
}

function assignArray(process: Process, { name, isAppend }: Assignment, words: readonly Word[]): void {
  const elements = new Map(isAppend ? elementsOf(process, name) : []);
  let index = nextIndexOf(elements);
  for (const word of words) {
    const [first] = word;
    const mayHaveKey = first?.kind === 'text' && !first.isQuoted && first.text.startsWith('[');
    const [, subscript, value = ''] =
      (mayHaveKey && /^\[([^\]]*)\]=([^]*)$/.exec(expandText(process, word))) || [];
    if (subscript === undefined) {
      for (const field of expandWords(process, [word])) elements.set(String(index++), field);
      continue;
    }
    const key = keyOf(process, name, subscript);
    elements.set(key, value);
    index = Number(key) + 1;
  }
  setElements(process, name, elements);
}

export function assign(process: Process, assignment: Assignment): void {
  const { name, subscript, isAppend, value, elements } = assignment;
  if (elements) return assignArray(process, assignment, elements);
  const text = expandText(process, value, true);
  if (subscript === undefined) return assignText(process, name, text, isAppend);
  const key = keyOf(process, name, expandText(process, subscript));
  setElement(process, name, key, (isAppend ? (elementsOf(process, name).get(key) ?? '') : '') + text);
}
