import { isFailure, type Status } from '../../../../kube/api/status.ts';
import type { Answer } from '../../../client-go/controller.ts';

/** What a client says of answers that bring no Status, such as those of the API server about an API that somebody else has. */
const WITHOUT_STATUS: Readonly<Record<number, string>> = {
  404: 'the server could not find the requested resource',
  503: 'the server is currently unable to handle the request',
};

/** Whether the server refused with text only: it has never heard of the path, or cannot pass the request on. */
export function isBare({ code, body }: Answer): boolean {
  return code >= 300 && !(typeof body === 'object' && body !== null && isFailure(body));
}

/**
 * What client-go makes of a refusal; undefined when the answer is none. `resource` is `pods.metrics.k8s.io`, or with a name behind it. Models rest/request.go
 * newUnstructuredResponseError and api/errors NewGenericServerResponse.
 */
export function apiError(answer: Answer, resource: string): string | undefined {
  const { action, code, body } = answer;
  if (code < 300) return undefined;
  if (!isBare(answer)) return (body as Status).message;
  const what =
    WITHOUT_STATUS[code] ??
    `an error on the server (${JSON.stringify(String(body).trim())}) has prevented the request from succeeding`;
  return `${what} (${action.method.toLowerCase()} ${resource})`;
}
