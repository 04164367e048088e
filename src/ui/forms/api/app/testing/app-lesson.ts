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
