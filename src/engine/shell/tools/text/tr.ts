import { compilePattern, type Pattern } from '../../../../base/pattern/pattern.ts';
import type { Tool } from '../../tool.ts';
import { fromByteString, toByteString, unescapeText } from '../support/bytes.ts';
import { defineTool, type Invocation, ToolError } from '../support/invocation.ts';

const ALL_BYTES = Array.from({ length: 256 }, (_, code) => String.fromCharCode(code));
const CLASSES = 'alnum alpha blank cntrl digit graph lower print punct space upper xdigit'.split(' ');
const ITEM =
  /\[:([a-z]+):\]|\[=([^])=\]|\[(\\[0-7]{1,3}|\\[^]|[^])\*(\d*)\]|(\\[0-7]{1,3}|\\[^]|[^])(?:-(\\[0-7]{1,3}|\\[^]|[^]))?/g;

const byteOf = (typed: string): string => (typed.length === 1 ? typed : toByteString(unescapeText(typed)));

function membersOf(name: string): string {
  if (!CLASSES.includes(name)) throw new ToolError(`invalid character class '${name}'`);
  const pattern = compilePattern(`[[:${name}:]]`) as Pattern;
  return ALL_BYTES.slice(0, 128).filter(pattern.test).join('');
}

/** Expands ranges, classes and repeats to a byte string. `[x*]` fills it up to `fillTo`. */
function expand(typed: string, fillTo = 0): string {
  let fill: readonly [at: number, byte: string] | undefined;
  let set = '';
  for (const [, name, equivalent, repeated, count, from = '', to = from] of toByteString(typed).matchAll(
    ITEM,
  )) {
    if (name !== undefined) set += membersOf(name);
    else if (equivalent !== undefined) set += equivalent;
    else if (repeated !== undefined && Number(count) === 0) fill = [set.length, byteOf(repeated)];
    else if (repeated !== undefined) set += byteOf(repeated).repeat(Math.min(Number(count), 256));
    else if (byteOf(to) < byteOf(from))
      throw new ToolError(`range-endpoints of '${from}-${to}' are in reverse collating sequence order`);
    else set += ALL_BYTES.slice(byteOf(from).charCodeAt(0), byteOf(to).charCodeAt(0) + 1).join('');
  }
  if (fill === undefined) return set;
  return set.slice(0, fill[0]) + fill[1].repeat(Math.max(0, fillTo - set.length)) + set.slice(fill[0]);
}

/** What each byte becomes; a deleted byte becomes ''. */
function translation(call: Invocation, from: string, to: string | undefined): readonly string[] {
  const table = [...ALL_BYTES];
  if (to === '' && from !== '' && !call.has('d', 't'))
    throw new ToolError('when not truncating set1, string2 must be non-empty');
  for (let i = 0; i < from.length; i += 1) {
    const target = call.has('d') ? '' : (to?.[i] ?? (call.has('t') ? undefined : to?.at(-1)));
    if (target !== undefined) table[from.charCodeAt(i)] = target;
  }
  return table;
}

export const tr: Tool = defineTool(
  { short: '+cCdst', long: 'complement=c delete=d squeeze-repeats=s truncate-set1=t', gnuOnly: 't-' },
  (call) => {
    const [deletes, squeezes] = [call.has('d'), call.has('s')];
    const [first = '', second] = call.expectOperands(
      deletes === squeezes ? 2 : 1,
      deletes && !squeezes && call.isGnu ? 1 : 2,
    );
    call.spendBytes(64 * (first.length + (second?.length ?? 0)));
    const listed = expand(first);
    const from = call.has('c', 'C') ? ALL_BYTES.filter((byte) => !listed.includes(byte)).join('') : listed;
    const to = second === undefined ? undefined : expand(second, from.length);
    const table = translation(call, from, to);
    const squeezed = new Set(squeezes ? (to ?? from) : '');
    const out: string[] = [];
    for (const byte of toByteString(call.read('-'))) {
      const next = table[byte.charCodeAt(0)] as string;
      if (next !== '' && !(squeezed.has(next) && out.at(-1) === next)) out.push(next);
    }
    call.out(fromByteString(out.join('')));
  },
);
