import { expect, test } from 'vitest';
import { cluster, podManifest, podWithVolume as pod } from './testing/cluster.ts';

const hostPath = (path: string, type?: string) => ({ hostPath: { path, type } });
const claimed = (claimName: string) => ({ persistentVolumeClaim: { claimName } });
const CLAIM = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const claim = (name: string, spec: object = {}) => ({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name },
  spec: { ...CLAIM, ...spec },
});
const onNode = (node: string) => ({
  required: {
    nodeSelectorTerms: [
      { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }] },
    ],
  },
});

/** A PersistentVolume, its claim and a Pod that uses it, all with one name. */
const persistent = (name: string, spec: object, claimSpec: object = {}) => [
  {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name },
    spec: { accessModes: CLAIM.accessModes, capacity: { storage: '1Gi' }, storageClassName: name, ...spec },
  },
  claim(name, { storageClassName: name, ...claimSpec }),
  pod(name, claimed(name)),
];

test('a volume that cannot be mounted keeps its Pod from starting', () => {
  const { create, wait, statuses, eventLog } = cluster();
  create(
    pod('no-directory', hostPath('/srv/site', 'Directory')),
    pod('no-file', hostPath('/etc', 'File')),
    pod('no-parent', hostPath('/srv/app/config', 'FileOrCreate')),
    pod('no-docker', hostPath('/var/run/docker.sock', 'Socket')),
    pod('nfs', { nfs: { server: 'files.example.com', path: '/exports' } }),
    pod('inline-csi', { csi: { driver: 'secrets-store.csi.k8s.io' } }),
    pod('ebs', { awsElasticBlockStore: { volumeID: 'vol-1' } }),
    pod('removed', { glusterfs: { endpoints: 'gluster', path: 'data' } }),
    pod('git', { gitRepo: { repository: 'https://example.com/site.git' } }),
    pod('image', { image: { reference: 'busybox:1.36' } }),
    pod('medium', { emptyDir: { medium: 'memory' } }),
    pod('no-claim', claimed('absent')),
    claim('unbound', { storageClassName: 'absent' }),
    pod('unbound', claimed('unbound')),
    ...persistent('local', { local: { path: '/mnt/ssd' }, nodeAffinity: onNode('node-1') }),
    ...persistent('other-node', { local: { path: '/mnt' }, nodeAffinity: onNode('node-2') }),
    ...persistent('csi', { csi: { driver: 'nfs.csi.k8s.io', volumeHandle: 'one' } }),
    ...persistent('block', { ...hostPath('/dev/sda'), volumeMode: 'Block' }, { volumeMode: 'Block' }),
  );
  wait(25);
  const expected = {
    'no-directory': 'hostPath type check failed: /srv/site is not a directory',
    'no-file': 'hostPath type check failed: /etc is not a file',
    'no-parent': 'open /srv/app/config: no such file or directory',
    'no-docker': '/var/run/docker.sock is not a socket file',
    nfs: 'Failed to resolve server files.example.com: Name or service not known (Kube Orrery: NFS servers are not',
    'inline-csi': 'secrets-store.csi.k8s.io not found in the list of registered CSI drivers',
    ebs: 'driver name ebs.csi.aws.com not found',
    removed: 'no volume plugin matched',
    git: 'git-repo volume plugin has been disabled',
    image: 'image volumes are not simulated',
    medium: 'unknown storage medium "memory"',
    'no-claim': 'failed to fetch PVC from API server: persistentvolumeclaims "absent" not found',
    unbound: 'error processing PVC default/unbound: PVC is not bound',
    local: 'MountVolume.NewMounter initialization failed for volume "local" : path "/mnt/ssd" does not exist',
    'other-node': 'MountVolume.NodeAffinity check failed',
    csi: 'MountVolume.MountDevice failed for volume "csi"',
    block: 'has volumeMode Block, but is specified in volumeMounts',
  };
  const events = eventLog();
  for (const [name, message] of Object.entries(expected)) expect.soft(events(name)).toContain(message);
  expect(statuses()).toEqual(
    Object.fromEntries(Object.keys(expected).map((name) => [name, 'ContainerCreating'])),
  );
});

test('host paths exist, can be created, and are shared with PersistentVolumes', () => {
  const { create, wait, type, statuses } = cluster();
  create(
    pod('logs', hostPath('/var/log/', 'Directory')),
    pod('socket', hostPath('/var/run/containerd/containerd.sock', 'Socket')),
    pod('root', hostPath('/')),
    pod('new-file', hostPath('/tmp/lock', 'FileOrCreate')),
    podManifest('unused', { volumes: [{ name: 'data', configMap: { name: 'absent' } }] }),
    ...persistent('local', { local: { path: '/mnt/ssd' }, nodeAffinity: onNode('node-1') }),
  );
  wait(5);
  expect(type('kubectl exec root -- cat /data/etc/hostname')).toBe('node-1');
  type(`kubectl exec root -- sh -c 'mkdir /data/mnt/ssd; echo kept > /data/mnt/ssd/note'`, 20);
  expect(new Set(Object.values(statuses()))).toEqual(new Set(['Running']));
  expect(type('kubectl exec local -- cat /data/note')).toBe('kept');
});

test('ssh and Pods see the same files on a node', () => {
  const { create, wait, type, statuses } = cluster();
  const nginx = {
    image: 'nginx:1.27',
    command: [],
    volumeMounts: [{ name: 'data', mountPath: '/usr/share/nginx/html' }],
  };
  create(pod('web', hostPath('/srv/site', 'Directory'), nginx));
  wait(3);
  expect(statuses()).toEqual({ web: 'ContainerCreating' });
  type(`ssh node-1 'mkdir -p /srv/site; echo one > /srv/site/index.html'`, 15);
  expect(type('kubectl exec web -- curl -s localhost')).toBe('one');
  type(`ssh node-1 'echo two > /srv/site/index.html'`);
  expect(type('kubectl exec web -- curl -s localhost')).toBe('two');
  type(`kubectl exec web -- sh -c 'cd /usr/share/nginx/html; echo three > other; rm index.html'`);
  expect(type(`ssh node-1 'ls /srv/site; cat /srv/site/other'`)).toBe('other\nthree');
  expect(type('ssh node-2 ls /srv/site')).toContain('No such file or directory');
});

test('a bad subPath keeps the container from starting', () => {
  const { create, wait, type, statuses, eventLog } = cluster();
  type('kubectl create configmap site --from-literal=site.conf=x');
  const mount = (fields: object) => ({ volumeMounts: [{ name: 'data', mountPath: '/data', ...fields }] });
  const site = { configMap: { name: 'site' } };
  create(
    pod('no-variable', { emptyDir: {} }, mount({ subPathExpr: '$(POD_NAME)' })),
    pod(
      'escapes',
      { emptyDir: {} },
      { ...mount({ subPathExpr: '$(UP)' }), env: [{ name: 'UP', value: '../x' }] },
    ),
    pod('wrong-key', site, mount({ mountPath: '/etc/passwd', subPath: 'passwd' })),
    pod('file-on-directory', site, mount({ mountPath: '/tmp', subPath: 'site.conf' })),
  );
  wait(8);
  const events = eventLog();
  expect(events('no-variable')).toContain('Error: missing value for POD_NAME');
  expect(events('escapes')).toContain("unable to provision SubPath `../x`: must not contain '..'");
  expect(events('wrong-key')).toContain('to rootfs at "/etc/passwd"');
  expect(events('file-on-directory')).toContain('not a directory');
  expect(Object.values(statuses())).not.toContain('Running');
});

test('a generic ephemeral volume gets a claim that is deleted with its Pod', () => {
  const { create, wait, type, statuses, eventLog } = cluster();
  const scratch = {
    ephemeral: { volumeClaimTemplate: { metadata: { labels: { use: 'scratch' } }, spec: CLAIM } },
  };
  const unscheduled = { nodeName: undefined };
  create(claim('clash-data'), pod('job', scratch, {}, unscheduled), pod('clash', scratch, {}, unscheduled));
  wait(12);
  expect(statuses()).toEqual({ job: 'Running', clash: 'Pending' });
  expect(type('kubectl get pvc -l use=scratch')).toMatch(/job-data +Bound/);
  expect(eventLog()('clash')).toContain(
    'FailedBinding: ephemeral volume data: PVC default/clash-data was not created',
  );
  type('kubectl delete pod job; kubectl delete pvc clash-data', 20);
  expect(type('kubectl get pvc -o name')).toBe('persistentvolumeclaim/clash-data');
  expect(statuses()).toEqual({ clash: 'Running' });
});
