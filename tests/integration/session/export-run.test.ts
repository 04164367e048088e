/** What an export keeps and what it replaces, case by case. */
import { describe, expect, test } from 'vitest';
import { cachedHost } from '../../../src/host/testing/cached-host.ts';
import type { Action } from '../../../src/protocol/action.ts';
import { BOOT_UNTIL_US } from '../../../src/protocol/default-world.ts';
import { EMPTY_SURVEY } from '../../../src/protocol/run-survey.ts';
import { openHeadlessRun } from '../../../src/ui/figure/headless-run.ts';
import {
  type ExportChoices,
  exportRun,
  needsSurvey,
  type RunExport,
} from '../../../src/ui/storage/privacy/export-run.ts';

type Files = Readonly<Record<string, string>>;

const upload = (files: Files): Action => ({ kind: 'kubectl', session: 'upload', line: 'upload', files });
const typed = (line: string): Action => ({ kind: 'kubectl', session: 't1', line });
const base64 = (text: string) => Buffer.from(text).toString('base64');

function exportOf(
  steps: readonly (string | Action)[],
  choices?: ExportChoices,
  preset = 'standard',
): RunExport {
  const journal = steps.map((step, i) => ({
    atUs: BOOT_UNTIL_US + i * 3_000_000,
    action: typeof step === 'string' ? typed(step) : step,
  }));
  const record = { version: 1, preset, seed: 1, journal } as const;
  let survey = EMPTY_SURVEY;
  const host = cachedHost((update) => {
    if (update.kind === 'survey') ({ survey } = update);
  });
  if (needsSurvey(journal)) host.handle({ kind: 'survey', id: 1, record, untilUs: 0 });
  return exportRun({ record, survey }, choices);
}

const actionsOf = ({ record }: RunExport) =>
  record.journal.flatMap(({ action }) => (action.kind === 'kubectl' ? action : []));
const filesOf = (exported: RunExport): Files => actionsOf(exported)[0]?.files ?? {};
const linesOf = (exported: RunExport) => actionsOf(exported).map(({ line }) => line);

function outputOf({ record }: Pick<RunExport, 'record'>): string {
  const run = openHeadlessRun(cachedHost, record.preset, record.seed);
  for (const { atUs, action } of record.journal) run.act(action, atUs);
  run.runTo(run.trace.frontierUs + 3_000_000);
  return run.trace
    .logsOf('t1', run.trace.frontierUs)
    .flatMap(({ stream, text }) => (stream === 'stdout' ? text : []))
    .join('\n');
}

describe('an opened file', () => {
  const FILES = {
    'app/Dockerfile': 'FROM nginx\nCOPY src /src\n',
    'app/src/a.js': 'one\n',
    'app/b.txt': 'two\n',
    'app/k8s/kustomization.yaml': 'resources: [ns.yaml]\n',
    'app/k8s/ns.yaml': '{apiVersion: v1, kind: Namespace, metadata: {name: a}}\n',
  };

  test.each([
    ['ls -l app; du -s app; rm app/b.txt', []],
    ['mv app/b.txt c.txt', []],
    ['mv app/b.txt c.txt; cat c.txt', ['app/b.txt']],
    ['echo more >> app/b.txt', ['app/b.txt']],
    ['echo new > app/b.txt; cat app/b.txt', []],
    ['(sleep 40; cat app/b.txt) &', ['app/b.txt']],
    ['kubectl apply -k app/k8s', ['app/k8s/kustomization.yaml', 'app/k8s/ns.yaml']],
    ['kubectl apply -f app; helm install a ./app; find . -name b.txt; make -C app; kubectl get pods', []],
    ['docker build -t app app', ['app/Dockerfile', 'app/src/a.js']],
  ])('after %j is included only if it was read', (line, expected) => {
    const { files } = exportOf([upload(FILES), line]);
    expect(files.filter(({ use }) => use === 'read').map(({ path }) => path)).toEqual(expected);
  });

  test('keeps its name and size otherwise', () => {
    const exported = exportOf([upload({ 'a.js': 'größe\n' }), 'stat -c "%n %s" a.js']);
    expect(filesOf(exported)).toEqual({ 'a.js': '' });
    expect(outputOf(exported)).toBe('a.js 8');
  });

  test('is included if it was written in the page', () => {
    expect(filesOf(exportOf([{ ...upload(FILES), isTyped: true } as Action]))).toEqual(FILES);
  });
});

describe('a credential', () => {
  test.each([
    ['S!B\\*d$zDsb=', String.raw`'S!B\*d$zDsb='`],
    ["it's-mine", String.raw`'it'\''s-mine'`],
    ['say "friend"', String.raw`"say \"friend\""`],
    ['密码很长的一句话', '密码很长的一句话'],
    ['abc', 'abc'],
    ['admin', 'admin'],
  ])('%j is replaced as the shell quotes it', (_value, word) => {
    const exported = exportOf([
      `kubectl create secret generic db --from-literal=password=${word}`,
      'kubectl get secret db -o jsonpath={.data.password} | base64 -d',
    ]);
    expect(outputOf(exported)).toBe('secret/db created\nredacted-1');
    expect(exported.credentials).toEqual([{ name: 'secret/db', kind: 'secret', isReplaced: true }]);
  });

  test('has one placeholder in all its encodings', () => {
    const exported = exportOf([
      "kubectl create secret generic db --from-literal='a=p@ss/w0rd'",
      `echo ${base64('user:p@ss/w0rd')} mysql://u:p%40ss%2Fw0rd@db -pp@ss/w0rd`,
    ]);
    expect(linesOf(exported)[1]).toBe(
      `echo ${base64('user:redacted-1')} mysql://u:redacted-1@db -predacted-1`,
    );
  });

  test('is replaced in wrapped base64, and in binary data', () => {
    const key = `-----BEGIN PRIVATE KEY-----\n${'Zq7x'.repeat(16)}\nZq8y\n-----END PRIVATE KEY-----\n`;
    const wrapped = base64(key).replaceAll(/.{1,76}/g, '    $&\n');
    const manifest = `apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata:\n  bytes: /wD/AZmq\n  key: |\n${wrapped}`;
    const exported = exportOf([
      `kubectl apply -f - <<EOF\n${manifest}EOF`,
      "kubectl get secret a -o go-template='{{.data.bytes | base64decode}} {{.data.key | base64decode}}'",
    ]);
    expect(outputOf(exported)).toMatch(
      /^secret\/a created\nredacted-\d -+BEGIN PRIVATE KEY-+\nredacted-\d\n-+END/,
    );
  });

  test('that is also a name is replaced only as a password, and settings stay', () => {
    const env =
      'POSTGRES_PASSWORD=postgres\nDB_URL=postgres://postgres:postgres@db:5432/shop\nDB_HOST=db\nPORT=5432\nNODE_ENV=production\n';
    const create = 'kubectl create deployment db --image=postgres:16';
    const exported = exportOf([
      upload({ '.env': env }),
      create,
      'kubectl create secret generic db --from-env-file=.env',
    ]);
    expect(filesOf(exported)['.env']).toBe(
      env.replace('=postgres\n', '=redacted-1\n').replace(':postgres@', ':redacted-1@'),
    );
    expect(linesOf(exported)[1]).toBe(create);
  });

  test.each([
    'docker login -u me -p zq7x81kd',
    'echo "zq7x81kd" | docker login -u me --password-stdin',
    'kubectl create secret generic db --dry-run=client --from-literal=a=zq7x81kd',
    'helm install db orrery/redis --set replicas=1,auth.password=zq7x81kd',
    'A=zq7x81kd; kubectl create secret generic db --from-literal=a=x-$A-y',
    'echo TOKEN=zq7x81kd > .env; kubectl create configmap a --from-env-file=.env',
    `kubectl run a --image=nginx --env=GH=ghp_zq7x81kd${'a'.repeat(28)}`,
  ])('is found in %j', (line) => {
    expect(linesOf(exportOf([line]))[0]).not.toContain('zq7x81kd');
  });

  test('is found in a request of a real client', () => {
    const body = JSON.stringify({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'a' },
      data: { a: base64('zq<7x81') },
    });
    const request = { id: 1, method: 'POST', uri: '/api/v1/namespaces/default/secrets', headers: [], body };
    const [entry] = exportOf([{ kind: 'http', request }]).record.journal;
    expect(entry?.action).toMatchObject({
      request: { body: expect.stringContaining(base64('redacted-1')) as string },
    });
  });

  test('leaves with any source that the user names, and no other does', () => {
    const steps = [
      upload({ '.env': 'A=zq7x81kd\nB=zq9y22me\n' }),
      'source .env; kubectl create secret generic a --from-literal=a=$A',
    ];
    const exported = exportOf(steps, { files: [], credentials: ['secret/a'] });
    expect(filesOf(exported)['.env']).toBe('A=zq7x81kd\nB=redacted-1\n');
    expect(exported.credentials.map(({ name, isReplaced }) => [name, isReplaced])).toEqual([
      ['.env', true],
      ['secret/a', false],
    ]);
  });

  test('is not replaced a second time, and a new one gets another placeholder', () => {
    const create = (name: string, value: string) =>
      `kubectl create secret generic ${name} --from-literal=a=${value}`;
    expect(exportOf([create('a', 'redacted-1')]).credentials).toEqual([]);
    expect(linesOf(exportOf([create('a', 'redacted-1'), create('b', 'zq7x81kd')]))[1]).toBe(
      create('b', 'redacted-2'),
    );
  });

  test('is not one that the simulation has made', () => {
    const made = ['kubectl create serviceaccount bot', 'kubectl create token bot', 'cat ~/.kube/config'];
    const [, token, ...config] = outputOf(exportOf(made)).split('\n');
    const save = { path: '/root/.kube/config', text: `${config.join('\n')}\n` };
    const exported = exportOf([
      ...made,
      `kubectl get pods --token=${token}`,
      { kind: 'editor', session: 't1', save, closes: true },
    ]);
    expect([token?.length ?? 0, save.text.length].every((length) => length > 100)).toBe(true);
    expect(exported.credentials).toEqual([]);
  });
});

test('a file that is read and not private stays whole', () => {
  const manifest =
    'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {password: plain2026}\n# why\n';
  const files = { '.gitignore': '*.yaml\n', 'k8s/.gitignore': '!a.yaml\n', 'k8s/a.yaml': manifest };
  const exported = exportOf([upload(files), 'kubectl apply -f k8s']);
  expect([filesOf(exported)['k8s/a.yaml'], exported.credentials]).toEqual([manifest, []]);
});

test.each([
  ['URL=postgres://app:zq7x81kd@${HOST}:5432/app', 'URL=postgres://app:redacted-1@${HOST}:5432/app'],
  ['URL=postgres://$DB_USER:$DB_PASSWORD@db/shop', 'URL=postgres://$DB_USER:$DB_PASSWORD@db/shop'],
  ["SECRET_KEY='k3$(9x!v{{2m'", "SECRET_KEY='redacted-1'"],
  ['PASSWORD=${GIVEN:-zq7x81kd}', 'PASSWORD=${GIVEN:-redacted-1}'],
  ["PW='$UPER_SECRET'", "PW='redacted-1'"],
  ['JWT_SECRET=secret', 'JWT_SECRET=redacted-1'],
  ['MOTD="Welcome to\nthe shop"', 'MOTD="redacted-1"'],
  ['TIMEOUT=125s\nFORMAT=json', 'TIMEOUT=125s\nFORMAT=json'],
])('an env file with %j gets %j', (text, expected) => {
  expect(filesOf(exportOf([upload({ '.env_prod': `${text}\n` }), 'cat .env_prod']))['.env_prod']).toBe(
    `${expected}\n`,
  );
});

test("an env file's setting that an ordinary file has too stays in both", () => {
  const files = { '.env': 'DRIVER=express\nPASSWORD="zq7x81kd"\n', 'a.js': 'require("express")\n' };
  const exported = exportOf([upload(files), 'cat a.js; kubectl create configmap a --from-env-file=.env']);
  expect(filesOf(exported)).toEqual({ ...files, '.env': 'DRIVER=express\nPASSWORD="redacted-1"\n' });
});

test('an unread env file has its credentials replaced elsewhere, and its settings only once it is selected', () => {
  const steps = [
    upload({ '.env': 'TITLE=Hello\nCITY=Paris\nDSN=host=db password=zq7x81kd\n' }),
    'echo Hello zq7x81kd',
  ];
  expect(linesOf(exportOf(steps))[1]).toBe('echo Hello redacted-1');
  expect(filesOf(exportOf(steps, { files: ['.env'], credentials: [] }))['.env']).not.toMatch(/Paris|zq/);
});

test("a client's password is replaced with the server's, and a Secret's file changes no other file", () => {
  const conf = 'server {\n  listen 80;\n}\n';
  const exported = exportOf([
    upload({ 'a.conf': `${conf}password zq7x81kd;\n`, 'b.conf': conf }),
    'kubectl create secret generic a --from-file=a.conf --from-literal=ROOT_PASSWORD=password; cat b.conf',
    'echo mysql -uroot -ppassword',
  ]);
  expect(filesOf(exported)).toEqual({ 'a.conf': `${conf}redacted-1\n`, 'b.conf': conf });
  expect(linesOf(exported).slice(1).join()).toMatch(/PASSWORD=redacted-2;.*-predacted-2$/);
});

test('an ordinary file loses only a private key, also one in base64', () => {
  const values = (body: string) =>
    `# why\nkey: ${base64(`-----BEGIN EC PRIVATE KEY-----\n${body}\n-----END EC PRIVATE KEY-----\n`)}\n`;
  const exported = exportOf([upload({ 'values.yaml': values('Zq7xZq7x') }), 'cat values.yaml']);
  expect(filesOf(exported)['values.yaml']).toBe(values('redacted-1'));
});

test('an ignored Secret manifest keeps valid base64', () => {
  const secret = `apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata:\n  DB_PASSWORD: ${base64('zq7x81kd')}\n`;
  const exported = exportOf([
    upload({ '.gitignore': 'a.yaml', 'a.yaml': secret }),
    'kubectl apply -f a.yaml',
  ]);
  expect(filesOf(exported)['a.yaml']).toBe(secret.replace(base64('zq7x81kd'), base64('redacted-1')));
});

test('an ignored script or manifest still runs', () => {
  const files = {
    '.gitignore': 'local/\n',
    'local/pod.yaml':
      'apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\nspec:\n  containers:\n  - name: web\n    image: nginx:1.27\n    env: [{name: A, value: zqvalue}]\n',
    'local/up.sh':
      '#!/bin/bash\nset -euo pipefail\n# zqnote\nif [ -f local/pod.yaml ]; then\n  kubectl apply --filename local/pod.yaml\nfi\n',
  };
  const exported = exportOf([upload(files), 'bash local/up.sh']);
  expect(JSON.stringify(filesOf(exported))).not.toContain('zq');
  expect(outputOf(exported)).toBe('pod/web created');
});
