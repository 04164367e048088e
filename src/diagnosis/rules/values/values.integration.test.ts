import type { App, Draft } from '../../testing/app.ts';
import { testBreakages } from '../../testing/breakage.ts';
import { DNS } from '../../testing/network.ts';

const addContainer = ({ podSpec }: App, fields: Draft) =>
  (podSpec['containers'] as Draft[]).push({ name: 'helper', image: 'busybox:1.36', ...fields });
const fromSecret = (name: string, key: string) => ({
  name,
  valueFrom: { secretKeyRef: { name: 'db', key } },
});

function addDatabase({ manifests, object }: App, stringData: Draft, fields: Draft = {}): void {
  const env = [fromSecret('MYSQL_ROOT_PASSWORD', 'root')];
  manifests.push(
    object('v1', 'Secret', 'db', { stringData }),
    object('v1', 'Pod', 'db', { spec: { containers: [{ name: 'db', image: 'mysql:8.4', env, ...fields }] } }),
  );
}

const LOG_IN = ['mysql', '-h', '127.0.0.1', '-uroot', '-e', 'SELECT 1'];

testBreakages([
  {
    name: 'a password in a Secret ends in a newline',
    before: (app) => addDatabase(app, { root: 'walnut\n' }),
    after: ({ namespace }, { wait, type }) => {
      wait(40);
      type(`kubectl exec db -n ${namespace} -- mysql -uroot -pwalnut -e 'SELECT 1'`);
    },
    waitInSeconds: 3,
    names: () => ['Secret', 'data.root', 'newline'],
    omits: ['walnut', 'd2FsbnV0'],
  },
  {
    name: 'a client’s password is encoded twice',
    before: (app) =>
      addDatabase(
        app,
        { root: 'walnut', client: 'd2FsbnV0' },
        {
          env: [fromSecret('MYSQL_ROOT_PASSWORD', 'root'), fromSecret('MYSQL_PWD', 'client')],
          readinessProbe: { exec: { command: LOG_IN }, periodSeconds: 5 },
        },
      ),
    waitInSeconds: 70,
    names: () => ['Secret', 'data.client', 'Base64'],
    omits: ['walnut', 'd2FsbnV0'],
  },
  {
    name: 'a shell variable in a probe that has no shell',
    before: ({ container }) => (container['readinessProbe'] = { exec: { command: ['ls', '/$MODE'] } }),
    waitInSeconds: 40,
    names: () => ['readinessProbe.exec.command', '`$MODE`', 'no shell'],
  },
  {
    name: 'a variable in a probe’s path',
    before: ({ container }) => (container['readinessProbe'] = { httpGet: { path: '/$(MODE)', port: 80 } }),
    names: () => ['httpGet.path', '`$(MODE)`', 'does not expand'],
    healsInSeconds: 45,
  },
  {
    name: 'a misspelt variable in an argument',
    before: (app) =>
      addContainer(app, { command: ['sleep', '$(DELEY)'], env: [{ name: 'DELAY', value: '600' }] }),
    names: () => ['containers[1].command[1]', 'Did you mean `DELAY`'],
  },
  {
    name: 'a host name in a variable has quotes',
    preset: DNS,
    before: (app) =>
      addContainer(app, {
        command: ['nc', '$(HOST)', '80'],
        env: [{ name: 'HOST', value: `"${app.name}"` }],
      }),
    names: () => ['containers[1].env[0].value', 'quotation marks'],
  },
  {
    name: 'a backslash in a line that YAML has folded',
    before: (app) => addContainer(app, { command: ['sh', '-c', 'date; \\ tail -f /dev/null'] }),
    names: () => ['containers[1].command', 'backslash'],
    mentions: ['`" tail"`'],
    omits: ['no executable'],
  },
  {
    name: 'a zero-width space in a program’s name',
    before: (app) => addContainer(app, { command: ['sh', '-c', 'sleep\u200b 600'] }),
    names: () => ['containers[1].command', 'U+200B'],
  },
  {
    name: 'a whole command line in one item',
    before: (app) => addContainer(app, { command: ['sleep 600'] }),
    names: () => ['containers[1].command', 'single item'],
  },
]);
