/** `kube-orrery figure`. It joins the engine and the page's drawing code, which no package under src/ may do. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { FIGURE_COMMAND } from '../../../src/host/node/cli-commands.ts';
import type { CommandLine } from '../../../src/host/node/command-line.ts';
import { currentBytes } from '../../../src/host/node/write-files.ts';
import { drawFigure } from './draw-figure.ts';
import { failureOf, InputError } from './failure.ts';
import { checkReplaceable, readFiles, writeWithFolders } from './files.ts';
import { localLinkNote, requestOf } from './request.ts';
import { type Output, updateDocument } from './update-document.ts';

type Line = CommandLine<typeof FIGURE_COMMAND>;

/** These differ from one figure to the next, so a document has them in its blocks. */
const OWN_FLAGS = ['out', 'format', 'step', 'file'] as const;

async function drawCommands({ values, positionals }: Line, cwd: string, output: Output): Promise<number> {
  if (values.check) throw new InputError('--check takes Markdown files, not commands.');
  if (positionals.length === 0 || (positionals.length > 1 && /^(?:kubectl|helm)$/.test(positionals[0] ?? '')))
    throw new InputError("Give each command in quotes, as in: kube-orrery figure 'kubectl get pods'");
  const request = requestOf(values, positionals, readFiles(cwd, values.file ?? []), {
    allowed: values['allow-credential'] ?? [],
    published: [],
  });
  const path = request.out === undefined ? undefined : resolve(cwd, request.out);
  const expected = path === undefined ? null : currentBytes(path);
  if (path !== undefined && values.out === undefined) checkReplaceable(path, expected);
  const { content, markdown, warnings } = await drawFigure(request);
  if (path !== undefined) writeWithFolders([{ path, content, expected }]);
  for (const warning of warnings) output.error(`warning: ${warning}`);
  const note = localLinkNote([request]);
  if (note !== undefined) output.error(`note: ${note}`);
  output.log(markdown);
  return 0;
}

async function updateDocuments({ values, positionals }: Line, cwd: string, output: Output): Promise<number> {
  const flag = OWN_FLAGS.find((name) => values[name] !== undefined);
  if (flag !== undefined)
    throw new InputError(`For a Markdown file, write ${flag}=… in the block instead of --${flag}.`);
  const settings = {
    defaults: values,
    allowed: values['allow-credential'] ?? [],
    isCheck: values.check,
    output,
    owners: new Map(),
  };
  let status = 0;
  for (const name of positionals) status = Math.max(status, await updateDocument(name, cwd, settings));
  return status;
}

/** Returns the exit status. */
export async function runFigure(line: Line, cwd: string, output: Output): Promise<number> {
  const { positionals } = line;
  const documents = positionals.filter(
    (name) => /\.(?:md|markdown)$/i.test(name) && (!/\s/.test(name) || existsSync(resolve(cwd, name))),
  );
  try {
    if (documents.length === 0) return await drawCommands(line, cwd, output);
    if (documents.length < positionals.length)
      throw new InputError('Give either commands or Markdown files, not both.');
    return await updateDocuments(line, cwd, output);
  } catch (error) {
    const { message, status } = failureOf(error);
    output.error(message);
    return status;
  }
}
