minutes: 4
number: 3
topic: workloads
exams: [cka/workloads]
after: [first-pod]
asks: [get-rid-of-it, the-same-pod]
keywords: ReplicaSet Deployment controller
terms: [term-desired, term-controller, term-reconcile, term-replicaset]
commands:
  - kubectl create deployment shop --image=nginx:1.27 --replicas=3
  - kubectl delete pod -l app=shop
  - kubectl get pods -l app=shop -o wide
  - kubectl delete deployment shop
docs: https://kubernetes.io/docs/concepts/architecture/controller/
goal:
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
setup:
  - do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: deployments.apps/default/shop }
  - until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 3 }
    wait: 1s
    names: { pod: metadata.name }
steps:
  - question: who-brings-it-back
    replaces: [three-asked, three-run]
    subjects: ["reconcile:deployments.apps/default/shop"]

  - predict: how-many-then
    choose: [2, 3]
    answer: { count: "pods/default/shop-*", has: { status.phase: Running }, at: it-runs }
    wrong: { "2": M23 }
    subjects: ["reconcile:deployments.apps/default/shop", "pods/default/{pod}"]

  - say: marked
    chapter: control
    do: { kubectl: "delete pod {pod} --wait=false" }
    until: { object: "pods/default/{pod}", has: { metadata.deletionTimestamp: "*" } }
    subjects: ["reconcile:deployments.apps/default/shop", "pods/default/{pod}"]

  - say: compared
    numbered: no
    until: { message: POST, from: "kube-controller-manager/*", about: "*/namespaces/default/pods*" }
    subjects: ["reconcile:deployments.apps/default/shop"]

  - say: replaced
    until: { object: "pods/default/shop-*", has: { status.phase: Pending } }
    names: { new: metadata.name }
    subjects: ["reconcile:deployments.apps/default/shop", "pods/default/{new}"]

  - say: it-runs
    replaces: [{ step: old-pod-gone, numbered: no }, who-made-it]
    chapter: start
    until: { object: "pods/default/{new}", has: { status.phase: Running } }
    wait: 2s
    subjects: ["reconcile:deployments.apps/default/shop", "pods/default/{new}"]

  - break: stop-who-counts
    chapter: control
    offer:
      - { text: stop-it, stop: kube-controller-manager/cp-1 }
    subjects: ["reconcile:deployments.apps/default/shop"]

  - check: is-it-replaced
    numbered: no
    replaces: [it-is-off]
    choose: [{ value: 3, text: replaced-again }, { value: 2, text: not-replaced }]
    answer: { count: "pods/default/shop-*", at: nobody-counts }
    wrong: { "3": nobody-else }
    subjects: ["reconcile:deployments.apps/default/shop"]

  - say: nobody-counts
    do: { kubectl: "delete pod {new} --wait=false" }
    until: { object: "pods/default/{new}", has: { metadata.deletionTimestamp: "*" } }
    wait: 5s
    subjects: ["reconcile:deployments.apps/default/shop"]

  - say: it-counts-again
    chapter: end
    replaces: [{ step: catches-up, numbered: no }]
    do: { heal: all }
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 3 }
    subjects: ["reconcile:deployments.apps/default/shop"]

  - say: really-gone
    added: yes
    do: { kubectl: delete deployment shop }
    until: { gone: deployments.apps/default/shop }
    subjects: [motion, deployments.apps/default/shop]

  - try: write-a-deployment
    until: { gone: "pods/default/shop-*" }
    wait: 1s
    hints: 1
    manifest:
      file: shop.yaml
      object: Deployment/shop
      blanks: [spec.replicas, spec.template.spec.containers.0.image]
    solution:
      kubectl: apply -f shop.yaml
      files: { shop.yaml: "@course-app after 2" }
    checks:
      - { text: three-replicas, object: deployments.apps/default/shop, has: { spec.replicas: 3 } }
      - { text: right-image, object: deployments.apps/default/shop, has: { spec.template.spec.containers.0.image: "nginx:1.27" }, ready: yes }

  - say: from-a-file
    added: yes
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    wait: 1s

  - end: your-app
    app: shop.yaml
