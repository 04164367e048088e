/**
 * Loopback requests: the server's own controllers write through the server like any client, as the real ones
 * do.
 */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { HttpRequest } from '../../wires/http.ts';
import { takeId } from './etcd-client.ts';
import type { Env } from './types.ts';

export function sendLoopbackRequest(
  env: Env,
  method: HttpRequest['method'],
  path: string,
  body: KubeObject | null,
): void {
  const { config, context, draft } = env;
  const request: HttpRequest = {
    kind: 'request',
    id: takeId(draft),
    method,
    path,
    query: [],
    contentType: 'application/json',
    accept: 'application/json',
    userAgent: 'kube-apiserver/v1.36.3',
    credential: 'system:apiserver',
    kubectlCommand: '',
    body,
  };
  context.send({ to: config.id, wire: 'http', verb: method, label: path, body: request, role: 'request' });
}
