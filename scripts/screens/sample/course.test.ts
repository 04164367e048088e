import { expect, test } from 'vitest';
import { type Course, type CourseCommand, lineCreating, readCourse } from './course.ts';
import { drawCommands } from './draw.ts';

const block = (language: string, ...lines: readonly string[]): string =>
  ['', `\`\`\`${language}`, ...lines, '```', ''].join('\n');

const courseOf = (files: Readonly<Record<string, string>>, name = 'shop'): Course =>
  readCourse({ name, paths: Object.keys(files).toSorted(), read: (path) => files[path] ?? '' });

const textsIn = (markdown: string): readonly string[] =>
  courseOf({ 'a.md': markdown }).commands.map(({ text }) => text);

const lastCommandOf = (files: Readonly<Record<string, string>>): CourseCommand =>
  courseOf(files).commands.at(-1) as CourseCommand;

test('a command loses its prompt, alias, comment and output, and keeps all of its lines', () => {
  const markdown = block(
    'bash',
    '$ k get pods   # all of them',
    'NAME   READY',
    '  kubectl create configmap till \\',
    '      --from-literal="note=a # b" |',
    '      cat',
    '  kubectl create -f - <<EOF',
    '  metadata:',
    '    name: till',
    '  EOF',
    "kubectl patch pod till -p '",
    "spec: {}'",
  );
  expect(textsIn(markdown)).toEqual([
    'kubectl get pods',
    'kubectl create configmap till --from-literal="note=a # b" | cat',
    'kubectl create -f - <<EOF\nmetadata:\n  name: till\nEOF',
    "kubectl patch pod till -p '\nspec: {}'",
  ]);
});

test('a command in prose counts only with its operands', () => {
  expect(
    textsIn('Use `kubectl apply -f` or `kubectl create secret`. Run `kubectl delete pod till`.'),
  ).toEqual(['kubectl delete pod till']);
});

test('lines with placeholders are skipped', () => {
  const placeholders = ['<pod>', '{pod-name}', 'till-xxxxx', 'POD-NAME', '$POD', '[flags]', '...'];
  const kept = ['kubectl logs $APP', "kubectl get pods -o jsonpath='{.items[0]}'"];
  const lines = [
    'APP=till',
    ...placeholders.map((name) => `kubectl logs ${name}`),
    'kubectl apply -f absent.yaml',
    ...kept,
  ];
  expect(textsIn(block('sh', ...lines))).toEqual(kept);
});

test('the setup has the earlier lines that change something', () => {
  const changes = ['kubectl -n a run till --image=nginx', 'kubectl get pod till -o yaml > till.yaml'];
  const { setup, files } = lastCommandOf({
    'a.md': block('', 'kubectl get pods', ...changes, 'kubectl apply -f till.yaml'),
    'till.yaml': 'The setup overwrites this.',
  });
  expect(setup.map(({ text }) => text)).toEqual(changes);
  expect(files()).toEqual({});
});

const MANIFEST = 'apiVersion: v1\nkind: Service\nmetadata:\n  name: till';
const RAW = 'https://raw.githubusercontent.com/us/shop/main/base/app.yaml';

test.each([
  ['', 'app.yaml', { 'app.yaml': 'solved' }],
  ['', 'till/start/app.yaml', { 'till/start/app.yaml': 'solved' }],
  ['', '~/shop/base/app.yaml', { '/root/shop/base/app.yaml': 'base' }],
  ['', 'base/', { 'base/app.yaml': 'base' }],
  ['', RAW, { [RAW]: 'base' }],
  ['Go to `till/start`.', '.', { './app.yaml': 'solved' }],
  [block('sh', 'cd ~/shop/base'), 'app.yaml', { 'app.yaml': 'base' }],
  [block('yaml', MANIFEST), 'new.yaml', { 'new.yaml': `${MANIFEST}\n` }],
  [block('yaml', '# app.yaml', MANIFEST), 'app.yaml', { 'app.yaml': `# app.yaml\n${MANIFEST}\n` }],
])('after %j, -f %s finds its files', (before, operand, expected) => {
  const { files } = lastCommandOf({
    'till.md': before + block('sh', `kubectl apply -f ${operand}`),
    'base/app.yaml': 'base',
    'till/start/app.yaml': 'gaps',
    'till/done/app.yaml': 'solved',
  });
  expect(files()).toEqual(expected);
});

test('an object of another chapter is created from its manifest or by its command', () => {
  const command = lastCommandOf({
    'a.md': block('sh', 'kubectl create deployment till --image=nginx'),
    'b.md': block('sh', 'kubectl describe deployment/till service/till'),
    'till.yaml': MANIFEST,
  });
  expect(
    ['deployments', 'services', 'pods'].map((resource) => lineCreating(command, resource, 'till')?.text),
  ).toEqual(['kubectl create deployment till --image=nginx', 'kubectl apply -f /tmp/till.yaml', undefined]);
});

test('a sample has 40 different commands, evenly over the courses, with at most eight gets', () => {
  const courses = ['a', 'b'].map((name, i) => {
    const lines = Array.from(
      { length: 50 + 200 * i },
      (_, n) => `kubectl -n x ${n % 2 ? 'get' : 'delete'} pod ${name}${n}`,
    );
    return courseOf({ 'a.md': block('sh', ...lines) }, name);
  });
  const draw = (seed: number) => drawCommands(courses, seed).map(({ text }) => text);
  expect(new Set(draw(1)).size).toBe(40);
  expect(draw(1).filter((text) => text.includes(' pod a'))).toHaveLength(20);
  expect(draw(1).filter((text) => text.includes(' get '))).toHaveLength(8);
  expect(draw(1)).toEqual(draw(1));
  expect(draw(2)).not.toEqual(draw(1));
});
