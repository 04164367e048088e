/** What kubectl says when the server refuses. Models kubectl pkg/cmd/util/helpers.go checkErr and StandardErrorMessage. */
import { isFailure, type Status } from '../../../kube/api/status.ts';
import type { ConnectionFailure, ProgramResult } from '../../../protocol/program-call.ts';
import type { HttpResponse } from '../../wires/http.ts';
import { type CommandLine, valueOfFlag } from './command-line.ts';
import { SERVER } from './kubeconfig.ts';
import type { Target } from './resource-args.ts';
import { raise } from './results.ts';
import type { Answer, CommandRequest, NoAnswer } from './types.ts';

function invalidText(status: Status): string {
  const { details } = status;
  if (!details || (!details.kind && !details.name && !details.causes?.length))
    return `The request is invalid: ${status.message ?? ''}`;
  const { kind = '', name = '' } = details;
  const subject = kind === '' && name === '' ? 'The request is invalid' : `The ${kind} "${name}" is invalid`;
  const causes = [
    ...new Set(
      (details.causes ?? []).map((c) => (c.field ? `${c.field}: ${c.message ?? ''}` : (c.message ?? ''))),
    ),
  ];
  if (causes.length === 0) return subject;
  return causes.length === 1
    ? `${subject}: ${causes[0]}`
    : `${subject}: \n${causes.map((cause) => `* ${cause}`).join('\n')}`;
}

/** `Error from server (NotFound): pods "web" not found`; `during` is what was tried (`error when creating "x.yaml"`). */
export function statusText(status: Status, during = ''): string {
  if (status.reason === 'NotFound') raise({ kind: 'not-found' }, status.message ?? '');
  if (status.reason === 'Invalid') return invalidText(status);
  if (status.reason === 'Unauthorized')
    return `error: You must be logged in to the server (${status.message ?? ''})`;
  const reason = status.reason ? ` (${status.reason})` : '';
  return `Error from server${reason}: ${during === '' ? '' : `${during}: `}${status.message ?? ''}`;
}

const NO_ANSWER: Readonly<Record<NoAnswer, string>> = {
  refused: `The connection to the server ${SERVER} was refused - did you specify the right host or port?`,
  broken: 'Unable to connect to the server: EOF',
  lost: 'Unable to connect to the server: http2: client connection lost',
  unreachable: `Unable to connect to the server: dial tcp ${SERVER}: i/o timeout`,
  mute: 'Unable to connect to the server: net/http: TLS handshake timeout',
  'cut-short': 'error: unexpected EOF',
  deadline:
    'Unable to connect to the server: context deadline exceeded (Client.Timeout exceeded while awaiting headers)',
  'log-deadline':
    'error: context deadline exceeded (Client.Timeout or context cancellation while reading body)',
};

const FAILURES: Partial<Record<Answer['kind'], ConnectionFailure>> = {
  refused: 'refused',
  unreachable: 'unreachable',
  mute: 'handshake',
  broken: 'silent',
  lost: 'silent',
  deadline: 'silent',
};

export function noConnectionOf(answer: Answer): ProgramResult | undefined {
  const isUntrusted = answer.kind === 'http' && answer.response.tlsError !== undefined;
  const failure = isUntrusted ? 'certificate' : FAILURES[answer.kind];
  const isNamed = failure === 'refused' || failure === 'unreachable';
  return failure && { kind: 'no-connection', failure, address: isNamed ? (answer.server ?? SERVER) : '' };
}

/** Whether an answer is an object or list, or text; the error otherwise. */
export function failureOf(answer: Answer, during = ''): string | undefined {
  if (answer.kind !== 'http')
    return answer.kind in NO_ANSWER
      ? NO_ANSWER[answer.kind as NoAnswer].replace(SERVER, answer.server ?? SERVER)
      : undefined;
  const { response } = answer;
  if (response.code < 400) return undefined;
  if (response.tlsError !== undefined) return `Unable to connect to the server: ${response.tlsError}`;
  const body = response.body as { readonly kind?: unknown } | string | null;
  if (body !== null && typeof body === 'object' && isFailure(body)) return statusText(body, during);
  return `Error from server: ${typeof body === 'string' ? body : `the server responded with the status code ${response.code}`}`;
}

/** The error of a list: one that the server could not read is told with its selectors. Models cli-runtime resource/selector.go Visit. */
export function listFailureOf(answer: Answer, { resource }: Target, line: CommandLine): string | undefined {
  const failure = failureOf(answer);
  if (failure === undefined || answer.kind !== 'http') return failure;
  const body = answer.response.body as Status;
  if (body.reason !== 'BadRequest' && body.reason !== 'NotFound') return failure;
  const [labels, fields] = [valueOfFlag(line, 'selector'), valueOfFlag(line, 'field-selector')];
  const list = `"${resource.group}/${resource.version}, Resource=${resource.plural}"`;
  const what =
    labels === '' && fields === ''
      ? `Unable to list ${list}`
      : `Unable to find ${list} that match label selector "${labels}", field selector "${fields}"`;
  return statusText({ ...body, message: `${what}: ${body.message ?? ''}` });
}

/** The body of a good answer. */
export function bodyOf<T>(answer: Answer): T {
  return (answer.kind === 'http' ? answer.response.body : null) as T;
}

export function codeOf(answer: Answer): number {
  return answer.kind === 'http' && answer.response.tlsError === undefined ? answer.response.code : 0;
}

/** An error whose words depend on whether it is the only one of its command. */
export type Problem = string | { readonly alone: string; readonly among: string };

/** Like `failureOf`, for commands that may end with several: among others an invalid object is told in one line. */
export function problemOf(answer: Answer, during = ''): Problem | undefined {
  const alone = failureOf(answer, during);
  const body = bodyOf<Status | null>(answer);
  if (alone === undefined || codeOf(answer) === 0 || body?.reason !== 'Invalid') return alone;
  const among = `Error from server (Invalid): ${during === '' ? '' : `${during}: `}${body.message ?? ''}`;
  return { alone, among };
}

/** The server's own sentence, without kubectl's words in front of it. */
export function reasonOf(answer: Answer): string | undefined {
  const failure = failureOf(answer);
  if (failure === undefined || codeOf(answer) === 0) return failure;
  return bodyOf<{ readonly message?: string } | null>(answer)?.message ?? failure;
}

/** `pods web` of `/api/v1/namespaces/default/pods/web`, `deployments.apps` of a list of Deployments. */
function requestWords(path: string): string {
  const parts = path.split('/').filter((part) => part !== '');
  const group = parts[0] === 'apis' ? `.${parts[1]}` : '';
  const rest = parts.slice(parts[0] === 'apis' ? 3 : 2);
  const [resource = '', name] = rest[0] === 'namespaces' && rest.length > 2 ? rest.slice(2) : rest;
  return `${resource}${group}${name === undefined ? '' : ` ${name}`}`;
}

/** Refusals that come without a Status, by their code. */
const PLAIN_REFUSALS: Readonly<Record<number, Pick<Status, 'reason' | 'message'>>> = {
  404: { reason: 'NotFound', message: 'the server could not find the requested resource' },
  504: {
    reason: 'Timeout',
    message:
      'the server was unable to return a response in the time allotted, but may still be processing the request',
  },
};

/** A refusal that is no Status, such as a time-out's, is put into the client's own words. Models apimachinery errors.NewGenericServerResponse. */
export function normalizeErrorResponse(response: HttpResponse, ask: CommandRequest): HttpResponse {
  const body = response.body as { readonly kind?: unknown } | string | null;
  const plain = PLAIN_REFUSALS[response.code];
  if (plain === undefined || (typeof body === 'object' && body !== null && isFailure(body))) return response;
  const message = `${plain.message} (${ask.method.toLowerCase()} ${requestWords(ask.path)})`;
  const { reason } = plain;
  return {
    ...response,
    body: { kind: 'Status', apiVersion: 'v1', status: 'Failure', message, reason, code: response.code },
  };
}
