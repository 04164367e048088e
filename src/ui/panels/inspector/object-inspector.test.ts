import { describe, expect, it } from 'vitest';
import { ObjectIndex } from '../../../kube/relations/object-index.ts';
import { relationsOf } from '../../../kube/relations/relations.ts';
import { waitingFor } from './diagnosis/waiting.ts';
import { eventsAbout } from '../../widgets/listings/events-about.ts';
import { actionsFor } from './object-actions.ts';
import { relatedGroups } from './related-groups.ts';

function stored(key: string, type: string, rest: object = {}, metadata: object = {}) {
  const [, ...path] = key.split('/');
  const at = type.lastIndexOf('/');
  const object = {
    apiVersion: type.slice(0, at),
    kind: type.slice(at + 1),
    metadata: {
      name: path.at(-1) ?? '',
      ...(path.length > 1 && { namespace: path[0] }),
      uid: key,
      ...metadata,
    },
    ...rest,
  };
  return { key, atUs: 0, object };
}

const service = stored('services/default/web', 'v1/Service', { spec: { selector: { app: 'web' } } });
const deployment = stored('deployments.apps/shop/web', 'apps/v1/Deployment', { spec: { replicas: 2 } });
const node = stored('nodes/node-1', 'v1/Node', { spec: { unschedulable: true } });
const pod = (spec: object, status: object) =>
  stored(
    'pods/default/web',
    'v1/Pod',
    { spec: { containers: [{ name: 'web' }], ...spec }, status },
    { labels: { app: 'web' } },
  );

describe('the Events of an object', () => {
  const events = [
    { kind: 'Deployment', name: 'web', namespace: 'default', uid: 'other' },
    { kind: 'Service', name: 'web', namespace: 'default', uid: 'deleted' },
    { kind: 'Service', name: 'web', namespace: 'default', uid: service.key },
    { kind: 'Service', name: 'web', namespace: 'default' },
    { kind: 'Service', name: 'web', namespace: 'dev' },
    { kind: 'Node', name: 'node-1', uid: 'node-1' },
  ].map((involvedObject, i) =>
    stored(
      `events/default/${i}`,
      'v1/Event',
      { involvedObject, reason: `${i}` },
      { resourceVersion: `${i}` },
    ),
  );

  it('are matched by kind and uid, newest first', () => {
    expect(eventsAbout(service.object, events).map(({ reason }) => reason)).toEqual(['3', '2']);
  });

  it('include those that a kubelet reports under the name of its Node', () => {
    expect(eventsAbout(node.object, events).map(({ reason }) => reason)).toEqual(['5']);
  });
});

describe('the actions', () => {
  const linesOf = ({ key, object }: ReturnType<typeof stored>) =>
    actionsFor(key, object, false).map(({ line }) => line);

  it('of a Deployment name its namespace', () => {
    expect(linesOf(deployment)).toEqual([
      'kubectl rollout restart deployment/web -n shop',

      'kubectl logs deployment/web -n shop',
      'kubectl exec -it deployment/web -n shop -- sh',
      'kubectl describe deployment/web -n shop',
      'kubectl edit deployment/web -n shop',
      'kubectl delete deployment/web -n shop',
    ]);
  });

  it('leave deleting an app, but not a Node, to the Actions menu', () => {
    expect([deployment, node].map(({ key, object }) => actionsFor(key, object, true).at(-1)?.id)).toEqual([
      'edit',
      'delete',
    ]);
  });

  it('qualify a custom kind, and quote an unusual name', () => {
    expect(linesOf(stored('services.example.com/default/web', 'example.com/v1/Service')).at(-1)).toBe(
      'kubectl delete services.example.com/web',
    );
    const role = stored(
      'clusterroles.rbac.authorization.k8s.io/read all',
      'rbac.authorization.k8s.io/v1/ClusterRole',
    );
    expect(linesOf(role).at(-1)).toBe("kubectl delete 'clusterrole/read all'");
  });
});

describe('an object without a diagnosis', () => {
  const waiting = (key: string, one: ReturnType<typeof stored>) => {
    const index = new ObjectIndex([service, one]);
    return waitingFor(key, { index, relations: relationsOf(index) })?.code.replace('object.waiting.', '');
  };
  const onNode = { nodeName: 'node-1' };
  const running = (ready: boolean) => ({
    phase: 'Running',
    conditions: [{ type: 'Ready', status: ready ? 'True' : 'False' }],
    containerStatuses: [{ name: 'web', ready, restartCount: 0, state: { running: {} } }],
  });

  it.each([
    ['scheduler', pod({}, { phase: 'Pending' })],
    ['kubelet', pod(onNode, { phase: 'Pending' })],
    ['readiness', pod(onNode, running(false))],
    ['unknown', pod(onNode, { phase: 'Failed' })],
    [undefined, pod(onNode, running(true))],
  ])('says what it waits for: %s', (expected, one) => {
    expect(waiting(one.key, one)).toBe(expected);
    expect(waiting(service.key, one)).toBe(expected && 'pods');
  });
});

it('lists each related object once, also one that does not exist', () => {
  const volumes = [{ name: 'config', configMap: { name: 'settings' } }];
  const containers = [{ name: 'web', envFrom: [{ configMapRef: { name: 'settings' } }] }];
  const relations = relationsOf(new ObjectIndex([service, pod({ volumes, containers }, {})]));
  expect(relatedGroups('pods/default/web', relations)).toMatchObject([
    { name: 'selectedBy', entries: [{ key: service.key }] },
    {
      name: 'references',
      entries: [{ key: 'configmaps/default/settings', broken: { reason: 'not-found' } }],
    },
  ]);
});
