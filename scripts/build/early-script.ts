/** Bundles the script that runs before the first paint, and puts it into index.html. */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { build, type Plugin, type Rolldown } from 'vite';

const ENTRY = 'src/app/startup/early-script.ts';

/** A classic script in old syntax, because it must run in the browsers that it turns away. */
export async function buildEarlyScript(): Promise<string> {
  const result = await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    build: {
      write: false,
      target: 'es2015',
      rolldownOptions: {
        input: join(import.meta.dirname, '../..', ENTRY),
        treeshake: { moduleSideEffects: false },
        output: { format: 'iife' },
      },
    },
  });
  const [file] = (result as Rolldown.RolldownOutput).output;
  return file.code;
}

/** A file, because the Content Security Policy allows no inline script. */
export function earlyScriptPlugin(): Plugin {
  let tag = `<script type="module" src="/${ENTRY}"></script>`;
  return {
    name: 'early-script',
    async renderStart() {
      const source = await buildEarlyScript();
      const fileName = `assets/early-${createHash('sha256').update(source).digest('hex').slice(0, 8)}.js`;
      this.emitFile({ type: 'asset', fileName, source });
      tag = `<script src="./${fileName}"></script>`;
    },
    // It blocks the parser, and with it every later download. The first paint waits for the style sheet anyway.
    transformIndexHtml: (html) => html.replace('</head>', `  ${tag}\n  </head>`),
  };
}
