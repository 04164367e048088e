/** The dynamic imports of one page load. The bundle has them inlined, and asks here before it resolves one. */
import type { Profile } from './profile.ts';

export class Chunks {
  hasFailed = false;
  /** As in a browser, a module is fetched once, and one that has failed stays failed until a reload. */
  readonly #requests = new Map<string, Promise<void>>();
  readonly #profile: Profile;
  readonly #closed: AbortSignal;

  constructor(profile: Profile, closed: AbortSignal) {
    this.#profile = profile;
    this.#closed = closed;
  }

  /** `variable` is the bundler's name for the module, such as `learn_place_exports` or `lesson_exports$4`. */
  readonly load = (variable: string): Promise<void> => {
    const request = this.#requests.get(variable) ?? this.#fetch(variable);
    this.#requests.set(variable, request);
    return request;
  };

  #fetch(variable: string): Promise<void> {
    const { chunkFails, chunkWaits, chunkGate } = this.#profile;
    const name = variable.replace(/_exports(?:\$\d+)?$/, '').replaceAll('_', '-');
    if (chunkFails(name)) {
      this.hasFailed = true;
      const message = `Failed to fetch dynamically imported module: http://localhost/assets/${name}.js`;
      return Promise.reject(new TypeError(message));
    }
    if (!chunkWaits(name)) return Promise.resolve();
    chunkGate.hold();
    return new Promise((resolve) => chunkGate.pass(() => this.#closed.aborted || resolve()));
  }
}
