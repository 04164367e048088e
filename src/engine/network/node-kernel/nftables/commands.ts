/** What the commands of nft do to a table, thing by thing. Models the NEW…, DEL… messages of net/netfilter/nf_tables_api.c. */
import { parseKey } from './key-parser.ts';
import { type CachedLine, cacheLine } from './line-cache.ts';
import type { LineReader } from './line-reader.ts';
import { readChain, readSet } from './properties.ts';
import { faultIn } from './rule-check.ts';
import { readRule, readVerdict } from './rule-parser.ts';
import {
  verdictText,
  type BaseHook,
  type Chain,
  type NamedSet,
  type Rule,
  type SetElement,
} from './rules.ts';
import type { TableDraft } from './table-draft.ts';

/** `destroy` is a `delete` that minds nothing missing, `create` an `add` that minds what is there. */
export type Verb = 'add' | 'create' | 'delete' | 'destroy' | 'flush';

/** What the kernel answers, in the tool's words. */
export const NOT_FOUND = 'No such file or directory';
export const EXISTS = 'Could not process rule: File exists';
const BUSY = 'Could not process rule: Device or resource busy';

export interface Change {
  readonly verb: Verb;
  /** `tableKey` of the table that `draft` works on. */
  readonly table: string;
  readonly draft: TableDraft;
  readonly reader: LineReader;
  readonly nowUs: number;
}

const adds = (verb: Verb) => verb === 'add' || verb === 'create';

function isSameBase(a: BaseHook, b: BaseHook | null): boolean {
  return b !== null && a.type === b.type && a.hook === b.hook && a.priority === b.priority;
}

export function changeChain({ verb, table, draft, reader }: Change): void {
  const name = reader.take();
  const at = reader.position - 1;
  const chain = draft.chain(name);
  if (adds(verb)) {
    const wanted = readChain(reader, name);
    if (wanted.base === null && verb === 'add')
      cacheLine(reader.line, { kind: 'chain', table, verb, chain: wanted });
    if (chain === undefined) draft.putChain(wanted);
    else if (verb === 'create' || (wanted.base !== null && !isSameBase(wanted.base, chain.base)))
      reader.refuse(EXISTS, at);
  } else if (chain === undefined) {
    if (verb !== 'destroy') reader.refuse(NOT_FOUND, at);
  } else if (verb === 'flush') {
    cacheLine(reader.line, { kind: 'chain', table, verb, chain });
    draft.flushChain(chain);
  } else if (chain.uses > 0) reader.refuse(BUSY, at);
  else draft.deleteChain(chain);
}

/** Rules are only added, at the end of their chain: the others would need handles. */
export function changeRule({ verb, table, draft, reader }: Change): void {
  if (verb !== 'add') reader.refuse(`syntax error, unexpected "${verb}"`, 0);
  const chain = draft.chain(reader.take()) ?? reader.refuse(NOT_FOUND, reader.position - 1);
  const start = reader.position;
  const rule = readRule(reader);
  const fault = faultIn(rule, draft);
  if (fault !== undefined) reader.refuse(fault.message, reader.find(fault.name, start));
  draft.addRule(chain, rule);
  cacheLine(reader.line, { kind: 'rule', table, chain: chain.name, rule });
}

function isSameSet(a: NamedSet, b: NamedSet): boolean {
  return a.kind === b.kind && a.key.join() === b.key.join() && a.flags.join() === b.flags.join();
}

export function changeSet({ verb, draft, reader }: Change, kind: NamedSet['kind']): void {
  const name = reader.take();
  const at = reader.position - 1;
  const set = draft.set(name);
  if (adds(verb)) {
    const wanted = readSet(reader, kind, name);
    if (set === undefined) draft.putSet(wanted);
    else if (verb === 'create' || !isSameSet(wanted, set)) reader.refuse(EXISTS, at);
    else if (set.timeoutInS !== wanted.timeoutInS) draft.putSet({ ...set, timeoutInS: wanted.timeoutInS });
  } else if (set?.kind !== kind) {
    if (verb !== 'destroy') reader.refuse(NOT_FOUND, at);
  } else if (verb === 'flush') draft.flushSet(set);
  else if (set.uses > 0) reader.refuse(BUSY, at);
  else draft.deleteSet(set);
}

function readElement(reader: LineReader, set: NamedSet, verb: Verb): readonly [string, SetElement] {
  const key = parseKey(reader, set.key);
  const comment = reader.skip('comment') ? reader.takeText() : undefined;
  if (set.kind === 'set' || (!adds(verb) && reader.peek() !== ':')) return [key, { comment }];
  reader.expect(':');
  return [key, { comment, verdict: readVerdict(reader) }];
}

const isSameVerdict = (a: SetElement, b: SetElement): boolean =>
  (a.verdict && verdictText(a.verdict)) === (b.verdict && verdictText(b.verdict));

/** What an element is read by. */
const typeOfSet = ({ kind, key }: NamedSet): string => `${kind} ${key.join()}`;

function addElement(change: Change, set: NamedSet, key: string, element: SetElement, at: number): void {
  const { verb, draft, reader, nowUs } = change;
  const elements = draft.elementsOf(set);
  const old = elements.get(key);
  const isThere = old !== undefined && (old.expiresUs === undefined || old.expiresUs > nowUs);
  if (isThere) {
    if (verb === 'create' || !isSameVerdict(old, element)) reader.refuse(EXISTS, at);
    return;
  }
  const { verdict } = element;
  if (verdict !== undefined && 'chain' in verdict && draft.chain(verdict.chain) === undefined)
    reader.refuse(NOT_FOUND, reader.find(verdict.chain, at));
  const expiresUs = nowUs + set.timeoutInS * 1_000_000;
  draft.putElement(set, key, set.timeoutInS === 0 ? element : { ...element, expiresUs });
}

function repeatChain(verb: 'add' | 'flush', wanted: Chain, draft: TableDraft): boolean {
  const chain = draft.chain(wanted.name);
  if (verb === 'flush' && chain !== undefined) draft.flushChain(chain);
  else if (verb === 'add' && chain === undefined) draft.putChain(wanted);
  return verb === 'add' || chain !== undefined;
}

function repeatRule(name: string, rule: Rule, draft: TableDraft): boolean {
  const chain = draft.chain(name);
  if (chain === undefined || faultIn(rule, draft) !== undefined) return false;
  draft.addRule(chain, rule);
  return true;
}

function repeatElement(known: CachedLine & { readonly kind: 'element' }, draft: TableDraft): boolean {
  const { key, element } = known;
  const set = draft.set(known.set);
  if (set === undefined || set.timeoutInS > 0 || typeOfSet(set) !== known.type) return false;
  const { verdict } = element;
  const isNew = draft.elementsOf(set).get(key) === undefined;
  if (!isNew || (verdict !== undefined && 'chain' in verdict && draft.chain(verdict.chain) === undefined))
    return false;
  draft.putElement(set, key, element);
  return true;
}

/** Does what a line says that was read before. False when it is not that simple: then the line must be read. */
export function repeat(known: CachedLine, draft: TableDraft): boolean {
  switch (known.kind) {
    case 'chain':
      return repeatChain(known.verb, known.chain, draft);
    case 'rule':
      return repeatRule(known.chain, known.rule, draft);
    case 'element':
      return repeatElement(known, draft);
  }
}

function deleteElement({ verb, draft, reader }: Change, set: NamedSet, key: string, at: number): void {
  const element = draft.elementsOf(set).get(key);
  if (element !== undefined) draft.deleteElement(set, key, element);
  else if (verb === 'delete') reader.refuse(`Could not process rule: ${NOT_FOUND}`, at);
}

export function changeElements(change: Change): void {
  const { verb, table, draft, reader } = change;
  if (verb === 'flush') reader.refuse('syntax error, unexpected "element"', 1);
  const set = draft.set(reader.take()) ?? reader.refuse(NOT_FOUND, reader.position - 1);
  const read: (readonly [string, SetElement])[] = [];
  reader.expect('{');
  while (!reader.skip('}')) {
    const at = reader.position;
    const [key, element] = readElement(reader, set, verb);
    if (adds(verb)) addElement(change, set, key, element, at);
    else deleteElement(change, set, key, at);
    read.push([key, element]);
    if (reader.peek() !== '}') reader.expect(',');
  }
  const [only] = read;
  if (verb !== 'add' || only === undefined || read.length > 1 || !reader.isAtEnd) return;
  const [key, element] = only;
  cacheLine(reader.line, { kind: 'element', table, set: set.name, type: typeOfSet(set), key, element });
}
