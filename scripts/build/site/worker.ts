/** Writes the pages that site.ts sends it: `worker.ts DIST SITE_URL`. */
import { once } from 'node:events';
import { loadStepPictures } from '../../screens/load-step-pictures.ts';

const [dist = '', siteUrl] = process.argv.slice(2);
process.on('disconnect', () => process.exit(1));

await loadStepPictures();
const { writePage } = await import('./write-page.tsx');

async function nextPage(): Promise<string> {
  process.send?.('ready');
  const [name] = (await once(process, 'message')) as [string];
  return name;
}

for (let name = await nextPage(); name !== ''; name = await nextPage())
  await writePage(name, { dist, siteUrl: siteUrl || undefined }).catch((cause: unknown) => {
    throw new Error(`The page "${name}" could not be written.`, { cause });
  });
// A session that was opened keeps its timers.
process.exit();
