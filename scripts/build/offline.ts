/**
 * Makes one zip with the whole product: unpacked, its index.html opens by a double click, without a server and without a network. Run: `npm run offline`
 * (writes `kube-orrery-<release>.zip`), or `npm run offline -- --out FILE`. With `--try firefox,webkit` it then plays the first Pod from there in these browsers.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { unzipSync, zipSync } from 'fflate';
import { parseCommandLine } from '../../src/host/node/command-line.ts';
import { writeFiles } from '../../src/host/node/write-files.ts';
import { RELEASE } from '../../src/protocol/release.ts';
import { ALL_BROWSERS, browsersNamed } from '../browser/browser-kinds.ts';
import { LicenseNotices, NOTICES_FILE } from './license-notices.ts';
import { buildOfflinePage } from './offline-build.ts';
import { smokeTestIn } from './offline-smoke.ts';

const ROOT = join(import.meta.dirname, '../..');
const read = (name: string): Buffer => readFileSync(join(ROOT, name));

const README = `Kube Orrery ${RELEASE}: a working model of Kubernetes in a browser tab.

Unpack the zip, then double-click index.html. A current Chrome, Edge, Firefox or Safari runs it from any folder, also from a USB stick. It needs no network,
asks nobody for anything and installs nothing. What you do is kept in your browser, where the browser allows that for files; the page says so where it does not.


Kube Orrery ${RELEASE}：在浏览器标签页里运行的 Kubernetes 模型。

请先解压 zip，再双击 index.html。新版 Chrome、Edge、Firefox 或 Safari 都可以从任何文件夹（包括 U 盘）直接运行它。不需要网络，不会向任何地方发送请求，也不会安装任何东西。
你的操作会保存在浏览器里；如果浏览器不允许为本地文件保存数据，页面上会有说明。
`;

/** Writes the zip and returns its size in bytes. */
export async function writeOfflineZip(file: string): Promise<number> {
  // Older Windows editors need the byte order mark to detect UTF-8.
  const readme = `\uFEFF${README}`.replaceAll('\n', '\r\n');
  const notices = new LicenseNotices();
  const page = await buildOfflinePage(notices);
  const zip = zipSync({
    'index.html': Buffer.from(page),
    'README.txt': Buffer.from(readme),
    'LICENSE.txt': read('LICENSE'),
    [NOTICES_FILE]: Buffer.from(notices.text()),
  });
  writeFiles([{ path: file, content: zip }]);
  return zip.length;
}

/** Unpacks a zip as a person would, lets `use` have the address of its index.html, and takes the folder away again. */
export async function withUnpacked<T>(file: string, use: (address: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'kube-orrery-'));
  try {
    for (const [name, content] of Object.entries(unzipSync(readFileSync(file))))
      writeFiles([{ path: join(folder, name), content }]);
    return await use(pathToFileURL(join(folder, 'index.html')).href);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function main(): Promise<void> {
  const { values } = parseCommandLine({
    name: 'npm run offline --',
    description: 'Build a zip file whose index.html runs Kube Orrery without a server or a network.',
    flags: [
      { name: 'out', value: 'FILE', default: `kube-orrery-${RELEASE}.zip`, description: 'File to write.' },
      {
        name: 'try',
        value: 'BROWSERS',
        description: `Then test the zip in these browsers (any of ${ALL_BROWSERS}).`,
      },
    ],
  });
  const browsers = values.try === undefined ? [] : browsersNamed(values.try);
  const file = resolve(values.out);
  const bytes = await writeOfflineZip(file);
  console.log(`${file}   (${(bytes / 1e6).toFixed(1)} MB; unpack it and double-click index.html)`);
  // oxlint-disable-next-line no-await-in-loop -- one browser at a time
  for (const kind of browsers) console.log(await withUnpacked(file, (address) => smokeTestIn(kind, address)));
}

if (process.argv[1] === import.meta.filename) await main();
