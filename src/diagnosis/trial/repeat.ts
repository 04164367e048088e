/** How to repeat the command or request at which a chain starts. The rules only say that it should work now. */
import type { Pod } from '../../kube/types/pod.ts';
import type { Traffic } from '../../protocol/action.ts';
import type { ProgramCall } from '../../protocol/program-call.ts';
import { isFailedOutcome, type PodRequest } from '../../protocol/request-outcome.ts';
import type { Text } from '../../protocol/text.ts';
import type { Link } from '../chain.ts';
import { excerpt } from '../findings.ts';
import { kubectl, nameOf } from '../objects.ts';
import { podSourceOf } from '../pod-source.ts';
import { clientsIn, podRequestsIn } from '../rules/network/attempts.ts';
import type { Snapshot } from '../snapshot.ts';
import { text } from '../texts.ts';
import type { Trial } from './trial.ts';

export interface Repeat {
  /** A line for the terminal. Without one, external clients send the request. */
  readonly line?: string;
  /** Set if their traffic has stopped. */
  readonly traffic?: Traffic;
  /** The Pod that sends the request. */
  readonly sender?: string | undefined;
  /** The line is ours, and the Pod's image may not have its program. */
  readonly isOptional?: boolean;
}

/** `unavailable` means that the request could not be sent. */
export type RepeatResult =
  { readonly kind: 'succeeded'; readonly outcome: Text } | { readonly kind: 'failed' | 'unavailable' };

/** Running these again neither undoes the fix, nor fails because of their first run. */
const READS =
  /^(?:kubectl (?:exec|get|describe|logs|top|wait|auth can-i|rollout status)|curl|wget|grep|head|tail)$/;
/** The exit code after Ctrl-C. Such a command might never end. */
const INTERRUPTED = 130;

function isRepeatable({ command, flags, machine, isBackground }: ProgramCall): boolean {
  if (machine !== undefined || isBackground || 'watch' in flags || 'follow' in flags) return false;
  return READS.test(command) || (command === 'kubectl run' && 'rm' in flags);
}

const linkOf = ({ chain }: Trial, ...rules: readonly string[]): Link | undefined =>
  chain.links.slice(0, 2).find(({ rule }) => rules.includes(rule));

/** The Pod itself, or the one by which its workload has replaced it. */
function successorOf(key: string, { objects }: Trial, snapshot: Snapshot): string {
  const isAlive = (pod: Pod | undefined) => pod !== undefined && !pod.metadata.deletionTimestamp;
  const old = objects.get<Pod>(key);
  if (old === undefined || isAlive(snapshot.objects.get<Pod>(key))) return key;
  const source = podSourceOf({ key, object: old }, { objects, unixUs: snapshot.unixUs }).key;
  const pods = snapshot.objects.list<Pod>('pods', old.metadata.namespace);
  return pods.find((pod) => isAlive(pod.object) && podSourceOf(pod, snapshot).key === source)?.key ?? key;
}

function typedCommand(trial: Trial, snapshot: Snapshot): readonly Repeat[] {
  const command = snapshot.trace?.commands.find(({ key }) => key === trial.chain.links[0]?.subject);
  if (!command?.exit?.code || command.exit.code === INTERRUPTED) return [];
  if (command.calls.length === 0 || !command.calls.every(isRepeatable)) return [];
  const line = trial.objects
    .list('pods')
    .filter((pod) => command.line.split(/[\s/]/).includes(nameOf(pod)))
    .reduce(
      (old, pod) => old.replace(nameOf(pod), successorOf(pod.key, trial, snapshot).replace(/.*\//, '')),
      command.line,
    );
  const sender = linkOf(trial, 'request.pod')?.subject;
  return [{ line, sender: sender && successorOf(sender, trial, snapshot) }];
}

function externalRequest(trial: Trial, snapshot: Snapshot): readonly Repeat[] {
  const clients = clientsIn(snapshot);
  if (clients === undefined || linkOf(trial, 'request.external') === undefined) return [];
  const { url, host, perSecond } = clients;
  const headers = host === '' ? [] : [['Host', host] as const];
  return [perSecond > 0 ? {} : { traffic: { url, perSecond: 1, keptConnections: 0, headers } }];
}

/** A Pod that the fix has replaced may have another address or identity to use, so its old request proves nothing. */
function podRequest(trial: Trial, { objects }: Snapshot): readonly Repeat[] {
  const link = linkOf(trial, 'request.pod', 'access.forbidden');
  if (link === undefined) return [];
  const { subject, command, claim } = link;
  const pod = objects.get<Pod>(subject);
  const isSame = pod?.metadata.uid === trial.objects.get(subject)?.metadata.uid;
  if (!isSame || pod?.metadata.deletionTimestamp) return [];
  if (link.rule === 'access.forbidden') return [{ line: command }];
  if (pod === undefined) return [];
  const isHttp = command.includes(' -- wget ');
  const curl = `${kubectl('exec', pod)} -- curl -fs -m 2 ${claim.params?.['url']}`;
  return [command, ...(isHttp ? [curl] : [])].map((line) => ({ line, sender: subject, isOptional: true }));
}

/** In the order in which to try them. Empty if the chain starts at an object, or a repeat is not safe. */
export const repeatsOf = (trial: Trial, snapshot: Snapshot): readonly Repeat[] =>
  [typedCommand, externalRequest, podRequest].flatMap((find) => find(trial, snapshot));

function responseText(trial: Trial, status: string): Text {
  const url = linkOf(trial, 'request.pod', 'request.external')?.claim.params?.['url'] ?? '';
  return text('trial.worked.response', { url, status });
}

function externalResult(trial: Trial, sinceUs: number, snapshot: Snapshot): RepeatResult {
  const clients = clientsIn(snapshot);
  const status = clients !== undefined && clients.recentAtUs > sinceUs ? clients.recent.at(-1) : undefined;
  if (status === undefined || isFailedOutcome(status)) return { kind: 'failed' };
  return { kind: 'succeeded', outcome: responseText(trial, status) };
}

const addressOf = ({ host = '', path = '/' }: PodRequest): string =>
  `${host.replace(/:80$/, '')}${path === '/' ? '' : path}`;

/** `snapshot` is the cluster after a repeat that began at `sinceUs`. */
export function resultOfRepeat(
  trial: Trial,
  { line, sender, isOptional }: Repeat,
  { sinceUs, exitCode }: { readonly sinceUs: number; readonly exitCode: number | null },
  snapshot: Snapshot,
): RepeatResult {
  if (line === undefined) return externalResult(trial, sinceUs, snapshot);
  const requests = podRequestsIn(snapshot).filter(({ pod, atUs }) => pod === sender && atUs >= sinceUs);
  if (exitCode !== 0) return { kind: isOptional && requests.length === 0 ? 'unavailable' : 'failed' };
  const url = linkOf(trial, 'request.pod')?.claim.params?.['url'];
  const status = requests.find((request) => request.host && addressOf(request) === url)?.outcome ?? '';
  if (isFailedOutcome(status)) return { kind: 'failed' };
  const outcome = /^\d+$/.test(status)
    ? responseText(trial, status)
    : text('trial.worked.command', { line: excerpt(line, 40) });
  return { kind: 'succeeded', outcome };
}
