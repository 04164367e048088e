/** Builds the page with its prepared files and the manual, unless they are up to date. The end-to-end tests run this first. */
import { buildForPackage } from '../../cli/serve.ts';

await buildForPackage();
