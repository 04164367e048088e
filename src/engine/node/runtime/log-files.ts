/**
 * The log of a container as files on the node: what it prints in the format of CRI, a new file when the kubelet has renamed the one before, older ones compressed.
 * Models containerd internal/cri/io/logger.go and pkg/kubelet/logs/container_log_manager.go.
 */
import { AppendList } from '../../../base/collections/append-list.ts';
import { fnv1a32 } from '../../../base/hashing/hash.ts';
import { utf8Size } from '../../../base/encoding/utf8.ts';
import { microTimeText } from '../../../kube/notation/time.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { CriLogLine } from '../../wires/cri.ts';

/** Longer lines are written in pieces with the tag `P` for all but the last. */
const PIECE_MAX = 16 * 1024;
/** `2026-01-05T09:00:00.000000Z stdout F ` and the line's end. */
const FRAME_IN_BYTES = 38;
/** Logs repeat themselves: gzip leaves about so much of them. */
const COMPRESSED_SHARE = 0.08;
const COMPRESSED = '.gz';

/** One physical line. */
interface StoredLine {
  readonly line: CriLogLine;
  readonly tag: 'P' | 'F';
  readonly text: string;
  /** Bytes of this log before it, in all files. */
  readonly fromInBytes: number;
}

interface LogFile {
  readonly inode: number;
  /** Behind `0.log`: empty for the one that is written to, `.20260105-090012`, `.20260105-090012.gz`. */
  readonly suffix: string;
  /** Where it begins and ends among all bytes and lines of this log; the end of the newest is the log's. */
  readonly fromInBytes: number;
  readonly untilInBytes: number;
  readonly fromLine: number;
  readonly untilLine: number;
}

export interface LogFiles {
  readonly container: string;
  /** What is in files that are not compressed. */
  readonly lines: AppendList<StoredLine>;
  readonly sizeInBytes: number;
  /** The oldest first; the last one is written to. */
  readonly files: readonly LogFile[];
  /** Who has read all there is, and would find more now. */
  readonly waiting: readonly PartId[];
}

/** What a reader will find no more. */
export interface GoneFile {
  readonly inode: number;
  readonly sizeInBytes: number;
  readonly lineCount: number;
}

const inodeOf = (container: string, number: number): number => fnv1a32(`${container}/${number}`);

function fileFrom(container: string, suffix: string, atInBytes: number, atLine: number): LogFile {
  const inode = inodeOf(container, atLine);
  return {
    inode,
    suffix,
    fromInBytes: atInBytes,
    untilInBytes: atInBytes,
    fromLine: atLine,
    untilLine: atLine,
  };
}

export function createLogFiles(container: string, waiting: readonly PartId[]): LogFiles {
  return {
    container,
    lines: AppendList.empty(),
    sizeInBytes: 0,
    files: [fileFrom(container, '', 0, 0)],
    waiting,
  };
}

function piecesOf(text: string): readonly string[] {
  if (text.length <= PIECE_MAX) return [text];
  const pieces: string[] = [];
  for (let at = 0; at < text.length; at += PIECE_MAX) pieces.push(text.slice(at, at + PIECE_MAX));
  return pieces;
}

export function withLines(log: LogFiles, added: readonly CriLogLine[]): LogFiles {
  let { lines, sizeInBytes } = log;
  for (const line of added) {
    const pieces = piecesOf(line.text);
    pieces.forEach((text, i) => {
      const tag = i === pieces.length - 1 ? 'F' : 'P';
      lines = lines.append({ line, tag, text, fromInBytes: sizeInBytes });
      sizeInBytes += FRAME_IN_BYTES + utf8Size(text);
    });
  }
  const { container, files, waiting } = log;
  return { container, lines, sizeInBytes, files, waiting };
}

const isCompressed = ({ suffix }: LogFile): boolean => suffix.endsWith(COMPRESSED);

/** The newest file has no end of its own. */
function endOf(log: LogFiles, file: LogFile): Pick<LogFile, 'untilInBytes' | 'untilLine'> {
  return file === log.files.at(-1) ? { untilInBytes: log.sizeInBytes, untilLine: log.lines.end } : file;
}

export function sizeOfFile(log: LogFiles, file: LogFile): number {
  const sizeInBytes = endOf(log, file).untilInBytes - file.fromInBytes;
  return isCompressed(file) ? Math.ceil(sizeInBytes * COMPRESSED_SHARE) : sizeInBytes;
}

const goneOf = (log: LogFiles, file: LogFile): GoneFile => ({
  inode: file.inode,
  sizeInBytes: sizeOfFile(log, file),
  lineCount: endOf(log, file).untilLine - file.fromLine,
});

/** All files that a reader could still have open, for a container that is removed. */
export const openFiles = (log: LogFiles): readonly GoneFile[] =>
  log.files.filter((file) => !isCompressed(file)).map((file) => goneOf(log, file));

/**
 * What the kubelet does to a file that has become too long: the oldest ones are removed, those that were rotated before are compressed, this one gets a new
 * name, and the container goes on in a new one. `maxFiles` counts all of them.
 */
export function rotated(
  log: LogFiles,
  suffix: string,
  maxFiles: number,
): { readonly log: LogFiles; readonly gone: readonly GoneFile[] } {
  const older = log.files.slice(0, -1);
  const current = log.files.at(-1) as LogFile;
  const kept = older.slice(Math.max(0, older.length - Math.max(0, maxFiles - 2)));
  const gone = older.filter((file) => !isCompressed(file)).map((file) => goneOf(log, file));
  const files = [
    ...kept.map((file) => (isCompressed(file) ? file : { ...file, suffix: file.suffix + COMPRESSED })),
    { ...current, ...endOf(log, current), suffix: `.${suffix}` },
    fileFrom(log.container, '', log.sizeInBytes, log.lines.end),
  ];
  // The text of what is compressed is read by nobody.
  return { log: { ...log, lines: log.lines.dropBefore(current.fromLine), files }, gone };
}

export interface ReadText {
  readonly text: string;
  /** In the file, behind what was read. */
  readonly offset: number;
  readonly sizeInBytes: number;
  readonly isAtEnd: boolean;
}

const lineText = ({ line, tag, text }: StoredLine, epochSecondsAt: (atUs: number) => number): string =>
  `${microTimeText(line.atUs, epochSecondsAt(line.atUs))} ${line.stream} ${tag} ${text}\n`;

/** Whole lines of a file from an offset on; undefined when no file that can be read has this inode. */
export function readLines(
  log: LogFiles,
  inode: number,
  offset: number,
  maxInBytes: number,
  epochSecondsAt: (atUs: number) => number,
): ReadText | undefined {
  const file = log.files.find((one) => one.inode === inode);
  if (file === undefined || isCompressed(file)) return undefined;
  const { untilInBytes, untilLine } = endOf(log, file);
  const from = file.fromInBytes + offset;
  const first = Math.max(
    file.fromLine,
    log.lines.search((line) => line.fromInBytes >= from),
  );
  const texts: string[] = [];
  let last = first;
  const startOf = (at: number) => (at < untilLine ? (log.lines.at(at)?.fromInBytes ?? from) : untilInBytes);
  while (last < untilLine && (last === first || startOf(last + 1) - from <= maxInBytes)) {
    texts.push(lineText(log.lines.at(last) as StoredLine, epochSecondsAt));
    last += 1;
  }
  return {
    text: texts.join(''),
    offset: startOf(last) - file.fromInBytes,
    sizeInBytes: untilInBytes - file.fromInBytes,
    isAtEnd: last === untilLine,
  };
}
