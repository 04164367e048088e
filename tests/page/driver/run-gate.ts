/**
 * After every action, the page has the engine compute up to two minutes ahead, and the next action discards that.
 * This holds such `run` commands back until a test waits for something, as if the engine were slow.
 */
import { settle } from './clock.ts';

export class RunGate {
  readonly #held = new Set<() => void>();
  #admits: () => boolean = () => false;

  get isHolding(): boolean {
    return this.#held.size > 0;
  }

  /** Whether a run may start now. If not, `resume` is called when it is worth asking again. */
  admit(resume: () => void): boolean {
    const isAdmitted = this.#admits();
    if (!isAdmitted) this.#held.add(resume);
    return isAdmitted;
  }

  /** Lets runs start while `admits` returns true, until `work` is done. */
  async open(admits: () => boolean, work: () => Promise<void> = settle): Promise<void> {
    this.#admits = admits;
    for (const resume of this.#held) setImmediate(resume);
    this.#held.clear();
    await work();
    if (this.#admits === admits) this.#admits = () => false;
  }
}
