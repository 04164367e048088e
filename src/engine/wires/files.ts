/**
 * What a program asks of files on its node's disk that grow, are renamed and go while it reads them: the logs of containers. Paths are the program's own,
 * and lead to the disk through its mounts. The container runtime, whose part has the disk, answers on the wire of system calls.
 */
export type FileCall =
  /** readdir and stat of everything that one of these patterns names. `*` stands for anything but a slash. */
  | {
      readonly call: 'glob';
      readonly id: number;
      readonly container: string;
      readonly patterns: readonly string[];
    }
  /** pread of whole lines. Like a file that is open, it is told by its inode: a new name changes nothing. */
  | {
      readonly call: 'read';
      readonly id: number;
      readonly container: string;
      readonly inode: number;
      readonly offset: number;
      /** Where to stop, at least one line. */
      readonly maxInBytes: number;
    }
  /** The text of a small file, whole. */
  | { readonly call: 'load'; readonly id: number; readonly container: string; readonly path: string }
  /** Writes such a file, and the folders above it. */
  | {
      readonly call: 'store';
      readonly id: number;
      readonly container: string;
      readonly path: string;
      readonly text: string;
    };

export interface FileStat {
  readonly path: string;
  readonly inode: number;
  readonly sizeInBytes: number;
}

export type FileAnswer =
  | { readonly answer: 'files'; readonly id: number; readonly files: readonly FileStat[] }
  /** `offset` is behind what was read; at the end of the file it is its size. */
  | {
      readonly answer: 'text';
      readonly id: number;
      readonly text: string;
      readonly offset: number;
      readonly sizeInBytes: number;
    }
  | { readonly answer: 'done'; readonly id: number }
  | { readonly answer: 'error'; readonly id: number; readonly why: 'ENOENT' | 'EROFS' };

/** Timers of whoever has looked at log files that are rung when its next look will find something (Context.stir). The name goes on with the inode. */
export const LOG_FILE_TIMERS = {
  /** A file that was read to its end has more, or there is a new one; data: `INODE`. */
  more: 'log-more',
  /** A file is gone, or compressed; data: `INODE SIZE-IN-BYTES LINES`, as it was at last. */
  gone: 'log-gone',
} as const;

export const isFileCall = (body: unknown): body is FileCall =>
  typeof body === 'object' && body !== null && 'call' in body && 'container' in body;

export const isFileAnswer = (body: unknown): body is FileAnswer =>
  typeof body === 'object' && body !== null && 'answer' in body;

/** A file as it is stored, with its owner and mode. */
export interface Inode {
  readonly type: 'file' | 'directory' | 'symlink' | 'device';
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  /** A file's contents, or a link's target. */
  readonly text: string;
  /** Zero bytes after the text, which are not stored. */
  readonly holeInBytes?: number;
  readonly modifiedAtEpochSeconds?: number;
  /** The model lacks this file's contents, or some of this directory's entries. */
  readonly isPartial?: true;
}

/** A string is a file of root's with mode 0644. In a container's layer, null hides a file of the image. */
export type FileTreeEntry = string | Inode | null;
