/** `npm run figures` runs `kube-orrery figure` on each of our documents that has a marked shell block. */
import { FIGURE_COMMAND } from '../../src/host/node/cli-commands.ts';
import { parseCommandLine } from '../../src/host/node/command-line.ts';
import { runFigure } from '../cli/figure/figure-command.ts';
import { readMarkup } from '../cli/figure/marked-blocks.ts';
import { markdownFiles, readMarkdown, ROOT } from './docs-markdown.ts';

const COMMAND = {
  name: 'npm run figures --',
  description: 'Redraw the figures of the READMEs and the manual.',
  flags: [{ name: 'check', description: 'Write nothing, and exit with 1 if a figure is out of date.' }],
} as const;

const flags = parseCommandLine(COMMAND).values.check ? ['--check'] : [];
const documents = markdownFiles().filter((file) => {
  const { blocks, warnings } = readMarkup(readMarkdown(file));
  return blocks.length + warnings.length > 0;
});
process.exitCode = await runFigure(parseCommandLine(FIGURE_COMMAND, [...flags, ...documents]), ROOT, console);
