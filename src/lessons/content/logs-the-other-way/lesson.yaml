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
setup:
  - do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
  - until: { message: PUT, from: kubelet/node-1, to: "kube-apiserver/*" }
  - until: { object: "pods/default/shop-*", has: { spec.nodeName: node-1 } }
    names: { pod: metadata.name }
steps:
  - question: who-calls-whom
    replaces: [one-each, this-one, the-usual-way]
    subjects: ["stream:pods/default/{pod}"]

  - predict: who-asks-the-kubelet
    choose: [kubectl, kube-apiserver, etcd]
    answer: { sender: { message: GET, to: kubelet/node-1 } }
    wrong: { kubectl: not-directly, etcd: M34 }
    subjects: ["stream:pods/default/{pod}", "if:message=kubectl logs"]

  - say: turned-round
    do: { kubectl: "logs {pod}" }
    until: { message: GET, from: "kube-apiserver/*", to: kubelet/node-1 }
    subjects: ["stream:pods/default/{pod}", "reached:request"]

  - say: the-lines
    until: { prints: "worker process" }
    subjects: ["stream:pods/default/{pod}"]

  - say: a-command-too
    do: { kubectl: "exec {pod} -- hostname" }
    until: { prints: "{pod}" }
    subjects: ["stream:pods/default/{pod}"]

  - break: nobody-there
    offer:
      - { text: stop-the-kubelet, stop: kubelet/node-1 }
    subjects: ["stream:pods/default/{pod}", "hide:call", "if:kubelet/node-1=stopped"]

  - check: does-it-run
    number: 12
    choose:
      - { value: "1", text: it-runs }
      - { value: "0", text: it-ended }
    answer: { running: "default/{pod}", at: refused }
    wrong: { "0": M12 }
    subjects: ["stream:pods/default/{pod}", "hide:states"]

  - say: refused
    replaces: [it-is-silent]
    do: { kubectl: "logs {pod}" }
    until: { prints: "10250" }
    subjects: ["stream:pods/default/{pod}"]

  - say: kubelet-is-back
    numbered: no
    replaces: [{ step: still-running, numbered: no }]
    do: { heal: all }
    until: { message: PUT, from: kubelet/node-1, to: "kube-apiserver/*" }
    subjects: ["stream:pods/default/{pod}"]

  - end: one-exception
    subjects: ["recall:turned-round"]
