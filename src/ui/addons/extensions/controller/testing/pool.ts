/** A controller that creates too many Pods when its cache is stale. */
export const POOL_LINE =
  'kubectl apply -f crd.yaml; orrery load pool.js; kubectl wait --for=condition=Established crd/pools.example.com; kubectl apply -f p.yaml';

export const POOL_FILES = {
  'crd.yaml': `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: pools.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Pool, plural: pools }
  versions:
    - name: v1
      served: true
      storage: true
      schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
`,
  'p.yaml': 'apiVersion: example.com/v1\nkind: Pool\nmetadata: { name: p }\nspec: { size: 4 }\n',
  'pool.js': `export function reconcile({ namespace, name }, api) {
  const pool = api.get('Pool', namespace, name)
  if (!pool) return
  const pods = api.list('Pod', { owner: pool })
  const metadata = { namespace, generateName: name + '-' }
  metadata.ownerReferences = [api.ownerReference(pool)]
  const spec = { containers: [{ name: 'web', image: 'nginx:1.27' }] }
  for (let i = pods.length; i < pool.spec.size; i++) api.create({ kind: 'Pod', metadata, spec })
}
export const reconciles = 'Pool'
export const owns = ['Pod']
export const rules = [{ apiGroups: ['*'], resources: ['*'], verbs: ['list', 'watch', 'create'] }]
`,
};
