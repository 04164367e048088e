/** The `#run=` links of commit f1f124c66, and documents in which a release's `figure` command wrote the figures. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runFigure } from '../../../scripts/cli/figure/figure-command.ts';
import { placeOfAddress } from '../../../src/app/places/address.ts';
import { FIGURE_COMMAND } from '../../../src/host/node/cli-commands.ts';
import { parseCommandLine } from '../../../src/host/node/command-line.ts';
import { parseRunLink, type RunLink } from '../../../src/ui/storage/link/run-link.ts';
import { releasedData, releasedPath } from './released-data.ts';

/** From Copy Markdown, from the command (one in Chinese, one compressed), and from the manual. Two are embedded. */
const LINKS = releasedData('f1f124c66', 'run-links') as readonly {
  readonly address: string;
  readonly run: RunLink;
}[];

test.each(LINKS)('the link to $run.commands.0 keeps its commands, files and defaults', async (old) => {
  const { search, hash } = new URL(old.address, 'https://example.org/');
  expect(await parseRunLink(hash)).toMatchObject(old.run);
  // A compressed link has to be decoded before its place is known.
  expect(placeOfAddress({ search, hash }).kind).toBe(hash.startsWith('#v1.') ? 'start' : 'run');
});

/** Alt texts, diagrams and pictures may improve. File names, links and the author's own text may not change. */
const withoutWording = (markdown: string): string =>
  markdown.replaceAll(/!\[.*?\]\(/g, '![](').replaceAll(/(```mermaid\n).*?```/gs, '$1```');

const filesIn = (folder: string) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).toSorted();

const COMMITS = ['f1f124c66', '4c68ec8f2'] as const;

test.each(COMMITS)('the marked blocks of %s still run, and replace its figures', async (commit) => {
  const released = releasedPath(commit, 'figures');
  const folder = mkdtempSync(join(tmpdir(), 'released-figures-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  cpSync(released, folder, { recursive: true });
  const errors: string[] = [];
  const output = { log: () => undefined, error: (text: string) => errors.push(text) };

  const status = await runFigure(parseCommandLine(FIGURE_COMMAND, ['course.markdown']), folder, output);

  expect({ status, errors }).toEqual({ status: 0, errors: [] });
  expect(filesIn(folder)).toEqual(filesIn(released));
  const documentIn = (path: string) => withoutWording(readFileSync(join(path, 'course.markdown'), 'utf8'));
  expect(documentIn(folder)).toBe(documentIn(released));
});
