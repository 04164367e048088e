minutes: 2
number: 24
topic: workloads
exams: [cka/workloads]
after: [how-the-scheduler-chooses]
asks: [one-each, drain-and-daemons]
keywords: DaemonSet cordon drain node affinity toleration agent
terms: [term-daemonset, term-affinity, term-cordon, term-toleration]
commands:
  - kubectl get daemonsets -A
  - kubectl get pods -n kube-system -o wide
  - kubectl describe daemonsets -n kube-system
docs: https://kubernetes.io/docs/concepts/workloads/controllers/daemonset/
goal:
  - { object: daemonsets.apps/default/agent, has: { status.numberReady: 3 } }
  - { object: nodes/node-1, has: { spec.unschedulable: true }, count: 0 }
steps:
  - question: who-sees-to-it

  - say: no-number
    do:
      kubectl: apply -f agent.yaml
      files:
        agent.yaml: |
          apiVersion: apps/v1
          kind: DaemonSet
          metadata: { name: agent }
          spec:
            selector: { matchLabels: { app: agent } }
            template:
              metadata: { labels: { app: agent } }
              spec:
                containers:
                  - name: agent
                    image: nginx:1.27
    until: { object: daemonsets.apps/default/agent }
    subjects: [daemonsets.apps/default/agent, "field:spec.replicas", "field:spec.template.spec.containers.0.image", "nodes/*"]

  - say: three-are-made
    chapter: control
    until: { object: "pods/default/agent-*", count: 3 }
    xray: { part: kube-controller-manager, about: "controller:daemonset POST" }
    subjects: [desired, write]

  - say: pinned
    numbered: no
    show: { yaml: "pods/default/agent-*", mark: [spec.affinity.nodeAffinity] }
    subjects: [kube-scheduler]

  - predict: who-places-them
    chapter: choose
    click: part
    answer: { sender: { message: POST, about: "*/binding" } }
    wrong: { kube-controller-manager: only-names-it, kubelet: only-starts-it, kube-apiserver: M04 }
    subjects: ["pods/default/agent-*"]

  - say: each-has-one-place
    until: { message: POST, from: "kube-scheduler/*", about: "*/binding" }
    subjects: [kube-scheduler, kube-scheduler/cp-1~kube-apiserver/cp-1, "pods/default/agent-*"]

  - say: all-run
    chapter: start
    until: { object: daemonsets.apps/default/agent, has: { status.numberReady: 3 } }
    subjects: [daemonsets.apps/default/agent, "field:status.desiredNumberScheduled", "field:status.numberReady", "pods/default/agent-*"]

  - say: closed
    chapter: control
    do: { kubectl: "cordon node-1" }
    until: { object: nodes/node-1, has: { spec.unschedulable: true } }
    subjects: [nodes/node-1, "pods/default/agent-*"]

  - break: end-it
    replaces: [the-one-there]
    until: { object: "pods/default/agent-*", has: { spec.nodeName: node-1 } }
    names: { pod: metadata.name }
    offer:
      - { text: delete-it, kubectl: "delete pod {pod} --wait=false" }
    subjects: ["pods/default/{pod}", "nodes/*"]

  - check: where-is-the-new-one
    choose:
      - { value: "1", text: there-again }
      - { value: "0", text: nowhere }
    answer: { count: "pods/default/{new}", has: { spec.nodeName: node-1 }, at: there-all-the-same }
    wrong: { "0": closed-to-others }
    until: { object: "pods/default/{pod}", has: { metadata.deletionTimestamp: "*" } }
    subjects: ["pods/default/{pod}", "nodes/*"]

  - say: a-new-one
    until: { object: "pods/default/agent-*", has: { status.phase: Pending } }
    names: { new: metadata.name }
    subjects: [kube-controller-manager, "pods/default/{new}", nodes/node-1]

  - say: there-all-the-same
    chapter: start
    until: { object: "pods/default/{new}", has: { status.phase: Running } }
    subjects: ["pods/default/{new}", "nodes/*"]

  - say: tolerated
    numbered: no
    subjects: ["pods/default/{new}", "field:spec.tolerations.5.key", "field:spec.tolerations.5.effect", taints]

  - try: repair-is-over
    numbered: no
    hints: 3
    solution: { kubectl: "uncordon node-1" }
    subjects: [nodes/node-1, "field:spec.unschedulable"]

  - say: uncordoned
    numbered: no
    until: { object: nodes/node-1, has: { spec.unschedulable: true }, count: 0 }
    subjects: [nodes/node-1, "field:spec.unschedulable", "pods/default/agent-*"]

  - end: open-again
