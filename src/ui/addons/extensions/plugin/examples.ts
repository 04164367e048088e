import type { Example, Trial } from '../extension-view.ts';

const SOURCES = import.meta.glob<string>('./examples/*.js', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** The Pods of `kubectl create deployment` request nothing, so a plugin could not tell how full a node is. */
export const deploy = (name: string, replicas: number, cpu: string): Pick<Trial, 'line' | 'files'> => ({
  line: `kubectl apply -f ${name}.yaml`,
  files: {
    [`${name}.yaml`]: `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec:
      containers:
        - name: ${name}
          image: nginx:1.27
          resources: { requests: { cpu: ${cpu} } }
`,
  },
});

// Not `web`, which is likely to be the user's own Deployment.
const CREATE: Trial = { label: 'plugin.try.create', ...deploy('demo', 7, '750m') };
const DELETE: Trial = {
  label: 'plugin.try.delete',
  line: 'kubectl delete deployment demo --ignore-not-found',
};
const PRICE: Trial = {
  label: 'plugin.try.price',
  line: 'kubectl label nodes --all price=60 --overwrite && kubectl label node node-2 price=20 --overwrite',
};

export const COMMON_TRIALS: readonly Trial[] = [CREATE, DELETE];
export const STARTER = SOURCES['./examples/starter.js'] as string;

const example = (name: string, title: Example['title'], ...first: readonly Trial[]): Example => ({
  name,
  title,
  source: SOURCES[`./examples/${name}.js`] as string,
  trials: [...first, ...COMMON_TRIALS],
});

export const EXAMPLES: readonly Example[] = [
  example('bin-packing', 'plugin.example.binPacking'),
  example('replica-limit', 'plugin.example.replicaLimit'),
  example('cheapest-node', 'plugin.example.cheapestNode', PRICE),
];
