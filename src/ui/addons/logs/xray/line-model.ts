/** Works out where a log line is in the pipeline, and which links are blocked. */
import type { LogLineAnswer } from '../../../../protocol/addons/logs.ts';

export const STAGES = ['stdout', 'file', 'filebeat', 'logstash', 'shard', 'search'] as const;
export type LineStageName = (typeof STAGES)[number];

/** `here` is the furthest stage that holds the line. */
export type LinePosition = 'passed' | 'here' | 'ahead';

export interface LineJourney {
  readonly positions: Readonly<Record<LineStageName, LinePosition>>;
  /** The stages that cannot hand lines to the next one. */
  readonly blocked: readonly LineStageName[];
  /** No stage holds the line any more. */
  readonly isLost: boolean;
}

/** A bulk request takes milliseconds; after this long, Elasticsearch is not responding. */
const SLOW_IN_US = 5_000_000;

function furthestStageOf({ stored, logstash, filebeat, onNode }: LogLineAnswer): LineStageName | undefined {
  if (stored !== null) return stored.isSearchable ? 'search' : 'shard';
  if (logstash?.hasLine) return 'logstash';
  if (filebeat?.hasLine) return 'filebeat';
  return typeof onNode?.text === 'string' ? 'file' : undefined;
}

function blockedStagesOf({ atUs, filebeat, logstash, memberCount }: LogLineAnswer): readonly LineStageName[] {
  const isStuck = logstash?.workers.some(
    ({ phase, sinceUs, failures }) =>
      failures > 0 || phase === 'resting' || (phase === 'sending' && atUs - sinceUs > SLOW_IN_US),
  );
  const isBlocked = {
    file: filebeat === null || filebeat.queue.events >= filebeat.queue.max,
    filebeat: logstash === null || filebeat?.link === 'held-up' || filebeat?.link === 'resting',
    logstash: memberCount === 0 || isStuck === true,
  };
  return (['file', 'filebeat', 'logstash'] as const).filter((stage) => isBlocked[stage]);
}

export function lineJourneyOf(answer: LogLineAnswer): LineJourney {
  const furthest = furthestStageOf(answer);
  const reached = furthest === undefined ? 0.5 : STAGES.indexOf(furthest);
  const positions = STAGES.map((stage, i) => [
    stage,
    i < reached ? 'passed' : i === reached ? 'here' : 'ahead',
  ]);
  return {
    positions: Object.fromEntries(positions) as LineJourney['positions'],
    blocked: blockedStagesOf(answer),
    // A stopped node or Elasticsearch member may still have the line on its disk.
    isLost: furthest === undefined && answer.onNode !== null && answer.isComplete,
  };
}
