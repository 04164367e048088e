/** Calls to the container runtime of the machine, and what crictl says when they fail. Models cri-client remote_runtime.go. */
import type { CriRequest, CriResponse } from '../../../wires/cri.ts';
import {
  ProgramError,
  ask,
  type Subroutine,
  fail,
  type ReceivedMessage,
  type ProgramContext,
} from '../program.ts';

/** crictl's --timeout. */
const TIMEOUT_IN_US = 2_000_000;

type WithoutId<T> = T extends unknown ? Omit<T, 'id'> : never;
export type CriCall = WithoutId<CriRequest>;
type AnswerTo<M extends string> = Extract<CriResponse, { readonly method: M }>;

/** A call that failed: gRPC's code and words. */
export class RpcError extends ProgramError {
  readonly code: string;
  constructor(code: string, message: string) {
    super(`rpc error: code = ${code} desc = ${message}`);
    this.code = code;
  }
}

/** Nobody takes the connection at a socket. */
export const dialError = (path: string, why: string) =>
  new RpcError(
    'Unavailable',
    `connection error: desc = "transport: Error while dialing: dial unix ${path}: connect: ${why}"`,
  );

/** What an answer says, or the error that it is. Throws RpcError. */
export function unwrapCriResponse(heard: ReceivedMessage, { machine }: ProgramContext): CriResponse {
  if (heard.kind === 'refused') throw dialError(machine.runtimeSocket, 'connection refused');
  if (heard.kind === 'broken') throw new RpcError('Unavailable', 'error reading from server: EOF');
  if (heard.kind !== 'message') throw new RpcError('DeadlineExceeded', 'context deadline exceeded');
  const response = heard.body as CriResponse;
  if (response.method === 'error') throw new RpcError(response.code, response.message);
  return response;
}

/** The request as it goes to the runtime. Throws RpcError on a machine that has none. */
export function requestOf({ machine }: ProgramContext, call: CriCall, label = '') {
  if (machine.runtime === undefined) throw dialError(machine.runtimeSocket, 'no such file or directory');
  return { to: machine.runtime, wire: 'cri', verb: call.method, label, body: call } as const;
}

/** One call; `M` is the method of its answer. Throws RpcError. */
export function* call<M extends CriResponse['method']>(
  run: ProgramContext,
  request: CriCall,
  _answer: M,
  timeoutInUs = TIMEOUT_IN_US,
): Subroutine<AnswerTo<M>> {
  return unwrapCriResponse(yield* ask(requestOf(run, request), timeoutInUs), run) as AnswerTo<M>;
}

/** crictl's logger on a terminal: the level, the seconds since it began, the words. */
export function* fatal(message: string, atUs: number, { startedAtUs }: ProgramContext): Subroutine<number> {
  const seconds = Math.floor((atUs - startedAtUs) / 1_000_000);
  return yield* fail(`FATA[${String(seconds).padStart(4, '0')}] ${message}`);
}
