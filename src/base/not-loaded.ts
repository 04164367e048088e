/** Thrown by what stands for code that the page's worker has not loaded (scripts/build/lazy-modules-plugin.ts): whoever gave the command loads it, and gives the command again. */
export class NotLoadedError extends Error {
  readonly load: () => Promise<unknown>;

  constructor(name: string, load: () => Promise<unknown>) {
    super(`${name} is needed and not loaded yet`);
    this.load = load;
  }
}
