import { answerWeb, type IncomingWebRequest } from '../../../../os/net/web-server.ts';
import type { WebResponse } from '../../../../wires/web.ts';
import type { Dispatch } from './dispatch.ts';

/** Answers a client of port 9200. */
export function respondToClient(
  { options, context }: Dispatch,
  asked: IncomingWebRequest,
  response: WebResponse,
): void {
  const isBodyWanted = asked.request.method !== 'HEAD';
  answerWeb(options.place, asked, isBodyWanted ? response : { ...response, body: '' }, context);
}
