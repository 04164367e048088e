/**
 * Member and cluster IDs, and the `--initial-cluster` flags that etcd and etcdutl share. Models etcd's
 * server/etcdserver/api/membership and server/config.
 */
import { sha1 } from '@noble/hashes/legacy.js';
import { utf8Bytes } from '../../../base/encoding/utf8.ts';

export const DEFAULT_TOKEN = 'etcd-cluster';
export const DEFAULT_NAME = 'default';
export const DEFAULT_PEER_URL = 'http://localhost:2380';

const idOf = (bytes: Uint8Array): string =>
  sha1(bytes)
    .slice(0, 8)
    .reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n)
    .toString(16);

/** In hexadecimal. `salt` is the cluster token, or the time for a member that is added later. */
export const memberIdOf = (peerUrl: string, salt: string): string => idOf(utf8Bytes(peerUrl + salt));

export const compareIds = (a: string, b: string): number =>
  a.length - b.length || Number(a > b) - Number(a < b);

export function clusterIdOf(memberIds: readonly string[]): string {
  const digits = memberIds.toSorted(compareIds).flatMap((id) => id.padStart(16, '0').match(/../g) ?? []);
  return idOf(Uint8Array.from(digits, (pair) => Number.parseInt(pair, 16)));
}

/** The flags that describe a cluster to a member that has no data yet. */
export interface BootstrapFlags {
  readonly name: string;
  readonly peerUrl: string;
  readonly initialCluster: string;
  readonly token: string;
}

export interface Peer {
  readonly name: string;
  readonly peerUrl: string;
}

/** Sorted by URL, so that every member numbers them alike. */
export function peersOf(initialCluster: string): readonly Peer[] {
  return initialCluster
    .split(',')
    .filter((pair) => pair !== '')
    .map((pair) => {
      const [name = '', ...url] = pair.split('=');
      return { name, peerUrl: url.join('=') };
    })
    .sort((a, b) => Number(a.peerUrl > b.peerUrl) - Number(a.peerUrl < b.peerUrl));
}

export const hostOf = (url: string): string => /^\w+:\/\/(.*):\d+$/.exec(url)?.[1] ?? '';

export function urlErrorOf(url: string): string | undefined {
  if (url.includes(',')) return 'kube-orrery: several URLs for one member are not simulated';
  const [, host, path] = /^(?:https?|unixs?):\/\/([^/]*)(.*)$/.exec(url) ?? [];
  if (host === undefined) return `URL scheme must be http, https, unix, or unixs: ${url}`;
  if (!/:\d+$/.test(host)) return `URL address does not have the form "host:port": ${url}`;
  return path === '' ? undefined : `URL must not contain a path: ${url}`;
}

/** A member that joins has announced its peer URL with `member add`, so that is not compared. */
export function bootstrapErrorOf(flags: BootstrapFlags, isJoining = false): string | undefined {
  const { name, peerUrl, initialCluster } = flags;
  const peers = peersOf(initialCluster);
  const urls = peers.map((peer) => peer.peerUrl);
  const invalid = [peerUrl, ...urls].map(urlErrorOf).find((error) => error !== undefined);
  if (invalid !== undefined) return invalid;
  const own = peers.find((peer) => peer.name === name);
  if (own === undefined) return `couldn't find local name "${name}" in the initial cluster configuration`;
  if (!isJoining && own.peerUrl !== peerUrl)
    return `--initial-cluster has ${name}=${own.peerUrl} but missing from --initial-advertise-peer-urls=${peerUrl} (resolved urls: "${peerUrl}" != "${own.peerUrl}")`;
  if (new Set(urls).size < urls.length) return `initial cluster ${initialCluster} has duplicate url`;
  return new Set(peers.map((peer) => peer.name)).size < peers.length
    ? 'kube-orrery: several URLs for one member are not simulated'
    : undefined;
}
