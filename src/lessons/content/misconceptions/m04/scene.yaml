steps:
  - say: kubelets-off
    do: { stop: [kubelet/node-1, kubelet/node-2, kubelet/node-3] }
    subjects: [kubelet/node-1, kubelet/node-2, kubelet/node-3]

  - say: nobody-calls
    do: { kubectl: "run web --image=nginx:1.27" }
    until: { object: pods/default/web, has: { spec.nodeName: "*" } }
    names: { node: spec.nodeName }
    subjects: [pods/default/web, kube-apiserver]

  - say: it-asks
    do: { heal: all }
    until: { message: GET, from: "kubelet/{node}", about: "*/pods*" }
    subjects: ["kubelet/{node}", "kubelet/{node}~kube-apiserver"]

  - end: and-starts
    until: { object: pods/default/web, has: { status.phase: Running } }
    subjects: [pods/default/web, "kubelet/{node}"]
