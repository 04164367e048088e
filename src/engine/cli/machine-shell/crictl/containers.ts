/** What crictl does with one container or sandbox: `inspect`, `logs`, `exec`, `stop`, `rm` and others. */
import { type Flags, flagValue } from '../../../../base/getopt.ts';
import type { CriLogLine, CriResponse } from '../../../wires/cri.ts';
import {
  ProgramError,
  type Subroutine,
  flushAndRestart,
  receive,
  open,
  print,
  type ProgramContext,
} from '../program.ts';
import { instantText } from '../format.ts';
import { call, requestOf, RpcError, unwrapCriResponse } from './calls.ts';
import { containersOf } from './lists.ts';
import { imageMessage, jsonText, sandboxMessage, statusMessage, type Listed } from './messages.ts';

const EMPTY = 'ID cannot be empty';
const FOREVER = 0;

const notFound = (what: string, id: string) =>
  new RpcError('NotFound', `an error occurred when try to find ${what} "${id}": not found`);

/** The one whose id begins so, as the runtime itself finds it. Throws RpcError. */
function oneOf<T>(all: readonly T[], id: string, idOf: (one: T) => string, what: string): T {
  const found = all.filter((one) => idOf(one).startsWith(id));
  const [first] = found;
  if (first === undefined || id === '') throw notFound(what, id);
  if (found.length > 1)
    throw new RpcError(
      'Unknown',
      `an error occurred when try to find ${what} "${id}": multiple IDs found with provided prefix: ${id}`,
    );
  return first;
}

const containerOf = (all: readonly Listed[], id: string): Listed =>
  oneOf(all, id, ({ container }) => container.id, 'container');

function* eachId(
  { operands }: Flags,
  doing: (id: string) => Subroutine<void>,
  complaint: (id: string, error: Error) => string,
): Subroutine<number> {
  if (operands.length === 0) throw new ProgramError(EMPTY);
  for (const id of operands)
    try {
      yield* doing(id);
    } catch (error) {
      if (error instanceof RpcError) throw new ProgramError(complaint(id, error));
      throw error;
    }
  return 0;
}

/** `crictl inspect` */
export function* inspect(run: ProgramContext, flags: Flags): Subroutine<number> {
  const all = yield* containersOf(run);
  return yield* eachId(
    flags,
    (id) => print(jsonText(statusMessage(containerOf(all, id), run))),
    (_, error) => `get the status of containers: get container status: ${error.message}`,
  );
}

/** `crictl inspectp` */
export function* inspectPod(run: ProgramContext, flags: Flags): Subroutine<number> {
  const { sandboxes } = yield* call(run, { method: 'ListPodSandbox' }, 'ListPodSandbox');
  return yield* eachId(
    flags,
    (id) =>
      print(
        jsonText({
          status: sandboxMessage(
            oneOf(sandboxes, id, (one) => one.id, 'sandbox'),
            run,
          ),
        }),
      ),
    (_, error) => `get the status of pod sandboxes: get pod sandbox status: ${error.message}`,
  );
}

/** `crictl inspecti` */
export function* inspectImage(run: ProgramContext, flags: Flags): Subroutine<number> {
  const { images } = yield* call(run, { method: 'ListImages' }, 'ListImages');
  return yield* eachId(
    flags,
    function* show(id) {
      const image = images.find(
        (one) =>
          one.name === id || one.id.replace('sha256:', '').startsWith(id) || one.name.endsWith(`/${id}`),
      );
      if (image === undefined) throw new ProgramError(`no such image "${id}" present`);
      yield* print(jsonText({ status: imageMessage(image) }));
    },
    (_, error) => error.message,
  );
}

/** Lines of a log, each on the stream that it was written to. */
function* printLines(lines: readonly CriLogLine[], flags: Flags, run: ProgramContext): Subroutine<void> {
  for (const { stream, text, atUs } of lines)
    yield* print(
      `${flags.values.has('timestamps') ? `${instantText(atUs, run.epochSecondsAt(atUs))} ` : ''}${text}\n`,
      stream,
    );
}

/** What a log that is followed leaves to itself. */
interface Following {
  readonly exchange: number;
}

/** `crictl logs`: the runtime writes a file, crictl reads it. */
export function* logs(run: ProgramContext, flags: Flags): Subroutine<number> {
  const [id = ''] = flags.operands;
  const known = run.memory as Following | undefined;
  if (known !== undefined) return yield* followLog(run, flags, known.exchange);
  if (id === '') throw new ProgramError(EMPTY);
  const { container } = containerOf(yield* containersOf(run), id);
  const follow = flags.values.has('follow');
  const exchange = yield* open(requestOf(run, { method: 'ReadLog', container: container.id, follow }));
  const answer = unwrapCriResponse(yield* receive(exchange), run) as Extract<
    CriResponse,
    { method: 'ReadLog' }
  >;
  const tail = Number(flagValue(flags, 'tail') ?? -1);
  yield* printLines(tail < 0 ? answer.lines : answer.lines.slice(answer.lines.length - tail), flags, run);
  return answer.ended ? 0 : yield* flushAndRestart({ exchange } satisfies Following);
}

function* followLog(run: ProgramContext, flags: Flags, exchange: number): Subroutine<number> {
  const heard = yield* receive(exchange);
  const answer = unwrapCriResponse(heard, run) as Extract<CriResponse, { method: 'ReadLog' }>;
  yield* printLines(answer.lines, flags, run);
  return answer.ended ? 0 : yield* flushAndRestart({ exchange } satisfies Following);
}

/** `crictl exec ID COMMAND` */
export function* exec(run: ProgramContext, flags: Flags): Subroutine<number> {
  const [id = '', ...command] = flags.operands;
  if (id === '') throw new ProgramError(EMPTY);
  if (command.length === 0) throw new ProgramError('execing command in container: command is empty');
  const { container } = containerOf(yield* containersOf(run), id);
  const answer = yield* call(
    run,
    { method: 'ExecSync', container: container.id, command, stdin: run.stdin ?? '', timeoutInSeconds: 0 },
    'ExecSync',
    FOREVER,
  );
  yield* print(answer.stdout);
  yield* print(answer.stderr, 'stderr');
  if (answer.exitCode !== 0)
    throw new ProgramError(
      `execing command in container: command terminated with exit code ${answer.exitCode}`,
    );
  return 0;
}

/** `crictl stop` */
export function* stop(run: ProgramContext, flags: Flags): Subroutine<number> {
  const all = yield* containersOf(run);
  const timeoutInSeconds = Number(flagValue(flags, 'timeout') ?? 0);
  return yield* eachId(
    flags,
    function* end(id) {
      const container = containerOf(all, id).container.id;
      yield* call(run, { method: 'StopContainer', container, timeoutInSeconds }, 'done', FOREVER);
      yield* print(id);
    },
    (id, error) => `stopping the container "${id}": ${error.message}`,
  );
}

/** `crictl rm` */
export function* remove(run: ProgramContext, flags: Flags): Subroutine<number> {
  const all = yield* containersOf(run);
  const ids = flags.values.has('all')
    ? { ...flags, operands: all.map(({ container }) => container.id) }
    : flags;
  return yield* eachId(
    ids,
    function* drop(id) {
      const { container } = containerOf(all, id);
      if (container.state === 'RUNNING') {
        if (!flags.values.has('force'))
          throw new ProgramError(`container "${id}" is running, please stop it first`);
        yield* call(
          run,
          { method: 'StopContainer', container: container.id, timeoutInSeconds: 0 },
          'done',
          FOREVER,
        );
        yield* print(id);
      }
      yield* call(run, { method: 'RemoveContainer', container: container.id }, 'done', FOREVER);
      yield* print(id);
    },
    (id, error) => `removing container "${id}": ${error.message}`,
  );
}

const onSandbox = (method: 'StopPodSandbox' | 'RemovePodSandbox', told: string) =>
  function* onEach(run: ProgramContext, flags: Flags): Subroutine<number> {
    const { sandboxes } = yield* call(run, { method: 'ListPodSandbox' }, 'ListPodSandbox');
    return yield* eachId(
      flags,
      function* change(id) {
        const sandbox = oneOf(sandboxes, id, (one) => one.id, 'sandbox');
        if (method === 'RemovePodSandbox' && sandbox.state === 'READY') {
          if (!flags.values.has('force'))
            throw new ProgramError(`pod sandbox "${id}" is running, please stop it first`);
          yield* call(run, { method: 'StopPodSandbox', sandbox: sandbox.id }, 'done', FOREVER);
          yield* print(`Stopped sandbox ${id}`);
        }
        yield* call(run, { method, sandbox: sandbox.id }, 'done', FOREVER);
        yield* print(`${told} sandbox ${id}`);
      },
      (id, error) =>
        `${method === 'StopPodSandbox' ? 'stopping' : 'removing'} the pod sandbox "${id}": ${error.message}`,
    );
  };

export const stopPod = onSandbox('StopPodSandbox', 'Stopped');
export const removePod = onSandbox('RemovePodSandbox', 'Removed');

/** `crictl pull` */
export function* pull(run: ProgramContext, { operands: [image = ''] }: Flags): Subroutine<number> {
  if (image === '') throw new ProgramError('Image name cannot be empty');
  const answer = yield* call(run, { method: 'PullImage', image }, 'PullImage', FOREVER);
  yield* print(`Image is up to date for ${answer.image.id}`);
  return 0;
}
