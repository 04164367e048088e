/** Linux's rules for path resolution and permissions (path_resolution(7), inode(7)), applied to a store. */
import { describeLimit, LIMITS } from '../../../base/limits.ts';
import type { Inode } from '../../wires/files.ts';
import {
  type Credentials,
  FileError,
  type FileInfo,
  type FileSystem,
  hasCapability,
  omittedFileError,
  ROOT,
} from './file-system.ts';
import { isWithin, parentOf, prefixOf } from './paths.ts';
import { noteRead } from './read-observer.ts';
import { drop, type FileStore, isReadOnly, leadsToMount, lookUp, namesIn, put } from './store.ts';
import { byteLengthOf, sizeOf } from './tree.ts';

const PATH_MAX = 4096;
const NAME_MAX = 255;
const SYMLINKS_MAX = 40;
const DIRECTORY_SIZE_IN_BYTES = 4096;
const SETGID = 0o2000;
const STICKY = 0o1000;
const BITS = { read: 4, write: 2, execute: 1 } as const;

type Access = keyof typeof BITS;

/** A resolved path. Its parent directory exists; the file itself may not. */
interface Location {
  readonly path: string;
  readonly inode: Inode | undefined;
}

const isMember = (user: Credentials, gid: number) => user.gid === gid || user.groups.includes(gid);

function isAllowed(user: Credentials, access: Access, { type, mode, uid, gid }: Inode): boolean {
  const shift = user.uid === uid ? 6 : isMember(user, gid) ? 3 : 0;
  if (((mode >> shift) & BITS[access]) !== 0) return true;
  if (access === 'execute' && type !== 'directory')
    return (mode & 0o111) !== 0 && hasCapability(user, 'DAC_OVERRIDE');
  return (
    hasCapability(user, 'DAC_OVERRIDE') || (access !== 'write' && hasCapability(user, 'DAC_READ_SEARCH'))
  );
}

/** The result of a file operation, or undefined if it fails. */
export function orUndefined<T>(operation: () => T): T | undefined {
  try {
    return operation();
  } catch (error) {
    if (error instanceof FileError) return undefined;
    throw error;
  }
}

class OpenFileSystem implements FileSystem {
  readonly user: Credentials;
  private readonly store: FileStore;
  private readonly nowEpochSeconds: number;

  constructor(store: FileStore, user: Credentials, nowEpochSeconds: number) {
    this.store = store;
    this.user = user;
    this.nowEpochSeconds = Math.floor(nowEpochSeconds);
  }

  stat(path: string): FileInfo | undefined {
    return this.info(path, true);
  }

  lstat(path: string): FileInfo | undefined {
    return this.info(path, false);
  }

  can(access: Access, path: string): boolean {
    const found = orUndefined(() => this.existing(path));
    if (found === undefined || (access === 'write' && isReadOnly(this.store, found.path))) return false;
    return isAllowed(this.user, access, found.inode);
  }

  read(path: string): string {
    const { inode } = this.existing(path);
    this.require('read', inode);
    if (inode.type === 'directory') throw new FileError('EISDIR');
    if (inode.isPartial) throw omittedFileError();
    const { text, holeInBytes = 0 } = inode;
    if (text.length + holeInBytes > LIMITS.fileSizeInBytes && holeInBytes > 0)
      throw new FileError('EFBIG', describeLimit(LIMITS.fileSizeInBytes, 'bytes per file'));
    noteRead(path, text);
    return text + '\0'.repeat(holeInBytes);
  }

  write(path: string, text: string): void {
    this.change(path, () => [text, 0]);
  }

  append(path: string, added: string): void {
    this.change(path, ({ text, holeInBytes = 0 }) => {
      noteRead(path, text);
      return holeInBytes > LIMITS.fileSizeInBytes
        ? [text, holeInBytes + byteLengthOf(added)]
        : [text + '\0'.repeat(holeInBytes) + added, 0];
    });
  }

  allocate(path: string, sizeInBytes: number): void {
    if (!Number.isSafeInteger(sizeInBytes) || sizeInBytes < 0) throw new FileError('EINVAL');
    this.change(path, ({ text }) => {
      if (sizeInBytes > 0) noteRead(path, text);
      let [kept, bytes] = ['', 0];
      for (const character of text) {
        if (bytes + byteLengthOf(character) > sizeInBytes) break;
        kept += character;
        bytes += byteLengthOf(character);
      }
      return [kept, sizeInBytes - bytes];
    });
  }

  omit(path: string, sizeInBytes: number): void {
    this.change(path, () => ['', sizeInBytes]);
    const found = this.existing(path);
    put(this.store, found.path, { ...found.inode, isPartial: true });
  }

  list(path: string): readonly string[] {
    const found = this.existing(path);
    if (found.inode.type !== 'directory') throw new FileError('ENOTDIR');
    this.require('read', found.inode);
    return namesIn(this.store, found.path);
  }

  makeDirectory(path: string): void {
    const found = this.resolve(path, false);
    put(this.store, found.path, this.created(found, 'directory', 0o755));
  }

  symlink(target: string, path: string): void {
    if (target === '') throw new FileError('ENOENT');
    const found = this.resolve(path, false);
    put(this.store, found.path, { ...this.created(found, 'symlink', 0o777), text: target });
  }

  readLink(path: string): string {
    const { inode } = this.existing(path, false);
    if (inode.type !== 'symlink') throw new FileError('EINVAL');
    return inode.text;
  }

  remove(path: string): void {
    const found = this.existing(path, false);
    this.requireRemovable(found.path, found.inode);
    this.requireEmpty(found);
    drop(this.store, found.path);
  }

  /** Also moves between mounts, where rename(2) fails and `mv` falls back to copying. */
  rename(from: string, to: string): void {
    const [source, target] = [this.existing(from, false), this.resolve(to, false)];
    if (source.path === target.path) return;
    this.requireRemovable(source.path, source.inode);
    if (leadsToMount(this.store, source.path)) throw new FileError('EBUSY');
    if (isWithin(target.path, source.path)) throw new FileError('EINVAL');
    if (target.inode === undefined) this.writableParent(target.path);
    else {
      this.requireRemovable(target.path, target.inode);
      const isDirectory = source.inode.type === 'directory';
      if (isDirectory !== (target.inode.type === 'directory'))
        throw new FileError(isDirectory ? 'ENOTDIR' : 'EISDIR');
      this.requireEmpty(target);
    }
    // Work on a copy, so that a limit reached halfway changes nothing.
    const copy = { ...this.store };
    move(copy, source.path, target.path);
    this.store.layer = copy.layer;
    this.store.disk = copy.disk;
  }

  chmod(path: string, mode: number): void {
    const found = this.existing(path);
    this.requireWritableMount(found.path);
    if (!this.owns(found.inode)) throw new FileError('EPERM');
    put(this.store, found.path, { ...found.inode, mode: mode & 0o7777 });
  }

  chown(path: string, uid: number, gid: number): void {
    const { path: resolved, inode } = this.existing(path);
    this.requireWritableMount(resolved);
    // Without CAP_CHOWN, the owner can only switch to another of their own groups.
    const isOwnGroup = gid === inode.gid || isMember(this.user, gid);
    const isOwnChange = this.user.uid === inode.uid && uid === inode.uid && isOwnGroup;
    if (!isOwnChange && !hasCapability(this.user, 'CHOWN')) throw new FileError('EPERM');
    put(this.store, resolved, { ...inode, uid, gid });
  }

  touch(path: string, atEpochSeconds?: number): void {
    const { path: resolved, inode } = this.existing(path);
    this.requireWritableMount(resolved);
    if (!this.owns(inode) && atEpochSeconds !== undefined) throw new FileError('EPERM');
    if (!this.owns(inode)) this.require('write', inode);
    put(this.store, resolved, { ...inode, modifiedAtEpochSeconds: atEpochSeconds ?? this.nowEpochSeconds });
  }

  private resolve(path: string, followsLast: boolean): Location {
    if (path.length >= PATH_MAX) throw new FileError('ENAMETOOLONG');
    const pending = namesOf(path);
    let [current, inode, links] = ['/', lookUp(this.store, '/'), 0];
    for (let name = pending.pop(); name !== undefined; name = pending.pop()) {
      if (inode === undefined) throw this.missing(current);
      this.requireSearchable(inode, name);
      const next = name === '..' ? parentOf(current) : prefixOf(current) + name;
      inode = lookUp(this.store, next);
      if (inode?.type !== 'symlink' || (pending.length === 0 && !followsLast)) {
        current = next;
        continue;
      }
      links += 1;
      if (links > SYMLINKS_MAX) throw new FileError('ELOOP');
      pending.push(...namesOf(inode.text));
      if (inode.text.startsWith('/')) current = '/';
      inode = lookUp(this.store, current);
    }
    return { path: current, inode };
  }

  private existing(path: string, followsLast = true): { readonly path: string; readonly inode: Inode } {
    const { path: resolved, inode } = this.resolve(path, followsLast);
    if (inode === undefined) throw this.missing(resolved);
    return { path: resolved, inode };
  }

  /** Below a partial directory such as /proc, a real system may well have the file. */
  private missing(path: string): FileError {
    for (let at = parentOf(path); at !== '/'; at = parentOf(at))
      if (lookUp(this.store, at)?.isPartial) return omittedFileError();
    return new FileError('ENOENT');
  }

  private info(path: string, followsLast: boolean): FileInfo | undefined {
    const inode = orUndefined(() => this.resolve(path, followsLast))?.inode;
    if (inode === undefined) return undefined;
    const { type, mode, uid, gid, modifiedAtEpochSeconds = IMAGE_BUILT_AT_EPOCH_SECONDS } = inode;
    const sizeInBytes = type === 'directory' ? DIRECTORY_SIZE_IN_BYTES : sizeOf(inode);
    return {
      type,
      mode,
      uid,
      gid,
      sizeInBytes,
      modifiedAtEpochSeconds,
      ...(inode.isPartial && { isPartial: true }),
      ...(inode.holeInBytes !== undefined && { header: inode.text }),
    };
  }

  private change(path: string, contents: (old: Inode) => readonly [text: string, holeInBytes: number]): void {
    const found = this.resolve(path, true);
    if (found.inode?.type === 'device') return;
    if (found.inode?.type === 'directory') throw new FileError('EISDIR');
    if (found.inode !== undefined) {
      this.requireWritableMount(found.path);
      this.require('write', found.inode);
    }
    const old = found.inode ?? this.created(found, 'file', 0o644);
    const { type, mode, uid, gid } = old;
    const [text, holeInBytes] = contents(old);
    const inode = { type, mode, uid, gid, text, modifiedAtEpochSeconds: this.nowEpochSeconds };
    put(this.store, found.path, holeInBytes === 0 ? inode : { ...inode, holeInBytes });
  }

  /** A new inode. A setgid directory passes on its group, which is how fsGroup reaches new files. */
  private created({ path, inode }: Location, type: Inode['type'], mode: number): Inode {
    if (inode !== undefined) throw new FileError('EEXIST');
    const parent = this.writableParent(path);
    const inherits = (parent.mode & SETGID) !== 0;
    return {
      type,
      mode: inherits && type === 'directory' ? mode | SETGID : mode,
      uid: this.user.uid,
      gid: inherits ? parent.gid : this.user.gid,
      text: '',
      modifiedAtEpochSeconds: this.nowEpochSeconds,
    };
  }

  private owns(inode: Inode): boolean {
    return this.user.uid === inode.uid || hasCapability(this.user, 'FOWNER');
  }

  private require(access: Access, inode: Inode): void {
    if (!isAllowed(this.user, access, inode)) throw new FileError('EACCES');
  }

  private requireSearchable(inode: Inode, name: string): void {
    if (inode.type !== 'directory') throw new FileError('ENOTDIR');
    this.require('execute', inode);
    if (name.length > NAME_MAX) throw new FileError('ENAMETOOLONG');
  }

  private requireWritableMount(path: string): void {
    if (isReadOnly(this.store, path)) throw new FileError('EROFS');
  }

  private writableParent(path: string): Inode {
    const parent = this.existing(parentOf(path));
    this.requireWritableMount(parent.path);
    this.require('write', parent.inode);
    return parent.inode;
  }

  private requireRemovable(path: string, inode: Inode): void {
    const parent = this.writableParent(path);
    if ((parent.mode & STICKY) !== 0 && !this.owns(inode) && !this.owns(parent)) throw new FileError('EPERM');
    if (path === '/' || this.store.mounts.some(({ containerPath }) => containerPath === path))
      throw new FileError('EBUSY');
  }

  private requireEmpty({ path, inode }: Location): void {
    if (inode?.type === 'directory' && namesIn(this.store, path).length > 0) throw new FileError('ENOTEMPTY');
  }
}

/** The date of files that carry none: 1 January 2026. */
const IMAGE_BUILT_AT_EPOCH_SECONDS = 1_767_225_600;

/** A path's components as a stack, the first on top. */
const namesOf = (path: string): string[] =>
  path
    .split('/')
    .filter((name) => name !== '' && name !== '.')
    .reverse();

function move(store: FileStore, from: string, to: string): void {
  const inode = lookUp(store, from);
  if (inode === undefined) return;
  if (to.length >= PATH_MAX) throw new FileError('ENAMETOOLONG');
  if (inode.type !== 'directory') {
    drop(store, from);
    put(store, to, inode);
    return;
  }
  put(store, to, inode);
  for (const name of namesIn(store, from)) move(store, `${from}/${name}`, `${to}/${name}`);
  drop(store, from);
}

/** A user's view of a store. Writes replace `store.layer` or `store.disk`. */
export function openFileSystem(store: FileStore, user = ROOT, nowEpochSeconds = 0): FileSystem {
  return new OpenFileSystem(store, user, nowEpochSeconds);
}

/** `mkdir -p`. */
export function makeDirectories(files: FileSystem, path: string): void {
  let current = '';
  for (const name of namesOf(path).reverse()) {
    current += `/${name}`;
    if (files.stat(current)?.type !== 'directory') files.makeDirectory(current);
  }
}
