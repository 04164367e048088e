/** `etcdctl get`, `put` and `del`. Models etcdctl ctlv3/command get_command.go, put_command.go, del_command.go and printer_simple.go. */
import { lookupTable } from '../../../../base/lookup.ts';
import { flagValue } from '../../../../base/getopt.ts';
import type { EtcdKv, EtcdOp, EtcdResponse } from '../../../wires/etcd.ts';
import { type Subroutine, print, sleep } from '../program.ts';
import { callAnyEndpoint, BAD_ARGUMENTS, BAD_FEATURE, EtcdctlError, headerOf } from './client.ts';
import type { Command, Context } from './context.ts';
import { leaseOf, readHex, readNumber } from './identities.ts';
import { registryValue } from './registry-value.ts';
import { goMessage, headerFields, headerJson, kvFields, kvJson, kvLines, omitEmpty } from './output.ts';

/** Behind the last key that begins so; for everything there is no end. */
function prefixEnd(prefix: string): string {
  if (prefix === '') return '\0';
  const last = prefix.charCodeAt(prefix.length - 1);
  return prefix.slice(0, -1) + String.fromCharCode(last + 1);
}

/** The range that words and flags name. */
export function rangeOf(
  { args, flags }: Pick<Context, 'args' | 'flags'>,
  name: string,
): { readonly key: string; readonly end: string } {
  const [key, end] = args;
  const [isPrefix, isFrom] = [flags.values.has('prefix'), flags.values.has('from-key')];
  if (isPrefix && isFrom)
    throw new EtcdctlError(
      '`--prefix` and `--from-key` cannot be set at the same time, choose one',
      BAD_ARGUMENTS,
    );
  if (key === undefined || (name === 'del' && args.length > 2))
    throw new EtcdctlError(
      `${name} command needs one argument as key and an optional argument as range_end`,
      BAD_ARGUMENTS,
    );
  if (end !== undefined && (isPrefix || isFrom))
    throw new EtcdctlError(
      'too many arguments, only accept one argument when `--prefix` or `--from-key` is set',
      BAD_ARGUMENTS,
    );
  // There is no empty key: the first is a zero byte.
  if (isPrefix) return { key: key || '\0', end: prefixEnd(key) };
  if (isFrom) return { key: key || '\0', end: '\0' };
  return { key, end: end ?? '' };
}

export function numberOf({ flags }: Pick<Context, 'flags'>, name: string): number {
  const text = flagValue(flags, name);
  if (text === undefined) return 0;
  const read = readNumber(text);
  if (typeof read === 'number') return read;
  throw new EtcdctlError(`invalid argument ${JSON.stringify(text)} for "--${name}" flag: ${read.error}`);
}

const TARGETS: Readonly<Record<string, (kv: EtcdKv) => number | string>> = lookupTable({
  CREATE: (kv) => kv.createRevision,
  KEY: (kv) => kv.key,
  MODIFY: (kv) => kv.modRevision,
  VALUE: (kv) => String(kv.value),
  VERSION: (kv) => kv.version,
});

/** How the keys are to be ordered; undefined as they come. */
function orderOf({ flags }: Context): ((a: EtcdKv, b: EtcdKv) => number) | undefined {
  const [by, order] = [flagValue(flags, 'sort-by'), flagValue(flags, 'order')?.toUpperCase() ?? ''];
  if (!['', 'ASCEND', 'DESCEND'].includes(order))
    throw new EtcdctlError(`bad sort order ${order}`, BAD_FEATURE);
  const target = by === undefined || by === '' ? undefined : TARGETS[by.toUpperCase()];
  if (by && target === undefined) throw new EtcdctlError(`bad sort target ${by}`, BAD_FEATURE);
  if (target === undefined && order === '') return undefined;
  const value = target ?? (TARGETS['KEY'] as (kv: EtcdKv) => string);
  const sign = order === 'DESCEND' ? -1 : 1;
  return (a, b) => (value(a) === value(b) ? 0 : value(a) < value(b) ? -sign : sign);
}

const BOUNDS = [
  ['min-mod-rev', (kv: EtcdKv, bound: number) => kv.modRevision >= bound],
  ['max-mod-rev', (kv: EtcdKv, bound: number) => kv.modRevision <= bound],
  ['min-create-rev', (kv: EtcdKv, bound: number) => kv.createRevision >= bound],
  ['max-create-rev', (kv: EtcdKv, bound: number) => kv.createRevision <= bound],
] as const;

type RangeAnswer = Extract<EtcdResponse, { kind: 'range' }>;

/** The server puts keys in order and leaves some out before it counts up to the limit; here that is done with all of them. */
function arranged(context: Context, found: RangeAnswer, limit: number): RangeAnswer {
  const order = orderOf(context);
  const bounds = BOUNDS.flatMap(([flag, holds]) => {
    const bound = numberOf(context, flag);
    return bound > 0 ? [(kv: EtcdKv) => holds(kv, bound)] : [];
  });
  const passing = found.kvs.filter((kv) => bounds.every((holds) => holds(kv)));
  const sorted = order === undefined ? passing : [...passing].sort(order);
  const more = limit > 0 && sorted.length > limit;
  return { ...found, kvs: more ? sorted.slice(0, limit) : sorted, more: more || found.more };
}

function* printRange(
  context: Context,
  found: RangeAnswer,
  by: Parameters<typeof headerOf>[1],
): Subroutine<void> {
  const { flags, format, client, isHex } = context;
  const isKeysOnly = flags.values.has('keys-only');
  const kvs = isKeysOnly ? found.kvs.map((kv) => ({ ...kv, value: '' })) : found.kvs;
  if (format === 'simple') {
    if (flags.values.has('count-only')) return;
    const text = kvs.map((kv) =>
      flags.values.has('print-value-only')
        ? kvLines(kv, isHex).split('\n').slice(1).join('\n')
        : kvLines(kv, isHex),
    );
    return yield* print(text.join(''));
  }
  const header = yield* headerOf(client, by);
  if (format === 'json')
    return yield* print(
      goMessage({
        header: headerJson(header),
        kvs: omitEmpty(kvs.map(kvJson)),
        more: omitEmpty(found.more),
        count: omitEmpty(found.count),
      }),
    );
  const lines = [
    ...headerFields(header),
    ...kvs.flatMap((kv) => kvFields(kv)),
    `"More" : ${found.more}`,
    `"Count" : ${found.count}`,
  ];
  yield* print(lines.join('\n'));
}

const NO_TABLE = 'table not supported as output format';
/** The answer is there, but this format has no form for it. */
export function refuseTable({ format }: Context): void {
  if (format === 'table') throw new EtcdctlError(NO_TABLE, BAD_FEATURE);
}

export const get: Command = {
  does: 'Gets the key or a range of keys',
  usage: '<key> [range_end]',
  values: {
    consistency: [],
    limit: [],
    order: [],
    rev: [],
    'sort-by': [],
    'max-create-rev': [],
    'max-mod-rev': [],
    'min-create-rev': [],
    'min-mod-rev': [],
  },
  switches: { 'count-only': [], 'from-key': [], 'keys-only': [], prefix: [], 'print-value-only': [] },
  *run(context) {
    const { client, flags } = context;
    const { key, end } = rangeOf(context, 'get');
    const consistency = flagValue(flags, 'consistency') ?? 'l';
    if (consistency !== 'l' && consistency !== 's')
      throw new EtcdctlError(`unknown consistency flag ${JSON.stringify(consistency)}`, BAD_FEATURE);
    if (flags.values.has('print-value-only') && context.format !== 'simple')
      throw new EtcdctlError('print-value-only is only for `--write-out=simple`', BAD_ARGUMENTS);
    const limit = numberOf(context, 'limit');
    const isArranged = orderOf(context) !== undefined || BOUNDS.some(([flag]) => flags.values.has(flag));
    const { response, by } = yield* callAnyEndpoint(client, {
      kind: 'range',
      key,
      end,
      limit: isArranged ? 0 : Math.max(0, limit),
      revision: Math.max(0, numberOf(context, 'rev')),
      serializable: consistency === 's',
      countOnly: flags.values.has('count-only'),
    });
    refuseTable(context);
    const found = response as RangeAnswer;
    const shown = isArranged ? arranged(context, found, limit) : found;
    yield* printRange(context, shown, { by, revision: found.revision });
    return 0;
  },
};

/** A lease as it was typed: 0 for none. */
function leaseIn({ flags }: Context): number {
  const text = flagValue(flags, 'lease');
  if (text === undefined || text === '0') return 0;
  const id = readHex(text, 'ParseInt');
  if (typeof id === 'object')
    throw new EtcdctlError(`bad lease ID (${id.error}), expecting ID in Hex`, BAD_ARGUMENTS);
  return leaseOf(id);
}

function storedValue(key: string, text: string): unknown {
  const stored = registryValue(key, text);
  if ('error' in stored) throw new EtcdctlError(`kube-orrery: ${stored.error}`);
  return stored.value;
}

interface Put {
  readonly key: string;
  readonly value: string | undefined;
}

export function parsePutArgs({ args, flags, stdin }: Context): Put {
  const [key, value] = args;
  const ignoresValue = flags.values.has('ignore-value');
  if (ignoresValue && args.length > 1)
    throw new EtcdctlError("put command needs only 1 argument when 'ignore-value' is set", BAD_ARGUMENTS);
  if (key === undefined || (!ignoresValue && value === undefined && stdin === null))
    throw new EtcdctlError('put command needs 1 argument and input from stdin or 2 arguments', BAD_ARGUMENTS);
  return { key, value: ignoresValue ? undefined : (value ?? stdin ?? '') };
}

type TxnAnswer = Extract<EtcdResponse, { kind: 'txn' }>;

/** The operation of a `put` whose value is known. */
export function putOp(context: Context): Extract<EtcdOp, { op: 'put' }> {
  const { key, value } = parsePutArgs(context);
  const stored = value === undefined ? '' : storedValue(key, value);
  return { op: 'put', key, value: stored, lease: leaseIn(context) };
}

const read = (key: string, end = '') => ({ op: 'range', key, end, limit: 0, revision: 0 }) as const;

/** What is kept of the key as it is, where a flag says so. */
function* kept(context: Context, op: Extract<EtcdOp, { op: 'put' }>): Subroutine<EtcdOp> {
  const { flags, client } = context;
  const [value, lease] = [flags.values.has('ignore-value'), flags.values.has('ignore-lease')];
  if (!value && !lease) return op;
  if (lease && op.lease !== 0) throw new EtcdctlError('etcdserver: lease is provided');
  const { response } = yield* callAnyEndpoint(client, {
    kind: 'range',
    key: op.key,
    end: '',
    limit: 0,
    revision: 0,
    serializable: false,
    countOnly: false,
  });
  const [kv] = (response as RangeAnswer).kvs;
  if (kv === undefined) throw new EtcdctlError('etcdserver: key not found');
  return { ...op, value: value ? kv.value : op.value, lease: lease ? kv.lease : op.lease };
}

function* transact(context: Context, ops: readonly EtcdOp[]) {
  const { response, by } = yield* callAnyEndpoint(context.client, {
    kind: 'txn',
    compare: [],
    success: ops,
    failure: [],
  });
  const { responses, revision } = response as TxnAnswer;
  const kvs = responses.flatMap((one) => (one.op === 'range' ? one.kvs : []));
  const deleted = responses.reduce((sum, one) => sum + (one.op === 'delete' ? one.deleted : 0), 0);
  return { kvs, deleted, by: { by, revision } };
}

export const put: Command = {
  does: 'Puts the given key into the store',
  usage: '<key> <value>',
  values: { lease: [] },
  switches: { 'ignore-lease': [], 'ignore-value': [], 'prev-kv': [] },
  *run(context) {
    const { flags, format, client, isHex } = context;
    const wantsOld = flags.values.has('prev-kv');
    const op = yield* kept(context, putOp(context));
    const { kvs, by } = yield* transact(context, wantsOld ? [read(op.key), op] : [op]);
    const [old] = kvs;
    refuseTable(context);
    if (format === 'simple') {
      yield* print(`OK\n${old === undefined ? '' : kvLines(old, isHex)}`);
      return 0;
    }
    const header = yield* headerOf(client, by);
    yield* print(
      format === 'json'
        ? goMessage({ header: headerJson(header), prev_kv: old && kvJson(old) })
        : `${[...headerFields(header), ...(old ? kvFields(old, 'Prev') : [])].join('\n')}\n`,
    );
    return 0;
  },
};

const WARNED_IN_US = 2_000_000;

/** Who deletes a range by two keys has two seconds to think better of it. */
export function* warnOfRange({ args: [key, end], flags }: Context): Subroutine<void> {
  if (end === undefined || flags.values.has('range')) return;
  yield* print(
    `Warning: Keys between ${JSON.stringify(key)} and ${JSON.stringify(end)} will be deleted. Please interrupt the command within next 2 seconds to cancel. You can provide \`--range\` flag to avoid the delay.`,
    'stderr',
  );
  yield* sleep(WARNED_IN_US);
}

export const del: Command = {
  does: 'Removes the specified key or range of keys [key, range_end)',
  usage: '<key> [range_end]',
  switches: { 'from-key': [], prefix: [], 'prev-kv': [], range: [] },
  *run(context) {
    const { flags, format, client, isHex } = context;
    const { key, end } = rangeOf(context, 'del');
    yield* warnOfRange(context);
    const wantsOld = flags.values.has('prev-kv');
    const { kvs, deleted, by } = yield* transact(context, [
      ...(wantsOld ? [read(key, end)] : []),
      { op: 'delete', key, end },
    ]);
    refuseTable(context);
    if (format === 'simple') {
      yield* print(`${deleted}\n${kvs.map((kv) => kvLines(kv, isHex)).join('')}`);
      return 0;
    }
    const header = yield* headerOf(client, by);
    yield* print(
      format === 'json'
        ? goMessage({
            header: headerJson(header),
            deleted: omitEmpty(deleted),
            prev_kvs: omitEmpty(kvs.map(kvJson)),
          })
        : `${[...headerFields(header), `"Deleted" : ${deleted}`, ...kvs.flatMap((kv) => kvFields(kv, 'Prev'))].join('\n')}\n`,
    );
    return 0;
  },
};
