/** COPY and ADD. */
import { isWithin, parentOf, prefixOf, absolute } from '../../../../os/files/paths.ts';
import { noteRead } from '../../../../os/files/read-observer.ts';
import { directory, file, sizeOf } from '../../../../os/files/tree.ts';
import type { Inode } from '../../../../wires/files.ts';
import { type Instruction, operandsOf } from '../dockerfile/parse.ts';
import { BuildError, expand, expandHeredoc, type Scope } from '../dockerfile/words.ts';
import { type BuildContext, hasWildcard, isBuildOutput, matcherOf } from './context.ts';
import { makeUnknown } from './skipped.ts';
import { addLayer, digestOf, idOf, isDirectory, pathIn, type Stage } from './stage.ts';

/** A file, or a directory with its contents by their paths below it. Without an inode, the contents are unknown. */
interface Source {
  readonly path: string;
  readonly inode?: Inode;
  readonly below?: readonly (readonly [string, Inode])[];
}

export interface CopyPlace {
  readonly stage: Stage;
  readonly scope: Scope;
  readonly context: BuildContext;
  /** Gets each missing source that a build tool is assumed to have made. */
  readonly assumed: string[];
}

const ARCHIVE = /\.(?:tar(?:\.(?:gz|bz2|xz|zst))?|tgz)$/;
const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const hasExtension = (path: string): boolean => /\w\.[a-z]\w*$/i.test(nameOf(path));

function missing({ ignored }: BuildContext, path: string): BuildError {
  const reference = `${digestOf(path).slice(7, 32)}::${digestOf(path).slice(32, 57)}`;
  const message = hasWildcard(path)
    ? `lstat ${parentOf(path)}: no such file or directory`
    : `failed to compute cache key: failed to calculate checksum of ref ${reference}: "${path}": not found`;
  return new BuildError(message, 0, ignored.has(path) ? 'ignored-file' : 'missing-file', path.slice(1));
}

function sourcesInContext({ context, assumed }: CopyPlace, word: string): readonly Source[] {
  const path = absolute(word, '/');
  const matches = matcherOf(path);
  const entries = [...context.files].sort(([a], [b]) => (a < b ? -1 : 1));
  const found = entries.filter(([other]) => matches(other) && (other !== '/' || path === '/'));
  if (found.length > 0)
    return found.map(([own, inode]) => ({
      path: own,
      inode,
      below: entries
        .filter(([other]) => other !== own && isWithin(other, own))
        .map(([other, entry]) => [other.slice(prefixOf(own).length), entry] as const),
    }));
  if (isBuildOutput(context, path)) {
    assumed.push(word);
    return [{ path }];
  }
  // A pattern may match nothing.
  if (hasWildcard(path) && (hasWildcard(parentOf(path)) || context.files.has(parentOf(path)))) return [];
  throw missing(context, path);
}

function sourcesOf(
  place: CopyPlace,
  { keyword, flags, heredocs }: Instruction,
  word: string,
): readonly Source[] {
  const heredoc = heredocs.find(
    ({ name }) => word.replace(/^<<-?|["']/g, '') === name && word.startsWith('<<'),
  );
  if (heredoc !== undefined) {
    const text = heredoc.isLiteral ? heredoc.text : expandHeredoc(heredoc.text, place.scope);
    return [{ path: `/${heredoc.name}`, inode: file(text) }];
  }
  const path = expand(word, place.scope);
  if (flags.has('from') || (keyword === 'ADD' && /^(?:https?:\/\/|git@)/.test(path))) return [{ path }];
  const sources = sourcesInContext(place, path);
  return keyword === 'ADD' ? sources.map((one) => (ARCHIVE.test(one.path) ? { path: '/' } : one)) : sources;
}

function attributesOf({ stage, scope }: CopyPlace, { flags }: Instruction): Partial<Inode> {
  const [user = '', group = user] = expand(flags.get('chown') ?? '', scope).split(':');
  const mode = expand(flags.get('chmod') ?? '', scope);
  return {
    ...(user !== '' && { uid: idOf(stage, user), gid: idOf(stage, group) }),
    // The symbolic form nearly always adds x.
    ...(mode !== '' && { mode: /^[0-7]{3,4}$/.test(mode) ? Number.parseInt(mode, 8) : 0o755 }),
  };
}

/** Where a single file goes. A directory that the model does not know is recognized by its name. */
function targetOf(stage: Stage, { path }: Source, typed: string): string {
  const target = pathIn(stage, typed);
  const isKnown = stage.isComplete && stage.system?.known !== undefined;
  const isInto =
    /(?:^|\/)\.?$/.test(typed) ||
    isDirectory(stage, target) ||
    (!isKnown &&
      hasExtension(path) &&
      !hasExtension(target) &&
      nameOf(path).split('.')[0] !== nameOf(target));
  return isInto ? prefixOf(target) + nameOf(path) : target;
}

/** Returns what it has written. */
function place(
  stage: Stage,
  source: Source,
  typed: string,
  attributes: Partial<Inode>,
): readonly (readonly [string, Inode])[] {
  const { inode, below = [] } = source;
  const root = pathIn(stage, typed);
  if (inode === undefined) {
    const isFile = hasExtension(source.path) && !hasWildcard(source.path);
    // A source without an extension may be one program, so the files that are there stay.
    const keepsFiles =
      !isFile &&
      [...stage.files.keys()].some((path) => isWithin(path, root) && stage.system?.root.has(path) === false);
    if (keepsFiles && root !== '/') stage.files.set(root, { ...directory(0o777), isPartial: true });
    else makeUnknown(stage, isFile ? targetOf(stage, source, typed) : root, isFile || hasExtension(root));
    return [];
  }
  const written =
    inode.type === 'directory'
      ? [
          ...(isDirectory(stage, root) ? [] : [[root, directory()] as const]),
          ...below.map(([path, entry]) => [prefixOf(root) + path, entry] as const),
        ]
      : [[targetOf(stage, source, typed), inode] as const];
  for (const [path, entry] of written) {
    noteRead(path, entry.text);
    stage.files.set(path, { ...entry, ...attributes });
    stage.unknownPaths.delete(path);
  }
  return written;
}

/** `inputs` tells apart the stages that `--from` may name. */
export function copy(at: CopyPlace, instruction: Instruction, inputs?: unknown): void {
  const { stage, scope } = at;
  const operands = operandsOf(instruction);
  const typed = expand(operands.at(-1) ?? '', scope);
  const words = operands.slice(0, -1);
  const sources = words.flatMap((word) => sourcesOf(at, instruction, word));
  const attributes = attributesOf(at, instruction);
  const excluded = matcherOf(`/**/${instruction.flags.get('exclude') ?? ''}`);
  const written = sources.flatMap((source) => {
    const below = source.below?.filter(([path]) => !excluded(`/${path}`)) ?? [];
    const parents = source.inode?.type === 'directory' ? source.path : `${parentOf(source.path)}/`;
    return place(
      stage,
      { ...source, below },
      instruction.flags.has('parents') ? typed + parents : typed,
      attributes,
    );
  });
  const isSkipped = sources.some(({ inode }) => inode === undefined);
  const sizeInBytes = written.reduce((sum, [, entry]) => sum + sizeOf(entry), 0);
  const label = instruction.heredocs.length > 0 ? nameOf(typed) || typed : words.join(' ');
  addLayer(stage, instruction, { kind: isSkipped ? 'skipped' : 'files', label, sizeInBytes }, [
    instruction.text,
    written,
    attributes,
    inputs,
  ]);
}
