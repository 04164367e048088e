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
setup:
  - do:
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
steps:
  - question: who-sees-to-it
    replaces: [no-number]
    subjects: ["placement:daemonsets.apps/default/agent"]

  - say: three-are-made
    replaces: [{ step: pinned, numbered: no }]
    chapter: control
    until: { object: "pods/default/agent-*" }
    names: { first: metadata.name }
    subjects: ["placement:pods/default/{first}", "with:controllers", "hide:queue", "hide:tolerations"]

  - predict: who-places-them
    chapter: choose
    click: part
    answer: { sender: { message: POST, about: "*/binding" } }
    wrong: { kube-controller-manager: only-names-it, kubelet: only-starts-it, kube-apiserver: M04 }
    subjects: ["placement:pods/default/{first}", "with:apiserver", "with:controllers", "hide:counts", "hide:queue", "hide:tolerations"]

  - say: all-run
    replaces: [each-has-one-place]
    chapter: start
    until: { object: daemonsets.apps/default/agent, has: { status.numberReady: 3 } }
    subjects: ["placement:daemonsets.apps/default/agent", "with:controllers", kube-scheduler, "hide:tolerations"]

  - say: closed
    chapter: control
    do: { kubectl: "cordon node-1" }
    until: { object: nodes/node-1, has: { spec.unschedulable: true } }
    subjects: ["placement:daemonsets.apps/default/agent", "with:others", "hide:tolerations"]

  - break: end-it
    replaces: [the-one-there]
    until: { object: "pods/default/agent-*", has: { spec.nodeName: node-1 } }
    names: { pod: metadata.name }
    offer:
      - { text: delete-it, kubectl: "delete pod {pod} --wait=false" }
    subjects: ["placement:pods/default/{pod}", "with:others", "hide:tolerations", "if:pods/default/{pod}=deleted"]

  - check: where-is-the-new-one
    choose:
      - { value: "1", text: there-again }
      - { value: "0", text: nowhere }
    answer: { count: "pods/default/{new}", has: { spec.nodeName: node-1 }, at: there-all-the-same }
    wrong: { "0": closed-to-others }
    until: { object: "pods/default/{pod}", has: { metadata.deletionTimestamp: "*" } }
    subjects: ["placement:pods/default/{pod}", "hide:tolerations"]

  - say: a-new-one
    until: { object: "pods/default/agent-*", has: { status.phase: Pending } }
    names: { new: metadata.name }
    subjects: ["placement:pods/default/{new}", "hide:verdicts", "hide:deleted"]

  - say: there-all-the-same
    replaces: [{ step: tolerated, numbered: no }]
    chapter: start
    until: { object: "pods/default/{new}", has: { status.phase: Running } }
    subjects: ["placement:pods/default/{new}", "with:others", "hide:verdicts"]

  - try: repair-is-over
    numbered: no
    hints: 3
    solution: { kubectl: "uncordon node-1" }
    subjects: ["placement:daemonsets.apps/default/agent", "with:others", nodes/node-1]

  - end: open-again
    replaces: [{ step: uncordoned, numbered: no }]
    subjects: ["placement:daemonsets.apps/default/agent", "with:controllers"]
