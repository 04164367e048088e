/** Looks for one printed line in each stage of the log pipeline. It sends no message and leaves no trace. */
import { parseTimeUs } from '../../../kube/notation/time.ts';
import type {
  LogLineAnswer,
  LogLineQuery,
  PrintedLine,
  StoredLogLine,
} from '../../../protocol/addons/logs.ts';
import type { ViewStateDetail } from '../../../protocol/view-state.ts';
import type { Simulator } from '../../sim/simulator.ts';
import type { PrintedLineFinder } from '../../wires/files.ts';
import { shardKey } from './elasticsearch/cluster/types.ts';
import { leavesOf } from './elasticsearch/documents/fields.ts';
import type { Doc, ShardStore } from './elasticsearch/documents/segment.ts';
import type { ElasticState } from './elasticsearch/server/types.ts';
import { hasAllShards, queriedMemberOf } from './elasticsearch/server/view.ts';
import { ownerOf } from './filebeat/kubernetes.ts';
import type { AgentState } from './filebeat/types.ts';
import { type Event, valueAt } from './logstash/event.ts';
import type { LogstashState } from './logstash/server/types.ts';

type Matcher = (event: Event) => boolean;

const SECOND_IN_US = 1_000_000;

/** Filebeat keeps milliseconds; Logstash's date filter may replace the time with whole seconds. */
function matcherOf({ pod, container, atUs, text }: PrintedLine, epochSeconds: number): Matcher {
  const unixUs = epochSeconds * SECOND_IN_US + atUs;
  const times = new Set([1000, SECOND_IN_US].map((unit) => unixUs - (unixUs % unit)));
  return (event) => {
    if (event['message'] !== text || !times.has(parseTimeUs(String(event['@timestamp'])) ?? -1)) return false;
    const owner = ownerOf(String(valueAt(event, ['log', 'file', 'path'])));
    return owner?.pod === pod && owner.container === container;
  };
}

/** The parts of a kind whose process is running. */
function runningParts<State extends { readonly phase: string }>(simulator: Simulator, kind: string) {
  return simulator.present().flatMap(([number, part]) => {
    const state = part.kind === kind ? (simulator.states[number] as State | undefined) : undefined;
    return state === undefined || state.phase === 'ended' ? [] : [{ part, state }];
  });
}

function documentIn({ buffer, segments }: ShardStore, matches: Matcher) {
  const isLine = ({ source }: Doc) => source !== null && matches(source as Event);
  const buffered = [...buffer].find(isLine);
  if (buffered !== undefined) return { doc: buffered, isSearchable: false };
  for (const { docs, gone } of segments) {
    const doc = docs.find((each, place) => isLine(each) && !gone.includes(place));
    if (doc !== undefined) return { doc, isSearchable: true };
  }
  return undefined;
}

function storedLineIn(
  members: readonly ElasticState[],
  matches: Matcher,
): { readonly place: StoredLogLine; readonly event: Event } | null {
  const cluster = queriedMemberOf(members)?.applied;
  const memberOf = (name: string) => {
    const run = cluster?.members.find((member) => member.name === name)?.run;
    return members.find((member) => member.run === run);
  };
  for (const [index, { shards }] of cluster?.indices ?? [])
    for (const [shard, { copies }] of shards.entries()) {
      const found = copies.map(({ member, state }) => {
        const own = state === 'STARTED' ? memberOf(member)?.shards.get(shardKey(index, shard)) : undefined;
        return own && documentIn(own.store, matches);
      });
      const doc = found.find(Boolean)?.doc;
      if (doc === undefined) continue;
      return {
        event: doc.source as Event,
        place: {
          index,
          shard,
          isSearchable: found.some((each) => each?.isSearchable),
          copies: copies.map(({ member, isPrimary, state }, i) => ({
            member,
            isPrimary,
            state,
            hasLine: found[i] !== undefined,
          })),
        },
      };
    }
  return null;
}

const eventsInLogstash = ({ workers, queue }: LogstashState): readonly Event[] => [
  ...workers.flatMap(({ events }) => events),
  ...queue,
];

export function followLine(
  simulator: Simulator,
  { atUs, node, line }: LogLineQuery,
  findOnNode: PrintedLineFinder,
): LogLineAnswer {
  const matches = matcherOf(line, simulator.config.epochSeconds);
  const agent = runningParts<AgentState>(simulator, 'log-agent').find(({ part }) => part.machine === node);
  const servers = runningParts<LogstashState>(simulator, 'logstash');
  const members = runningParts<ElasticState>(simulator, 'elasticsearch').map(({ state }) => state);
  const holder = servers.find(({ state }) => eventsInLogstash(state).some(matches));
  const inFilebeat = [...(agent?.state.queue ?? [])].find(({ event }) => matches(event))?.event;
  const inLogstash = holder && eventsInLogstash(holder.state).find(matches);
  const stored = storedLineIn(members, matches);
  const detailOf = (found: typeof agent | typeof holder): ViewStateDetail | undefined =>
    found?.part.viewState(found.state, atUs).detail;
  const [filebeat, logstash] = [detailOf(agent), detailOf(holder ?? servers[0])];
  return {
    atUs,
    onNode: findOnNode(node, line),
    filebeat: filebeat?.kind === 'log-agent' ? { ...filebeat, hasLine: inFilebeat !== undefined } : null,
    logstash: logstash?.kind === 'logstash' ? { ...logstash, hasLine: inLogstash !== undefined } : null,
    memberCount: members.length,
    isComplete: hasAllShards(members),
    stored: stored?.place ?? null,
    fields: Array.from(leavesOf(stored?.event ?? inLogstash ?? inFilebeat ?? {}), ([name, value]) => [
      name,
      String(value),
    ]),
  };
}
