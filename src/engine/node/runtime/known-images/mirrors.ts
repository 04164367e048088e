/** Registry mirrors, which serve other registries' images under their own address. */
import type { ImageReference } from '../../../../kube/notation/image-reference.ts';
import { canonicalRepository } from './tutorial-images.ts';

const UPSTREAMS = [
  'docker.io',
  'registry.k8s.io',
  'gcr.io',
  'k8s.gcr.io',
  'quay.io',
  'ghcr.io',
  'docker.elastic.co',
];
const MIRROR_HOST = /mirror|proxy|daocloud|dockerhub|^(?:index|registry-1)\.docker\.io$/;

/** Alibaba Cloud's copy of registry.k8s.io drops the folders. */
const FLAT_ACCOUNT = /^google[-_]containers$/;
const foldersOf = (name: string) => ['', `${name}/`, 'ingress-nginx/', 'e2e-test-images/'];

const addressOf = (registry: string, path: readonly string[]): string =>
  canonicalRepository(
    [registry, ...(registry === 'docker.io' && path.length === 1 ? ['library'] : []), ...path].join('/'),
  );

interface Origins {
  /** The repositories that the image may be a copy of, most likely first. */
  readonly repositories: readonly string[];
  /** Otherwise the registry may be a private one, with its own image of the same name. */
  readonly isMirror: boolean;
}

export function originsOf({ registry, repository }: ImageReference): Origins {
  if (UPSTREAMS.includes(registry)) return { repositories: [], isMirror: false };
  const path = repository.split('/');
  const at = path.findIndex((segment) => UPSTREAMS.includes(segment));
  if (at >= 0) return { repositories: [addressOf(path[at] ?? '', path.slice(at + 1))], isMirror: true };
  const [account = '', name = ''] = path;
  if (FLAT_ACCOUNT.test(account))
    return {
      repositories: foldersOf(name).map((folder) => `registry.k8s.io/${folder}${name}`),
      isMirror: true,
    };
  return {
    repositories: UPSTREAMS.map((upstream) => addressOf(upstream, path.slice(-2))),
    isMirror: MIRROR_HOST.test(registry),
  };
}
