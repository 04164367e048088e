/**
 * Stands for ../engine-worker.ts in the page that opens from a folder: browsers load no file from there into a worker, so the page carries the
 * engine's whole program as a text (scripts/build/offline-page.ts).
 */
const program = document.querySelector('#engine')?.textContent ?? '';
const address = URL.createObjectURL(new Blob([program], { type: 'text/javascript' }));

/** This page cannot fetch files. */
export const descriptionsUrl: string | null = null;

export const makeWorker = async (): Promise<Worker> => new Worker(address, { name: 'engine' });
