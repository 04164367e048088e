/** What the page and the engine share about the terminal's files and its editor. */

/** The home directory, in the terminal and on machines. */
export const HOME = '/root';

/** The terminal session, and the command, that save an action's `files` in the home directory. */
export const UPLOAD = 'upload';

/** The terminal sessions of a lab's setup and of its checks. They share no shell state with the student's. */
export const SETUP_SESSION = 'lab-setup';
export const GRADER_SESSION = 'lab-grader';

export const isLabSession = (session: string): boolean =>
  session === SETUP_SESSION || session === GRADER_SESSION;

/** Sizes in bytes by absolute path. The path of a directory ends in a slash. */
export type FileListing = Readonly<Record<string, number>>;

/** The lines that were entered in a shell, oldest first. */
export interface ShellHistory {
  /** The number that `history` shows for the first line. */
  readonly first: number;
  readonly lines: readonly string[];
}

export const NO_HISTORY: ShellHistory = { first: 1, lines: [] };

/** The file `~/NAME.js`, which the Code tab edits. */
export interface SourceFile {
  readonly name: string;
  readonly text: string;
  readonly modifiedAtEpochSeconds: number;
  /** The text came with an action, such as Load, and was not written in the terminal. */
  readonly isSupplied: boolean;
}

/** A file that `vi`, `vim` or `nano` has open. The command runs until an `editor` action closes it. */
export interface OpenFile {
  readonly keys: 'vim' | 'nano';
  /** The machine or Pod that has the file. Empty for the terminal's own. */
  readonly host: string;
  /** Absolute, or empty if the editor was started without a file. */
  readonly path: string;
  /** As it was last read or saved. */
  readonly text: string;
  readonly isNew: boolean;
  /** It is the temporary file of `kubectl edit`, which reads it only after the editor has closed. */
  readonly appliesOnClose?: true;
  /** Where the cursor starts, as in `vi +12 pod.yaml`. */
  readonly line: number;
  readonly openedAtUs: number;
  /** The number of attempts to save that have ended. */
  readonly saves: number;
  /** Why the last attempt failed. Empty if it did not. */
  readonly error: string;
}

/** Saves a file, closes the editor, or both. The editor stays open if saving fails. */
export interface EditorRequest {
  readonly save?: { readonly path: string; readonly text: string };
  readonly closes: boolean;
}

/** `/root/app/pod.yaml` becomes `~/app/pod.yaml`. */
export const abbreviateHome = (path: string): string =>
  path === HOME || path.startsWith(`${HOME}/`) ? `~${path.slice(HOME.length)}` : path;

/** `/root/app/pod.yaml` becomes `app/pod.yaml`. */
export const relativeToHome = (path: string): string =>
  path.startsWith(`${HOME}/`) && path !== `${HOME}/` ? path.slice(HOME.length + 1) : path;

/** The request in Vim's notation, for lists of actions. */
export function editorRequestText({ save, closes }: EditorRequest): string {
  return save === undefined ? ':q' : `:w${closes ? 'q' : ''} ${abbreviateHome(save.path)}`;
}

/** Whether a line answers a `[y/N]` question of a running program. */
export const isYesOrNo = (line: string): boolean => /^(?:y|yes|n|no|)$/i.test(line.trim());

/** What a terminal prints after `exit`. */
export const SHELL_EXITED = 'The shell has exited. This is a new one, with the same files.';
