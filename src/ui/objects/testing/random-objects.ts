import type { RandomStream } from '../../../base/hashing/random-stream.ts';
import { apiVersionOf } from '../../../kube/json/value.ts';
import { findResource, qualifiedResource } from '../../../kube/kinds/kinds.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';

/** An object whose uid is its key. Kinds that are not built in are custom resources. */
export function objectOf(
  kind: string,
  namespace: string,
  name: string,
  fields: object = {},
  metadata: object = {},
): KeyedObject {
  const resource = findResource(kind);
  const scope = resource?.namespaced === false ? {} : { namespace };
  const key = [resource ? qualifiedResource(resource) : 'widgets.example.com', scope.namespace, name]
    .filter(Boolean)
    .join('/');
  const apiVersion = resource ? apiVersionOf(resource.group, resource.version) : 'example.com/v1';
  return {
    key,
    object: { apiVersion, kind, ...fields, metadata: { name, uid: key, ...scope, ...metadata } },
  };
}

const ownedBy = ({ key, object }: KeyedObject) => ({
  ownerReferences: [{ kind: object.kind, name: object.metadata.name, uid: key, controller: true }],
});

/** An app in the order of its creation. Some of its names are wrong, and some are shared with other apps. */
function randomApp(random: RandomStream, namespace: string, name: string): readonly KeyedObject[] {
  const objects: KeyedObject[] = [];
  const add = (kind: string, own: string, fields?: object, metadata?: object) => {
    objects.push(objectOf(kind, namespace, own, fields, metadata));
    return objects.at(-1) as KeyedObject;
  };
  const sometimes = (act: () => unknown) => random.next() < 0.4 && act();
  const some = () => random.pick([name, name, 'shared', 'missing']);
  const kind = random.pick(['Deployment', 'Deployment', 'StatefulSet', 'DaemonSet', 'CronJob', 'Pod']);
  const labels = { app: name, tier: random.pick(['front', 'back']) };
  const claim = (claimName: string) => ({ name: 'data', persistentVolumeClaim: { claimName } });
  const spec = {
    containers: [
      {
        name,
        envFrom: random.pick([[], [{ configMapRef: { name: some() } }, { secretRef: { name: some() } }]]),
      },
    ],
    serviceAccountName: random.pick(['default', name]),
    volumes: random.pick([[], [], [claim(some())]]),
  };
  const template = { metadata: { labels }, spec };
  const addClaim = (own: string) => {
    const volumeName = random.pick([undefined, `${namespace}-${own}`]);
    const storageClassName = random.pick(['standard', 'fast']);
    add('PersistentVolumeClaim', own, { spec: { volumeName, storageClassName } });
    if (volumeName !== undefined) add('PersistentVolume', volumeName, { spec: { storageClassName } });
  };
  const addPods = (owner: KeyedObject, hash?: string) => {
    for (let i = random.between(0, 6); i > 0; i -= 1) {
      const pod = `${owner.object.metadata.name}-${i}`;
      if (kind === 'StatefulSet') addClaim(`data-${pod}`);
      const volumes = kind === 'StatefulSet' ? [claim(`data-${pod}`)] : spec.volumes;
      const status = { phase: random.pick(['Running', 'Running', 'Pending']) };
      add(
        'Pod',
        pod,
        { spec: { ...spec, volumes }, status },
        { labels: { ...labels, 'pod-template-hash': hash }, ...ownedBy(owner) },
      );
    }
  };
  const operator = random.next() < 0.15 ? ownedBy(add('Widget', name)) : {};
  const top = add(
    kind,
    name,
    { spec: kind === 'Pod' ? spec : { replicas: 2, template } },
    { labels, ...operator },
  );
  if (kind === 'StatefulSet' || kind === 'DaemonSet') addPods(top);
  if (kind === 'CronJob') addPods(add('Job', `${name}-29000000`, { spec: { template } }, ownedBy(top)));
  for (const hash of kind === 'Deployment' ? random.pick([['a'], ['a', 'b']]) : [])
    addPods(add('ReplicaSet', `${name}-${hash}`, { spec: { template } }, ownedBy(top)), hash);

  const selector = () => random.pick([{ app: name }, { app: name }, { app: `${name}x` }, { tier: 'front' }]);
  for (const own of random.pick([[], [name], [name, `${name}-2`]]))
    add('Service', own, {
      spec: { selector: selector(), ports: [{ port: 80, targetPort: random.pick([80, 80, 'http']) }] },
    });
  const path = (prefix: string) => ({
    path: prefix,
    backend: { service: { name: some(), port: { number: random.pick([80, 81]) } } },
  });
  sometimes(() =>
    add('Ingress', name, {
      spec: {
        tls: [{ secretName: some() }],
        rules: [{ host: 'a.test', http: { paths: [path('/'), path('/b')] } }],
      },
    }),
  );
  sometimes(() => add('NetworkPolicy', name, { spec: { podSelector: { matchLabels: selector() } } }));
  sometimes(() =>
    add('HorizontalPodAutoscaler', name, { spec: { scaleTargetRef: { kind: 'Deployment', name } } }),
  );
  sometimes(() => addClaim(name));
  for (const other of ['ConfigMap', 'Secret', 'ServiceAccount', 'Role', 'LimitRange'])
    sometimes(() => add(other, name));
  const subjects = [{ kind: 'ServiceAccount', name: some(), namespace: random.pick([namespace, 'default']) }];
  const roleRef = random.pick([
    { kind: 'Role', name },
    { kind: 'ClusterRole', name: 'view' },
  ]);
  sometimes(() => add(random.pick(['RoleBinding', 'ClusterRoleBinding']), name, { subjects, roleRef }));
  return objects;
}

export function randomObjects(random: RandomStream): readonly KeyedObject[] {
  return [
    objectOf('StorageClass', '', 'standard'),
    objectOf('ClusterRole', '', 'view'),
    ...['ConfigMap', 'Secret', 'PersistentVolumeClaim'].map((kind) => objectOf(kind, 'default', 'shared')),
    ...Array.from({ length: random.between(1, 8) }, (_, i) =>
      randomApp(
        random,
        random.pick(['default', 'default', 'dev']),
        `app${i}${'-long'.repeat(random.pick([0, 0, 9]))}`,
      ),
    ).flat(),
  ];
}
