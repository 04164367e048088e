/**
 * Loopback requests: the server's own controllers write through the server like any client, as the real ones
 * do.
 */
import type { KubeObject } from '../../../kube/json/value.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { HttpRequest } from '../../wires/http.ts';
import { takeId } from './etcd-client.ts';
import type { Env } from './types.ts';

export const LOOPBACK_USER = 'system:apiserver';

export function sendLoopbackRequest(
  env: Env,
  method: HttpRequest['method'],
  path: string,
  body: KubeObject | null,
): void {
  sendOwnRequest(env, env.config.id, LOOPBACK_USER, method, path, body);
}

/** Sends a request on the server's own behalf, and returns its id. */
export function sendOwnRequest(
  { context, draft }: Env,
  to: PartId,
  credential: string,
  method: HttpRequest['method'],
  path: string,
  body: KubeObject | null,
): number {
  const request: HttpRequest = {
    kind: 'request',
    id: takeId(draft),
    method,
    path,
    query: [],
    contentType: 'application/json',
    accept: 'application/json',
    userAgent: 'kube-apiserver/v1.36.3',
    credential,
    kubectlCommand: '',
    body,
  };
  context.send({ to, wire: 'http', verb: method, label: path, body: request, role: 'request' });
  return request.id;
}
