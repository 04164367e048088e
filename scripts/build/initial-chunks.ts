/**
 * Bundler plugin that groups the code of each entrance into a few chunks, with the one that starts the worker
 * first. Left to itself the bundler makes a hundred files of them, and each costs the page a request.
 */
import { join } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

const inSources = (path: string): string => normalizePath(join(import.meta.dirname, '../../src', path));

const STARTER = inSources('app/engine-worker.ts');
const isStarter = (id: string): boolean => normalizePath(id) === STARTER;

/** What each entrance loads after the page itself. Modules that the same entrances need share a chunk. */
const ROOTS: Readonly<Record<string, readonly string[]>> = {
  pod: ['ui/scene/pod-scene.tsx'],
  terminal: ['ui/panels/terminal/terminal-view.tsx', 'ui/panels/terminal/prompt/preview.tsx'],
  scene: [
    'ui/scene/stage.tsx',
    'ui/learn/player/lesson-layer.tsx',
    'ui/panels/traffic/traffic-button.tsx',
    'app/places/lesson-place.ts',
    'app/share/open-from-url.ts',
  ],
  map: ['ui/architecture/architecture-view.tsx'],
  labs: ['app/labs/labs-page.tsx'],
  poster: ['app/prepared/mounted-poster.tsx'],
};
const NAMES = Object.keys(ROOTS);

/** By module, a bit for each of `NAMES` that needs it. */
const neededBy = new Map<string, number>();

const SHARED = Array.from({ length: 2 ** NAMES.length - 1 }, (_, i) => {
  const names = NAMES.filter((_name, bit) => ((i + 1) >> bit) & 1);
  // A group takes the imports of its modules along, unless a group with a higher priority has them.
  return {
    name: `for-${names.join('-')}`,
    test: (id: string) => neededBy.get(id) === i + 1,
    priority: names.length,
  };
});

const GROUPS = [
  { name: 'start', test: isStarter, priority: NAMES.length + 2 },
  { name: 'page', tags: ['$initial' as const], priority: NAMES.length + 1 },
  { name: 'xterm', test: /[\\/]@xterm[\\/]/, priority: NAMES.length + 1 },
  // Other places use parts of what only the map, Labs or a poster needs, and must not load all of it.
  ...SHARED.filter(({ name }) => !/^for-(?:map|labs|map-labs|poster)$/.test(name)),
];

export const initialChunksPlugin: Plugin = {
  name: 'first-files',
  apply: 'build',
  config: () => ({ build: { rolldownOptions: { output: { codeSplitting: { groups: GROUPS } } } } }),
  buildEnd(error) {
    if (error !== undefined) return;
    neededBy.clear();
    for (const [bit, roots] of Object.values(ROOTS).entries()) {
      const reached = new Set(roots.map(inSources));
      for (const id of reached) {
        const module = this.getModuleInfo(id) ?? this.error(`${id} is not part of the page`);
        for (const imported of module.importedIds) reached.add(imported);
        neededBy.set(id, (neededBy.get(id) ?? 0) | (1 << bit));
      }
    }
  },
  transformIndexHtml(html, { bundle = {} }) {
    const starter = Object.values(bundle).find(
      (file) => file.type === 'chunk' && file.moduleIds.some(isStarter),
    );
    if (starter === undefined) throw new Error(`${STARTER} is in no file of the page`);
    // It runs as soon as it is there. Behind the style sheets it would wait for them.
    const tag = `<script type="module" async crossorigin src="./${starter.fileName}"></script>`;
    return html.replace('<script', `${tag}\n    <script`);
  },
};
