steps:
  - say: no-kubelets
    do: { stop: [kubelet/node-1, kubelet/node-2, kubelet/node-3] }
    subjects: [kubelet/node-1, kubelet/node-2, kubelet/node-3]

  - say: bound
    do: { kubectl: "run web --image=nginx:1.27" }
    until: { object: pods/default/web, has: { spec.nodeName: "*" } }
    names: { node: spec.nodeName }
    show: { yaml: pods/default/web, mark: [spec.nodeName, status.phase] }

  - end: started
    do: { heal: all }
    until: { object: pods/default/web, has: { status.phase: Running } }
    subjects: [pods/default/web, "kubelet/{node}"]
