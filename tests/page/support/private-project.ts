/** A random project folder with marked credentials, and commands that use it. */
import { inflateSync, strFromU8, strToU8, zipSync } from 'fflate';
import { streamSeed, WordStream } from '../../../src/base/hashing/random-stream.ts';

export interface PrivateProject {
  readonly zip: File;
  /** They come first, and create the Deployment `web`. */
  readonly setup: readonly string[];
  readonly commands: readonly string[];
  /** No export may hold one of these. */
  readonly marks: readonly string[];
}

const base64 = (text: string): string => Buffer.from(text).toString('base64');

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: 'nginx:1.27', ports: [{ containerPort: 80 }] }] }
`;

export function privateProject(seed: number): PrivateProject {
  const random = new WordStream(Int32Array.from(streamSeed(seed, 'private-project')), 0);
  const marks: string[] = [];
  function mark(): string {
    const signs = Array.from(
      random.pick(['ghjkmnpqrstvwxz', 'ghjkmnpqrstvwxz23456789', 'GHJKMNPQghjkmnpq234']),
    );
    marks.push(`zq${Array.from({ length: 6 + random.next() * 14 }, () => random.pick(signs)).join('')}`);
    return marks.at(-1) ?? '';
  }
  const password = () => mark() + random.pick(['', '', '!', '&x=1', '-2026', '@#%']);
  const pem = (label: string) => `-----BEGIN ${label}-----\n${mark()}\n${mark()}==\n-----END ${label}-----\n`;
  const quote = (text: string) => random.pick([text, `"${text}"`, `'${text}'`]);
  const env = random.pick(['.env', 'prod.env', 'config/.env.local']);
  const [token, local] = [mark(), random.pick(['local', 'private', 'tmp/x'])];
  const lineEnd = random.pick(['\n', '\r\n']);
  const envLines = [
    `# old: ${mark()}`,
    `API_TOKEN=${quote(token)}`,
    `FOO=${mark()}`,
    'PORT=80',
    'HOST=web',
    '',
  ];
  const files = {
    'k8s/web.yaml': WEB,
    Dockerfile: `FROM nginx:1.27\n${random.pick(['COPY . /app', 'COPY . .', 'ADD . /srv/'])}\n`,
    '.dockerignore': 'notes\n',
    '.gitignore': `${local}/\n*.local.yaml\n`,
    'notes/index.txt': 'diary\n',
    'notes/diary.txt': `Nothing reads ${mark()}.\n`,
    [env]: envLines.join(lineEnd),
    'certs/tls.key': pem('PRIVATE KEY'),
    'certs/tls.crt': '-----BEGIN CERTIFICATE-----\nMIIBpublic\n-----END CERTIFICATE-----\n',
    '.aws/credentials': `[default]\naws_secret_access_key = ${password()}\n`,
    [random.pick([
      '.kube/config',
      'admin.conf',
    ])]: `apiVersion: v1\nkind: Config\nusers:\n- name: me\n  user:\n    token: ${mark()}\n    client-key-data: ${base64(pem('RSA PRIVATE KEY'))}\n`,
    [`${local}/password.txt`]: `${password()}\n`,
    [`${local}/todo.md`]: `Call ${mark()}\nabout ${mark()}\n`,
    [`${local}/settings.json`]: JSON.stringify({ database: { host: 'web', login: mark() } }),
    'settings.local.yaml': `# ${mark()}\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\ndata:\n  dsn: ${mark()}\n`,
    'secret.yaml': `apiVersion: v1\nkind: Secret\nmetadata: { name: file }\ndata: { a: ${base64(password())} }\nstringData: { b: '${password()}' }\n`,
    'overlay/kustomization.yaml': `secretGenerator:\n- name: generated\n  literals: ['token=${password()}']\n  options: { disableNameSuffixHash: true }\n`,
  };
  const pool = [
    () => `kubectl create secret generic env --from-env-file=app/${env}`,
    () => `kubectl create configmap env --from-env-file=app/${env}`,
    () => 'kubectl create secret tls web --cert=app/certs/tls.crt --key=app/certs/tls.key',
    () => `kubectl create secret generic pw --from-file=app/${local}/password.txt`,
    () => `kubectl create configmap local --from-file=app/${local}`,
    () => `kubectl create secret generic typed --from-literal=password='${password()}'`,
    () => `kubectl create secret generic dry --from-literal='a=${password()}' --dry-run=client -o yaml`,
    () => `kubectl create secret generic lost -n nowhere --from-literal=a=${mark()}`,
    () => `kubectl create secret docker-registry hub --docker-username=me --docker-password='${password()}'`,
    () => `PW=${mark()}; kubectl create secret generic url --from-literal=url=redis://:$PW@web:80`,
    () =>
      `echo ${mark()} > pin; kubectl create secret generic pin --from-file=pin; kubectl delete secret pin`,
    () => `kubectl set env deployment/web API_TOKEN=${token}`,
    () => 'kubectl apply -f app/secret.yaml',
    () => 'kubectl apply -f app/settings.local.yaml',
    () => 'kubectl apply -k app/overlay',
    () => 'docker build -t app:1 app',
    () => `cat app/${env} app/.aws/credentials`,
    () => `cp app/${env} copy.txt; cat copy.txt`,
    () => 'mv app/certs certs; cat certs/tls.key',
    () => `rm app/${env}`,
    () => `rm -r app/${local}`,
    () => 'ls -lR app',
  ];
  const commands = Array.from({ length: 9 }, () => pool.splice(random.next() * pool.length, 1)[0]?.() ?? '');
  const entries = Object.entries(files).map(([path, text]) => [`app/${path}`, strToU8(text)] as const);
  return {
    zip: new File([zipSync(Object.fromEntries(entries)).slice()], 'app.zip'),
    setup: ['kubectl apply -f app/k8s'],
    commands,
    marks,
  };
}

/** An export's text, and whatever can be unpacked from it: links, compressed fields and base64. */
export function unpacked(text: string, depth = 3): string {
  if (depth === 0) return text;
  const links = [...text.matchAll(/(?:v1\.|"attempts": ")([\w-]{20,})/g)].map(([, data = '']) =>
    strFromU8(inflateSync(Buffer.from(data, 'base64url'))),
  );
  const runs = text.replaceAll(/\\[nr]/g, ' ').match(/[A-Za-z0-9+/]{8,}/g) ?? [];
  const decoded = runs.map((run) => Buffer.from(run, 'base64').toString('latin1')).join('\n');
  return [text, ...[...links, decoded].map((inner) => unpacked(inner, depth - 1))].join('\n');
}
