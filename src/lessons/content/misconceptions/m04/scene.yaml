steps:
  - say: kubelets-off
    do: { stop: [kubelet/node-1, kubelet/node-2, kubelet/node-3] }
    lights: [nodes/node-1, nodes/node-2, nodes/node-3]

  - say: nobody-calls
    do: { kubectl: "run idea --image=nginx:1.27" }
    until: { object: pods/default/idea, has: { spec.nodeName: "*" } }
    names: { node: spec.nodeName }
    lights: [pods/default/idea, "kube-apiserver/cp-1"]

  - say: it-asks
    do: { heal: all }
    until: { message: GET, from: "kubelet/{node}", about: "*/pods*" }

  - end: and-starts
    until: { object: pods/default/idea, has: { status.phase: Running } }
    lights: [pods/default/idea]
