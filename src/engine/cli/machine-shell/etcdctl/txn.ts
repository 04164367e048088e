/** `etcdctl txn`: comparisons, what to do if all hold, and what if not, read from standard input. Models ctlv3/command txn_command.go and util.go Argify. */
import { lookupTable } from '../../../../base/lookup.ts';
import { parseFlags } from '../../../../base/getopt.ts';
import type { EtcdCompare, EtcdOp, EtcdOpResponse, EtcdResponse } from '../../../wires/etcd.ts';
import { type Subroutine, print } from '../program.ts';
import { callAnyEndpoint, BAD_ARGUMENTS, EtcdctlError, headerOf, INVALID_INPUT } from './client.ts';
import type { Command, Context } from './context.ts';
import { leaseOf, readHex, readNumber } from './identities.ts';
import { del, get, numberOf, put, putOp, rangeOf, refuseTable, warnOfRange } from './kv.ts';
import { goMessage, headerJson, kvJson, kvLines, omitEmpty } from './output.ts';

const TARGETS: Readonly<Record<string, EtcdCompare['target']>> = lookupTable({
  ver: 'version',
  version: 'version',
  c: 'create',
  create: 'create',
  m: 'mod',
  mod: 'mod',
  val: 'value',
  value: 'value',
  lease: 'lease',
});
const RESULTS: Readonly<Record<string, EtcdCompare['result']>> = lookupTable({
  '=': 'equal',
  '!=': 'not-equal',
  '>': 'greater',
  '<': 'less',
});

/** What stands between quotes, as Go's Sscanf with %q reads it. */
const QUOTED = /^(\w+)\("((?:[^"\\]|\\.)*)"\)\s*(!=|[=<>])\s*"((?:[^"\\]|\\.)*)"$/;

const unquoted = (text: string): string => JSON.parse(`"${text}"`) as string;

function numberIn(target: EtcdCompare['target'], text: string): number | { readonly error: string } {
  if (target !== 'lease') return readNumber(text);
  const id = readHex(text, 'ParseInt');
  return typeof id === 'object' ? id : id === 0n ? 0 : leaseOf(id);
}

/** `version("a") > "2"` */
function comparisonOf(line: string): EtcdCompare {
  const [found, name = '', key = '', sign = '', text = ''] = QUOTED.exec(line.trim()) ?? [];
  if (found === undefined) {
    const half = /^(\w+)\((.*)$/.exec(line.trim());
    const got = half === null ? '' : `; got ${half[1]}("")  ""`;
    throw new EtcdctlError(`malformed comparison: ${line.trim()}${got}`, INVALID_INPUT);
  }
  const target = Object.hasOwn(TARGETS, name) ? TARGETS[name] : undefined;
  if (target === undefined)
    throw new EtcdctlError(`malformed comparison: ${line.trim()} (unknown target ${name})`, INVALID_INPUT);
  const common = { key: unquoted(key), result: RESULTS[sign] as EtcdCompare['result'] };
  if (target === 'value') return { ...common, target, value: unquoted(text) };
  const value = numberIn(target, text);
  if (typeof value === 'object')
    throw new EtcdctlError(`invalid txn compare request: ${line.trim()}`, INVALID_INPUT);
  return { ...common, target, value };
}

/** Words of a line; quotes hold what belongs together. */
const argify = (line: string): readonly string[] =>
  Array.from(line.matchAll(/"((?:[^"\\]|\\.)*)"|'([^']*)'|(\S+)/g), ([, double, single, plain]) =>
    double === undefined ? (single ?? plain ?? '') : unquoted(double),
  );

const COMMANDS: Readonly<Record<string, Command>> = lookupTable({ get, put, del });

/** `put a 1`, `get a --prefix`, `del a` */
function* operationOf(line: string, context: Context): Subroutine<EtcdOp> {
  const [name = '', ...words] = argify(line);
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  if (command === undefined) throw new EtcdctlError(`invalid txn request: ${line.trim()}`, INVALID_INPUT);
  const flags = parseFlags(words, { values: command.values ?? {}, switches: command.switches ?? {} });
  if (flags.unknown !== undefined)
    throw new EtcdctlError(`invalid txn request: ${line.trim()}`, INVALID_INPUT);
  const own: Context = { ...context, flags, args: flags.operands, stdin: null };
  if (name === 'put') return putOp(own);
  const range = rangeOf(own, name);
  if (name === 'del') {
    yield* warnOfRange(own);
    return { op: 'delete', ...range };
  }
  return {
    op: 'range',
    ...range,
    limit: Math.max(0, numberOf(own, 'limit')),
    revision: Math.max(0, numberOf(own, 'rev')),
  };
}

/** The three parts of the input, each up to an empty line. */
class Input {
  private readonly lines: readonly string[];
  private at = 0;

  constructor(text: string) {
    this.lines = text.split('\n');
  }

  /** Lines up to the next empty one. Throws EtcdctlError when there is none. */
  part(): readonly string[] {
    const end = this.lines.findIndex((line, i) => i >= this.at && line.trim() === '');
    if (end < 0 || end >= this.lines.length - 1) {
      const isWhole = end === this.lines.length - 1 && this.at <= end && this.at > 0;
      if (!isWhole || this.lines.length === 1) throw new EtcdctlError('EOF', INVALID_INPUT);
    }
    const found = this.lines.slice(this.at, end);
    this.at = end + 1;
    return found;
  }
}

function responseLines(response: EtcdOpResponse, isHex: boolean): string {
  if (response.op === 'put') return '\nOK\n';
  if (response.op === 'delete') return `\n${response.deleted}\n`;
  return `\n${response.kvs.map((kv) => kvLines(kv, isHex)).join('')}`;
}

function responseJson(response: EtcdOpResponse, revision: number) {
  const header = { revision };
  if (response.op === 'put') return { Response: { response_put: { header } } };
  if (response.op === 'delete')
    return { Response: { response_delete_range: { header, deleted: omitEmpty(response.deleted) } } };
  const { kvs, count, more } = response;
  return {
    Response: {
      response_range: {
        header,
        kvs: omitEmpty(kvs.map(kvJson)),
        more: omitEmpty(more),
        count: omitEmpty(count),
      },
    },
  };
}

export const txn: Command = {
  does: 'Txn processes all the requests in one transaction',
  switches: { interactive: ['i'] },
  *run(context) {
    const { args, client, flags, format, isHex, stdin } = context;
    if (args.length > 0) throw new EtcdctlError('txn command does not accept argument', BAD_ARGUMENTS);
    refuseTable(context);
    const asks = flags.values.has('interactive');
    const input = new Input(stdin ?? '');
    if (asks) yield* print('compares:');
    const compare = input.part().map(comparisonOf);
    const branches: EtcdOp[][] = [];
    for (const branch of ['success', 'failure']) {
      if (asks) yield* print(`${branch} requests (get, put, del):`);
      const ops: EtcdOp[] = [];
      for (const line of input.part()) ops.push(yield* operationOf(line, context));
      branches.push(ops);
    }
    const [success = [], failure = []] = branches;
    const { response, by } = yield* callAnyEndpoint(client, { kind: 'txn', compare, success, failure });
    const { succeeded, responses, revision } = response as Extract<EtcdResponse, { kind: 'txn' }>;
    if (format === 'json') {
      const header = yield* headerOf(client, { by, revision });
      yield* print(
        goMessage({
          header: headerJson(header),
          succeeded: omitEmpty(succeeded),
          responses: omitEmpty(responses.map((one) => responseJson(one, revision))),
        }),
      );
    } else
      yield* print(
        `${succeeded ? 'SUCCESS' : 'FAILURE'}\n${responses.map((one) => responseLines(one, isHex)).join('')}`,
      );
    return 0;
  },
};
