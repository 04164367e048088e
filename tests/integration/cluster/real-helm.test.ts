/** The real Helm ($HELM, or helm on the PATH) and the simulated one share releases. Only the full run has these tests. */
import { execFile, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { archiveText } from '../../../src/base/encoding/decode-text.ts';
import { IS_FULL_RUN } from '../../../src/base/testing/test-size.ts';
import { bytesOfText } from '../../../src/engine/cli/kubectl/helm/charts/bytes.ts';
import { flagSpecs, GLOBAL_FLAGS } from '../../../src/kube/cli/helm-grammar.ts';
import { COMMANDS } from '../../../src/engine/cli/kubectl/helm/commands/commands.ts';
import { chartFor, EXPRESSIONS, resultOf } from '../../../src/engine/cli/kubectl/helm/testing/expressions.ts';
import { offlineHelm } from '../../../src/engine/cli/kubectl/helm/testing/offline.ts';
import { type ApiServer, openApi } from '../../../src/host/node/api-server.ts';
import { Cluster } from '../../../src/host/node/cluster.ts';
import { writeKubeconfig } from '../../../src/host/node/kubeconfig.ts';
import { closeEndpoint } from '../../../src/host/node/testing/endpoint.ts';

const HELM = process.env['HELM'] ?? 'helm';
const hasHelm = () =>
  spawnSync(HELM, ['version', '--short'], { encoding: 'utf8' }).stdout?.startsWith('v4.2.') === true;

const unpadded = (text: string) => text.replace(/[ \t]+$/gm, '');

describe.runIf(IS_FULL_RUN && hasHelm())('with the real Helm v4.2', () => {
  let cwd: string;
  let env: NodeJS.ProcessEnv;
  let cluster: Cluster;
  let api: ApiServer;

  beforeAll(async () => {
    cwd = mkdtempSync(join(tmpdir(), 'helm-'));
    cluster = new Cluster({ preset: 'standard', seed: 42, speed: 1 });
    api = await openApi(cluster, 0);
    env = { PATH: process.env['PATH'], HOME: cwd, TZ: 'UTC', KUBECONFIG: writeKubeconfig(api.access) };
  });

  afterAll(() => {
    cluster.close();
    closeEndpoint(api);
    rmSync(cwd, { recursive: true });
  });

  const real = async (line: string) =>
    (await promisify(execFile)(HELM, line.split(' '), { cwd, env })).stdout.trim();

  function own(line: string, files: Record<string, string> = {}): string {
    const { trace } = cluster.timeline.simulator;
    const from = trace.size;
    cluster.timeline.act(cluster.timeline.frontierUs, { kind: 'kubectl', session: 't1', line, files });
    cluster.advance(2_000_000);
    const logs = trace
      .events(from)
      .flatMap((event) => (event.kind === 'log' && event.source === 't1' ? [event] : []));
    return logs
      .filter(({ stream }) => stream.startsWith('std'))
      .map(({ text }) => text)
      .join('\n')
      .trim();
  }

  async function expectSameReports(name: string): Promise<void> {
    for (const command of ['history', 'get all', 'get values --all', 'get metadata', 'list --filter'])
      expect(unpadded(own(`helm ${command} ${name}`)), command).toBe(
        unpadded(await real(`${command} ${name}`)),
      );
  }

  const replicasOf = (name: string) => own(`kubectl get deploy ${name} -o jsonpath='{.spec.replicas}'`);

  test('it reads, rolls back and uninstalls a release from the terminal', async () => {
    own('helm install ours orrery/nginx --set replicaCount=2');
    own('helm upgrade ours orrery/nginx --set replicaCount=3,indexHtml=你好');
    await expectSameReports('ours');
    await real('rollback ours 1');
    expect(replicasOf('ours-nginx')).toBe('2');
    await expectSameReports('ours');
    await real('uninstall ours');
    expect(own('kubectl get deploy,secret')).toContain('No resources found');
  });

  test.each(['true', 'false'])(
    'the terminal does the same with its release, with --server-side=%s',
    async (mode) => {
      await real('create web');
      await real('package web');
      await real(`install web ./web --set replicaCount=2 --server-side=${mode}`);
      await real('upgrade web ./web --set replicaCount=3');
      await expectSameReports('web');
      own('helm rollback web 1');
      expect(replicasOf('web')).toBe('2');
      own('helm upgrade web web.tgz --set replicaCount=4', {
        'web.tgz': archiveText('web.tgz', readFileSync(join(cwd, 'web-0.1.0.tgz'))) ?? '',
      });
      expect(replicasOf('web')).toBe('4');
      await expectSameReports('web');
      own('helm uninstall web');
      expect(await real('list -q')).toBe('');
    },
  );

  test('it renders an archive from the terminal in the same way', async () => {
    const { helm, disk } = offlineHelm();
    helm('pull', 'orrery/shop');
    writeFileSync(join(cwd, 'shop.tgz'), bytesOfText(disk.get('/root/shop-1.0.0.tgz') ?? ''));
    const flags = '--set=redis.auth.password=x';
    expect(await real(`template shop.tgz ${flags}`)).toBe(
      helm('template', 'orrery/shop', flags).stdout.trim(),
    );
  });

  test('it prints the recorded results of the template expressions', () => {
    for (const [expression, printed] of EXPRESSIONS) {
      for (const [path, text] of Object.entries(chartFor(expression))) {
        mkdirSync(dirname(join(cwd, path)), { recursive: true });
        writeFileSync(join(cwd, path), text);
      }
      expect(resultOf(spawnSync(HELM, ['template', 'fn'], { cwd, env, encoding: 'utf8' }))).toBe(printed);
    }
  });

  test('none of its flags is unknown in the terminal', async () => {
    for (const { name, flags } of COMMANDS) {
      const listed =
        (await real(`${name} --help`)).replace(/^[^]*\nFlags:/, '').match(/(?<=^ +(?:-\w, )?--)[\w-]+/gm) ??
        [];
      const known = flagSpecs(`${flags} ${GLOBAL_FLAGS}`).map((spec) => spec.name);
      expect(
        listed.filter((flag) => !known.includes(flag)),
        name,
      ).toEqual([]);
    }
  });
});
