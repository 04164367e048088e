import { fnv1a32 } from '../../../base/hashing/hash.ts';
import { type Catalogue, type CatalogueImage, MB } from '../../os/catalogue.ts';
import type { CriImage } from '../../wires/cri.ts';
import type { ImageReference } from '../../../kube/notation/image-reference.ts';

const USUAL = ['latest', 'stable', 'alpine', 'slim'];
/** Releases of Debian and Ubuntu, and other words that tags of official images are put together from. */
const TAG_WORDS = new Set(
  'jessie stretch buster bullseye bookworm trixie sid xenial bionic focal jammy noble alpine slim perl fpm apache cli zts jdk jre management bin'.split(
    ' ',
  ),
);
/** Docker Hub's official images beyond those of the catalogue: they exist, and the model knows nothing else of them. */
const OFFICIAL = new Set(
  `adminer aerospike almalinux amazoncorretto amazonlinux api-firewall arangodb archlinux backdrop bash bonita buildpack-deps caddy cassandra centos
  chronograf cirros clearlinux clojure composer consul convertigo couchbase couchdb crate dart docker drupal eclipse-mosquitto eclipse-temurin
  elasticsearch elixir emqx erlang express-gateway fedora flink fluentd friendica gazebo gcc geonetwork ghost gradle groovy haproxy haskell haxe hitch
  hylang ibm-semeru-runtimes ibmjava influxdb irssi jenkins jetty joomla jruby julia kapacitor kibana kong krakend lightstreamer liquibase logstash mageia
  matomo maven mediawiki mongo-express monica mono nats nats-streaming neo4j neurodebian nextcloud odoo open-liberty openjdk oraclelinux orientdb percona
  photon php phpmyadmin plone postfixadmin pypy r-base rakudo-star redmine registry rethinkdb rocket.chat rockylinux ros ruby rust sapmachine satosa silverpeas
  solr sonarqube spark spiped storm swift swipl teamspeak telegraf tomcat tomee unit varnish vault websphere-liberty xwiki yourls znc zookeeper`.split(
    /\s+/,
  ),
);

function official(
  name: string,
  megabytes: number,
  newest: readonly [number, number],
  run: readonly string[],
  more: Partial<CatalogueImage> = {},
): CatalogueImage {
  return {
    repository: `docker.io/library/${name}`,
    compressedInBytes: Math.round(megabytes * MB),
    newest,
    tags: USUAL,
    entrypoint: [],
    cmd: run,
    shell: 'debian',
    ...more,
  };
}

/** Well-known images with the size a node fetches (linux/amd64, compressed layers). */
const IMAGE_CATALOGUE: readonly CatalogueImage[] = [
  official('nginx', 72, [1, 29], ['nginx', '-g', 'daemon off;'], {
    entrypoint: ['/docker-entrypoint.sh'],
    tags: [...USUAL, 'mainline', 'perl', 'otel'],
    tools: ['curl'],
  }),
  official('httpd', 61, [2, 4], ['httpd-foreground']),
  official('busybox', 2.2, [1, 37], ['sh'], {
    shell: 'busybox',
    tags: [...USUAL, 'musl', 'glibc', 'uclibc'],
  }),
  official('alpine', 3.8, [3, 22], ['/bin/sh'], { shell: 'busybox', tags: [...USUAL, 'edge'] }),
  official('debian', 49, [13, 1], ['bash'], {}),
  official('ubuntu', 30, [25, 10], ['/bin/bash'], { tags: [...USUAL, 'rolling'] }),
  official('redis', 45, [8, 2], ['redis-server'], { entrypoint: ['docker-entrypoint.sh'] }),
  official('memcached', 33, [1, 6], ['memcached'], { entrypoint: ['docker-entrypoint.sh'] }),
  official('postgres', 155, [18, 0], ['postgres'], { entrypoint: ['docker-entrypoint.sh'] }),
  official('mysql', 235, [9, 4], ['mysqld'], { entrypoint: ['docker-entrypoint.sh'] }),
  official('mariadb', 115, [12, 0], ['mariadbd'], { entrypoint: ['docker-entrypoint.sh'] }),
  official('mongo', 270, [8, 2], ['mongod'], { entrypoint: ['docker-entrypoint.sh'] }),
  official('rabbitmq', 100, [4, 1], ['rabbitmq-server'], { entrypoint: ['docker-entrypoint.sh'] }),
  official('python', 360, [3, 14], ['python3'], { tools: ['curl', 'wget'] }),
  official('node', 390, [24, 9], ['node'], {
    entrypoint: ['docker-entrypoint.sh'],
    tags: [...USUAL, 'lts', 'current'],
    tools: ['curl', 'wget'],
  }),
  official('golang', 295, [1, 25], ['bash'], { tools: ['curl', 'wget'] }),
  official('perl', 330, [5, 42], ['perl5'], { tools: ['curl', 'wget'] }),
  official('wordpress', 250, [6, 8], ['apache2-foreground'], {
    entrypoint: ['docker-entrypoint.sh'],
    tools: ['curl'],
  }),
  official('traefik', 48, [3, 5], ['traefik'], { entrypoint: ['/entrypoint.sh'] }),
  official('hello-world', 0.0025, [0, 0], ['/hello'], { shell: 'none', tags: ['latest', 'linux'] }),
  {
    repository: 'registry.k8s.io/pause',
    compressedInBytes: 320_000,
    newest: [3, 10],
    tags: ['latest'],
    entrypoint: ['/pause'],
    cmd: [],
    shell: 'none',
  },
  {
    repository: 'registry.k8s.io/echoserver',
    compressedInBytes: 46 * MB,
    newest: [1, 10],
    tags: [],
    entrypoint: ['/usr/sbin/nginx'],
    cmd: [],
    shell: 'debian',
  },
  {
    // Its real command is Apache's; the name tells it from other sites.
    repository: 'registry.k8s.io/hpa-example',
    compressedInBytes: 180 * MB,
    newest: [0, 0],
    tags: ['latest'],
    entrypoint: [],
    cmd: ['hpa-example'],
    shell: 'debian',
  },
  {
    repository: 'registry.k8s.io/e2e-test-images/agnhost',
    compressedInBytes: 56 * MB,
    newest: [2, 60],
    tags: [],
    entrypoint: ['/agnhost'],
    cmd: ['pause'],
    shell: 'busybox',
    isMusl: true,
  },
  {
    repository: 'docker.io/hashicorp/http-echo',
    compressedInBytes: 3.1 * MB,
    newest: [1, 0],
    tags: ['latest'],
    entrypoint: ['/http-echo'],
    cmd: [],
    shell: 'none',
  },
  {
    repository: 'docker.io/ealen/echo-server',
    compressedInBytes: 45 * MB,
    newest: [0, 9],
    tags: ['latest'],
    entrypoint: ['echo-server'],
    cmd: [],
    shell: 'busybox',
    isMusl: true,
  },
  {
    repository: 'docker.io/curlimages/curl',
    compressedInBytes: 9.4 * MB,
    newest: [8, 17],
    tags: ['latest'],
    entrypoint: ['/entrypoint.sh'],
    cmd: ['curl'],
    shell: 'busybox',
    isMusl: true,
  },
  {
    // The model's own example: no registry has it.
    repository: 'docker.io/kubeorrery/shop',
    compressedInBytes: 12 * MB,
    newest: [1, 0],
    tags: ['latest'],
    entrypoint: ['/shop'],
    cmd: [],
    shell: 'busybox',
  },
  {
    repository: 'docker.io/polinux/stress',
    compressedInBytes: 4_100_000,
    newest: [1, 0],
    tags: ['latest'],
    entrypoint: [],
    cmd: ['stress'],
    shell: 'busybox',
  },
];

const byRepository = new Map(IMAGE_CATALOGUE.map((image) => [image.repository, image]));

/** Looks an image up in the given catalogue and among the built-in images. */
export function catalogued(catalogue: Catalogue, reference: ImageReference): CatalogueImage | undefined {
  const repository = `${reference.registry}/${reference.repository}`;
  return catalogue.images.get(repository) ?? byRepository.get(repository);
}

/** `1.27-alpine` → [1, 27]; undefined when the tag does not begin with a number. */
function versionOf(tag: string): readonly [number, number] | undefined {
  const numbers: number[] = [];
  for (const part of (tag.startsWith('v') ? tag.slice(1) : tag).split('-', 1)[0]?.split('.') ?? []) {
    const n = part === '' ? Number.NaN : Number(part);
    if (!Number.isInteger(n)) return undefined;
    numbers.push(n);
  }
  return numbers[0] === undefined ? undefined : [numbers[0], numbers[1] ?? 0];
}

function tagExists(image: CatalogueImage, tag: string): boolean {
  if (tag === '' || image.tags.includes(tag)) return true;
  const version = versionOf(tag);
  if (!version)
    return tag
      .split('-')
      .every((word) => TAG_WORDS.has(word) || image.tags.includes(word) || versionOf(word) !== undefined);
  return version[0] < image.newest[0] || (version[0] === image.newest[0] && version[1] <= image.newest[1]);
}

/** Alpine variants are a fraction of the full image. */
function sizeOf(image: CatalogueImage, tag: string): number {
  if (image.compressedInBytes < 10 * MB) return image.compressedInBytes;
  if (tag.includes('alpine')) return Math.round(image.compressedInBytes * 0.3);
  return tag.includes('slim') ? Math.round(image.compressedInBytes * 0.45) : image.compressedInBytes;
}

/** What the registries have when it is not the well-known images: nothing, or whatever is asked of them, there at once. */
export type Registries = 'empty' | 'everything';

/** What a registry answers: an image to fetch, or containerd's error. */
type Resolution =
  | { readonly ok: true; readonly compressedInBytes: number }
  | { readonly ok: false; readonly code: string; readonly message: string; readonly tookInUs: number };

const RESERVED_DOMAINS = ['.invalid', '.test', '.example', '.localhost'];

function notFound(reference: ImageReference): Resolution {
  const message = `failed to pull and unpack image "${reference.full}": failed to resolve image: ${reference.full}: not found`;
  return { ok: false, code: 'NotFound', message, tookInUs: 620_000 };
}

function accessDenied(reference: ImageReference): Resolution {
  const why =
    'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed';
  return {
    ok: false,
    code: 'Unknown',
    message: `failed to pull and unpack image "${reference.full}": failed to resolve image: ${why}`,
    tookInUs: 900_000,
  };
}

function unreachable(reference: ImageReference, why: string, tookInUs: number): Resolution {
  const url = `https://${reference.registry}/v2/${reference.repository}/manifests/${reference.tag || reference.digest}`;
  const message = `failed to pull and unpack image "${reference.full}": failed to resolve image: failed to do request: Head "${url}": ${why}`;
  return { ok: false, code: 'Unknown', message, tookInUs };
}

/**
 * Asks the registry for an image. Docker Hub's official images are a closed set, so a misspelt name is
 * refused. Any other image is assumed to exist, with a size derived from its name. `registries` overrides this.
 */
export function resolveImage(
  catalogue: Catalogue,
  reference: ImageReference,
  registries?: Registries,
): Resolution {
  if (registries === 'everything') return { ok: true, compressedInBytes: 0 };
  const host = reference.registry.split(':', 1)[0] ?? '';
  if (RESERVED_DOMAINS.some((domain) => host.endsWith(domain)))
    return unreachable(reference, `dial tcp: lookup ${host} on 192.0.2.254:53: no such host`, 40_000);
  if (host === 'localhost' || host === '127.0.0.1')
    return unreachable(
      reference,
      `dial tcp 127.0.0.1:${reference.registry.split(':')[1] ?? '443'}: connect: connection refused`,
      2_000,
    );
  if (registries === 'empty') return notFound(reference);
  const known = catalogued(catalogue, reference);
  if (known)
    return tagExists(known, reference.tag)
      ? { ok: true, compressedInBytes: sizeOf(known, reference.tag) }
      : notFound(reference);
  const [account, name = ''] = reference.repository.split('/', 2);
  if (reference.registry === 'docker.io' && account === 'library' && !OFFICIAL.has(name))
    return accessDenied(reference);
  return {
    ok: true,
    compressedInBytes: 8 * MB + (fnv1a32(`${reference.registry}/${reference.repository}`) % (150 * MB)),
  };
}

/** 64 hexadecimal digits that stand for a content hash of `text`. */
function digestOf(text: string): string {
  let digits = '';
  for (let i = 0; i < 8; i += 1) digits += fnv1a32(`${i}/${text}/${i}`).toString(16).padStart(8, '0');
  return digits;
}

/** The image as the runtime lists it once it is there; on disk it is larger than on the wire. */
export function imageOf(reference: ImageReference, compressedInBytes: number): CriImage {
  return { name: reference.full, id: `sha256:${digestOf(reference.full)}`, sizeInBytes: compressedInBytes };
}
