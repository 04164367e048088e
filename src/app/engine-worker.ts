import { firstPaint } from './first-paint.ts';

/** Stands for a worker that may not be made of its address. */
class AddressOfWorker {
  readonly address: URL;
  readonly options: WorkerOptions;

  constructor(address: URL, options: WorkerOptions) {
    this.address = address;
    this.options = options;
  }
}

/** The descriptions of API fields, which are fetched on first use. */
export const descriptionsUrl: string | null = new URL('../kube/kinds/descriptions.json', import.meta.url)
  .href;

const loadLaterTexts = (): Promise<unknown> =>
  Promise.resolve(firstPaint).then(() => import('./later-texts.ts'));
// The glossary needs them in places without an engine too.
const laterTexts = loadLaterTexts();
laterTexts.catch(() => undefined);

/** Started as soon as this file runs, which is before the rest of the page is there (scripts/build/initial-chunks.ts). */
let first: Promise<Worker> | undefined = spawn();
// Nobody listens to it yet: if it fails, the page makes another and hears why.
const forget = (): void => (first = undefined);
first.then((worker) => worker.addEventListener('error', forget), forget);

/** A worker with the engine in it. In the page that opens from a folder `offline/engine-worker.ts` takes the place of this file. */
export async function makeWorker(): Promise<Worker> {
  // No caption is shown before an engine has responded. Waiting later would miss the worker's error event.
  await laterTexts.catch(loadLaterTexts);
  const made = first ?? spawn();
  forget();
  const worker = await made;
  worker.postMessage(descriptionsUrl);
  return worker;
}

/** In a frame with `sandbox` the page has no origin, and a worker must be of the page's own making: one that imports the engine. */
async function spawn(): Promise<Worker> {
  if (firstPaint !== undefined) await firstPaint;
  const Worker = globalThis.origin === 'null' ? AddressOfWorker : globalThis.Worker;
  // The address must stand here as it is: the bundler finds the worker by this very expression.
  const made = new Worker(new URL('../host/worker/worker.ts', import.meta.url), {
    type: 'module',
    name: 'engine',
  });
  if (!(made instanceof AddressOfWorker)) return made;
  const source = `import(${JSON.stringify(made.address)}).then(() => postMessage(null))`;
  // A classic one: browsers refuse a module of a page without an origin, but let a script import one.
  const own = new globalThis.Worker(URL.createObjectURL(new Blob([source])), { name: 'engine' });
  // What is said to it before the engine is there, nobody hears.
  await new Promise((here, broke) => {
    own.addEventListener('message', here, { once: true });
    own.addEventListener('error', broke, { once: true });
  });
  return own;
}
