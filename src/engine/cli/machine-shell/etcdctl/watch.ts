/** `etcdctl watch`: prints what happens to keys until Ctrl-C. Models ctlv3/command watch_command.go and client/v3/watch.go, which goes on after a broken connection. */
import type { EtcdEvent, EtcdResponse } from '../../../wires/etcd.ts';
import { type Subroutine, flushAndRestart, receive, print } from '../program.ts';
import { BAD_ARGUMENTS, EtcdctlError, type Header, headerOf, INTERRUPTED, openStream } from './client.ts';
import type { Command, Context } from './context.ts';
import { numberOf, rangeOf } from './kv.ts';
import { goMessage, headerJson, kvJson, kvLines } from './output.ts';

/** What a watch leaves to itself. */
interface Watching {
  /** 0 = there is no stream. */
  readonly exchange: number;
  /** The next revision that it has not seen; 0 = from now on. */
  readonly next: number;
}

type EventsAnswer = Extract<EtcdResponse, { kind: 'watch-events' }>;

function eventLines({ type, kv, prevKv }: EtcdEvent, { flags, isHex }: Context): string {
  const old = flags.values.has('prev-kv') && prevKv !== null ? kvLines(prevKv, isHex) : '';
  return `${type}\n${old}${kvLines(kv, isHex)}`;
}

const eventJson = ({ type, kv, prevKv }: EtcdEvent, { flags }: Context) => ({
  type: type === 'DELETE' ? 1 : undefined,
  kv: kvJson(kv),
  prev_kv: flags.values.has('prev-kv') && prevKv !== null ? kvJson(prevKv) : undefined,
});

const responseJson = (header: object, events: unknown, compacted: number, isCanceled: boolean) =>
  goMessage({
    Header: header,
    Events: events,
    CompactRevision: compacted,
    Canceled: isCanceled,
    Created: false,
  });

/** The watch is over, because the server says so. */
function* canceled(why: string): Subroutine<number> {
  yield* print(`watch was canceled (${why})`, 'stderr');
  throw new EtcdctlError('watch is canceled by the server', INTERRUPTED);
}

function* header(context: Context, revision: number): Subroutine<Header> {
  const [by] = context.client.endpoints.flatMap(({ member }) => (member === undefined ? [] : [member]));
  if (by === undefined) throw new EtcdctlError('context deadline exceeded');
  return yield* headerOf(context.client, { by, revision });
}

const COMPACTED = 'etcdserver: mvcc: required revision has been compacted';

/** Shows what one message brings; a number ends the program. */
function* show(context: Context, answer: EventsAnswer): Subroutine<void> {
  const { events, revision, compactRevision } = answer;
  if (compactRevision > 0) {
    if (context.format === 'json') {
      const shown = headerJson({ ...(yield* header(context, revision)), revision: 0 });
      yield* print(responseJson(shown, [], compactRevision, true));
    }
    yield* canceled(COMPACTED);
  }
  if (context.format !== 'json')
    return yield* print(events.map((event) => eventLines(event, context)).join(''));
  const told = events.at(-1)?.kv.modRevision ?? revision;
  yield* print(
    responseJson(
      headerJson(yield* header(context, Math.max(told, revision))),
      events.map((event) => eventJson(event, context)),
      0,
      false,
    ),
  );
}

/** The range to be watched. Throws EtcdctlError. */
function watchedRange(context: Context): ReturnType<typeof rangeOf> {
  const { args, flags } = context;
  if (args.length === 0) throw new EtcdctlError('bad number of arguments', BAD_ARGUMENTS);
  if (flags.values.has('prefix') && args.length > 1)
    throw new EtcdctlError('`range_end` and `--prefix` are mutually exclusive', BAD_ARGUMENTS);
  return rangeOf(context, 'watch');
}

/** Opens the stream from a revision on, 0 = from now, and goes on with it. */
function* begin(context: Context, range: ReturnType<typeof rangeOf>, next: number): Subroutine<number> {
  const { exchange, first } = yield* openStream(context.client, {
    kind: 'watch',
    ...range,
    startRevision: next,
    prevKv: context.flags.values.has('prev-kv'),
  });
  if (first.kind === 'error') throw new EtcdctlError(first.message);
  if (first.kind === 'watch-events') yield* show(context, first);
  const from = first.kind === 'watch-created' ? first.revision + 1 : 0;
  return yield* flushAndRestart({ exchange, next: next > 0 ? next : from } satisfies Watching);
}

/** Shows the next message; a broken stream is opened anew behind what was seen last. */
function* listen(context: Context, { exchange, next }: Watching): Subroutine<number> {
  const heard = yield* receive(exchange);
  if (heard.kind !== 'message') return yield* flushAndRestart({ exchange: 0, next } satisfies Watching);
  const answer = heard.body as EventsAnswer;
  yield* show(context, answer);
  const last = answer.events.at(-1)?.kv.modRevision;
  return yield* flushAndRestart({ exchange, next: last === undefined ? next : last + 1 } satisfies Watching);
}

export const watch: Command = {
  does: 'Watches events stream on keys or prefixes',
  usage: '<key> [range_end]',
  values: { rev: [] },
  switches: { interactive: ['i'], prefix: [], 'prev-kv': [], 'progress-notify': [] },
  *run(context) {
    const range = watchedRange(context);
    if (range.end !== '' && range.end !== '\0' && range.end <= range.key) {
      if (context.format === 'json') yield* print(responseJson({}, null, 0, true));
      return yield* canceled('mvcc: watcher range is empty');
    }
    const known = context.client.run.memory as Watching | undefined;
    if (known !== undefined && known.exchange !== 0) return yield* listen(context, known);
    return yield* begin(context, range, known?.next ?? Math.max(0, numberOf(context, 'rev')));
  },
};
