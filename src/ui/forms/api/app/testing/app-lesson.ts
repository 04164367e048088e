/** Lessons whose steps each draw a file as an app. */
import { readFileSync } from 'node:fs';

const SHOP = readFileSync('src/ui/forms/api/app/testing/shop.yaml', 'utf8');

/** The shop without the objects and fields of later lessons. */
export function shopAfter(lesson: number): string {
  const isLater = (line: string) => Number(/# lesson (\d+)$/.exec(line)?.[1]) > lesson;
  const fields = /^( +)\w+:.* # lesson \d+\n(?:\1[ -].*\n)*/gm;
  return SHOP.replace('nginx:1.28 # lesson 10', (own) => (lesson < 10 ? 'nginx:1.27' : own))
    .replace('spec:\n', (own) => (lesson < 11 ? `${own}  replicas: 3\n` : own))
    .split('---\n')
    .filter((document) => !isLater(document.split('\n')[1] ?? ''))
    .map((document) => document.replaceAll(fields, (own) => (isLater(own.split('\n')[0] ?? '') ? '' : own)))
    .map((document) => (lesson < 9 ? document.replace(/^ +volumes:.*/ms, '') : document))
    .join('---\n');
}

export interface AppStep {
  readonly text: string;
  /** The default applies the file. */
  readonly action?: object;
  readonly wait?: string;
}

/** The last file is also the picture of the end. */
export function appLesson(world: string, apps: Readonly<Record<string, AppStep>>): string {
  const steps = Object.entries(apps).map(([id, { text, action, wait = '30s' }]) => ({
    say: id,
    do: action ?? { kubectl: 'apply -f shop.yaml', files: { 'shop.yaml': text } },
    wait,
    app: 'shop.yaml',
  }));
  const question = { choose: [1], answer: { count: 'nodes/*' } };
  const plan = {
    minutes: 5,
    world,
    goal: [{ object: 'nodes/node-1' }],
    steps: [
      { question: 'q' },
      { predict: 'p', ...question },
      ...steps,
      { check: 'c', ...question },
      { break: 'b', offer: [{ text: 'o', kubectl: 'get pods' }] },
      { end: 'e', app: 'shop.yaml' },
    ],
  };
  const ids = ['q', 'p', 'p.after', 'c', 'c.after', 'b', 'o', 'e', ...Object.keys(apps)];
  return `${JSON.stringify(plan)}\n--- en\n# Apps\n\nof many kinds\n${ids.map((id) => `\n## ${id}\n${id}?\n`).join('')}`;
}

export const shopLesson = (world: string, lessons: readonly number[]): string =>
  appLesson(world, Object.fromEntries(lessons.map((n) => [`stage-${n}`, { text: shopAfter(n) }])));

const workload = (name: string, replicas: number, container: string, rest = '') => `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: ${replicas} # lesson 1
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec: { containers: [{ name: main, ${container} }], ${rest} }
`;

const object = (apiVersion: string, kind: string, name: string, rest: string) =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: { name: ${name} }\n${rest}\n`;

const service = (name: string, app: string, type = 'ClusterIP') =>
  object('v1', 'Service', name, `spec: { type: ${type}, selector: { app: ${app} }, ports: [{ port: 80 }] }`);

const file = (...documents: readonly string[]): AppStep => ({ text: documents.join('---\n') });
const NGINX = 'image: "nginx:1.27"';

/** Files that a teacher might bring. */
export const ODD_APPS: Readonly<Record<string, AppStep>> = {
  missing: {
    text: '',
    action: { kubectl: 'get pods', files: { 'shop.yaml': shopAfter(5) } },
    wait: '1s',
  },
  'no-workload': file(
    object('v1', 'ConfigMap', 'settings', 'data:\n  level: debug # lesson 3'),
    object('scheduling.k8s.io/v1', 'PriorityClass', 'important', 'value: 1000'),
    service('typo', 'nobody'),
  ),
  balanced: file(
    workload(
      'a-storefront-with-a-very-long-name',
      14,
      `${NGINX}, envFrom: [{ configMapRef: { name: settings } }]`,
    ),
    service('front', 'a-storefront-with-a-very-long-name', 'LoadBalancer'),
    object('v1', 'ConfigMap', 'settings', 'data: { level: debug }'),
    object(
      'networking.k8s.io/v1',
      'Ingress',
      'web',
      'spec: { defaultBackend: { service: { name: front, port: { number: 80 } } } }',
    ),
  ),
  failing: file(
    workload('typo', 2, 'image: "ngnix:1.27"'),
    workload('too-big', 1, `${NGINX}, resources: { requests: { cpu: "900" } }`),
    object(
      'v1',
      'Pod',
      'bare',
      `spec: { containers: [{ name: main, ${NGINX}, envFrom: [{ secretRef: { name: token } }] }] }`,
    ),
  ),
  many: file(
    ...Array.from({ length: 9 }, (_, i) => [
      workload(`part-${i}`, 1, NGINX),
      service(`part-${i}`, `part-${i}`),
    ]).flat(),
    workload('typo', 2, 'image: "ngnix:1.27"'),
  ),
  shop: { text: shopAfter(12), wait: '100s' },
  unplugged: { text: '', action: { 'power-off': 'node-1' }, wait: '70s' },
};
