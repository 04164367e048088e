import { describe, expect, test } from 'vitest';
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import { type Credentials, ROOT } from './file-system.ts';
import { LINUX_TREE } from './linux-tree.ts';
import { makeDirectories, openFileSystem } from './open.ts';
import { createStore, type FileStore } from './store.ts';
import { directory, file, usedBytes } from './tree.ts';

const APP: Credentials = { uid: 1000, gid: 1000, groups: [2000] };

function container(more: Partial<FileStore> = {}): FileStore {
  return {
    layer: SortedMap.empty(),
    image: new Map([...LINUX_TREE, ['/srv/www/index.html', 'page'], ['/etc/shadow', file('x', 0o600)]]),
    disk: SortedMap.from([
      ['/volumes/config/a.conf', file('a')],
      ['/volumes/data', directory(0o2775, 0, 2000)],
    ]),
    mounts: [
      { containerPath: '/etc/app/config', hostPath: '/volumes/config', readOnly: true },
      { containerPath: '/data', hostPath: '/volumes/data', readOnly: false, capacityInBytes: 5000 },
    ],
    ...more,
  };
}

describe('layers and mounts', () => {
  test('a write goes to the layer, and restoring the layer undoes it', () => {
    const store = container();
    const [files, before] = [openFileSystem(store), store.layer];
    files.append('/srv/www/index.html', '!');
    expect(files.read('/srv/www/index.html')).toBe('page!');
    store.layer = before;
    expect(files.read('/srv/www/index.html')).toBe('page');
  });

  test("an image's directory stays empty after it is removed and made again", () => {
    const files = openFileSystem(container());
    expect(() => files.remove('/srv/www')).toThrow('Directory not empty');
    files.remove('/srv/www/index.html');
    files.remove('/srv/www');
    expect(files.list('/srv')).toEqual([]);
    files.makeDirectory('/srv/www');
    expect(files.list('/srv/www')).toEqual([]);
  });

  test('a mount hides what is beneath it, and implies the directories above it', () => {
    const mounts = [
      { containerPath: '/srv/www', hostPath: '/empty', readOnly: false },
      { containerPath: '/x/y/a.conf', hostPath: '/volumes/config/a.conf', readOnly: false },
    ];
    const files = openFileSystem(container({ mounts }));
    expect(files.list('/srv/www')).toEqual([]);
    expect(files.list('/x')).toEqual(['y']);
    expect(files.read('/x/y/a.conf')).toBe('a');
    expect(() => files.remove('/x/y/a.conf')).toThrow('Device or resource busy');
  });

  test('a read-only root leaves volumes and /dev writable', () => {
    const files = openFileSystem(container({ isRootReadOnly: true }));
    expect(() => files.write('/tmp/a', '')).toThrow('Read-only file system');
    expect(() => files.write('/etc/app/config/a.conf', '')).toThrow('Read-only file system');
    expect(['/tmp', '/data', '/dev/shm'].map((path) => files.can('write', path))).toEqual([
      false,
      true,
      true,
    ]);
  });

  test('a tree of strings has implied directories, which outlive their last file', () => {
    const files = openFileSystem(createStore(undefined, SortedMap.from([['/a/b/c', 'text']])));
    files.remove('/a/b/c');
    expect(files.stat('/a/b')?.type).toBe('directory');
  });

  test('rename moves a directory with its contents, also into a volume', () => {
    const files = openFileSystem(container());
    files.rename('/srv', '/data/srv');
    expect([files.stat('/srv'), files.read('/data/srv/www/index.html')]).toEqual([undefined, 'page']);
    expect(() => files.rename('/data/srv', '/data/srv/www/x')).toThrow('Invalid argument');
  });
});

describe('permissions', () => {
  test('a user needs the permission bits', () => {
    const files = openFileSystem(container(), APP);
    expect(() => files.read('/etc/shadow')).toThrow('Permission denied');
    expect(() => files.write('/etc/new', '')).toThrow('Permission denied');
    expect(() => files.read('/root/missing')).toThrow('Permission denied');
    expect(() => files.chmod('/etc/shadow', 0o777)).toThrow('Operation not permitted');
  });

  test('a setgid directory passes on its group', () => {
    const files = openFileSystem(container(), APP, 77);
    makeDirectories(files, '/data/a/b');
    expect(files.stat('/data/a/b')).toMatchObject({
      uid: 1000,
      gid: 2000,
      mode: 0o2755,
      modifiedAtEpochSeconds: 77,
    });
    files.chown('/data/a', 1000, 1000);
    expect(() => files.chown('/data/a', 0, 1000)).toThrow('Operation not permitted');
  });

  test('only its owner removes a file from a sticky directory', () => {
    const store = container();
    openFileSystem(store).write('/tmp/a', '');
    expect(() => openFileSystem(store, APP).remove('/tmp/a')).toThrow('Operation not permitted');
  });

  test('root without capabilities is an ordinary owner', () => {
    const store = container();
    openFileSystem(store, APP).makeDirectory('/tmp/app');
    const files = openFileSystem(store, { ...ROOT, capabilities: [] });
    expect(() => files.write('/tmp/app/a', '')).toThrow('Permission denied');
    expect(() => files.chown('/etc/shadow', 1, 1)).toThrow('Operation not permitted');
    expect(openFileSystem(store).can('write', '/tmp/app')).toBe(true);
    expect(openFileSystem(store).can('execute', '/etc/shadow')).toBe(false);
  });
});

test('symbolic links are followed, up to a limit', () => {
  const files = openFileSystem(container());
  files.symlink('../srv/www', '/tmp/site');
  files.symlink('/tmp/loop', '/tmp/loop');
  expect(files.read('/tmp/site/index.html')).toBe('page');
  expect([files.lstat('/tmp/site')?.type, files.stat('/tmp/site')?.type]).toEqual(['symlink', 'directory']);
  expect(() => files.read('/tmp/loop')).toThrow('Too many levels of symbolic links');
  expect(() => files.read('/tmp/site/index.html/x')).toThrow('Not a directory');
});

test('sizes count UTF-8 bytes and holes', () => {
  const store = container();
  const files = openFileSystem(store);
  files.allocate('/tmp/big', 2 ** 30);
  files.write('/data/a', 'é\udc80');
  files.allocate('/data/a', 5);
  expect(files.read('/data/a')).toBe('é\udc80\0\0');
  expect([usedBytes(store.layer), usedBytes(store.disk, '/volumes/data')]).toEqual([2 ** 30, 5]);
  expect(() => files.read('/tmp/big')).toThrow("File too large (Kube Orrery's limit");
  expect(() => files.allocate('/data/b', 4996)).toThrow(/^No space left on device$/);
});
