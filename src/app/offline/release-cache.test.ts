import { beforeEach, expect, test } from 'vitest';
import { ReleaseCache, type Release } from './release-cache.ts';

const FOLDER = 'https://example.test/orrery/';

/** As much of a browser's caches as a service worker needs. */
class FakeCaches {
  readonly all = new Map<string, Map<string, Response>>();

  open(name: string) {
    const cache = this.all.get(name) ?? new Map<string, Response>();
    this.all.set(name, cache);
    return Promise.resolve({
      put: async (address: string, answer: Response) => void cache.set(address, answer),
    });
  }
  keys = async () => [...this.all.keys()];
  delete = async (name: string) => this.all.delete(name);
  match = async (address: string) =>
    [...this.all.values()]
      .map((cache) => cache.get(address))
      .find((answer) => answer !== undefined)
      ?.clone();
}

let caches: FakeCaches;
/** What the host has now; null = there is no network. */
let host: Record<string, Response> | null;
let asked: string[];
let isSilent: boolean;

beforeEach(() => {
  caches = new FakeCaches();
  asked = [];
  isSilent = false;
});

const textOf = async (answer: Promise<Response> | undefined) => (await answer)?.text();
const released = (id: string): Release => ({
  id,
  files: ['icon.svg', `assets/main-${id}.js`],
  page: `page ${id}`,
});
const filesOf = ({ id }: Release) => ({
  '': new Response(`page ${id}, fresh`),
  'icon.svg': new Response('icon'),
  [`assets/main-${id}.js`]: new Response(`script ${id}`),
});

function workerOf(release: Release): ReleaseCache {
  return new ReleaseCache(release, {
    caches: caches as unknown as CacheStorage,
    fetch: async (request) => {
      const address = typeof request === 'string' ? request : (request as Request).url;
      asked.push(address);
      if (isSilent) return new Promise(() => undefined);
      if (host === null) throw new TypeError('Failed to fetch');
      return host[address.slice(FOLDER.length)]?.clone() ?? new Response('', { status: 404 });
    },
    folder: FOLDER,
    wait: () => new Promise((done) => setTimeout(done, 5)),
  });
}

const get = (name: string, mode: RequestMode = 'cors') => ({ method: 'GET', mode, url: FOLDER + name });

async function keptRelease(id: string): Promise<ReleaseCache> {
  const release = released(id);
  host = filesOf(release);
  const worker = workerOf(release);
  await worker.keep();
  await worker.forgetOlder();
  return worker;
}

test('without a network the page and its files are those of the last visit, whatever stands behind the address', async () => {
  const worker = await keptRelease('a');
  host = null;
  expect(await textOf(worker.answer(get('', 'navigate')))).toBe('page a');
  expect(await textOf(worker.answer(get('index.html?embed=1#v1.x', 'navigate')))).toBe('page a');
  expect(await textOf(worker.answer(get('assets/main-a.js')))).toBe('script a');
  expect(await textOf(worker.answer(get('icon.svg')))).toBe('icon');
});

test('with a network the page comes from its host, and a host that is silent or broken is not waited for', async () => {
  const worker = await keptRelease('a');
  expect(await textOf(worker.answer(get('', 'navigate')))).toBe('page a, fresh');
  host = { '': new Response('bad gateway', { status: 502 }) };
  expect(await textOf(worker.answer(get('', 'navigate')))).toBe('page a');
  isSilent = true;
  expect(await textOf(worker.answer(get('', 'navigate')))).toBe('page a');
});

test('a tab with the release before finds its files after a new one has come; those before that are forgotten', async () => {
  await keptRelease('a');
  await keptRelease('b');
  const worker = await keptRelease('c');
  host = null;
  expect(await textOf(worker.answer(get('assets/main-b.js')))).toBe('script b');
  expect(await textOf(worker.answer(get('', 'navigate')))).toBe('page c');
  await expect(worker.answer(get('assets/main-a.js'))).rejects.toThrow('Failed to fetch');
  expect(caches.all.size).toBe(2);
});

test('a new release fetches only what has changed', async () => {
  await keptRelease('a');
  asked = [];
  const next: Release = { ...released('b'), files: ['assets/main-a.js', 'assets/main-b.js'] };
  host = filesOf(next);
  await workerOf(next).keep();
  expect(asked).toEqual([`${FOLDER}assets/main-b.js`]);
});

test('a release of which a file is missing is not kept, also where a page comes instead of the file', async () => {
  const release = released('a');
  host = { 'icon.svg': new Response('icon') };
  await expect(workerOf(release).keep()).rejects.toThrow(
    'https://example.test/orrery/assets/main-a.js cannot be kept: the answer was 404',
  );
  host['assets/main-a.js'] = new Response('<p>', { headers: { 'content-type': 'text/html' } });
  await expect(workerOf(release).keep()).rejects.toThrow('the answer was 200, a page');
});

test('the worker has no say in what is not of the page: the door for kubectl, other folders, what is sent', async () => {
  const worker = await keptRelease('a');
  for (const request of [
    get('terminal/orders'),
    get('lessons/canary/', 'navigate'),
    get('manual/index.html', 'navigate'),
    { ...get(''), url: 'https://example.test/other/', mode: 'navigate' as const },
    { ...get('icon.svg'), method: 'POST' },
  ])
    expect(worker.answer(request)).toBeUndefined();
  expect(asked).toHaveLength(2);
});
