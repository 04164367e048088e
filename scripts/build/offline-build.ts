import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import react from '@vitejs/plugin-react';
import { build, normalizePath, type Plugin, type Rolldown } from 'vite';
import { BROWSER_TARGETS } from './browser-targets.ts';
import { buildEarlyScript } from './early-script.ts';
import { labPlugin } from './lab-files.ts';
import { lessonPlugin } from './lesson-files.ts';
import { LicenseNotices } from './license-notices.ts';
import { offlinePage } from './offline-page.ts';
import { releasePlugin } from './release-plugin.ts';
import { textWeightsPlugin } from './text-weights.ts';

const ROOT = join(import.meta.dirname, '../..');
const APP = join(ROOT, 'src/app');
const read = (name: string): string => readFileSync(join(ROOT, name), 'utf8');

/** The page makes its worker of a text that it carries. */
const ownEngine: Plugin = {
  name: 'own-engine',
  enforce: 'pre',
  resolveId: (source, importer) =>
    join(dirname(importer ?? ''), source) === join(APP, 'engine-worker.ts')
      ? normalizePath(join(APP, 'offline/engine-worker.ts'))
      : undefined,
};

interface Bundle {
  readonly script: string;
  readonly style: string;
}

/** Bundles an entry point into one classic script, with its lazy chunks, images and fonts inlined. */
async function bundle(entry: string, notices: LicenseNotices, minify = true): Promise<Bundle> {
  const result = await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    plugins: [
      react(),
      ownEngine,
      lessonPlugin,
      labPlugin,
      textWeightsPlugin,
      releasePlugin(),
      notices.collect(),
    ],
    build: {
      write: false,
      minify,
      target: BROWSER_TARGETS,
      modulePreload: false,
      cssCodeSplit: false,
      assetsInlineLimit: () => true,
      rolldownOptions: { input: join(ROOT, entry), output: { format: 'iife', codeSplitting: false } },
    },
  });
  const { output } = result as Rolldown.RolldownOutput;
  const scripts = output.flatMap((file) => (file.type === 'chunk' ? [file.code] : []));
  const others = output.flatMap((file) => (file.type === 'asset' ? [file] : []));
  const styles = others.filter(({ fileName }) => fileName.endsWith('.css'));
  const [script = ''] = scripts;
  if (scripts.length !== 1 || styles.length !== others.length)
    throw new Error(
      `${entry} became more than one file: ${output.map(({ fileName }) => fileName).join(', ')}`,
    );
  return { script, style: styles.map(({ source }) => String(source)).join('\n') };
}

/** The worker's whole program, as it is shipped. */
export const buildEngine = async (notices = new LicenseNotices()): Promise<string> =>
  (await bundle('src/host/worker/worker.ts', notices)).script;

/** The page without its engine, and not minified, for the tests that drive it in Node. */
export const buildPageScript = async (): Promise<string> =>
  (await bundle('src/app/main.tsx', new LicenseNotices(), false)).script;

/** Builds the whole product as one HTML file, and records the bundled packages in `notices`. */
export async function buildOfflinePage(notices: LicenseNotices): Promise<string> {
  const engine = await buildEngine(notices);
  const { script, style } = await bundle('src/app/main.tsx', notices);
  return offlinePage({
    html: read('index.html'),
    early: await buildEarlyScript(),
    page: script,
    engine,
    style,
    icon: read('public/icon.svg'),
  });
}
