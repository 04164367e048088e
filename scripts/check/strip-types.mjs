/**
 * For `node --import`: leaves `.ts` files to Node's own type stripping, also beside tsx. Code runs faster than under
 * tsx, which wraps every closure to preserve its name.
 */
import { readFileSync } from 'node:fs';
import { enableCompileCache, registerHooks } from 'node:module';
import { join } from 'node:path';

enableCompileCache(join(import.meta.dirname, '../../node_modules/.cache/strip-types'));

registerHooks({
  // Our imports name their files exactly, so Node need not search the disk for each of them.
  resolve: (specifier, context, next) =>
    /^\.\.?\/.*\.ts$/.test(specifier) && context.parentURL?.endsWith('.ts')
      ? { url: new URL(specifier, context.parentURL).href, format: 'module-typescript', shortCircuit: true }
      : next(specifier, context),

  load(url, context, next) {
    if (url.startsWith('file:') && url.endsWith('.ts'))
      return { format: 'module-typescript', shortCircuit: true, source: readFileSync(new URL(url), 'utf8') };
    // UI code imports JSON without `with { type: 'json' }`, which Vite allows and Node does not.
    if (context.format === 'json') return next(url, { ...context, importAttributes: { type: 'json' } });
    return next(url, context);
  },
});
