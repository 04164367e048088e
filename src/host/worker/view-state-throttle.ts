/** Throttles view state updates of parts that change with every request. */
import type { PartKind } from '../../protocol/ids.ts';

/** Parts that a thousand requests a second change a thousand times; a runtime takes a line of a container's log for each. */
const BUSY: ReadonlySet<PartKind> = new Set(['clients', 'process', 'node-kernel', 'runtime', 'ingress']);

/** True for a part whose face may be told only once a span. */
export const isThrottledKind = (kind: PartKind): boolean => BUSY.has(kind);

/** Cluster time is counted in spans of this length. */
const SPAN_IN_US = 50_000;
/** Who changes more often within a span is drawn once in the next. */
const CHANGES_MAX = 8;

interface Changes {
  readonly span: number;
  readonly count: number;
  /** In the span before. */
  readonly before: number;
}

/**
 * Says which faces can wait: of a part through which hundreds of requests go each second every change would cost more to draw and to tell than the requests
 * themselves. Its counts are told once a span of the cluster's time; what it looked like in between is there for who looks closely.
 */
export class ViewStateThrottle {
  private readonly changes = new Map<number, Changes>();
  private readonly waiting = new Set<number>();
  private waitingSinceSpan = 0;

  /** A part has changed: true when it is not to be drawn yet. */
  waits(part: number, kind: PartKind, nowUs: number): boolean {
    if (!isThrottledKind(kind)) return false;
    const span = Math.floor(nowUs / SPAN_IN_US);
    const last = this.changes.get(part);
    const count = last?.span === span ? last.count + 1 : 1;
    const before = last?.span === span ? last.before : last?.span === span - 1 ? last.count : 0;
    this.changes.set(part, { span, count, before });
    if (before <= CHANGES_MAX && count <= 2 * CHANGES_MAX) return false;
    if (this.waiting.size === 0) this.waitingSinceSpan = span;
    this.waiting.add(part);
    return true;
  }

  /** Parts that have waited until their span was over. */
  due(nowUs: number): readonly number[] {
    if (this.waiting.size === 0 || Math.floor(nowUs / SPAN_IN_US) === this.waitingSinceSpan) return NOBODY;
    const parts = [...this.waiting];
    this.waiting.clear();
    return parts;
  }

  /** The future is another one: nobody waits, and nobody has changed. */
  clear(): void {
    this.changes.clear();
    this.waiting.clear();
  }
}

const NOBODY: readonly number[] = [];
