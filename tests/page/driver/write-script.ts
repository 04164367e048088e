/** Writes the page's script to the file named on the command line. */
import { renameSync, writeFileSync } from 'node:fs';
import { buildPageScript } from '../../../scripts/build/offline-build.ts';

const [, , path = ''] = process.argv;
// Renaming is atomic, so another worker never reads half a file.
writeFileSync(`${path}.${process.pid}`, await buildPageScript());
renameSync(`${path}.${process.pid}`, path);
