/** Brings the figures of one Markdown document up to date, or reports those that are not. */
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { splitCommands } from '../../../src/ui/widgets/terminal-input/split-commands.ts';
import { drawFigure } from './draw-figure.ts';
import { failureOf, InputError } from './failure.ts';
import { checkReplaceable, confined, readFigure, readFiles, writeFigure } from './files.ts';
import { DocumentError, hasFigure, type MarkedBlock, markedBlocksIn, withFigures } from './marked-blocks.ts';
import { type FigureRequest, OPTION_NAMES, type Options, requestOf } from './request.ts';

export type Output = Pick<Console, 'log' | 'error'>;

interface Document {
  readonly text: string;
  readonly encode: (text: string) => Buffer;
}

/** What differs from the document or from the disk. */
interface Update {
  readonly markdown: string | undefined;
  readonly file: { readonly path: string; readonly content: string } | undefined;
}

/** A byte order mark stays in the text, so that it is written back. */
function readDocument(path: string): Document {
  const bytes = readFileSync(path);
  const mark = bytes.toString('hex', 0, 2);
  const encoding = mark === 'fffe' || mark === 'feff' ? 'utf16le' : 'utf8';
  const ordered = (given: Buffer) =>
    mark === 'feff' && given.length % 2 === 0 ? Buffer.from(given).swap16() : given;
  const encode = (text: string) => ordered(Buffer.from(text, encoding));
  const text = ordered(bytes).toString(encoding);
  if (!encode(text).equals(bytes)) throw new InputError('The file is not UTF-8 text. Save it as UTF-8.');
  return { text, encode };
}

function requestOfBlock(
  { options: written, code }: MarkedBlock,
  defaults: Options,
  folder: string,
): FigureRequest {
  const [options, files] = [new Map<string, string>(), [] as string[]];
  for (const [word] of written.matchAll(/(?:"[^"]*"|'[^']*'|\S)+/g)) {
    const [, name = '', , value = ''] = /^(\w+)=(["']?)(.+)\2$/s.exec(word) ?? [];
    if (name === 'file') files.push(value);
    else if (options.has(name)) throw new InputError(`The option ${name} is given twice.`);
    else if (OPTION_NAMES.some((one) => one === name)) options.set(name, value);
    else
      throw new InputError(
        `"${word}" is not an option. Write NAME=VALUE, with one of: ${['file', ...OPTION_NAMES].join(', ')}.`,
      );
  }
  const commands = splitCommands(code);
  if (commands === null)
    throw new InputError('The last command is unfinished. Check its quotes and here-documents.');
  for (const path of files) confined(folder, path);
  const request = requestOf(
    { ...defaults, ...Object.fromEntries(options) },
    commands,
    readFiles(folder, files),
  );
  if (request.format === 'mermaid' && request.out !== undefined)
    throw new InputError('A Mermaid diagram goes into the document, so it takes no out option.');
  return request;
}

/** `owners` has the place of the block that each file belongs to, across all documents. */
export interface UpdateSettings {
  readonly defaults: Options;
  readonly isCheck: boolean;
  readonly output: Output;
  readonly owners: Map<string, { readonly place: string; readonly content: string }>;
}

async function updateOf(
  block: MarkedBlock,
  place: string,
  folder: string,
  { defaults, output, owners }: UpdateSettings,
): Promise<Update> {
  const request = requestOfBlock(block, defaults, folder);
  const path = request.out === undefined ? undefined : confined(folder, request.out);
  if (path !== undefined) checkReplaceable(path);
  const { content, markdown, warnings } = await drawFigure(request);
  for (const warning of warnings) output.error(`${place}: warning: ${warning}`);
  const owner = path === undefined ? undefined : owners.get(path);
  if (owner && owner.content !== content)
    throw new InputError(`${owner.place} writes another figure to ${request.out}. Choose a name with out=.`);
  if (path !== undefined) owners.set(path, { place, content });
  return {
    markdown: hasFigure(block, markdown) ? undefined : markdown,
    file: path === undefined || readFigure(path) === content ? undefined : { path, content },
  };
}

function write(path: string, { text, encode }: Document, stale: ReadonlyMap<MarkedBlock, Update>): void {
  const figures = new Map<MarkedBlock, string>();
  for (const [block, { file, markdown }] of stale) {
    if (file) writeFigure(file.path, file.content);
    if (markdown) figures.set(block, markdown);
  }
  if (figures.size > 0) writeFileSync(path, encode(withFigures(text, figures)));
}

/** Returns the exit status. If any block fails, nothing is written. */
export async function updateDocument(name: string, cwd: string, settings: UpdateSettings): Promise<number> {
  const [path, { output, isCheck }] = [resolve(cwd, name), settings];
  let status = 0;
  function report(place: string, error: unknown): number {
    const failure = failureOf(error);
    output.error(`${place}: ${failure.message}`);
    status = Math.max(status, failure.status);
    return status;
  }
  try {
    const document = readDocument(path);
    const [blocks, stale] = [markedBlocksIn(document.text), new Map<MarkedBlock, Update>()];
    for (const block of blocks) {
      const place = `${name}:${block.line}`;
      const update = await updateOf(block, place, dirname(path), settings).catch(
        (error: unknown) => void report(place, error),
      );
      if (update?.markdown ?? update?.file) stale.set(block, update);
    }
    if (isCheck)
      for (const { line } of stale.keys()) output.error(`${name}:${line}: The figure is out of date.`);
    if (status > 0 || (isCheck && stale.size > 0)) return status || 1;
    write(path, document, stale);
    const summary = `${stale.size} updated, ${blocks.length - stale.size} up to date`;
    output.log(`${name}: ${blocks.length > 0 ? summary : 'no block starts with ```sh orrery'}`);
    return 0;
  } catch (error) {
    return report(error instanceof DocumentError ? `${name}:${error.line}` : name, error);
  }
}
