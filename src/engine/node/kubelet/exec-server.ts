/**
 * `GET /exec/…` and `/attach/…`: what kube-apiserver asks for `kubectl exec` and `attach`. The real kubelet upgrades
 * the connection to streams. Here the request brings all of standard input in a header, and output comes back in
 * chunks and in the response. Models pkg/kubelet/server and cri-streaming remotecommand/exec.go.
 */
import { STDIN_END_HEADER, STREAM_OUTPUT_HEADER } from '../../../protocol/external-client.ts';
import type { CriResponse } from '../../wires/cri.ts';
import { headerOf, type HttpRequest, queryValue } from '../../wires/http.ts';
import { call } from './cri-calls.ts';
import { stateWith } from './draft.ts';
import { respond, workerOf } from './logs-server.ts';
import type { CriPurpose, Env, KubeletState } from './types.ts';

const ttyOf = (request: HttpRequest): { readonly hasTty?: true } =>
  queryValue(request, 'tty') === 'true' ? { hasTty: true } : {};

/** Starts a command in a running container, or types to the shell that waits there. */
export function serveExec(
  state: KubeletState,
  request: HttpRequest,
  from: string,
  exchange: number,
  env: Env,
): KubeletState {
  const [, root, namespace = '', pod = '', container = ''] = request.path.split('/');
  const reply = { id: request.id, to: from, exchange };
  const worker = workerOf(state, `${namespace}/${pod}`);
  const live = worker?.containers.find(({ name }) => name === container)?.live;
  if (!worker || live?.state !== 'RUNNING') {
    if (worker)
      respond({ ...reply, failure: 'not-running' }, 500, `container not found ("${container}")`, env);
    else respond(reply, 404, 'pod does not exist', env);
    return state;
  }
  const options = { pod: worker.key, label: `${worker.key}/${container}` };
  const stdin = headerOf(request, 'stdin');
  const streams = headerOf(request, STREAM_OUTPUT_HEADER) === '' ? {} : { isStreamed: true as const };
  if (root === 'attach') {
    const isOnce = worker.pod.spec.containers.find(({ name }) => name === container)?.['stdinOnce'] === true;
    const closes = isOnce && headerOf(request, STDIN_END_HEADER) !== '' ? { closesStdin: true as const } : {};
    const typed = { method: 'Attach' as const, container: live.id, stdin, ...closes, ...streams };
    return call(state, typed, { for: 'exec', reply, command: [] }, env, options);
  }
  const command = request.query.flatMap(([name, value]) => (name === 'command' ? [value] : []));
  return call(
    state,
    {
      method: 'ExecSync',
      container: live.id,
      command,
      stdin,
      timeoutInSeconds: 0,
      ...ttyOf(request),
      ...streams,
    },
    { for: 'exec', reply, command },
    env,
    options,
  );
}

/** The stream of a command is closed before it has ended: whoever typed Ctrl-C ends the command, too. */
export function interruptExec(state: KubeletState, id: number, { config, context }: Env): KubeletState {
  for (const [call, purpose] of state.calls) {
    if (purpose.for !== 'exec' || purpose.reply.id !== id) continue;
    const body = { method: 'Interrupt' as const, id: 0, call };
    context.send({ to: config.runtime, wire: 'cri', verb: 'Interrupt', label: '', body, role: 'event' });
    return stateWith(state, { calls: state.calls.without(call) });
  }
  return state;
}

/** The Status that the error stream ends with. */
function statusOf(answer: CriResponse | { readonly method: 'lost' }, command: readonly string[]): unknown {
  if (answer.method === 'ExecSync' && answer.exitCode === 0) return { metadata: {}, status: 'Success' };
  if (answer.method === 'ExecSync')
    return {
      metadata: {},
      status: 'Failure',
      message: `command terminated with non-zero exit code: error executing command [${command.join(' ')}], exit code ${answer.exitCode}`,
      reason: 'NonZeroExitCode',
      details: { causes: [{ reason: 'ExitCode', message: String(answer.exitCode) }] },
    };
  const why = answer.method === 'error' ? answer.message : 'container runtime is down';
  const message = `Internal error occurred: error executing command in container: ${why}`;
  return {
    metadata: {},
    status: 'Failure',
    message,
    reason: 'InternalError',
    details: { causes: [{ message: why }] },
    code: 500,
  };
}

/** The command is over. */
export function onExecAnswer(
  state: KubeletState,
  { reply, command }: Extract<CriPurpose, { for: 'exec' }>,
  answer: CriResponse | { readonly method: 'lost' },
  env: Env,
): KubeletState {
  const { stdout = '', stderr = '', cwd } = answer.method === 'ExecSync' ? answer : {};
  respond(reply, 200, { stdout, stderr, status: statusOf(answer, command), ...(cwd ? { cwd } : {}) }, env);
  return state;
}
