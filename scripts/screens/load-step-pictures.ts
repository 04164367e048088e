import { register } from 'node:module';
import type * as StepPictures from './step-pictures.ts';

const SKIP_CSS = `export const load = (url, context, next) => url.endsWith('.css') ? { format: 'module', source: 'export default {}', shortCircuit: true } : next(url, context);`;

/** Some overlays import style sheets, which Node cannot load. */
export function loadStepPictures(): Promise<typeof StepPictures> {
  register(`data:text/javascript,${encodeURIComponent(SKIP_CSS)}`);
  return import('./step-pictures.ts');
}
