/** The images of the tutorials and tasks on kubernetes.io, and the usual toolboxes for debugging. */
import { type CatalogueImage, MB } from '../../../os/catalogue.ts';
import { NGINX_IMAGE, OFFICIAL_IMAGES } from './official-images.ts';

const names = (text: string) => text.split(/\s+/);

function image(
  repository: string,
  megabytes: number,
  cmd: readonly string[],
  more: Partial<CatalogueImage>,
): CatalogueImage {
  const compressedInBytes = Math.round(megabytes * MB);
  return {
    repository,
    compressedInBytes,
    newest: [1, 0],
    tags: ['latest'],
    entrypoint: [],
    cmd,
    shell: 'debian',
    ...more,
  };
}

const frozen = (tags: string) => ({ isFrozen: true, tags: names(tags) }) as const;
const ALPINE = { shell: 'busybox', isMusl: true } as const;
const DNS_TOOLS = names('dig host nslookup');

/** A copy of an official image under another name. */
const copyOf = (name: string, repository: string, more: Partial<CatalogueImage> = {}) =>
  OFFICIAL_IMAGES.filter((one) => one.repository.endsWith(`/${name}`)).map((one) => ({
    ...one,
    repository,
    ...more,
  }));

const SERVER_JS = `// Kube Orrery does not run JavaScript, and this is not the image's real source.
// The real server.js is a small Node.js web server, which is simulated here:
// it listens on port 8080, answers with its Pod's name and its version, and logs each request.
`;

const BOOTCAMP: Partial<CatalogueImage> = {
  tools: names('curl git node npm wget'),
  env: { NPM_CONFIG_LOGLEVEL: 'info', NODE_VERSION: '6.3.1' },
  files: { '/server.js': SERVER_JS },
};

/** Where an image's real command is a general one, such as `node server.js`, a name of ours selects its behaviour. */
export const TUTORIAL_IMAGES: readonly CatalogueImage[] = [
  image('gcr.io/google-samples/kubernetes-bootcamp', 84, ['kubernetes-bootcamp'], {
    ...BOOTCAMP,
    ...frozen('v1'),
  }),
  image('docker.io/jocatalin/kubernetes-bootcamp', 84, ['kubernetes-bootcamp'], {
    ...BOOTCAMP,
    ...frozen('v1 v2'),
  }),
  image('gcr.io/google-samples/hello-app', 13, ['/hello-app'], {
    ...frozen('1.0 2.0 latest'),
    shell: 'none',
    env: { PORT: '8080' },
  }),
  image('gcr.io/google-samples/node-hello', 260, ['node-hello'], {
    ...frozen('1.0'),
    tools: BOOTCAMP.tools ?? [],
  }),
  image('gcr.io/google-samples/hello-go-gke', 4, ['hello-go-gke'], { ...frozen('1.0'), ...ALPINE }),
  {
    ...NGINX_IMAGE,
    repository: 'gcr.io/google-samples/hello-frontend',
    ...frozen('1.0'),
    files: {
      ...NGINX_IMAGE.files,
      '/etc/nginx/conf.d/default.conf':
        'server {\n    listen 80;\n    location / {\n        proxy_pass http://hello;\n    }\n}\n',
    },
  },
  image('gcr.io/google-samples/gb-frontend', 330, ['gb-frontend'], {
    newest: [5, 0],
    tools: ['curl', 'php'],
  }),
  ...copyOf('redis', 'gcr.io/google-samples/gb-redis-follower', {
    entrypoint: [],
    cmd: names('redis-server --replicaof redis-leader 6379'),
  }),
  ...copyOf('redis', 'registry.k8s.io/redis', { tags: ['e2e', 'latest'] }),
  ...copyOf('busybox', 'registry.k8s.io/busybox'),
  ...copyOf('busybox', 'registry.k8s.io/e2e-test-images/busybox'),
  { ...NGINX_IMAGE, repository: 'registry.k8s.io/nginx-slim', entrypoint: [], newest: [0, 27], tags: [] },
  image('registry.k8s.io/echoserver', 46, ['echoserver'], { newest: [1, 10], tags: [], tools: ['curl'] }),
  image('registry.k8s.io/e2e-test-images/echoserver', 10, ['echoserver'], {
    newest: [2, 5],
    tags: [],
    ...ALPINE,
  }),
  image('registry.k8s.io/hpa-example', 180, ['hpa-example'], { newest: [0, 0] }),
  image('registry.k8s.io/serve_hostname', 2, [], {
    newest: [1, 4],
    entrypoint: ['/serve_hostname'],
    shell: 'busybox',
  }),
  image('registry.k8s.io/liveness', 2, ['/server'], { shell: 'none' }),
  image('registry.k8s.io/test-webserver', 2, [], { entrypoint: ['/test-webserver'], shell: 'none' }),
  image('registry.k8s.io/goproxy', 2, [], { ...frozen('0.1'), entrypoint: ['/goproxy'], shell: 'none' }),
  image('registry.k8s.io/e2e-test-images/agnhost', 56, ['pause'], {
    newest: [2, 63],
    tags: [],
    entrypoint: ['/agnhost'],
    ...ALPINE,
    tools: [...DNS_TOOLS, ...names('bash curl iperf ss')],
  }),
  image('docker.io/polinux/stress', 4.1, ['stress'], { shell: 'busybox' }),
  image('docker.io/vish/stress', 1.6, [], { entrypoint: ['/stress', '-logtostderr'], shell: 'none' }),
  image('registry.k8s.io/e2e-test-images/jessie-dnsutils', 110, ['bash'], {
    newest: [1, 7],
    tags: [],
    tools: DNS_TOOLS,
  }),
  image('registry.k8s.io/e2e-test-images/dnsutils', 6, ['sh'], {
    newest: [1, 3],
    ...ALPINE,
    tools: DNS_TOOLS,
  }),
  image('docker.io/tutum/dnsutils', 80, ['/bin/bash'], { tools: [...DNS_TOOLS, 'ip', 'ping'] }),
  image('docker.io/infoblox/dnstools', 8, ['sh'], { ...ALPINE, tools: [...DNS_TOOLS, 'curl', 'tcpdump'] }),
  image('docker.io/radial/busyboxplus', 2, ['/bin/sh'], {
    ...frozen('base curl git latest'),
    shell: 'busybox',
    tools: ['curl'],
  }),
  // Its real shell is zsh.
  image('docker.io/nicolaka/netshoot', 200, ['bash'], {
    newest: [0, 14],
    ...ALPINE,
    workingDir: '/root',
    tools: [
      ...DNS_TOOLS,
      ...names(`ab bird calicoctl conntrack ctop curl dhcping drill ethtool file fortio fping git grpcurl http iftop iperf
        iperf3 ipset iptables iptraf-ng ipvsadm jq ltrace mtr ncat nft ngrep nmap nping openssl perl python3 scapy socat ss
        ssh strace swaks tc tcpdump tcptraceroute termshark tracepath trip tshark vim websocat zsh`),
    ],
  }),
];

/** Former and alternative addresses of the same repositories. */
const ALIASES: readonly (readonly [RegExp, string])[] = [
  [/^(?:k8s\.gcr\.io|gcr\.io\/google[-_]containers)\//, 'registry.k8s.io/'],
  [/^gcr\.io\/kubernetes-e2e-test-images\//, 'registry.k8s.io/e2e-test-images/'],
  [
    /^(?:gcr\.io\/google_samples|us-docker\.pkg\.dev\/google-samples\/containers\/gke)\//,
    'gcr.io/google-samples/',
  ],
];

export const canonicalRepository = (repository: string): string =>
  ALIASES.reduce((name, [alias, current]) => name.replace(alias, current), repository);
