/**
 * Bundler plugin that groups the code of a first visit into a few chunks, with the one that starts the worker
 * first.
 */
import { join } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

const STARTER = normalizePath(join(import.meta.dirname, '../../src/app/engine-worker.ts'));
const isStarter = (id: string): boolean => normalizePath(id) === STARTER;

/** Each with all that it imports and no earlier one has. Left to itself the bundler makes a hundred files of them, and each costs the page a request. */
const GROUPS = [
  { name: 'start', test: isStarter, priority: 5 },
  { name: 'page', tags: ['$initial' as const], priority: 4 },
  { name: 'react-flow', test: /[\\/]@xyflow[\\/]/, priority: 3 },
  { name: 'pod-scene', test: /[\\/]pod-scene\.tsx$/, priority: 2 },
  {
    name: 'beside-map',
    test: /[\\/](lesson-layer|traffic-button)\.tsx$/,
    priority: 1,
  },
];

export const initialChunksPlugin: Plugin = {
  name: 'first-files',
  apply: 'build',
  config: () => ({ build: { rolldownOptions: { output: { codeSplitting: { groups: GROUPS } } } } }),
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
