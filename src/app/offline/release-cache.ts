/** The service worker's logic: caches whole releases and serves them when the network is unavailable. */

/** One release of the page, as the build wrote it down (scripts/build/service-worker.ts). */
export interface Release {
  /** A hash of everything in it. */
  readonly id: string;
  /** Addresses below the page's folder. Those in `assets/` have a hash of their content in their names, and never change. */
  readonly files: readonly string[];
  /** The text of index.html, as it was built: whoever serves it may put things into it that hold for this visit only. */
  readonly page: string;
}

/** What a browser lends to a service worker. */
export interface ServiceWorkerEnv {
  readonly caches: CacheStorage;
  readonly fetch: typeof fetch;
  /** The page's folder, with a slash at its end. Other pages of the same host have caches, too. */
  readonly folder: string;
  readonly wait: (inMs: number) => Promise<void>;
}

const PREFIX = 'kube-orrery ';
/** A tab that is still open belongs to the release before the newest, at most. */
const RELEASES_KEPT = 2;
const LOADS_AT_ONCE = 4;
/** A network that has said nothing for so long is as good as none. */
const PATIENCE_IN_MS = 3_000;

/**
 * Keeps whole releases of the page, each in a cache of its own, and answers from them when the network does not. With a network the page itself always comes from there: it is
 * the newest, and on a port that another project uses by now it is that project's. Its files are found by the hashes in their names, so that no page is
 * ever put together of two releases.
 */
export class ReleaseCache {
  private readonly release: Release;
  private readonly around: ServiceWorkerEnv;

  constructor(release: Release, around: ServiceWorkerEnv) {
    this.release = release;
    this.around = around;
  }

  private get prefix(): string {
    return `${PREFIX}${this.around.folder} `;
  }

  /** Takes every file in; rejects when one cannot be had, and then this release is not kept. */
  async keep(): Promise<void> {
    const cache = await this.around.caches.open(this.prefix + this.release.id);
    const waiting = [...this.release.files];
    const load = async (): Promise<void> => {
      for (let file = waiting.pop(); file !== undefined; file = waiting.pop()) {
        const address = this.around.folder + file;
        // oxlint-disable-next-line no-await-in-loop -- the page may be loading something itself, and comes first
        await cache.put(
          address,
          (isHashed(file) && (await this.find(address))) || (await this.load(address)),
        );
      }
    };
    await Promise.all(Array.from({ length: LOADS_AT_ONCE }, load));
  }

  /** Forgets releases that no open tab can need. */
  async forgetOlder(): Promise<void> {
    const kept = await this.cacheNames();
    await Promise.all(kept.slice(0, -RELEASES_KEPT).map((name) => this.around.caches.delete(name)));
  }

  /** The answer to a request of the page or for it; undefined where this worker has no say. */
  answer(request: Pick<Request, 'method' | 'mode' | 'url'>): Promise<Response> | undefined {
    const { folder } = this.around;
    const address = request.url.replace(/[?#].*$/s, '');
    if (request.method !== 'GET' || !address.startsWith(folder)) return undefined;
    const file = address.slice(folder.length);
    if (isHashed(file)) return this.find(address).then((known) => known ?? this.around.fetch(request.url));
    if (request.mode === 'navigate' && (file === '' || file === 'index.html'))
      return this.fromNetwork(request, () => Promise.resolve(this.page()));
    if (!this.release.files.includes(file)) return undefined;
    return this.fromNetwork(request, () => this.find(address));
  }

  private page(): Response {
    return new Response(this.release.page, { headers: { 'content-type': 'text/html; charset=utf-8' } });
  }

  /** Asks the network; `other` answers when that fails or keeps silent. */
  private async fromNetwork(
    request: Pick<Request, 'url'>,
    other: () => Promise<Response | undefined>,
  ): Promise<Response> {
    const asked = this.around.fetch(request as Request);
    const heard = asked.then(
      (response) => (response.status < 500 ? response : undefined),
      () => undefined,
    );
    const silence = this.around.wait(PATIENCE_IN_MS).then(() => undefined);
    return (await Promise.race([heard, silence])) ?? (await other()) ?? asked;
  }

  private async load(address: string): Promise<Response> {
    const response = await this.around.fetch(address);
    // Some hosts answer with a page where a file is missing.
    const isPage = response.headers.get('content-type')?.startsWith('text/html') === true;
    if (response.ok && !isPage) return response;
    throw new Error(
      `${address} cannot be kept: the answer was ${response.status}${isPage ? ', a page' : ''}`,
    );
  }

  /** Whichever release has it: a name with a hash means one content. */
  private find(address: string): Promise<Response | undefined> {
    return this.around.caches.match(address, { ignoreVary: true });
  }

  /** In the order in which they were made. */
  private async cacheNames(): Promise<readonly string[]> {
    return (await this.around.caches.keys()).filter((name) => name.startsWith(this.prefix));
  }
}

const isHashed = (file: string): boolean => file.startsWith('assets/');
