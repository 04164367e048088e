import { expect, test } from 'vitest';
import { type Locale, loadCatalog } from '../../kit/catalog.ts';
import type { Depth } from '../depth.ts';
import { actionFromLine, openStoryHarness } from './testing/story-harness.ts';

await loadCatalog('zh-CN');

const SHOP = 'kubectl create deployment shop --image=nginx:1.27 --replicas=3';
const BIG = `apiVersion: v1
kind: Pod
metadata:
  name: big
spec:
  containers:
    - name: big
      image: nginx:1.27
      resources:
        requests:
          cpu: "64"
`;
const SETTINGS = `apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  colour: blue
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:
      containers:
        - name: web
          image: nginx:1.27
`;
const FILES = { 'big.yaml': BIG, 'shop.yaml': SETTINGS };

/** Runs that are read like prose, in both languages: `npx vitest run src/ui/narration/story -u` writes them anew. */
const RUNS: readonly { readonly name: string; readonly depth?: Depth; readonly lines: readonly string[] }[] =
  [
    { name: 'run', lines: ['kubectl run web --image=nginx:1.27'] },
    { name: 'run-components', depth: 2, lines: ['kubectl run web --image=nginx:1.27'] },
    { name: 'create-deployment', lines: [SHOP] },
    {
      name: 'scale',
      lines: [
        SHOP,
        'kubectl scale deployment shop --replicas=5',
        'kubectl scale deployment shop --replicas=1',
      ],
    },
    { name: 'delete', lines: [SHOP, 'kubectl delete pod -l app=shop', 'kubectl delete deployment shop'] },
    { name: 'apply', lines: ['kubectl apply -f shop.yaml', 'kubectl get pods'] },
    {
      name: 'refusals',
      lines: [
        'kubectl delete pod nope',
        'kubectl run web --imag=nginx',
        'stop kube-apiserver',
        'kubectl get pods',
      ],
    },
    {
      name: 'questions',
      lines: [
        'kubectl run web --image=nginx:1.27',
        'kubectl get pods',
        'kubectl logs web',
        'kubectl version',
        'kubectl explain pod',
        'kubectl get podz',
        'kubectl gett pods',
        'kubectl get pods -w',
      ],
    },
    {
      name: 'nodes',
      lines: [
        'kubectl cordon node-2',
        'kubectl cordon node-2',
        'kubectl taint nodes node-1 disk=slow:NoSchedule',
        'kubectl cordon node-9',
        'kubectl run web --image=nginx:1.27',
        'kubectl delete pod web',
      ],
    },
    {
      name: 'ends-otherwise',
      lines: [
        'kubectl run web --image=nginx:1.27',
        'kubectl delete pod web --force',
        'kubectl create namespace team',
        'kubectl delete namespace team',
      ],
    },
    {
      name: 'inside',
      lines: [
        'kubectl run box --image=busybox:1.36 -- sleep 3600',
        'kubectl exec -it box -- sh',
        'hostname',
        'exit',
      ],
    },
    { name: 'too-big', lines: ['kubectl apply -f big.yaml', 'kubectl delete pod big'] },
    { name: 'no-such-image', lines: ['kubectl run oops --image=ngnix:latestt'] },
    {
      name: 'scheduler-stopped',
      lines: ['stop kube-scheduler', 'kubectl run web --image=nginx:1.27', 'heal'],
    },
    {
      name: 'majority-lost',
      lines: ['crash etcd-2', 'crash etcd-1', 'kubectl run web --image=nginx:1.27', 'heal'],
    },
    {
      name: 'kubelet-stopped',
      lines: ['crash kubelet/node-1', 'kubectl run web --image=nginx:1.27', 'heal'],
    },
  ];

test.each(RUNS)('the story of $name reads well', async ({ name, depth = 1, lines }) => {
  const play = openStoryHarness();
  const told = lines.map((line) => ({
    line,
    storySteps: play.tell(actionFromLine(line, play.roster, FILES), depth),
  }));
  for (const locale of ['en', 'zh-CN'] satisfies Locale[]) {
    const text = told.map(({ line, storySteps }) => {
      const sentences = storySteps.map((step) => play.read(step, depth, locale));
      return [`$ ${line}`, ...sentences, ''].join('\n');
    });
    await expect(text.join('\n')).toMatchFileSnapshot(`transcripts/${locale}/${name}.txt`);
  }
});
