minutes: 3
number: 12
topic: observability
exams: [cka/troubleshooting, ckad/observability]
after: [first-pod]
asks: [runs-but-no-logs, where-do-logs-come-from]
keywords: kubectl logs exec port-forward kubelet 10250 connection refused
terms: [term-kubelet-api, term-log, term-exec]
commands:
  - kubectl logs POD --tail=20
  - kubectl logs POD --previous
  - kubectl exec POD -- hostname
  - sudo crictl logs CONTAINER_ID
docs: https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/
goal:
  - { object: nodes/node-1, has: { status.conditions.3.status: "True" } }
steps:
  - question: who-calls-whom
    subjects: [kube-apiserver, "kubelet/node-*"]

  - say: one-each
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    subjects: ["pods/default/shop-*"]

  - say: the-usual-way
    replaces: [this-one]
    until: { message: PUT, from: kubelet/node-1, to: "kube-apiserver/*" }
    subjects: [kubelet/node-1, "kubelet/node-1~kube-apiserver"]

  - predict: who-asks-the-kubelet
    until: { object: "pods/default/shop-*", has: { spec.nodeName: node-1 } }
    names: { pod: metadata.name }
    click: part
    answer: { sender: { message: GET, to: kubelet/node-1 } }
    wrong: { kubectl: not-directly, etcd: M34, kube-scheduler: M03 }
    subjects: ["pods/default/{pod}", kubelet/node-1]

  - say: turned-round
    do: { kubectl: "logs {pod}" }
    until: { message: GET, from: "kube-apiserver/*", to: kubelet/node-1 }
    subjects: [kubelet/node-1, "kubectl~kube-apiserver", "kube-apiserver~kubelet/node-1"]

  - say: the-lines
    until: { message: "200", from: "kubelet/node-1", to: "kube-apiserver/*" }
    subjects: [kubectl, "kubelet/node-1~kube-apiserver", "kube-apiserver~kubectl"]

  - say: a-command-too
    do: { kubectl: "exec {pod} -- hostname" }
    until: { prints: "{pod}" }
    subjects: ["kubectl~kube-apiserver/cp-1", "kube-apiserver~kubelet/node-1", "kubelet/node-1~containerd/node-1", "pods/default/{pod}"]

  - break: nobody-there
    offer:
      - { text: stop-the-kubelet, stop: kubelet/node-1 }
    subjects: [kubelet/node-1]

  - say: it-is-silent
    subjects: [kubelet/node-1]

  - say: refused
    do: { kubectl: "logs {pod}" }
    until: { prints: "10250" }
    show: { output: "logs {pod}", mark: ["10250"] }
    subjects: [kubelet/node-1]

  - check: does-it-run
    choose:
      - { value: "3", text: it-runs }
      - { value: "2", text: it-ended }
    answer: { running: "default/shop-*" }
    wrong: { "2": M12 }
    show: { output: "logs {pod}", mark: ["10250"] }
    subjects: [kube-apiserver]

  - say: kubelet-is-back
    numbered: no
    replaces: [{ step: still-running, numbered: no }]
    do: { heal: all }
    until: { message: PUT, from: kubelet/node-1, to: "kube-apiserver/*" }
    subjects: [kubelet/node-1, "kubelet/node-1~kube-apiserver", "pods/default/{pod}"]

  - end: one-exception
