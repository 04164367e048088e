/** The environment of a container's processes: files, open ports and names. */
import { parseImageReference } from '../../../kube/notation/image-reference.ts';
import type { Context } from '../../sim/part.ts';
import { type CriContainerSpec, POD_IP_PLACEHOLDER } from '../../wires/cri.ts';
import { responseFromText } from '../../os/http-servers/message-text.ts';
import { answerSite } from '../../os/http-servers/site.ts';
import type { Clock } from '../../os/http-servers/http-text.ts';
import { type Files, isDirectory, listDirectory, readFile } from './files.ts';
import type { CatalogueImage } from '../../os/catalogue.ts';
import { LINUX_TREE } from '../../os/files/linux-tree.ts';
import type { ImageFiles } from '../../os/files/tree.ts';
import { catalogued } from './images.ts';
import { mountedLogsOf } from './log-paths.ts';
import { APACHE_ROOT, argvOf, holdsProgram, type StartupEnv } from './programs.ts';
import type { Listener, Site } from '../../wires/program.ts';
import type { ProgramCall } from './shell.ts';
import type { ProcessEnv } from './shell-utilities.ts';
import { CATALOGUE, type ContainerRecord, type RuntimeState, type Sandbox } from './types.ts';

/** The page that an nginx without a site of its own shows. */
const NGINX_PAGE = `<!DOCTYPE html>
<html>
<head>
<title>Welcome to nginx!</title>
<style>
html { color-scheme: light dark; }
body { width: 35em; margin: 0 auto;
font-family: Tahoma, Verdana, Arial, sans-serif; }
</style>
</head>
<body>
<h1>Welcome to nginx!</h1>
<p>If you see this page, the nginx web server is successfully installed and
working. Further configuration is required.</p>

<p>For online documentation and support please refer to
<a href="http://nginx.org/">nginx.org</a>.<br/>
Commercial support is available at
<a href="http://nginx.com/">nginx.com</a>.</p>

<p><em>Thank you for using nginx.</em></p>
</body>
</html>
`;

const NGINX_FILES: readonly (readonly [string, string])[] = [
  ['/usr/share/nginx/html/index.html', NGINX_PAGE],
  [
    '/etc/nginx/nginx.conf',
    `user  nginx;
events {
    worker_connections  1024;
}
http {
    include       /etc/nginx/mime.types;
    default_type  application/octet-stream;
    keepalive_timeout  65;
    include /etc/nginx/conf.d/*.conf;
}
`,
  ],
  [
    '/etc/nginx/conf.d/default.conf',
    `server {
    listen       80;
    server_name  localhost;
    location / {
        root   /usr/share/nginx/html;
        index  index.html index.htm;
    }
}
`,
  ],
];

const APACHE_FILES = [
  [`${APACHE_ROOT}/index.html`, '<html><body><h1>It works!</h1></body></html>\n'],
] as const;

/** Images of the control plane hold a program and no shell; etcd's has its tools beside it. */
function imageOfPart({ image, command }: CriContainerSpec): CatalogueImage {
  return {
    repository: image,
    compressedInBytes: 0,
    newest: [0, 0],
    tags: [],
    entrypoint: command.slice(0, 1),
    cmd: command[0] === 'etcd' ? ['etcdctl', 'etcdutl'] : [],
    shell: 'none',
  };
}

export function imageOfContainer(state: RuntimeState, record: ContainerRecord): CatalogueImage | undefined {
  if (record.program?.part !== undefined) return imageOfPart(record.spec);
  const reference = parseImageReference(record.spec.image);
  return typeof reference === 'string' ? undefined : catalogued(state[CATALOGUE], reference);
}

/** The address that the container's programs have: the Pod's own, or its node's. */
export function addressOf({ hostNetwork, ip, names }: Sandbox): string {
  return hostNetwork ? names.nodeAddress : ip;
}

function filesOfImage(sandbox: Sandbox | undefined, image: CatalogueImage | undefined): ImageFiles {
  const files = new Map([
    ...LINUX_TREE,
    ['/etc/hostname', `${sandbox?.names.hostname ?? ''}\n`],
    ['/etc/hosts', sandbox?.names.hosts.replaceAll(POD_IP_PLACEHOLDER, addressOf(sandbox)) ?? ''],
    ['/etc/resolv.conf', sandbox?.names.resolvConf ?? ''],
    ['/etc/passwd', 'root:x:0:0:root:/root:/bin/sh\n'],
  ]);
  if (image?.repository.endsWith('/nginx')) for (const [path, text] of NGINX_FILES) files.set(path, text);
  if (image?.repository.endsWith('/httpd')) for (const [path, text] of APACHE_FILES) files.set(path, text);
  return files;
}

/** A working copy of the files that a container sees. */
export function filesOf(state: RuntimeState, record: ContainerRecord): Files {
  const sandbox = state.sandboxes.get(record.info.sandbox);
  return {
    layer: record.layer,
    disk: state.disk,
    mounts: record.spec.mounts ?? [],
    image: filesOfImage(sandbox, imageOfContainer(state, record)),
    logs: mountedLogsOf(state, record),
  };
}

/** What a program finds where it starts. */
export const startupEnvOf = (files: Files, hostname: string): StartupEnv => ({
  files: { read: (path) => readFile(files, path), list: (path) => listDirectory(files, path) },
  hostname,
});

/** What comes of a request to a port: a page, something that is no HTTP (code 0), or undefined when nobody listens. */
export type PortAnswer = { readonly code: number; readonly body: string } | undefined;

/** The container of a Pod in which somebody listens on a port: containers of a Pod share one address. */
export function listenerOf(
  state: RuntimeState,
  record: ContainerRecord,
  port: number,
): { readonly listener: Listener; readonly container: ContainerRecord } | undefined {
  for (const container of state.containers.values()) {
    if (container.info.sandbox !== record.info.sandbox || container.info.state !== 'RUNNING') continue;
    const listener = container.listening.find((l) => l.port === port || l.port === 0);
    if (listener) return { listener, container };
  }
  return awaitedAt(state, record, port);
}

/** The port at which `nc -l` waits; undefined for all other programs. */
export function awaitedPort({ argv: [name = '', ...words] }: ProgramCall): number | undefined {
  if (!name.endsWith('nc') || !words.some((word) => /^-\w*l/.test(word))) return undefined;
  return Number(words.find((word) => /^\d+$/.test(word))) || undefined;
}

/** `nc -l` in a shell waits at its port for as long as it runs, with an answer at hand. */
function awaitedAt(
  { callers, containers }: RuntimeState,
  { info }: ContainerRecord,
  port: number,
): { readonly listener: Listener; readonly container: ContainerRecord } | undefined {
  for (const { container: id, call } of callers.values()) {
    const container = containers.get(id);
    if (container?.info.sandbox !== info.sandbox || awaitedPort(call) !== port) continue;
    const response = responseFromText(call.stdin);
    const site: Site = response
      ? { kind: 'fixed', code: response.code, body: response.body }
      : { kind: 'other' };
    return { listener: { port, site }, container };
  }
  return undefined;
}

/** Asks a port of the Pod that this container belongs to. What the answer needs others for is taken to go well. */
export function requestPodPort(
  state: RuntimeState,
  record: ContainerRecord,
  port: number,
  path: string,
  clock: Clock,
): PortAnswer {
  const found = listenerOf(state, record, port);
  const sandbox = state.sandboxes.get(record.info.sandbox);
  if (found === undefined || sandbox === undefined) return undefined;
  const files = filesOf(state, found.container);
  const address = addressOf(sandbox);
  const answer = answerSite(found.listener.site, {
    request: { method: 'GET', host: `${address}:${port}`, path, headers: [], body: '' },
    client: { address, port: 0 },
    address,
    port,
    hostname: sandbox.names.hostname,
    clock,
    shelf: { read: (file) => readFile(files, file), isDirectory: (folder) => isDirectory(files, folder) },
  });
  if (answer.kind === 'answer') return answer.response;
  return answer.kind === 'close' ? { code: 0, body: '' } : { code: 200, body: '' };
}

export function processEnvOf(state: RuntimeState, record: ContainerRecord, context: Context): ProcessEnv {
  const sandbox = state.sandboxes.get(record.info.sandbox);
  const image = imageOfContainer(state, record);
  const clock = { nowUs: context.nowUs, epochSeconds: context.epochSeconds };
  return {
    ...clock,
    hostname: sandbox?.names.hostname ?? '',
    ip: sandbox === undefined ? '' : addressOf(sandbox),
    main: argvOf(record.spec, image).join(' '),
    get: (port, path) => requestPodPort(state, record, port, path, clock),
    has: (name) => holdsProgram(name, image),
    canCall: state.kernel !== '',
  };
}
