minutes: 2
number: 24
exams: [cka/workloads]
after: [how-the-scheduler-chooses]
asks: [one-each, drain-and-daemons]
keywords: DaemonSet cordon drain node affinity toleration agent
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
    lights: [kubectl]

  - say: three-are-made
    chapter: control
    until: { object: "pods/default/agent-*", count: 3 }
    lights: ["kube-controller-manager/cp-1", "pods/default/agent-*"]

  - predict: who-places-them
    chapter: choose
    click: part
    answer: { sender: { message: POST, about: "*/binding" } }
    wrong: { kube-controller-manager: only-names-it, kubelet: only-starts-it, kube-apiserver: M04 }
    lights: ["pods/default/agent-*"]

  - say: each-has-one-place
    until: { message: POST, from: "kube-scheduler/*", about: "*/binding" }

  - say: all-run
    chapter: start
    until: { object: daemonsets.apps/default/agent, has: { status.numberReady: 3 } }
    lights: ["pods/default/agent-*"]

  - say: closed
    chapter: control
    do: { kubectl: "cordon node-1" }
    until: { object: nodes/node-1, has: { spec.unschedulable: true } }

  - say: the-one-there
    until: { object: "pods/default/agent-*", has: { spec.nodeName: node-1 } }
    names: { pod: metadata.name }

  - break: end-it
    offer:
      - { text: delete-it, kubectl: "delete pod {pod} --wait=false" }

  - check: where-is-the-new-one
    choose:
      - { value: "1", text: there-again }
      - { value: "0", text: nowhere }
    answer: { count: "pods/default/{new}", has: { spec.nodeName: node-1 }, at: there-all-the-same }
    wrong: { "0": closed-to-others }
    lights: [nodes/node-1]

  - say: a-new-one
    until: { object: "pods/default/agent-*", has: { status.phase: Pending } }
    names: { new: metadata.name }

  - say: there-all-the-same
    chapter: start
    until: { object: "pods/default/{new}", has: { status.phase: Running } }

  - try: repair-is-over
    numbered: no
    lights: [nodes/node-1]
    hints: 3
    solution: { kubectl: "uncordon node-1" }

  - end: open-again
