/** Random input that is hostile by accident: huge counts, endless loops, self-reference and odd names. */
import type { RandomStream } from '../../base/hashing/random-stream.ts';
import type { Action } from '../../protocol/action.ts';

export const ODD_NAMES: readonly string[] = [
  'constructor',
  'toString',
  '__proto__',
  'valueOf',
  'length',
  '0',
];

const NUMBERS = [0, -1, 1, 65_536, 100_000, 2_147_483_647, 1e18, 0.001];

const SCRIPTS = [
  'while true; do wget -q -O- http://web; done',
  'while sleep 0.01; do wget -q -O- http://web; done',
  'while true; do wget -q -O- http://127.0.0.1; nslookup NAME; done',
  'while true; do wget -q -O- http://web; done | wc -l',
  'while true; do echo x; sleep 0.0001; done',
  'while true; do date >> /tmp/NAME; cat /tmp/NAME; done',
  'echo a > /tmp/f; while true; do cat /tmp/f /tmp/f >> /tmp/f; cat /tmp/f; sleep 0.001; done',
  'i=0; while true; do i=$((i+1)); seq COUNT > /tmp/f$i; cat /tmp/*; done',
  'while true; do mkdir NAME; cd NAME; done',
  'a=x; while true; do a=$a$a; done',
  'a=x; while true; do a="$a $a"; printf "$a%s" $a; done',
  'a=x; while true; do a=$a$a; b=${a##*/}; done',
  'i=0; while true; do i=$((i+1)); export v$i=$(env); done',
  'while true; do a=$(while true; do b=$(while true; do :; done); done); done',
  'echo "sh /tmp/s | sh /tmp/s | sh /tmp/s | sh /tmp/s | sh /tmp/s" > /tmp/s; sh /tmp/s',
  'for i in $(seq COUNT); do for j in $(seq COUNT); do echo $i $j; done; done',
  'seq COUNT | grep -E "^([0-9]+ *)+\\1x$"',
  'ping -c COUNT -i 0 127.0.0.1; sleep COUNT; head -n COUNT /etc/hosts',
  'test 1 NAME 2; expr 1 NAME 2; date +%NAME; apk add NAME; NAME; echo $NAME',
  'curl -m COUNT --retry COUNT -L -H "NAME: a" http://web:COUNT/NAME?NAME=1',
  'redis-cli -h web -r COUNT NAME a; nslookup -type=NAME web; nc -z -w COUNT web 1-COUNT',
];

const QUERIES = [
  'max_over_time(vector(1)[COUNTd:1s])',
  'max_over_time(max_over_time(vector(1)[2d:1s])[2d:1s])',
  'max_over_time(quantile(0.5,vector(1))[3d:1s])',
  'count_values("v",vector(time()))[1d:1s]',
  'topk(COUNT,NAME)',
  'NAME(up)',
  'sum by (NAME) (up{NAME=~"(a*)*b"} offset COUNTd)',
  `${'('.repeat(5000)}1`,
  Array.from({ length: 5000 }, () => '1').join('-'),
];

const LINES = [
  'kubectl create deployment NAME --image=nginx --replicas=COUNT',
  'kubectl scale deployment,statefulset --all --replicas=COUNT',
  'kubectl autoscale deployment web --min=COUNT --max=COUNT',
  'kubectl create cronjob NAME --image=busybox --schedule="*/COUNT * * NAME *" -- sleep COUNT',
  'kubectl create secret generic NAME --type=NAME --from-literal=NAME=NAME',
  'kubectl create configmap NAME --from-literal=NAME=a',
  'kubectl create quota NAME --hard=NAME=COUNT,pods=COUNT',
  'kubectl create role NAME --verb=NAME --resource=NAME',
  'kubectl create token default --duration=COUNTh',
  'kubectl create NAME NAME',
  'kubectl expose deployment web --name=NAME --port=COUNT --selector=NAME=NAME',
  'kubectl run NAME --image=NAME --env=NAME=NAME --labels=NAME=NAME',
  'kubectl label KIND --all NAME=NAME',
  'kubectl annotate KIND --all NAME-',
  'kubectl taint nodes --all NAME=NAME:NoExecute',
  'kubectl set env deployment/web NAME=NAME',
  'kubectl set resources deployment/web --limits=NAME=COUNT,cpu=COUNT',
  'kubectl get KIND -l NAME -L NAME --sort-by=.NAME',
  'kubectl get KIND --field-selector=NAME=NAME',
  'kubectl get KIND -o NAME',
  'kubectl get KIND -A -o jsonpath={..NAME}{.items[0:COUNT]..*..*}',
  'kubectl get KIND -o custom-columns=NAME:.metadata.NAME',
  'kubectl get KIND -A --chunk-size=COUNT',
  'kubectl NAME NAME --NAME',
  'kubectl get NAME --NAME=NAME',
  'kubectl describe KIND',
  'kubectl explain KIND.NAME',
  'kubectl config use-context NAME; kubectl config set-context NAME --namespace=NAME',
  'kubectl auth can-i NAME NAME --as=NAME --as-group=NAME',
  'kubectl wait KIND --all --for=condition=NAME --timeout=COUNTs',
  'kubectl rollout undo deployment/web --to-revision=COUNT',
  'kubectl logs deployment/web --tail=COUNT --since=COUNTh',
  'kubectl apply -f NAME; kubectl apply -k NAME',
  "kubectl get pods -A -o wide | grep -A COUNT -E '^(\\S+\\s*)+Error$'",
  `kubectl get nodes -o yaml${" | sed 's/./&&&&&&&&&&/g'".repeat(9)}`,
  `a=0123456789${'; a=$a$a$a$a$a$a$a$a$a$a'.repeat(9)}`,
  'echo $NAME | sort --NAME; NAME',
  'alias loop="watch loop"; loop',
  'watch -n 0.000001 kubectl get KIND',
  'ssh node-1 NAME NAME; ssh node-1 crictl NAME; ssh node-1 systemctl NAME NAME',
  'ssh cp-1 etcdctl NAME; ssh cp-1 etcdctl get / --prefix --keys-only --limit=COUNT -w NAME',
  'kubectl delete KIND --all -n kube-system --wait=false',
  'kubectl delete KIND --all -A --wait=false',
  'kubectl create service externalname NAME --external-name=NAME.default.svc.cluster.local',
];

const KINDS =
  'pods deploy ds sts svc endpointslices cm secrets sa nodes ns leases crd clusterroles clusterrolebindings priorityclasses sc flowschemas servicecidrs ipaddresses apiservices ingressclasses'.split(
    ' ',
  );

const TEMPLATE = {
  metadata: { labels: { app: 'NAME' } },
  spec: { containers: [{ name: 'c', image: 'nginx' }] },
};
const SELECTOR = { matchLabels: { app: 'NAME' } };
const JOB_TEMPLATE = { spec: { ...TEMPLATE.spec, restartPolicy: 'Never' } };

const workload = (apiVersion: string, kind: string, spec: object): string =>
  JSON.stringify({ apiVersion, kind, metadata: { name: 'NAME' }, spec }).replaceAll('"COUNT"', 'COUNT');

const MANIFESTS = [
  ...['Parallel', 'OrderedReady'].map((podManagementPolicy) =>
    workload('apps/v1', 'StatefulSet', {
      replicas: 'COUNT',
      podManagementPolicy,
      selector: SELECTOR,
      template: TEMPLATE,
    }),
  ),
  ...['Indexed', 'NonIndexed'].map((completionMode) =>
    workload('batch/v1', 'Job', {
      parallelism: 'COUNT',
      completions: 'COUNT',
      completionMode,
      template: JOB_TEMPLATE,
    }),
  ),
  // The kubelet rejects each Pod, and the ReplicaSet replaces it.
  workload('apps/v1', 'ReplicaSet', {
    selector: SELECTOR,
    template: { ...TEMPLATE, spec: { ...TEMPLATE.spec, nodeName: 'node-1', nodeSelector: { NAME: 'a' } } },
  }),
  workload('networking.k8s.io/v1', 'Ingress', {
    ingressClassName: 'nginx',
    defaultBackend: { service: { name: 'NAME', port: { number: 80 } } },
  }),
];

const SELF_FORWARDING = JSON.stringify({
  data: { Corefile: '.:53 {\n ready\n health\n forward . 10.96.0.10\n}\n' },
});

const SELF_PROXY =
  'echo "server { listen 80; location / { proxy_pass http://127.0.0.1:80; } }" > /etc/nginx/conf.d/default.conf; exec nginx -g "daemon off;"';

/** Generates one user's actions. Each gets a terminal session of its own, so that none waits for another. */
export class HostileUser {
  private readonly random: RandomStream;
  private readonly names: readonly string[];
  private count = 0;

  constructor(random: RandomStream, names = ODD_NAMES) {
    this.random = random;
    this.names = names;
  }

  /** A line as it is. */
  type(line: string, files?: Readonly<Record<string, string>>): Action {
    this.count += 1;
    return { kind: 'kubectl', session: `t${this.count % 30}`, line, ...(files && { files }) };
  }

  private fill(template: string): string {
    const { random } = this;
    const name = random.pick(this.names);
    return template
      .replaceAll('NAME', name)
      .replaceAll('KIND', random.pick(KINDS))
      .replaceAll('COUNT', () => String(random.pick(NUMBERS)));
  }

  /** One of the known ways to overload a cluster, or a command with odd arguments. */
  anything(): Action {
    const { random } = this;
    const chance = random.next();
    const run = (image: string, command: string) =>
      this.type(`kubectl run p${this.count} --image=${image} --labels=app=web -- ${command}`);
    const script = `sh -c '${this.fill(random.pick(SCRIPTS))}'`;
    if (chance < 0.15) return run(random.pick(['busybox', 'curlimages/curl']), script);
    if (chance < 0.25) return this.type(`kubectl exec shell -- ${script}`);
    if (chance < 0.32) {
      const query = encodeURIComponent(this.fill(random.pick(QUERIES)));
      return this.type(
        `kubectl exec shell -- wget -qO- 'http://prometheus.monitoring:9090/api/v1/query?query=${query}'`,
      );
    }
    if (chance < 0.4)
      return this.type('kubectl apply -f m.json', { 'm.json': this.fill(random.pick(MANIFESTS)) });
    if (chance < 0.42) return run('nginx', `sh -c '${SELF_PROXY}'`);
    if (chance < 0.44)
      return this.type(
        `kubectl -n kube-system patch cm coredns -p '${SELF_FORWARDING}'; kubectl -n kube-system delete pods -l k8s-app=kube-dns`,
      );
    return this.type(this.fill(random.pick(LINES)));
  }

  /** Replaces one number or word of a text. */
  garble(text: string): string {
    const { random } = this;
    const isNumber = random.next() < 0.4;
    const tokens = [...text.matchAll(isNumber ? /(?<![\w.])\d+(?![\d.])/g : /[A-Za-z]\w+/g)];
    if (tokens.length === 0) return text;
    const { index, 0: token } = random.pick(tokens);
    return (
      text.slice(0, index) +
      random.pick<unknown>(isNumber ? NUMBERS : this.names) +
      text.slice(index + token.length)
    );
  }

  /** Changes one field of a stored object. `key` is its key in the trace, such as `pods/default/web`. */
  edit(key: string, object: object): Action {
    const [resource, ...place] = key.replace(/^.*:/, '').split('/');
    const target = `${resource} ${place.at(-1)}${place.length > 1 ? ` -n ${place[0]}` : ''}`;
    const { random } = this;
    const [path, value] = random.pick(fieldsOf(object, ''));
    const patch = JSON.stringify([this.change(path, value)]);
    const status = path.startsWith('/status/') ? ' --subresource=status' : '';
    const restart =
      resource === 'configmaps' ? `; kubectl delete pods --all -n ${place[0]} --wait=false` : '';
    return this.type(`kubectl patch ${target} --type=json --patch-file=p.json${status}${restart}`, {
      'p.json': patch,
    });
  }

  private change(path: string, value: unknown): object {
    const { random } = this;
    const name = random.pick(this.names);
    if (random.next() < 0.15) return { op: 'remove', path };
    if (typeof value === 'number') return { op: 'replace', path, value: random.pick(NUMBERS) };
    if (typeof value === 'string') return { op: 'replace', path, value: this.garble(value) };
    if (Array.isArray(value))
      return { op: 'replace', path, value: random.pick([[], [null], [{}], [...value, ...value]]) };
    if (typeof value === 'boolean') return { op: 'replace', path, value: !value };
    return random.next() < 0.3
      ? { op: 'replace', path, value: {} }
      : { op: 'add', path: `${path}/${name}`, value: '1' };
  }
}

/** Every field with its JSON pointer. */
function fieldsOf(value: unknown, path: string): readonly (readonly [string, unknown])[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    const below = `${path}/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`;
    return key === 'managedFields' ? [] : [[below, inner] as const, ...fieldsOf(inner, below)];
  });
}
