import { expect, test } from 'vitest';
import { kubectlSubcommandOf } from './run.ts';

test.each([
  ['kubectl -n shop rollout status deploy/web', 'rollout'],
  ['kubectl', 'help'],
  ['for k in a b; do k delete pod $k; done', 'delete'],
  ['cat <<EOF | kubectl apply -f -\nkind: Pod\nEOF', 'apply'],
  ['watch -n 1 kubectl get pods', 'get'],
  ['POD=$(kubectl get pods -o name)', 'get'],
  ['cat > up.sh <<EOF\nkubectl run web --image=nginx\nEOF', ''],
  ['echo kubectl delete pod web >> notes', ''],
  ['alias kd="kubectl delete"', ''],
  ['which kubectl', ''],
])('the subcommand of %j is %j', (line, verb) => {
  expect(kubectlSubcommandOf(line)[0]).toBe(verb);
});
