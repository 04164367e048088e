import { describe, expect, it } from 'vitest';
import { commandOf, complete } from './kubectl-grammar.ts';

const objects = [
  'pods/default/web',
  'pods/default/worker',
  'pods/kube-system/dns',
  'nodes/node-1',
  'deployments.apps/default/shop',
  'namespaces/kube-system',
  'contexts/east',
  'contexts/west',
];

describe('completion', () => {
  it.each([
    ['kub', ['kubectl']],
    ['kubectl de', ['debug', 'delete', 'describe']],
    ['kubectl create d', ['deployment']],
    ['kubectl get po', ['poddisruptionbudgets', 'pods', 'podtemplates']],
    ['kubectl get pods w', ['web', 'worker']],
    ['kubectl get pods -n kube-system ', ['dns']],
    ['kubectl delete deploy/s', ['deploy/shop']],
    ['kubectl logs wo', ['worker']],
    ['kubectl cordon n', ['node-1']],
    ['kubectl taint nodes n', ['node-1']],
    ['kubectl get pods -o w', ['wide']],
    ['kubectl get pods --show-l', ['--show-labels']],
    ['kubectl run x --restart=N', ['--restart=Never']],
    ['kubectl get pods -n ', ['kube-system']],
    ['kubectl -n kube-sy', ['kube-system']],
    ['kubectl --namespace=k', ['--namespace=kube-system']],
    ['kubectl --names', ['--namespace=']],
    ['kubectl -n kube-system desc', ['describe']],
    ['kubectl rollout -n k', ['kube-system']],
    ['kubectl create secret g', ['generic']],
    ['kubectl --context e', ['east']],
    ['kubectl --context east get pods w', ['web', 'worker']],
    ['kubectl -n kube-system get pods ', ['dns']],
    ['kubectl get pods --context=', ['--context=east', '--context=west']],
    ['kubectl config use-context w', ['west']],
  ])('of "%s" is %j', (line, expected) => {
    expect(complete(line, objects)).toEqual(expected);
  });

  it('finds the longest command', () => {
    expect(commandOf(['create', 'deploy', 'x'])?.name).toBe('create deployment');
    expect(commandOf(['create', '-f', 'x'])?.name).toBe('create');
    expect(commandOf(['gte'])).toBeUndefined();
  });
});
