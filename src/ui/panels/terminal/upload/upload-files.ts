/** Saves dropped or chosen files and folders in the terminal's home directory. */
import { archiveText, decodeText, EncodingError } from '../../../../base/encoding/decode-text.ts';
import { LIMITS } from '../../../../base/limits.ts';
import { HOME, UPLOAD } from '../../../../protocol/terminal.ts';
import type { TranslatableText } from '../../../kit/i18n.ts';
import { openTerminal } from '../../../session/open-terminal.ts';
import type { Session } from '../../../session/session.ts';
import { terminalContextAt } from '../../../widgets/terminal-input/terminal-context.ts';
import '../texts.ts';
import { sizesOf, uploadRefusal } from './plan-upload.ts';
import { askAboutFiles, dataFilesOf } from '../../../session/snapshot-files.ts';
import { openSnapshot } from '../../../session/snapshot-request.ts';

const NAMES_SHOWN_MAX = 3;

const isEntry = (item: File | FileSystemEntry): item is FileSystemEntry => 'isDirectory' in item;

/** Collects files by relative path. It stops past the limit, because a folder may be huge. */
async function collect(
  item: File | FileSystemEntry,
  prefix: string,
  into: Map<string, File>,
  countMax: number,
): Promise<void> {
  if (into.size > countMax || item.name === '.git' || item.name === '.DS_Store') return;
  const path = prefix + item.name;
  if (!isEntry(item)) into.set(path, item);
  else if (item.isFile)
    into.set(
      path,
      await new Promise((resolve, reject) => {
        (item as FileSystemFileEntry).file(resolve, reject);
      }),
    );
  else {
    const reader = (item as FileSystemDirectoryEntry).createReader();
    const nextBatch = () =>
      new Promise<FileSystemEntry[]>((resolve, reject) => {
        reader.readEntries(resolve, reject);
      });
    for (let batch = await nextBatch(); batch.length > 0; batch = await nextBatch())
      for (const entry of batch) await collect(entry, `${path}/`, into, countMax);
  }
}

export async function collectFiles(
  items: readonly (File | FileSystemEntry)[],
  countMax: number = LIMITS.filesPerFileSystem,
): Promise<Map<string, File>> {
  const found = new Map<string, File>();
  for (const item of items) await collect(item, '', found, countMax);
  return found;
}

/** The folder of a large cluster has more files than the terminal takes, and none may be left out. */
export async function openSnapshotFrom(items: readonly (File | FileSystemEntry)[]): Promise<void> {
  const found = await collectFiles(items, Number.POSITIVE_INFINITY);
  const files = dataFilesOf(found);
  openSnapshot(files.length > 0 ? files : [...found.values()]);
}

function listOf(names: readonly string[]): string {
  return names.slice(0, NAMES_SHOWN_MAX).join(', ') + (names.length > NAMES_SHOWN_MAX ? ', …' : '');
}

/** Null for a binary file other than a .tgz archive, and for text in an encoding that cannot be read. */
async function textOf(file: File): Promise<string | null> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const archive = archiveText(file.name, bytes);
  if (archive !== undefined) return archive;
  try {
    const text = decodeText(bytes);
    return text.includes('\0') ? null : text;
  } catch (error) {
    if (error instanceof EncodingError) return null;
    throw error;
  }
}

type Outcome = { readonly refusal: TranslatableText } | { readonly saved: TranslatableText };

async function upload(
  session: Session,
  items: readonly (File | FileSystemEntry)[],
): Promise<Outcome | 'snapshot' | 'cancel'> {
  const found = await collectFiles(items);
  const answer = await askAboutFiles([...found.values()], found.size <= LIMITS.filesPerFileSystem);
  if (answer !== 'manifest') return answer;
  const existing = terminalContextAt(session, UPLOAD).files;
  const early = uploadRefusal(new Map([...found].map(([name, { size }]) => [name, size])), existing);
  if (early !== null) return { refusal: early };
  const texts = new Map<string, string>();
  const skipped: string[] = [];
  for (const [name, file] of found) {
    const text = await textOf(file);
    if (text === null) skipped.push(name);
    else texts.set(name, text);
  }
  if (texts.size === 0) return { refusal: { code: 'terminal.upload.noText' } };
  // UTF-16 or GBK text may have grown.
  const refusal = uploadRefusal(sizesOf(texts), existing);
  if (refusal !== null) return { refusal };
  await session.actAsIs({ kind: 'kubectl', session: UPLOAD, line: UPLOAD, files: Object.fromEntries(texts) });
  const names = [...texts.keys()].sort();
  const params = {
    n: names.length,
    names: listOf(names),
    replaced: names.filter((name) => Object.hasOwn(existing, `${HOME}/${name}`)).length,
    skipped: skipped.length,
    skippedNames: listOf(skipped),
  };
  return { saved: { code: 'terminal.upload.saved', params } };
}

export async function uploadFiles(
  session: Session,
  items: readonly (File | FileSystemEntry)[],
): Promise<void> {
  const outcome = await upload(session, items).catch((error: unknown): Outcome => {
    if (!(error instanceof DOMException)) throw error;
    return { refusal: { code: 'terminal.upload.unreadable', params: { error: error.message } } };
  });
  if (outcome === 'cancel') return;
  if (outcome === 'snapshot') return openSnapshotFrom(items);
  session.unsay('refusal' in outcome ? 'uploaded' : 'upload');
  if ('refusal' in outcome) return session.say({ id: 'upload', tone: 'problem', text: outcome.refusal });
  session.say({ id: 'uploaded', tone: 'note', text: outcome.saved });
  openTerminal(session);
}
