/** Interns the strings that repeat in messages from the worker. */
import type { TraceEvent } from '../../protocol/trace.ts';

/**
 * Every message from the worker brings its own copy of every text. Names of parts, verbs and objects come a hundred thousand times: here each is
 * kept once.
 */
export class StringPool {
  readonly #texts = new Map<string, string>();

  /** The same event with texts that others have, too. */
  in(event: TraceEvent): TraceEvent {
    const { kind, id, atUs, cause, background, reasons } = event;
    if (kind === 'hop')
      return {
        kind: 'hop',
        id,
        atUs,
        cause,
        background,
        from: this.#one(event.from),
        to: this.#one(event.to),
        wire: this.#one(event.wire),
        verb: this.#one(event.verb),
        label: this.#one(event.label),
        dueAtUs: event.dueAtUs,
        role: this.#one(event.role),
        exchange: event.exchange,
        subject: this.#one(event.subject),
        sizeInBytes: event.sizeInBytes,
        ...(event.items && { items: event.items }),
        ...(event.reason && { reason: event.reason }),
        ...(event.programs && { programs: event.programs }),
        ...(event.failure && { failure: event.failure }),
        ...(reasons && { reasons }),
      };
    if (kind === 'phase') {
      const { untilUs, data } = event;
      return {
        kind: 'phase',
        id,
        atUs,
        cause,
        background,
        part: this.#one(event.part),
        chart: this.#one(event.chart),
        subject: this.#one(event.subject),
        from: this.#one(event.from),
        to: this.#one(event.to),
        untilUs,
        data: this.within(data),
        ...(reasons && { reasons }),
      };
    }
    // Of the lines of logs hardly two are the same.
    return kind === 'log' ? event : this.within(event);
  }

  /** Puts texts that others have, too, into a value that has just come over the wall. */
  within<T>(value: T): T {
    if (typeof value === 'string') return this.#one(value);
    if (typeof value !== 'object' || value === null) return value;
    const fields = value as Record<string, unknown>;
    for (const name in fields) fields[name] = this.within(fields[name]);
    return value;
  }

  #one<T extends string>(text: T): T {
    const known = this.#texts.get(text);
    if (known !== undefined) return known as T;
    this.#texts.set(text, text);
    return text;
  }
}
