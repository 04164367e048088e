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
    replaces: [six-pods]
    subjects: ["static:cp-1", pods/kube-system/kube-scheduler-cp-1, "hide:files"]

  - predict: does-it-stop
    chapter: start
    choose:
      - { value: "0", text: it-stops }
      - { value: "1", text: it-goes-on }
    answer: { running: "kube-system/kube-scheduler-cp-1", at: only-a-mirror }
    wrong: { "0": not-the-real-one }
    subjects: ["static:cp-1", pods/kube-system/kube-scheduler-cp-1, "hide:files", "if:record:pods/kube-system/kube-scheduler-cp-1=deleted"]

  - say: only-a-mirror
    do: { kubectl: "delete pod kube-scheduler-cp-1 --namespace=kube-system --wait=false" }
    until: { message: POST, from: kubelet/cp-1, about: "/api/v1/namespaces/kube-system/pods" }
    subjects: ["static:cp-1", pods/kube-system/kube-scheduler-cp-1, "with:command"]

  - break: now-the-process
    replaces: [{ step: mirror-pod, numbered: no }]
    until: { object: pods/kube-system/kube-scheduler-cp-1, has: { status.phase: Running } }
    offer:
      - { text: kill-it, crash: kube-scheduler/cp-1 }
    subjects: ["static:cp-1", pods/kube-system/kube-scheduler-cp-1, "if:pods/kube-system/kube-scheduler-cp-1=stopped"]

  - check: who-started-it
    replaces: [it-is-back]
    until: { object: pods/kube-system/kube-scheduler-cp-1, has: { status.containerStatuses.0.restartCount: "1", status.containerStatuses.0.ready: true } }
    choose: [kube-apiserver, { value: kube-controller-manager, text: a-controller }, kubelet]
    answer: { sender: { message: StartContainer, about: "pods/kube-system/kube-scheduler-cp-1" } }
    wrong: { kube-controller-manager: not-its-own, kube-apiserver: not-the-server }
    subjects: ["static:cp-1", pods/kube-system/kube-scheduler-cp-1, "hide:starter"]

  - break: one-letter
    replaces: [these-are-the-files]
    offer:
      - { text: misspell-it, terminal: "ssh cp-1 sed -i s/--secure-port/--secure-prot/ /etc/kubernetes/manifests/kube-apiserver.yaml" }
    subjects: ["static:cp-1", pods/kube-system/kube-apiserver-cp-1, "with:flag=--secure-port", "if:file:kube-apiserver.yaml=--secure-prot"]

  - say: it-does-not-start
    replaces: [it-is-ended]
    until: { message: StartContainer, about: "pods/kube-system/kube-apiserver-cp-1" }
    wait: 5s
    subjects: ["static:cp-1", pods/kube-system/kube-apiserver-cp-1]

  - say: nobody-to-ask
    do: { kubectl: "get pods --namespace=kube-system" }
    until: { prints: "was refused" }
    subjects: ["static:cp-1", pods/kube-system/kube-apiserver-cp-1, "with:command"]

  - say: its-last-words
    replaces: [ask-the-machine]
    do: { terminal: "ssh cp-1 'crictl logs $(crictl ps --state exited --quiet --name kube-apiserver | head -1)'" }
    until: { prints: "unknown flag" }
    subjects: ["static:cp-1", pods/kube-system/kube-apiserver-cp-1, "with:command"]

  - say: put-right
    replaces: [{ step: serving, numbered: no }, it-answers-again]
    do: { terminal: "ssh cp-1 sed -i s/--secure-prot/--secure-port/ /etc/kubernetes/manifests/kube-apiserver.yaml" }
    # The container runs for a moment before the server listens.
    until: { message: "200", from: "kube-apiserver/*", to: "kubelet/*" }
    wait: 1s
    subjects: ["static:cp-1", pods/kube-system/kube-apiserver-cp-1, "with:flag=--secure-port"]

  - end: from-a-file
    subjects: ["static:cp-1", pods/kube-system/kube-scheduler-cp-1]
