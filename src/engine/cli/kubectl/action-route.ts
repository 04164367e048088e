/** Routes terminal input and requests from external API clients to the kubectl part. */
import type { ExternalRequest } from '../../../protocol/external-client.ts';
import { editorRequestText } from '../../../protocol/terminal.ts';
import type { ActionRoute, ActionRouter } from '../../sim/simulator-core.ts';

/** A real kubectl sends headers that name its command and identify one invocation. */
function describeRequest({ id, method, uri, headers }: ExternalRequest): ActionRoute['params'] {
  const header = (wanted: string) => headers.find(([name]) => name === wanted)?.[1];
  return {
    line: header('kubectl-command') ?? `${method} ${uri}`,
    run: header('kubectl-session') ?? String(id),
  };
}

export const routeKubectlAction: ActionRouter = (action) => {
  const part = 'kubectl';
  switch (action.kind) {
    case 'kubectl':
      return { part, params: { line: action.line } };
    case 'editor':
      return { part, params: { line: editorRequestText(action), editor: action.session } };
    case 'download':
      // Like a save in the editor, it continues a command.
      return { part, params: { line: action.url, editor: action.session } };
    case 'http':
      return { part, params: describeRequest(action.request) };
    case 'interrupt':
    case 'http-cancel':
      return { part, params: { line: '^C' } };
    default:
      return undefined;
  }
};
