/** Brings the figures of one Markdown document up to date, or reports those that are not. */
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { currentBytes, type FileWrite } from '../../../src/host/node/write-files.ts';
import { splitCommands } from '../../../src/ui/widgets/terminal-input/split-commands.ts';
import { bytesWithFigures, type Document, documentOf } from './document.ts';
import { drawFigure } from './draw-figure.ts';
import { failureOf, InputError } from './failure.ts';
import { checkReplaceable, confined, holdsFigure, readFiles, writeWithFolders } from './files.ts';
import { DocumentError, hasFigure, type MarkedBlock, readMarkup } from './marked-blocks.ts';
import { type FigureRequest, localLinkNote, OPTION_NAMES, type Options, requestOf } from './request.ts';
import { readTranscript } from './transcript.ts';

export type Output = Pick<Console, 'log' | 'error'>;

interface Drawing {
  readonly block: MarkedBlock;
  readonly request: FigureRequest;
  readonly markdown: string;
  /** Undefined if the figure needs no file, or its file is up to date. */
  readonly file: FileWrite | undefined;
}

function requestOfBlock(
  written: string,
  code: readonly string[],
  { defaults, allowed }: UpdateSettings,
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
    // The document shows the commands itself.
    { allowed, published: commands },
  );
  if (request.format === 'mermaid' && request.out !== undefined)
    throw new InputError('A Mermaid diagram goes into the document, so it takes no out option.');
  return request;
}

/** `owners` has the place of the block that each file belongs to, across all documents. */
export interface UpdateSettings {
  readonly defaults: Options;
  readonly allowed: FigureRequest['allowed'];
  readonly isCheck: boolean;
  readonly output: Output;
  readonly owners: Map<string, { readonly place: string; readonly content: string }>;
}

async function drawBlock(
  block: MarkedBlock,
  place: string,
  folder: string,
  settings: UpdateSettings,
): Promise<Drawing> {
  const { output, owners } = settings;
  const { input, doubtful } = readTranscript(block.code, block.language);
  for (const line of doubtful)
    output.error(`${place}: warning: This line has no prompt, so it is skipped as output: ${line}`);
  const request = requestOfBlock(block.options, input, settings, folder);
  const path = request.out === undefined ? undefined : confined(folder, request.out);
  const expected = path === undefined ? null : currentBytes(path);
  if (path !== undefined) checkReplaceable(path, expected);
  const { content, markdown, warnings } = await drawFigure(request);
  for (const warning of warnings) output.error(`${place}: warning: ${warning}`);
  if (path === undefined) return { block, request, markdown, file: undefined };
  const owner = owners.get(path);
  if (owner && owner.content !== content)
    throw new InputError(`${owner.place} writes another figure to ${request.out}. Choose a name with out=.`);
  owners.set(path, { place, content });
  const file = holdsFigure(expected, content) ? undefined : { path, content, expected };
  return { block, request, markdown, file };
}

const isStale = ({ block, markdown, file }: Drawing): boolean =>
  file !== undefined || !hasFigure(block, markdown);

/** The block may have moved, and another run may have updated its figure. */
const isDrawingOf = ({ block: old, markdown }: Drawing, block: MarkedBlock): boolean =>
  isDeepStrictEqual([old.language, old.options, old.code], [block.language, block.options, block.code]) &&
  (isDeepStrictEqual(old.figure, block.figure) || hasFigure(block, markdown));

/** The figures that are missing or outdated in a document that may have been edited since they were drawn. */
function figuresFor({ text }: Document, drawings: readonly Drawing[]): ReadonlyMap<MarkedBlock, string> {
  const { blocks } = readMarkup(text);
  const figures = new Map<MarkedBlock, string>();
  const edited = new InputError(
    'A marked block or its figure was edited while the command ran, so nothing was written. Run it again.',
  );
  if (blocks.length !== drawings.length) throw edited;
  for (const block of blocks) {
    const drawing = drawings.find((one) => isDrawingOf(one, block));
    if (drawing === undefined) throw edited;
    if (!hasFigure(block, drawing.markdown)) figures.set(block, drawing.markdown);
  }
  return figures;
}

function write(path: string, drawings: readonly Drawing[]): void {
  // Drawing takes seconds, in which the author may have saved the document.
  const document = documentOf(readFileSync(path));
  const figures = figuresFor(document, drawings);
  const files = drawings.flatMap(({ file }) => file ?? []);
  // The document goes first, so that it is replaced right after the last check for edits.
  if (figures.size > 0)
    files.unshift({ path, content: bytesWithFigures(document, figures), expected: document.bytes });
  writeWithFolders(files);
}

function summaryOf(drawings: readonly Drawing[]): readonly string[] {
  if (drawings.length === 0) return ['no block starts with ```sh orrery'];
  const staleCount = drawings.filter(isStale).length;
  const counts = `${staleCount} updated, ${drawings.length - staleCount} up to date`;
  const note = localLinkNote(drawings.map(({ request }) => request));
  return note === undefined ? [counts] : [counts, `note: ${note}`];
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
    const { blocks, warnings } = readMarkup(documentOf(readFileSync(path)).text);
    for (const { line, message } of warnings) output.error(`${name}:${line}: warning: ${message}`);
    const drawings: Drawing[] = [];
    for (const block of blocks) {
      const place = `${name}:${block.line}`;
      await drawBlock(block, place, dirname(path), settings).then(
        (drawing) => drawings.push(drawing),
        (error: unknown) => report(place, error),
      );
    }
    const stale = drawings.filter(isStale);
    if (isCheck)
      for (const { block } of stale) output.error(`${name}:${block.line}: The figure is out of date.`);
    if (status > 0) return status;
    if (isCheck && (stale.length > 0 || warnings.some(({ isMissedBlock }) => isMissedBlock))) return 1;
    if (stale.length > 0) write(path, drawings);
    for (const line of summaryOf(drawings)) output.log(`${name}: ${line}`);
    return 0;
  } catch (error) {
    return report(error instanceof DocumentError ? `${name}:${error.line}` : name, error);
  }
}
