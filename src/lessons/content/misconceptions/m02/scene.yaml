steps:
  - say: no-kubelets
    do: { stop: [kubelet/node-1, kubelet/node-2, kubelet/node-3] }
    lights: [nodes/node-1, nodes/node-2, nodes/node-3]

  - say: bound
    do: { kubectl: "run idea --image=nginx:1.27" }
    until: { object: pods/default/idea, has: { spec.nodeName: "*" } }
    names: { node: spec.nodeName }
    lights: [pods/default/idea, "kube-scheduler/cp-1"]

  - end: started
    do: { heal: all }
    until: { object: pods/default/idea, has: { status.phase: Running } }
    lights: [pods/default/idea]
