/** The URL paths that a container is known to answer with 200, from its image and the files that it mounts. */
import { lookupTable } from '../base/lookup.ts';
import type { Container, Pod } from '../kube/types/pod.ts';
import { mountedFilesOf } from './mounted-files.ts';
import type { Snapshot } from './snapshot.ts';

const NGINX = { root: '/usr/share/nginx/html', config: '/etc/nginx' };
const WEB_SERVERS: Readonly<Record<string, typeof NGINX>> = lookupTable({
  nginx: NGINX,
  'nginx-unprivileged': NGINX,
  httpd: { root: '/usr/local/apache2/htdocs', config: '/usr/local/apache2/conf' },
});
const FIXED_ANSWER = /\blocation\s+(?:=\s*)?(\/[^\s{]*)\s*\{[^{}]*\breturn\s+200\b/g;

/** `docker.io/library/nginx:1.27` → `nginx`. */
export const imageNameOf = ({ image = '' }: Container): string =>
  image.split('@')[0]?.split('/').at(-1)?.split(':')[0] ?? '';

export function servedPathsOf(pod: Pod, container: Container, snapshot: Snapshot): readonly string[] {
  const server = WEB_SERVERS[imageNameOf(container)];
  if (server === undefined || container.command !== undefined) return [];
  const isMountedOver = (directory: string) =>
    container.volumeMounts?.some(({ mountPath }) =>
      `${directory}/`.startsWith(`${mountPath.replace(/\/$/, '')}/`),
    );
  const files = mountedFilesOf(pod, container, snapshot);
  const configs = files.filter(({ path }) => path.startsWith(server.config));
  if (configs.length > 0)
    return configs.flatMap(({ text = '' }) => [...text.matchAll(FIXED_ANSWER)].map(([, path = '']) => path));
  const pages = files
    .filter(({ path }) => path.startsWith(`${server.root}/`))
    .map(({ path }) => path.slice(server.root.length).replace(/\/index\.html$/, '/'));
  return isMountedOver(server.root) ? pages : ['/', ...pages];
}
