minutes: 3
number: 12
exams: [cka/troubleshooting, ckad/observability]
after: [first-pod]
asks: [runs-but-no-logs, where-do-logs-come-from]
keywords: kubectl logs exec port-forward kubelet 10250 connection refused
goal:
  - { object: nodes/node-1, has: { status.conditions.3.status: "True" } }
steps:
  - question: who-calls-whom

  - say: one-each
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    lights: ["pods/default/shop-*"]

  - say: this-one
    until: { object: "pods/default/shop-*", has: { spec.nodeName: node-1 } }
    names: { pod: metadata.name }

  - say: the-usual-way
    until: { message: PUT, from: "kubelet/*", to: "kube-apiserver/*" }

  - predict: who-asks-the-kubelet
    click: part
    answer: { sender: { message: GET, to: kubelet/node-1 } }
    wrong: { kubectl: not-directly, etcd: M34, kube-scheduler: M03 }
    lights: ["pods/default/{pod}"]

  - say: turned-round
    do: { kubectl: "logs {pod}" }
    until: { message: GET, from: "kube-apiserver/*", to: kubelet/node-1 }

  - say: the-lines
    until: { message: "200", from: "kubelet/node-1", to: "kube-apiserver/*" }

  - say: a-command-too
    do: { kubectl: "exec {pod} -- hostname" }
    until: { prints: "{pod}" }
    lights: ["kube-apiserver/cp-1", kubelet/node-1, "pods/default/{pod}"]

  - break: nobody-there
    offer:
      - { text: stop-the-kubelet, stop: kubelet/node-1 }

  - say: it-is-silent
    lights: [kubelet/node-1]

  - say: refused
    do: { kubectl: "logs {pod}" }
    until: { prints: "10250" }
    lights: [kubelet/node-1, "kube-apiserver/cp-1"]

  - check: does-it-run
    choose:
      - { value: "3", text: it-runs }
      - { value: "2", text: it-ended }
    answer: { running: "default/shop-*" }
    wrong: { "2": M12 }
    lights: ["pods/default/{pod}"]

  - end: one-exception
    do: { heal: all }
