import { expect, test } from 'vitest';
import type { HttpMessage } from '../wires/http.ts';
import { ADD_ON_CATALOGUE, ADD_ON_PROGRAMS } from './add-ons.ts';
import { terminal } from './testing/terminal.ts';

const PARTS = ADD_ON_PROGRAMS.filter(({ part }) => part !== undefined);

/** These send no API requests of their own. Headlamp only forwards its user's token. */
const NO_CLIENT = new Set(['alertmanager', 'eswrapper', 'logstash', 'js-webhook', 'headlamp-server']);

const FILES = {
  Corefile: '.:53 {\n kubernetes cluster.local\n}\n',
  'prometheus.yml': 'scrape_configs: [{job_name: pods, kubernetes_sd_configs: [{role: pod}]}]',
  'filebeat.yml':
    'filebeat.inputs: [{type: filestream, id: a, paths: [/var/log/a.log]}]\noutput.logstash: {hosts: ["logstash:5044"]}',
};
const ARGS: Readonly<Record<string, readonly string[]>> = {
  filebeat: ['-c', '/etc/prometheus/filebeat.yml'],
  prometheus: ['--config.file=/etc/prometheus/prometheus.yml'],
  'kube-webhook-certgen': ['create', '--host=a', '--namespace=default', '--secret-name=a'],
};

/** The identities in the requests of the parts whose id contains `part`. */
function usersOf({ timeline }: ReturnType<typeof terminal>, part: string, from = 0): readonly string[] {
  const { trace } = timeline.simulator;
  const users = trace.events(from).flatMap((event) => {
    if (event.kind !== 'hop' || event.wire !== 'http' || !event.from.includes(part)) return [];
    const message = trace.payloadOf(event.id) as HttpMessage | null;
    return message?.kind === 'request' ? message.credential : [];
  });
  return [...new Set(users)];
}

test("every add-on program acts as its Pod's ServiceAccount", () => {
  const cluster = terminal('nodes-1+single-cp');
  cluster.type(
    'kubectl create sa custom; kubectl create clusterrolebinding custom --clusterrole=cluster-admin --serviceaccount=default:custom',
  );
  cluster.apply(
    JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'files' }, data: FILES }),
  );
  const volumeMounts = ['/etc/coredns', '/etc/prometheus'].map((mountPath) => ({ name: 'files', mountPath }));
  for (const { binary, onlyIn } of PARTS) {
    const known = [...ADD_ON_CATALOGUE.images.keys()].find((name) => onlyIn && name.endsWith(onlyIn));
    const spec = {
      serviceAccountName: 'custom',
      volumes: [{ name: 'files', configMap: { name: 'files' } }],
      containers: [
        { name: 'c', image: known ?? 'example/tools:1', command: [binary], args: ARGS[binary], volumeMounts },
      ],
    };
    cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: binary }, spec }));
  }
  cluster.wait(15);
  for (const { binary } of PARTS)
    expect
      .soft(usersOf(cluster, `/default/${binary}/`), binary)
      .toEqual(NO_CLIENT.has(binary) ? [] : ['system:serviceaccount:default:custom']);
});

test("kube-proxy acts as its Pod's ServiceAccount", () => {
  const cluster = terminal('kubeadm-1+single-cp');
  cluster.wait(10);
  const from = cluster.timeline.simulator.trace.size;
  cluster.type('kubectl -n kube-system set serviceaccount ds/kube-proxy default', 10);
  expect(usersOf(cluster, 'kube-proxy/', from)).toEqual(['system:serviceaccount:kube-system:default']);
});
