/** Requests from Pods that fail before the API server authorizes them. */
import { linkAt } from '../../findings.ts';
import { titleOf } from '../../objects.ts';
import type { Finding } from '../../rule.ts';
import { text, type TextCode } from '../../texts.ts';
import type { Attempt } from './attempts.ts';

export const API_SERVICE = 'services/default/kubernetes';

const CAUSES = new Map<string, TextCode>([
  ['TLS alert', 'request.api-ca.cause'],
  ['401', 'request.api-token.cause'],
]);

export function apiClientFindings({ from, outcome }: Attempt): readonly Finding[] {
  const code = CAUSES.get(outcome);
  if (code === undefined || from.pod === undefined) return [];
  const params = { pod: titleOf(from.pod.object) };
  return [
    {
      links: [linkAt(API_SERVICE, text('request.api'), 'kubectl get service kubernetes -n default')],
      rootCause: { subject: from.pod.key, text: text(code, params) },
    },
  ];
}
