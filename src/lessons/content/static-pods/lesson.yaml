minutes: 6
number: 41
exams: [cka/architecture, cka/troubleshooting]
after: [power-on]
asks: [deleted-yet-running, after-my-edit]
keywords: kubeadm static Pod manifests mirror
world: kubeadm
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
    view: architecture
    subjects: [control-plane]

  - say: six-pods
    do: { kubectl: "get pods --namespace=kube-system" }
    until: { prints: "kube-scheduler-cp-1" }
    show: { output: get pods, mark: [etcd-, kube-apiserver, kube-controller-manager, kube-scheduler] }

  - predict: does-it-stop
    chapter: start
    choose:
      - { value: "0", text: it-stops }
      - { value: "1", text: it-goes-on }
    answer: { running: "kube-system/kube-scheduler-cp-1", at: only-a-mirror }
    wrong: { "0": not-the-real-one }
    show: { output: get pods, mark: [kube-scheduler-cp-1] }

  - say: only-a-mirror
    do: { kubectl: "delete pod kube-scheduler-cp-1 --namespace=kube-system --wait=false" }
    until: { message: POST, from: kubelet/cp-1, about: "/api/v1/namespaces/kube-system/pods" }
    xray: { part: kubelet, about: "pods/kube-system/kube-scheduler-cp-1" }
    subjects: [source, "container:kube-scheduler"]

  - say: mirror-pod
    numbered: no
    until: { object: pods/kube-system/kube-scheduler-cp-1, has: { status.phase: Running } }
    show: { yaml: pods/kube-system/kube-scheduler-cp-1, mark: [metadata.annotations.kubernetes.io/config.source, metadata.ownerReferences.0.kind], context: [metadata.ownerReferences.0.name, spec.nodeName] }

  - break: now-the-process
    until: { object: pods/kube-system/kube-scheduler-cp-1, has: { status.phase: Running } }
    offer:
      - { text: kill-it, crash: kube-scheduler/cp-1 }
    show: { table: "pods/kube-system/*", mark: [kube-scheduler-cp-1] }

  - say: it-is-back
    until: { object: pods/kube-system/kube-scheduler-cp-1, has: { status.containerStatuses.0.restartCount: "1", status.containerStatuses.0.ready: true } }
    show: { table: "pods/kube-system/*", mark: [kube-scheduler-cp-1] }

  - check: who-started-it
    click: part
    answer: { sender: { message: StartContainer, about: "pods/kube-system/kube-scheduler-cp-1" } }
    wrong: { kube-scheduler: not-itself, kube-controller-manager: not-its-own, kube-apiserver: not-the-server }
    subjects: [kube-scheduler]

  - say: these-are-the-files
    do: { terminal: "ssh cp-1 ls /etc/kubernetes/manifests" }
    until: { prints: "kube-apiserver.yaml" }
    show: { output: /etc/kubernetes/manifests, mark: [.yaml] }

  - break: one-letter
    offer:
      - { text: misspell-it, terminal: "ssh cp-1 sed -i s/--secure-port/--secure-prot/ /etc/kubernetes/manifests/kube-apiserver.yaml" }
    show: { output: /etc/kubernetes/manifests, mark: [kube-apiserver.yaml] }

  - say: it-is-ended
    until: { state: Exited, chart: container, about: "kube-system/kube-apiserver-cp-1/kube-apiserver" }
    xray: { part: kubelet, about: "pods/kube-system/kube-apiserver-cp-1" }
    subjects: [source, "container:kube-apiserver"]

  - say: it-does-not-start
    until: { state: Exited, chart: container, about: "kube-system/kube-apiserver-cp-1/kube-apiserver" }
    xray: { part: kubelet, about: "pods/kube-system/kube-apiserver-cp-1" }
    subjects: [containers, "container:kube-apiserver"]

  - say: nobody-to-ask
    do: { kubectl: "get pods --namespace=kube-system" }
    until: { prints: "was refused" }
    show: { output: get pods, mark: [was refused] }

  - say: ask-the-machine
    do: { terminal: "ssh cp-1 crictl ps --all --name kube-apiserver" }
    until: { prints: "Exited" }
    show: { output: crictl ps --all, mark: [Exited] }

  - say: its-last-words
    do: { terminal: "ssh cp-1 'crictl logs $(crictl ps --state exited --quiet --name kube-apiserver | head -1)'" }
    until: { prints: "unknown flag" }
    show: { output: crictl logs, mark: [unknown flag] }

  - say: put-right
    do: { terminal: "ssh cp-1 sed -i s/--secure-prot/--secure-port/ /etc/kubernetes/manifests/kube-apiserver.yaml" }
    until: { state: Running, chart: container, about: "kube-system/kube-apiserver-cp-1/kube-apiserver" }
    xray: { part: kubelet, about: "pods/kube-system/kube-apiserver-cp-1" }
    subjects: [source, "container:kube-apiserver"]

  - say: serving
    numbered: no
    # The container runs for a moment before the server listens, and kubectl does not retry.
    until: { message: "200", from: "kube-apiserver/*", to: "kubelet/*" }
    subjects: [kube-apiserver]

  - say: it-answers-again
    do: { kubectl: "get pods --namespace=kube-system" }
    until: { prints: "kube-apiserver-cp-1" }
    show: { output: get pods, mark: [kube-apiserver-cp-1] }

  - end: from-a-file
