/** An image's accounts and root file system: those of its base system, plus its own. */
import type { Account, CatalogueImage } from '../../../os/catalogue.ts';
import { LINUX_TREE } from '../../../os/files/linux-tree.ts';
import { file, type ImageFiles, omitted, symlink } from '../../../os/files/tree.ts';
import { IMAGE_PROGRAM } from '../files.ts';
import { addedProgramsOf } from '../shell/image-programs.ts';

interface BaseSystem {
  readonly accounts: readonly Account[];
  /** The groups that root belongs to besides its own. */
  readonly rootGroups: readonly (readonly [name: string, gid: number])[];
  readonly osRelease?: string;
  /** Files that people look at, and whose contents the model lacks. */
  readonly omittedFiles?: string;
}

const ROOT: Account = { name: 'root', uid: 0, gid: 0, home: '/root' };
const WWW_DATA: Account = { name: 'www-data', uid: 33, gid: 33, home: '/var/www' };
const DAEMON: Account = { name: 'daemon', uid: 1, gid: 1, home: '/usr/sbin' };
const NOBODY: Account = { name: 'nobody', uid: 65_534, gid: 65_534, home: '/' };

const DEBIAN: BaseSystem = {
  accounts: [ROOT, DAEMON, WWW_DATA, { ...NOBODY, group: 'nogroup', home: '/nonexistent' }],
  rootGroups: [],
  osRelease: 'PRETTY_NAME="Debian GNU/Linux"\nNAME="Debian GNU/Linux"\nID=debian\n',
  omittedFiles:
    '/etc/apt/ /etc/debian_version /etc/issue /etc/localtime /etc/mtab /etc/nsswitch.conf /etc/profile',
};
const UBUNTU: BaseSystem = {
  ...DEBIAN,
  osRelease: 'PRETTY_NAME="Ubuntu"\nNAME="Ubuntu"\nID=ubuntu\nID_LIKE=debian\n',
};
const BUSYBOX: BaseSystem = {
  accounts: [ROOT, DAEMON, WWW_DATA, { ...NOBODY, home: '/home' }],
  rootGroups: [['wheel', 10]],
};
const ALPINE: BaseSystem = {
  accounts: [ROOT, { ...WWW_DATA, uid: 82, gid: 82 }, NOBODY],
  rootGroups: Object.entries({
    bin: 1,
    daemon: 2,
    sys: 3,
    adm: 4,
    disk: 6,
    wheel: 10,
    floppy: 11,
    dialout: 20,
    tape: 26,
    video: 27,
  }),
  osRelease: 'NAME="Alpine Linux"\nID=alpine\nPRETTY_NAME="Alpine Linux"\n',
  omittedFiles:
    '/etc/alpine-release /etc/apk/ /etc/issue /etc/mtab /etc/nsswitch.conf /etc/profile /etc/services',
};
const MINIMAL: BaseSystem = { accounts: [ROOT, NOBODY], rootGroups: [] };

function baseOf(image: CatalogueImage | undefined): BaseSystem {
  if (image?.shell === 'busybox') return image.isMusl ? ALPINE : BUSYBOX;
  if (image?.shell !== 'debian') return MINIMAL;
  return image.repository.endsWith('/ubuntu') ? UBUNTU : DEBIAN;
}

export const accountsOf = (image: CatalogueImage | undefined): readonly Account[] => [
  ...baseOf(image).accounts,
  ...(image?.accounts ?? []),
];

/** The groups that list this user as a member in /etc/group. */
export const groupsOf = (image: CatalogueImage | undefined, uid: number): readonly number[] =>
  uid === 0 ? baseOf(image).rootGroups.map(([, gid]) => gid) : [];

function buildFiles(image: CatalogueImage | undefined): ImageFiles {
  const { rootGroups, osRelease, omittedFiles = '/etc/nsswitch.conf' } = baseOf(image);
  const accounts = accountsOf(image);
  const rootShell = image?.shell === 'debian' ? '/bin/bash' : '/bin/sh';
  const passwd = accounts.map(
    ({ name, uid, gid, home }) =>
      `${name}:x:${uid}:${gid}:${name}:${home}:${uid === 0 ? rootShell : '/bin/false'}\n`,
  );
  const groups = [
    ...accounts.map(({ name, group = name, gid }) => `${group}:x:${gid}:\n`),
    ...rootGroups.map(([name, gid]) => `${name}:x:${gid}:root\n`),
  ];
  return new Map([
    ...LINUX_TREE,
    ['/var/run', symlink('/run')],
    ['/etc/passwd', passwd.join('')],
    ['/etc/group', groups.join('')],
    ['/etc/shadow', file(accounts.map(({ name }) => `${name}:*:20000:0:99999:7:::\n`).join(''), 0o600)],
    ...(osRelease === undefined ? [] : [['/etc/os-release', osRelease] as const]),
    ...Object.entries(omitted(omittedFiles)),
    ...(image ? addedProgramsOf(image) : []).map((name) => [`/usr/bin/${name}`, IMAGE_PROGRAM] as const),
    ...Object.entries(image?.files ?? {}),
  ]);
}

const UNKNOWN_IMAGE_FILES = buildFiles(undefined);
const knownFiles = new WeakMap<CatalogueImage, ImageFiles>();

export function filesOfImage(image: CatalogueImage | undefined): ImageFiles {
  if (image === undefined || (image.shell === 'none' && image.files === undefined))
    return UNKNOWN_IMAGE_FILES;
  let files = knownFiles.get(image);
  if (files === undefined) knownFiles.set(image, (files = buildFiles(image)));
  return files;
}
