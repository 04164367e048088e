minutes: 4
number: 51
topic: extending
after: [it-comes-back]
asks: [karmada-without-pods, a-cluster-is-lost]
keywords: Karmada KubeFed federation multi-cluster PropagationPolicy failover
terms: [term-template, term-policy, term-binding, term-failover]
commands:
  - kubectl --context karmada-apiserver get clusters
  - kubectl --context karmada-apiserver get propagationpolicies
  - kubectl --context karmada-apiserver get resourcebindings
docs: https://karmada.io/docs/core-concepts/architecture/
world: federation
goal:
  - { object: "karmada:deployments.apps/default/shop", has: { status.readyReplicas: 3 } }
steps:
  - question: who-starts-them
    subjects: [karmada, east, north, west]

  - say: only-a-template
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: "karmada:deployments.apps/default/shop" }
    subjects: [karmada]

  - predict: whose-scheduler
    choose:
      - { value: "karmada:karmada-scheduler", text: that-of-karmada }
      - { value: "east:kube-scheduler", text: that-of-east }
    answer: { sender: { message: POST, to: "east:kube-apiserver/*", about: "*/pods/shop-*/binding" } }
    wrong: { "karmada:karmada-scheduler": M39 }
    subjects: ["karmada:karmada-scheduler", "east:kube-scheduler"]

  - say: a-policy-divides
    do:
      kubectl: apply -f everywhere.yaml
      files:
        everywhere.yaml: |
          apiVersion: policy.karmada.io/v1alpha1
          kind: PropagationPolicy
          metadata:
            name: everywhere
          spec:
            resourceSelectors:
              - { apiVersion: apps/v1, kind: Deployment, name: shop }
            placement:
              replicaScheduling:
                replicaSchedulingType: Divided
                weightPreference: { dynamicWeight: AvailableReplicas }
          ---
          apiVersion: policy.karmada.io/v1alpha1
          kind: ClusterTaintPolicy
          metadata:
            name: leave-lost-clusters
          spec:
            addOnConditions:
              - { conditionType: Ready, operator: NotIn, statusValues: ["True"] }
            removeOnConditions:
              - { conditionType: Ready, operator: In, statusValues: ["True"] }
            taints:
              - { key: cluster.karmada.io/not-ready, effect: NoExecute }
    until:
      { object: "karmada:resourcebindings.work.karmada.io/default/shop-deployment", has: { spec.clusters.2.name: "*" } }
    subjects: ["karmada:propagationpolicies.policy.karmada.io/default/everywhere", "karmada:karmada-scheduler", "karmada:resourcebindings.work.karmada.io/default/shop-deployment"]

  - say: each-runs-its-own
    until: { object: "karmada:deployments.apps/default/shop", has: { status.readyReplicas: 3 } }
    subjects: ["east:kube-scheduler", "north:kube-scheduler", "west:kube-scheduler", "*:pods/default/shop-*"]

  - break: lose-one
    replaces: [{ step: failover-is-opt-in, numbered: no }]
    offer:
      - { text: stop-east, stop: "east:kube-apiserver/cp-1" }
    subjects: ["karmada:clustertaintpolicies.policy.karmada.io/leave-lost-clusters", "east:kube-apiserver/cp-1"]

  - say: thirty-seconds
    until:
      object: "karmada:resourcebindings.work.karmada.io/default/shop-deployment"
      has: { spec.gracefulEvictionTasks.0.fromCluster: east }
    subjects: ["karmada:clustertaintpolicies.policy.karmada.io/leave-lost-clusters", "karmada:clusters.cluster.karmada.io/east", "karmada:resourcebindings.work.karmada.io/default/shop-deployment"]

  - say: made-anew-elsewhere
    until:
      message: PUT
      from: "karmada:karmada-controller-manager/*"
      about: "/apis/apps/v1/namespaces/default/deployments/shop"
    subjects: ["karmada:karmada-scheduler", "karmada:resourcebindings.work.karmada.io/default/shop-deployment"]

  - check: pods-in-all
    numbered: no
    replaces: [what-runs-in-east]
    choose: [3, 4]
    answer: { count: "*:pods/default/shop-*", has: { status.phase: Running }, at: four-pods }
    wrong: { "3": nobody-told-it }
    subjects: ["karmada:resourcebindings.work.karmada.io/default/shop-deployment"]

  - say: four-pods
    numbered: no
    until: { object: "*:pods/default/shop-*", has: { status.phase: Running }, count: 4 }
    subjects: ["karmada:deployments.apps/default/shop", "east:pods/default/shop-*", "north:pods/default/shop-*", "west:pods/default/shop-*"]

  - say: east-is-back
    do: { heal: all }
    until: { gone: "east:pods/default/shop-*" }
    subjects: ["*:pods/default/shop-*", "karmada:clusters.cluster.karmada.io/east"]

  - end: plain-objects
    subjects: ["karmada:deployments.apps/default/shop", "karmada:resourcebindings.work.karmada.io/default/shop-deployment"]
