minutes: 6
number: 41
exams: [cka/architecture, cka/troubleshooting]
after: [power-on]
asks: [deleted-yet-running, after-my-edit]
keywords: kubeadm static Pod manifests mirror
world: kubeadm
goal:
  - { object: pods/kube-system/kube-scheduler-cp-1, has: { status.containerStatuses.0.restartCount: "1", status.containerStatuses.0.ready: true } }
  - { object: pods/kube-system/kube-apiserver-cp-1, has: { status.phase: Running } }
steps:
  - question: who-starts-it

  - say: six-pods
    do: { kubectl: "get pods --namespace=kube-system" }
    until: { prints: "kube-scheduler-cp-1" }
    lights: ["pods/kube-system/*"]

  - predict: does-it-stop
    chapter: start
    lights: [kube-scheduler/cp-1]
    choose:
      - { value: "0", text: it-stops }
      - { value: "1", text: it-goes-on }
    answer: { running: "kube-system/kube-scheduler-cp-1", at: only-a-mirror }
    wrong: { "0": not-the-real-one }

  - say: only-a-mirror
    do: { kubectl: "delete pod kube-scheduler-cp-1 --namespace=kube-system --wait=false" }
    until: { message: POST, from: kubelet/cp-1, about: "/api/v1/namespaces/kube-system/pods" }
    lights: [kube-scheduler/cp-1]

  - break: now-the-process
    until: { object: pods/kube-system/kube-scheduler-cp-1, has: { status.phase: Running } }
    lights: [kube-scheduler/cp-1]
    offer:
      - { text: kill-it, crash: kube-scheduler/cp-1 }

  - say: it-is-back
    until: { object: pods/kube-system/kube-scheduler-cp-1, has: { status.containerStatuses.0.restartCount: "1", status.containerStatuses.0.ready: true } }
    lights: [kube-scheduler/cp-1]

  - check: who-started-it
    click: part
    answer: { sender: { message: StartContainer, about: "pods/kube-system/kube-scheduler-cp-1" } }
    wrong: { kube-scheduler: not-itself, kube-controller-manager: not-its-own, kube-apiserver: not-the-server }

  - say: these-are-the-files
    do: { terminal: "ssh cp-1 ls /etc/kubernetes/manifests" }
    until: { prints: "kube-apiserver.yaml" }
    lights: [kubelet/cp-1]

  - break: one-letter
    lights: [kube-apiserver/cp-1]
    offer:
      - { text: misspell-it, terminal: "ssh cp-1 sed -i s/--secure-port/--secure-prot/ /etc/kubernetes/manifests/kube-apiserver.yaml" }

  - say: it-is-ended
    until: { state: Exited, chart: container, about: "kube-system/kube-apiserver-cp-1/kube-apiserver" }
    lights: [kubelet/cp-1]

  - say: it-does-not-start
    until: { state: Exited, chart: container, about: "kube-system/kube-apiserver-cp-1/kube-apiserver" }
    lights: [kube-apiserver/cp-1, kubelet/cp-1]

  - say: nobody-to-ask
    do: { kubectl: "get pods --namespace=kube-system" }
    until: { prints: "was refused" }
    lights: [kubectl]

  - say: ask-the-machine
    do: { terminal: "ssh cp-1 crictl ps --all --name kube-apiserver" }
    until: { prints: "Exited" }
    lights: [containerd/cp-1]

  - say: its-last-words
    do: { terminal: "ssh cp-1 'crictl logs $(crictl ps --state exited --quiet --name kube-apiserver | head -1)'" }
    until: { prints: "unknown flag" }
    lights: [containerd/cp-1]

  - say: put-right
    do: { terminal: "ssh cp-1 sed -i s/--secure-prot/--secure-port/ /etc/kubernetes/manifests/kube-apiserver.yaml" }
    until: { state: Running, chart: container, about: "kube-system/kube-apiserver-cp-1/kube-apiserver" }
    lights: [kube-apiserver/cp-1, kubelet/cp-1]

  - say: it-answers-again
    do: { kubectl: "get pods --namespace=kube-system" }
    until: { prints: "kube-apiserver-cp-1" }
    lights: [kubectl, kube-apiserver/cp-1]

  - end: from-a-file
