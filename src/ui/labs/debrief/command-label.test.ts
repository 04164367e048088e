import { expect, test } from 'vitest';
import { commandLabelOf } from './command-label.ts';

test.each([
  ['kubectl get pods', 'get pods'],
  ['k -n shop describe svc/checkout | grep Selector', 'describe svc'],
  ['kubectl get -o wide --namespace=shop pods', 'get pods'],
  ['kubectl logs web-1 -c app', 'logs'],
  ['kubectl -n shop set image deployment/web nginx=nginx:1.27', 'set image'],
  ['kubectl -n shop \\\n  patch service web -p \'{"a":"b|c"}\'', 'patch service'],
  ["kubectl get deploy web -o yaml | sed 's/a/b/' | kubectl replace -f -", 'replace'],
  ['cat <<EOF | kubectl apply -f -\nkind: Pod\nEOF', 'apply'],
  ['kubectl exec client -- curl http://web', 'exec'],
  ['p=$(kubectl get secret db -o name)\nkubectl patch secret api -p "$p"', 'patch secret'],
  ['kubectl gte pods', 'kubectl gte'],
  ['sudo systemctl restart kubelet', 'systemctl restart'],
  ['ETCDCTL_API=3 etcdctl --endpoints https://127.0.0.1:2379 snapshot save /tmp/a', 'etcdctl snapshot'],
  ['apt-get install -y kubectl', 'apt-get install'],
  ['ssh node-1', 'ssh node-1'],
  ['vi /var/lib/kubelet/config.yaml', 'vi'],
])('%j is labelled %j', (line, text) => {
  expect(commandLabelOf(line).text).toBe(text);
});
