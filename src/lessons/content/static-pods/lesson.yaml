minutes: 6
number: 41
topic: nodes
exams: [cka/architecture, cka/troubleshooting]
after: [power-on]
asks: [deleted-yet-running, after-my-edit]
keywords: kubeadm static Pod manifests mirror
world: kubeadm+single-cp
terms: [term-static, term-mirror, term-path, term-crictl]
commands:
  - kubectl get pods -n kube-system
  - sudo ls /etc/kubernetes/manifests
  - sudo crictl ps --all --name kube-apiserver
  - sudo crictl logs CONTAINER_ID
docs: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
goal:
  - { object: pods/kube-system/kube-scheduler-cp-1, has: { status.containerStatuses.0.restartCount: "1", status.containerStatuses.0.ready: true } }
  - { object: pods/kube-system/kube-apiserver-cp-1, has: { status.phase: Running } }
steps:
  - question: who-starts-it
    subjects: [control-plane]

  - say: six-pods
    do: { kubectl: "get pods --namespace=kube-system" }
    until: { prints: "kube-scheduler-cp-1" }
    show: { output: get pods, mark: [etcd-, kube-apiserver, kube-controller-manager, kube-scheduler] }
    subjects: [nodes/cp-1]

  - predict: does-it-stop
    chapter: start
    choose:
      - { value: "0", text: it-stops }
      - { value: "1", text: it-goes-on }
    answer: { running: "kube-system/kube-scheduler-cp-1", at: only-a-mirror }
    wrong: { "0": not-the-real-one }
    subjects: [pods/kube-system/kube-scheduler-cp-1, "field:spec.nodeName", "field:status.phase"]

  - say: only-a-mirror
    do: { kubectl: "delete pod kube-scheduler-cp-1 --namespace=kube-system --wait=false" }
    until: { message: POST, from: kubelet/cp-1, about: "/api/v1/namespaces/kube-system/pods" }
    subjects: ["static-pods:cp-1", pods/kube-system/kube-scheduler-cp-1, "field:metadata.annotations.kubernetes.io/config.source", "field:metadata.ownerReferences.0"]

  - say: mirror-pod
    numbered: no
    until: { object: pods/kube-system/kube-scheduler-cp-1, has: { status.phase: Running } }
    subjects: ["static-pods:cp-1", pods/kube-system/kube-scheduler-cp-1, "field:metadata.annotations.kubernetes.io/config.source", "field:metadata.ownerReferences.0"]

  - break: now-the-process
    until: { object: pods/kube-system/kube-scheduler-cp-1, has: { status.phase: Running } }
    offer:
      - { text: kill-it, crash: kube-scheduler/cp-1 }
    subjects: ["static-pods:cp-1", pods/kube-system/kube-scheduler-cp-1]

  - say: it-is-back
    until: { object: pods/kube-system/kube-scheduler-cp-1, has: { status.containerStatuses.0.restartCount: "1", status.containerStatuses.0.ready: true } }
    subjects: ["static-pods:cp-1", pods/kube-system/kube-scheduler-cp-1]

  - check: who-started-it
    choose: [kube-apiserver, kube-controller-manager, kube-scheduler, kubelet]
    answer: { sender: { message: StartContainer, about: "pods/kube-system/kube-scheduler-cp-1" } }
    wrong: { kube-scheduler: not-itself, kube-controller-manager: not-its-own, kube-apiserver: not-the-server }
    subjects: [control-plane, nodes/cp-1]

  - say: these-are-the-files
    do: { terminal: "ssh cp-1 ls /etc/kubernetes/manifests" }
    until: { prints: "kube-apiserver.yaml" }
    subjects: ["static-pods:cp-1"]

  - break: one-letter
    offer:
      - { text: misspell-it, terminal: "ssh cp-1 sed -i s/--secure-port/--secure-prot/ /etc/kubernetes/manifests/kube-apiserver.yaml" }
    subjects: ["static-pods:cp-1", pods/kube-system/kube-apiserver-cp-1]

  - say: it-is-ended
    until: { state: Exited, chart: container, about: "kube-system/kube-apiserver-cp-1/kube-apiserver" }
    subjects: ["static-pods:cp-1", pods/kube-system/kube-apiserver-cp-1]

  - say: it-does-not-start
    until: { state: Exited, chart: container, about: "kube-system/kube-apiserver-cp-1/kube-apiserver" }
    subjects: ["static-pods:cp-1", pods/kube-system/kube-apiserver-cp-1]

  - say: nobody-to-ask
    do: { kubectl: "get pods --namespace=kube-system" }
    until: { prints: "was refused" }
    show: { output: get pods, mark: [was refused] }

  - say: ask-the-machine
    do: { terminal: "ssh cp-1 crictl ps --all --name kube-apiserver" }
    until: { prints: "Exited" }
    show: { output: crictl ps --all, mark: [Exited] }
    subjects: ["static-pods:cp-1", pods/kube-system/kube-apiserver-cp-1]

  - say: its-last-words
    do: { terminal: "ssh cp-1 'crictl logs $(crictl ps --state exited --quiet --name kube-apiserver | head -1)'" }
    until: { prints: "unknown flag" }
    show: { output: crictl logs, mark: [unknown flag] }
    subjects: ["static-pods:cp-1", pods/kube-system/kube-apiserver-cp-1]

  - say: put-right
    replaces: [{ step: serving, numbered: no }]
    do: { terminal: "ssh cp-1 sed -i s/--secure-prot/--secure-port/ /etc/kubernetes/manifests/kube-apiserver.yaml" }
    # The container runs for a moment before the server listens, and kubectl does not retry.
    until: { message: "200", from: "kube-apiserver/*", to: "kubelet/*" }
    subjects: ["static-pods:cp-1", pods/kube-system/kube-apiserver-cp-1, kube-apiserver]

  - say: it-answers-again
    do: { kubectl: "get pods --namespace=kube-system" }
    until: { prints: "kube-apiserver-cp-1" }
    subjects: [kubectl, kube-apiserver]

  - end: from-a-file
