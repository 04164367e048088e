/** Has the page ask for the file that starts the worker by itself, and run it as soon as it is there: the engine then loads and boots while the page still loads. */
import { join } from 'node:path';
import type { Plugin } from 'vite';

const STARTER = join(import.meta.dirname, '../src/app/engine-worker.ts');

export const engineFirst: Plugin = {
  name: 'engine-first',
  apply: 'build',
  buildStart() {
    this.emitFile({ type: 'chunk', id: STARTER, name: 'start', preserveSignature: 'allow-extension' });
  },
  transformIndexHtml(html, { bundle = {} }) {
    const starter = Object.values(bundle).find(
      (file) => file.type === 'chunk' && file.facadeModuleId === STARTER,
    );
    if (starter === undefined) throw new Error(`${STARTER} has no file of its own`);
    // Before the page's own script and its style sheets, which it would wait for.
    return html.replace(
      '<script',
      `<script type="module" async crossorigin src="./${starter.fileName}"></script>\n    <script`,
    );
  },
};
