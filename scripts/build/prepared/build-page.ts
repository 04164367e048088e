/** Builds the page with its prepared files, unless it is up to date. The end-to-end tests run this first. */
import { buildPrepared } from '../../cli/serve.ts';

await buildPrepared();
