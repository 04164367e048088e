/** One invocation of helm, and what it does on the terminal's machine. */
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import { downloadAddressOf } from '../../../../protocol/download.ts';
import { withoutLogin } from '../../../../protocol/local-fact.ts';
import { absolute } from '../../../os/files/paths.ts';
import { download } from '../download.ts';
import { readLocalFile } from '../local-files.ts';
import { missingFile, raise } from '../results.ts';
import { writeLocalFiles } from '../script.ts';
import type { Shell, Step } from '../types.ts';
import type { CommandLine } from './command-line.ts';
import { HelmError, messageOf, NotSimulated, type Warn } from './errors.ts';

export interface Run {
  readonly shell: Shell;
  readonly line: CommandLine;
  readonly namespace: string;
  /** Prints a line on standard error, once. */
  readonly warn: Warn;
  /** The virtual time of the last answer. */
  nowUs: number;
  /** The server's custom resources, once discovery has run. */
  custom?: readonly Resource[];
}

export const epochUsOf = ({ shell, nowUs }: Run): number =>
  Math.floor(shell.epochSeconds * 1_000_000 + nowUs);

/** `withPrefix` for a step. */
export function* prefixed<T>(prefix: string, step: Step<T>): Step<T> {
  try {
    return yield* step;
  } catch (error) {
    throw new HelmError(`${prefix}: ${messageOf(error)}`);
  }
}

/** Returns the message of the step's error, if it has one. */
export function* attempt(step: Step<unknown>): Step<string | undefined> {
  try {
    yield* step;
    return undefined;
  } catch (error) {
    return messageOf(error);
  }
}

/** A null text makes a directory. */
export function* writeFiles(
  { shell }: Run,
  files: Iterable<readonly [path: string, text: string | null]>,
): Step<void> {
  const writes = [...files].map(([path, text]) => ({
    path: absolute(path, shell.cwd),
    text,
    makesParents: true,
  }));
  const error = yield* writeLocalFiles(writes);
  if (error !== '') throw new HelmError(error);
}

export const isUrl = (name: string): boolean => /^https?:\/\//.test(name);

export function* downloadFile({ shell }: Run, url: string): Step<string> {
  const address = downloadAddressOf(url);
  if (address === undefined || !shell.canDownload)
    throw new NotSimulated(
      raise(
        { kind: 'blocked-download', url: withoutLogin(url) },
        `${url} cannot be fetched: files are downloaded only from public https addresses, for a command that you type in the terminal, and not in labs`,
      ),
    );
  const got = yield* download(address);
  if (typeof got === 'string') throw new NotSimulated(got.replace('kube-orrery: ', ''));
  if (got.status !== 200) throw new HelmError(`failed to fetch ${url} : ${got.status}`);
  return got.text;
}

export function* readFileOrUrl(run: Run, name: string): Step<string> {
  const text = readLocalFile(run.shell, name) ?? (isUrl(name) ? yield* downloadFile(run, name) : undefined);
  if (text === undefined) throw new HelmError(missingFile(name, `open ${name}: no such file or directory`));
  return text;
}
