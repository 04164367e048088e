/** Narrates the first request that a command in a Pod sends, once its outcome is known. */
import type { TraceWindow } from '../../trace/trace-window.ts';
import { followQuery } from '../../trace/traffic/dns-queries.ts';
import { allOf, type Evidence, observed, stateOf } from '../../../protocol/evidence.ts';
import type { HopEvent, LogEvent } from '../../../protocol/trace.ts';
import {
  addressOf,
  type Connection,
  connectionOf,
  isDnsQuery,
  lookupBefore,
  opensRequest,
  requestsUpTo,
} from '../../trace/traffic/connection.ts';
import { clusterIpOf, dnsAnswerOf } from '../../trace/traffic/dns-answer.ts';
import { showForm } from '../direction.ts';
import { narrate, type NarrationContext } from './narration.ts';
import type { StoryRun } from './run.ts';

const TOLD = 'pod-request';
/** Other Pods may have sent requests since the command did. */
const REQUESTS_MAX = 200;

const nameOf = (key: string): string => key.slice(key.lastIndexOf('/') + 1);
const isFollowed = ({ said, exit }: StoryRun): boolean => said.has('exec') && !said.has(TOLD) && exit === '';

/** Each step's part of the scene, and its text. */
function stepsOf(connection: Connection): readonly (readonly [part: string, text: string])[] {
  const { source, newSource, destination, newDestination, node, server, serverNode, outcome } = connection;
  // A request to the Pod itself never leaves its network namespace.
  if (addressOf(destination) === source || /^(?:127\.|$)/.test(destination)) return [];
  const isTranslated = destination !== newDestination;
  const rules = isTranslated
    ? ([
        ['send', 'send'],
        ['dnat', 'dnat'],
      ] as const)
    : [];
  if (outcome !== 'answered' && outcome !== 'waiting') return [...rules, ['drop', outcome]];
  // Servers on a machine's own network, such as kube-apiserver, have no place in the opened nodes.
  if (server === '' && serverNode !== '') return rules;
  const onward =
    server === ''
      ? (['snat', 'snat'] as const)
      : (['route', serverNode === node ? 'bridge' : 'route'] as const);
  const plainReply = server === '' && source !== newSource ? 'reply-snat' : 'reply';
  const reply = ['reply', isTranslated ? 'reply-rewritten' : plainReply] as const;
  return [...rules, onward, ...(outcome === 'answered' ? [reply] : [])];
}

/** The reply, and the state of the server that has logged its records. */
function lookupEvidenceOf(trace: TraceWindow, query: HopEvent, us: number): Evidence {
  const { reply, server } = followQuery(trace, query, us);
  return allOf(observed(query, reply), ...(server === '' ? [] : [stateOf(server, us)]));
}

function narrateRequest(telling: NarrationContext, run: StoryRun, first: HopEvent, atUs: number): void {
  const { trace } = telling;
  run.said.add(TOLD);
  const connection = connectionOf(trace, first, atUs);
  const { client, node, server, serverNode, destination, newDestination } = connection;
  const query = lookupBefore(trace, first).at(-1);
  const address = query ? dnsAnswerOf(trace, connectionOf(trace, query, atUs)) : '';
  const names = { client: nameOf(client), server: nameOf(server), name: query?.label.slice(0, -1) ?? '' };
  const params = { ...names, node, serverNode, destination, newDestination, address };
  const onward = allOf(observed(first, ...connection.onward), stateOf(first.to, atUs));
  const sources = {
    name: observed(query ?? first),
    address: query && lookupEvidenceOf(trace, query, atUs),
    server: onward,
    serverNode: onward,
    destination: onward,
    newDestination: onward,
  };
  const say = (part: string, text: string) =>
    narrate(telling, run, {
      moment: 'packet',
      name: `packet-${text}`,
      text: `packet-${text}`,
      params,
      sources,
      lights: [client],
      direction: showForm('packet', part),
      subject: '',
      event: first.id,
      atUs,
      untilUs: atUs,
    });
  const found = query && address === clusterIpOf(trace, query) ? 'dns' : 'lookup';
  if (isDnsQuery(first)) return say('dns', /^(?:\d|NOERROR)/.test(address) ? found : 'no-name');
  if (query) say('dns', found);
  for (const [part, text] of stepsOf(connection)) say(part, text);
}

/** A process that the command started gets a response or an error. */
export function onPodResponse(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  if (hop.wire !== 'syscall' || hop.role !== 'answer' || !isFollowed(run)) return;
  const first = telling.trace.hopById(hop.exchange);
  if (first?.from === hop.to && opensRequest(first) && !isDnsQuery(first))
    narrateRequest(telling, run, first, hop.atUs);
}

/** The command ends. A request that is dropped has no other event to narrate. */
export function onPodCommandExit(telling: NarrationContext, run: StoryRun, { atUs }: LogEvent): void {
  if (!isFollowed(run)) return;
  const { trace } = telling;
  const own = requestsUpTo(trace, atUs)
    .slice(0, REQUESTS_MAX)
    .filter(
      ({ id, verb }) => id > run.root && verb !== 'AAAA?' && trace.causesOf(id).at(-1)?.id === run.root,
    );
  // nslookup goes on through the search list after it has found the name.
  const first =
    own.findLast((hop) => !isDnsQuery(hop)) ??
    own.find((hop) => connectionOf(trace, hop, atUs).answer?.verb === 'NOERROR') ??
    own[0];
  if (first !== undefined) narrateRequest(telling, run, first, atUs);
}
