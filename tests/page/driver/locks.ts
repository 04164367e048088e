/** The Web Locks of one browser. Exclusive locks only. */
interface LockRequest {
  readonly name: string;
  readonly grant: () => void;
  readonly reject: (reason: unknown) => void;
}

export class Locks {
  /** The first request for a name holds the lock. */
  #queue: LockRequest[] = [];

  /** `navigator.locks` for one page. Its locks are released when `closed` aborts. */
  managerFor(closed: AbortSignal) {
    return {
      request: (name: string, options: LockOptions, hold: (lock: object | null) => unknown) =>
        this.#request(name, options, hold, closed),
      query: () => Promise.resolve({ held: this.#queue.filter((one) => one === this.#holderOf(one.name)) }),
    };
  }

  #holderOf(name: string): LockRequest | undefined {
    return this.#queue.find((one) => one.name === name);
  }

  #remove(request: LockRequest): void {
    const wasHolder = this.#holderOf(request.name) === request;
    this.#queue = this.#queue.filter((one) => one !== request);
    if (wasHolder) this.#holderOf(request.name)?.grant();
  }

  async #request(
    name: string,
    { signal, steal, ifAvailable }: LockOptions,
    hold: (lock: object | null) => unknown,
    closed: AbortSignal,
  ): Promise<unknown> {
    const holder = this.#holderOf(name);
    if (holder !== undefined && ifAvailable === true) return hold(null);
    return new Promise((resolve, reject) => {
      const run = async () => hold({ name });
      const grant = () =>
        void setImmediate(() => {
          if (closed.aborted) return;
          void run()
            .then(resolve, reject)
            .finally(() => this.#remove(request));
        });
      const request: LockRequest = { name, grant, reject };
      if (holder !== undefined && steal === true) {
        this.#queue = [request, ...this.#queue.filter((one) => one !== holder)];
        holder.reject(new DOMException('The lock was stolen.', 'AbortError'));
      } else this.#queue.push(request);
      if (this.#holderOf(name) === request) grant();
      closed.addEventListener('abort', () => this.#remove(request));
      signal?.addEventListener('abort', () => {
        if (this.#holderOf(name) === request) return;
        this.#remove(request);
        reject(signal.reason);
      });
    });
  }
}
