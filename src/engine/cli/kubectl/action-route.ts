/** Routes terminal input and requests from external API clients to the kubectl part, or to a real program's own part. */
import type { ExternalRequest } from '../../../protocol/external-client.ts';
import { partOfProgram, PROGRAM_NOTE } from '../../../protocol/external-program.ts';
import { editorRequestText } from '../../../protocol/terminal.ts';
import type { ActionRoute, ActionRouter } from '../../sim/simulator-core.ts';
import { noteOfRequest } from './external-program.ts';
import type { KubectlState } from './state.ts';

/** A real kubectl sends headers that name its command and identify one invocation. */
function describeRequest({ id, method, uri, headers }: ExternalRequest): ActionRoute['params'] {
  const header = (wanted: string) => headers.find(([name]) => name === wanted)?.[1];
  return {
    line: header('kubectl-command') ?? `${method} ${uri}`,
    run: header('kubectl-session') ?? String(id),
  };
}

function routeToProgram(program: string, request: ExternalRequest | number): ActionRoute {
  return {
    part: partOfProgram(program),
    params: {},
    joinsAs: 'external-program',
    noteOf: (state, nowUs) =>
      typeof request === 'number'
        ? { code: PROGRAM_NOTE.background, params: { program, line: 'CANCEL' }, background: true }
        : noteOfRequest(program, request, state, nowUs),
  };
}

/** Like a save in the editor, a download continues a command. The command that waits for it is its cause. */
function routeDownload(part: string, session: string, url: string): ActionRoute {
  const params = { line: url, editor: session };
  return {
    part,
    params,
    noteOf: (state) => {
      const jobs = [...((state as KubectlState | undefined)?.jobs.values() ?? [])];
      const waiting = jobs.find((job) => job.session === session && job.download?.url === url);
      return { code: 'root.action', params, cause: waiting?.download?.cause };
    },
  };
}

export const routeKubectlAction: ActionRouter = (action) => {
  if ((action.kind === 'http' || action.kind === 'http-cancel') && action.program !== undefined)
    return routeToProgram(action.program, action.request);
  const part = 'kubectl';
  switch (action.kind) {
    case 'kubectl':
      return { part, params: { line: action.line } };
    case 'editor':
      return { part, params: { line: editorRequestText(action), editor: action.session } };
    case 'download':
      return routeDownload(part, action.session, action.url);
    case 'http':
      return { part, params: describeRequest(action.request) };
    case 'interrupt':
    case 'http-cancel':
      return { part, params: { line: '^C' } };
    default:
      return undefined;
  }
};
