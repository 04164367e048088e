import type { Inode } from '../../wires/files.ts';
import { directory, type ImageFiles, omitted } from './tree.ts';

const DIRECTORIES =
  '/bin /dev /etc /home /lib /mnt /opt /run /sbin /srv /usr /usr/bin /usr/local /usr/local/bin /usr/sbin /usr/share /var /var/cache /var/lib /var/log';
const DEVICES = 'null zero random urandom tty stdin stdout stderr';
const DEVICE: Inode = { type: 'device', mode: 0o666, uid: 0, gid: 0, text: '' };

/** The directories and devices that every Linux system has. */
export const LINUX_TREE: ImageFiles = new Map<string, Inode>([
  ...DIRECTORIES.split(' ').map((path) => [path, directory()] as const),
  ...DEVICES.split(' ').map((name) => [`/dev/${name}`, DEVICE] as const),
  ...Object.entries(omitted('/proc/ /sys/')),
  ['/dev/shm', directory(0o1777)],
  ['/root', directory(0o700)],
  ['/tmp', directory(0o1777)],
  ['/var/run', directory()],
  ['/var/tmp', directory(0o1777)],
]);
