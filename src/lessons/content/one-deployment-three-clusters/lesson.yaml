minutes: 4
number: 51
after: [it-comes-back]
asks: [karmada-without-pods, a-cluster-is-lost]
keywords: Karmada KubeFed federation multi-cluster PropagationPolicy failover
world: federation
goal:
  - { object: "karmada:deployments.apps/default/shop", has: { status.readyReplicas: 3 } }
steps:
  - question: who-starts-them

  - say: only-a-template
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: "karmada:deployments.apps/default/shop" }

  - predict: whose-scheduler
    choose:
      - { value: "karmada:karmada-scheduler", text: that-of-karmada }
      - { value: "east:kube-scheduler", text: that-of-east }
    answer: { sender: { message: POST, to: "east:kube-apiserver/*", about: "*/pods/shop-*/binding" } }
    wrong: { "karmada:karmada-scheduler": M39 }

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
    lights: ["karmada:karmada-scheduler/cp-1"]

  - say: each-runs-its-own
    until: { object: "karmada:deployments.apps/default/shop", has: { status.readyReplicas: 3 } }
    lights: ["karmada:karmada-controller-manager/cp-1"]

  - break: lose-one
    offer:
      - { text: stop-east, stop: "east:kube-apiserver/cp-1" }

  - say: thirty-seconds
    until:
      object: "karmada:resourcebindings.work.karmada.io/default/shop-deployment"
      has: { spec.gracefulEvictionTasks.0.fromCluster: east }
    lights: ["karmada:karmada-controller-manager/cp-1"]

  - say: made-anew-elsewhere
    until:
      message: PUT
      from: "karmada:karmada-controller-manager/*"
      about: "/apis/apps/v1/namespaces/default/deployments/shop"
    lights: ["karmada:karmada-controller-manager/cp-1"]

  - check: what-runs-in-east
    choose: [0, 1]
    answer: { running: "east:default/shop-*" }
    wrong: { "0": nobody-told-it }

  - say: east-is-back
    do: { heal: all }
    until:
      { object: "karmada:clusters.cluster.karmada.io/east", has: { status.conditions.1.status: "True" } }
    lights: ["karmada:karmada-controller-manager/cp-1"]

  - end: plain-objects
