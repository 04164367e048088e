/** Delays the work of the engine or of storage, so that a test can act while it is slow. */
export class Gate {
  #held: (() => void)[] | null = null;

  hold(): void {
    this.#held ??= [];
  }

  release(): void {
    const held = this.#held ?? [];
    this.#held = null;
    for (const work of held) setImmediate(work);
  }

  pass(work: () => void): void {
    if (this.#held === null) setImmediate(work);
    else this.#held.push(work);
  }
}
