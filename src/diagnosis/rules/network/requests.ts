/** Starts a chain at each request that failed. */
import { isFailedOutcome, PENDING } from '../../../protocol/request-outcome.ts';
import type { Text } from '../../../protocol/text.ts';
import type { Link } from '../../chain.ts';
import { containsWhole } from '../../evidence/matches.ts';
import { after, linkAt } from '../../findings.ts';
import { kubectl, titleOf } from '../../objects.ts';
import type { Finding, Rule } from '../../rule.ts';
import { hasStoppedRetrying, type Snapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import { type Attempt, attemptsIn, CLIENTS, clientsIn, REQUESTS } from './attempts.ts';
import { isMadeBy } from './commands.ts';
import { connectionFindings } from './connections.ts';
import { askedName, lookupFindings } from './dns.ts';

const OUTCOMES = {
  [PENDING]: 'timeout',
  ETIMEDOUT: 'timeout',
  ECONNREFUSED: 'refused',
  ECONNRESET: 'reset',
  NXDOMAIN: 'nxdomain',
} as const;

function outcomeText({ outcome }: Attempt): Text {
  const known = (OUTCOMES as Readonly<Record<string, (typeof OUTCOMES)[keyof typeof OUTCOMES]>>)[outcome];
  return text(`request.outcome.${known ?? (/^\d/.test(outcome) ? 'status' : 'other')}`, { outcome });
}

/** Many images have only one of the two, so the user's own choice is kept. */
function httpClientFor(attempt: Attempt, { trace }: Snapshot): string {
  const typed = trace?.commands.findLast((command) => isMadeBy(command, attempt));
  return containsWhole(typed?.line ?? '', 'curl') ? 'curl -sSf -m 2' : 'wget -qO- -T 2';
}

function symptomOf(attempt: Attempt, snapshot: Snapshot): Link {
  const { from, host, address, port, path, lookup } = attempt;
  const url = `${host || address}${port === 80 ? '' : `:${port}`}${path === '/' ? '' : path}`;
  if (from.pod === undefined) {
    const header = host === address ? '' : ` -H 'Host: ${host}'`;
    const isOver = oneOffAtUsOf(attempt, snapshot) !== undefined;
    return linkAt(
      CLIENTS,
      text('request.external', { url, isOver: Number(isOver) }),
      `curl -i${header} http://${address}:${port}${path}`,
      outcomeText(attempt),
    );
  }
  const pod = titleOf(from.pod.object);
  const exec = `${kubectl('exec', from.pod.object)} --`;
  if (lookup !== undefined) {
    const name = askedName(lookup, from.pod);
    return linkAt(
      from.pod.key,
      text('request.lookup', { pod, name }),
      `${exec} nslookup ${name}`,
      outcomeText(attempt),
    );
  }
  // The record has the Pod's address for `localhost` too.
  if (address === from.address)
    return linkAt(
      from.pod.key,
      text('request.own-port', { pod, port }),
      `${exec} nc -z -w 2 localhost ${port}`,
      outcomeText(attempt),
    );
  const command =
    host === '' ? `nc -z -w 2 ${address} ${port}` : `${httpClientFor(attempt, snapshot)} ${url}`;
  return linkAt(from.pod.key, text('request.pod', { pod, url }), `${exec} ${command}`, outcomeText(attempt));
}

/** A server error, and external traffic that keeps failing, are reported even if no rule can say why. */
function mustBeReported({ from, isCurrent, outcome }: Attempt, snapshot: Snapshot): boolean {
  const clients = clientsIn(snapshot);
  const keepsFailing =
    from.pod === undefined &&
    clients !== undefined &&
    clients.perSecond > 0 &&
    clients.recent.length > 2 &&
    clients.recent.every(isFailedOutcome);
  return isCurrent && (keepsFailing || /^5\d\d$/.test(outcome));
}

function check(subject: string, snapshot: Snapshot): readonly Finding[] {
  const attempt = attemptsIn(snapshot).get(subject);
  if (attempt === undefined) return [];
  const { lookup, from } = attempt;
  const symptom = symptomOf(attempt, snapshot);
  const findings =
    lookup !== undefined && from.pod
      ? lookupFindings(lookup, from.pod, attempt, snapshot)
      : connectionFindings(attempt, snapshot);
  if (findings.some(({ rootCause }) => rootCause) || !mustBeReported(attempt, snapshot))
    return after([symptom], findings);
  const rootCause = {
    subject: CLIENTS,
    isUnknown: true,
    text: text('request.unknown.cause', {
      address: `${attempt.address}:${attempt.port}`,
      outcome: attempt.outcome,
    }),
  };
  // Pods that are merely not ready yet explain the failures without being at fault.
  const [first = { links: [] }, ...rest] = findings;
  const isStarting = first.links.some(({ rule }) => rule === 'service.no-endpoints');
  return after([symptom], [isStarting ? first : { ...first, rootCause }, ...rest]);
}

function oneOffAtUsOf(attempt: Attempt, snapshot: Snapshot): number | undefined {
  const clients = clientsIn(snapshot);
  if (attempt.isExternal)
    return clients?.perSecond === 0 && attempt.outcome !== PENDING ? clients.recentAtUs : undefined;
  const isTyped = snapshot.trace?.commands.some((command) => isMadeBy(command, attempt)) === true;
  return isTyped || hasStoppedRetrying(attempt.atUs, snapshot) ? attempt.atUs : undefined;
}

export const requestRule: Rule = {
  resource: REQUESTS,
  subjects: (snapshot) => [...attemptsIn(snapshot).keys()],
  check,
  oneOffAtUs: (subject, snapshot) => oneOffAtUsOf(attemptsIn(snapshot).get(subject) as Attempt, snapshot),
};
