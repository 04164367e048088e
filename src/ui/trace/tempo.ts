import { NumberRows } from '../../base/collections/number-rows.ts';
import type { HopEvent, TraceEvent } from '../../protocol/trace.ts';
import { urlPathOfLabel } from './hop-path.ts';
import { isMachineNote } from './machines.ts';
import { isHandshake, isTraffic } from './traffic/traffic-log.ts';

/** Share of a full hop that the first, second and every later message of one sort gets after an action. */
const SHARES = [1, 0.4, 0.12] as const;
/** Heartbeats, what only asks whether the leader still leads, and what opens a connection are never news. */
const HEARTBEAT_SHARE = 0.1;

const kindOf = (id: string) => {
  const slash = id.indexOf('/');
  return slash < 0 ? id.replace(/-\d+$/, '') : id.slice(0, slash);
};

/** What makes two messages "the same sort": who, to whom, which verb, and for HTTP which resource; for work of known length which work. */
function categoryOf(event: TraceEvent): string | null {
  if (event.kind === 'hop') return categoryOfHop(event);
  return event.kind === 'phase' && event.untilUs !== undefined
    ? `${kindOf(event.part)} ${event.chart} ${event.to}`
    : null;
}

function categoryOfHop(hop: HopEvent): string {
  const resource =
    hop.wire === 'http'
      ? urlPathOfLabel(hop.label)
          .split('/')
          .filter((word) => !word.includes('.'))
          .slice(-1)[0]
      : '';
  return `${kindOf(hop.from)} ${kindOf(hop.to)} ${hop.verb} ${hop.role === 'request' ? (resource ?? '') : ''}`;
}

/** Columns of `entries`: when it was, and the number of the sort whose count it raised. */
const AT_US = 0;
const SORT = 1;
/** Stands for a new action, which starts all counts anew. */
const NEW_ACTION = -1;

/**
 * How much of a full hop each message (and each piece of work) gets. What a person has just seen goes faster the next time: of the ten writes behind one `kubectl
 * run` the first is told in full, the others are hurried. Every action starts anew.
 */
export class Tempo {
  /** Sorts by name. They stay known, and there are few of them. */
  readonly #numbers = new Map<string, number>();
  /** How often each sort was seen since the last action. */
  #counts = new Map<number, number>();
  /** The counts that each action has ended. */
  readonly #ended: Map<number, number>[] = [];
  readonly #entries = new NumberRows(2);

  /** Must be called once for each event, in order of time. */
  shareOf(event: TraceEvent): number {
    if (
      event.kind === 'note' &&
      (event.code === 'root.action' || event.code === 'root.fault' || isMachineNote(event.code))
    ) {
      this.#entries.push(event.atUs, NEW_ACTION);
      this.#ended.push(this.#counts);
      this.#counts = new Map();
    }
    const sort = categoryOf(event);
    if (sort === null) return 1;
    if (event.kind === 'hop' && (event.verb.startsWith('MsgHeartbeat') || event.verb === 'BOOKMARK'))
      return HEARTBEAT_SHARE;
    if (event.kind === 'hop' && isTraffic(event.wire) && isHandshake(event)) return HEARTBEAT_SHARE;
    const number = this.#numbers.get(sort) ?? this.#numbers.size;
    if (number === this.#numbers.size) this.#numbers.set(sort, number);
    const count = this.#counts.get(number) ?? 0;
    this.#counts.set(number, count + 1);
    this.#entries.push(event.atUs, number);
    return SHARES[Math.min(count, SHARES.length - 1)] as number;
  }

  /** Forgets what lies at or behind `us`. */
  cut(us: number): void {
    for (let last = this.#entries.length - 1; this.#entries.get(last, AT_US) >= us; last -= 1) {
      const sort = this.#entries.get(last, SORT);
      if (sort === NEW_ACTION) this.#counts = this.#ended.pop() ?? new Map();
      else this.#counts.set(sort, (this.#counts.get(sort) ?? 1) - 1);
      this.#entries.pop();
    }
  }
}
