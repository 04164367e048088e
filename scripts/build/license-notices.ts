/** Collects the licences of the packages that a build bundles, since minifying removes their notices. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

export const NOTICES_FILE = 'THIRD-PARTY-NOTICES.txt';

const HEADER = `Kube Orrery is licensed under Apache-2.0. It includes the third-party software listed below.
The source code of each package is available from npm under the name and version given.

The descriptions of Kubernetes API fields are copyright The Kubernetes Authors and licensed under Apache-2.0
(https://www.apache.org/licenses/LICENSE-2.0).
`;

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly author?: string | { readonly name: string };
}

/** One instance can serve several builds, such as the page and its worker. */
export class LicenseNotices {
  private readonly folders = new Set<string>();

  /** Records the packages in a build. */
  collect(): Plugin {
    return {
      name: 'collect-licenses',
      generateBundle: (_options, bundle) => {
        for (const file of Object.values(bundle))
          if (file.type === 'chunk') for (const id of file.moduleIds) this.add(id);
      },
      // A package that contributes only styles or fonts is in no chunk.
      transform: { filter: { id: /node_modules.*\.css/ }, handler: (_code, id) => this.add(id) },
    };
  }

  /** Records the packages in a build, and adds the notices of all recorded builds to its output. */
  emit(): Plugin[] {
    const text = () => this.text();
    const emitter: Plugin = {
      name: 'emit-licenses',
      apply: 'build',
      generateBundle() {
        this.emitFile({ type: 'asset', fileName: NOTICES_FILE, source: text() });
      },
    };
    return [this.collect(), emitter];
  }

  text(): string {
    const notices = new Set([...this.folders].map(noticeOf));
    return [HEADER, ...[...notices].toSorted()].join(`\n${'-'.repeat(80)}\n\n`);
  }

  private add(id: string): void {
    const folder = /^[^\0].*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(normalizePath(id))?.[0];
    if (folder !== undefined) this.folders.add(folder);
  }
}

function noticeOf(folder: string): string {
  const read = (file: string) => readFileSync(join(folder, file), 'utf8').replaceAll('\r\n', '\n').trim();
  const { name, version, license = 'see below', author } = JSON.parse(read('package.json')) as Manifest;
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|notice|copying)/i.test(file));
  const texts = files.toSorted().map(read);
  if (texts.length === 0 && author !== undefined)
    texts.push(`Author: ${typeof author === 'string' ? author : author.name}`);
  return `${[`${name} ${version} (${license})`, ...texts].join('\n\n')}\n`;
}
