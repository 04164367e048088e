minutes: 2
number: 40b
topic: control-plane
exams: [cka/architecture]
after: [api-server-dies]
asks: [do-they-elect, one-of-three-died]
keywords: kube-apiserver load balancer high availability HA control plane
world: ha
goal:
  - { object: "pods/default/shop-*", has: { status.phase: Running }, count: 4 }
terms: [term-ha, term-active-active, term-load-balancer, term-spof]
commands:
  - kubectl cluster-info
  - kubectl get endpointslice kubernetes -n default
  - kubectl get nodes -l node-role.kubernetes.io/control-plane
docs: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/ha-topology/
setup:
  - do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=2" }
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 2 }
    wait: 1s
steps:
  - question: what-is-lost
    replaces: [one-address]
    subjects: ["balancer:kube-apiserver", "pods/default/shop-*", "deployments.apps/default/shop", "if:kube-apiserver/cp-1=failing"]

  - predict: does-it-answer
    choose:
      - { value: "4", text: it-answers }
      - { value: "2", text: it-does-not }
    answer: { count: "pods/default/shop-*", at: four-run }
    wrong: { "2": no-state }
    subjects: ["balancer:kube-apiserver", "pods/default/shop-*", "deployments.apps/default/shop", "if:kube-apiserver/cp-1=failing", "if:deployments.apps/default/shop=replicas: 4"]

  - break: one-dies
    offer:
      - { text: crash-1, crash: kube-apiserver/cp-1 }
      - { text: crash-2, crash: kube-apiserver/cp-2 }
      - { text: crash-3, crash: kube-apiserver/cp-3 }
    subjects: ["balancer:kube-apiserver", "pods/default/shop-*", "deployments.apps/default/shop"]

  - say: clients-go-on
    replaces: [{ step: watches-resume, numbered: no }]
    until: { message: PUT, from: "kubelet/*", to: "kube-apiserver/*" }
    subjects: ["balancer:kube-apiserver", "pods/default/shop-*", "deployments.apps/default/shop"]

  - say: four-run
    do: { kubectl: "scale deployment shop --replicas=4" }
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 4 }
    subjects: ["balancer:kube-apiserver", "pods/default/shop-*", "deployments.apps/default/shop"]

  - check: how-many-run
    number: 9
    choose: [0, 4]
    wrong: { "0": M12 }
    answer: { running: "default/shop-*", at: no-address }
    subjects: ["balancer:kube-apiserver", "pods/default/shop-*", "deployments.apps/default/shop", "if:balancer=stopped"]

  - say: no-address
    replaces: [nobody-gets-in]
    do: { stop: load-balancer }
    subjects: ["balancer:kube-apiserver", "pods/default/shop-*", "deployments.apps/default/shop"]

  - say: all-back
    do: { heal: all }
    until: { message: "2*", from: "kube-apiserver/*", to: "kubelet/*" }
    wait: 30s
    subjects: ["balancer:kube-apiserver", "pods/default/shop-*", "deployments.apps/default/shop"]

  - end: state-is-elsewhere
    subjects: ["recall:clients-go-on"]
