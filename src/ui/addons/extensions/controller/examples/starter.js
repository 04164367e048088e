export function reconcile({ namespace, name }, api) {
  const widget = api.get('Widget', namespace, name)
  if (!widget) return // deleted

  const pods = api.list('Pod', { owner: widget })
  console.log(`${pods.length} of ${widget.spec.replicas} Pods`)
  // Create the missing Pods here, and delete the extra ones.
}

export const reconciles = 'Widget'
export const owns = ['Pod']
export const rules = [
  {
    apiGroups: ['example.com'],
    resources: ['widgets', 'widgets/status'],
    verbs: ['list', 'watch', 'update'],
  },
  {
    apiGroups: [''],
    resources: ['pods'],
    verbs: ['list', 'watch', 'create', 'delete'],
  },
]
