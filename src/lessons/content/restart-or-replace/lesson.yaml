minutes: 3
number: 7
topic: workloads
exams: [cka/workloads, cka/troubleshooting]
after: [it-comes-back]
asks: [restart-count, what-crash-loop-means]
keywords: CrashLoopBackOff RESTARTS restart restartPolicy kubelet crash
terms: [term-restart-policy, term-restarts, term-crash-loop, term-replacement]
commands:
  - kubectl get pods -o wide
  - kubectl describe pod POD
  - kubectl logs POD --previous
docs: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
goal:
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
steps:
  - question: who-mends-what
    subjects: ["kubelet/*", kube-controller-manager]

  - say: three-run
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 3 }
    names: { pod: metadata.name }
    subjects: ["pods/default/{pod}", "pod-field:status.podIP", "nodes/*"]

  - predict: same-or-new
    chapter: start
    choose:
      - { value: "1", text: same-pod }
      - { value: "0", text: new-pod }
    answer: { count: "pods/default/{pod}", at: runs-again }
    wrong: { "0": M10 }
    subjects: ["pods/default/{pod}", "pod-field:status.podIP", "nodes/*"]

  - say: it-has-ended
    do: { kubectl: "exec {pod} -- sh -c 'kill 1'" }
    until: { state: Exited, chart: container, about: "*default/{pod}/*" }
    xray: { part: kubelet, about: "pods/default/{pod}" }
    subjects: ["container:nginx", pause]

  - say: runs-again
    until: { object: "pods/default/{pod}", has: { status.containerStatuses.0.restartCount: 1, status.containerStatuses.0.ready: true } }
    xray: { part: kubelet, about: "pods/default/{pod}" }
    subjects: [restarts, "container:nginx"]

  - say: restart-policy
    numbered: no
    subjects: ["pods/default/{pod}", "field:spec.restartPolicy", "field:status.containerStatuses.0.lastState.terminated.exitCode", "pod-field:status.podIP"]

  - say: it-waits-now
    do: { kubectl: "exec {pod} -- sh -c 'kill 1'" }
    until: { object: "pods/default/{pod}", has: { status.containerStatuses.0.state.waiting.reason: CrashLoopBackOff } }
    xray: { part: kubelet, about: "pods/default/{pod}" }
    subjects: [status, back-off]

  - say: third-start
    until: { object: "pods/default/{pod}", has: { status.containerStatuses.0.restartCount: 2, status.containerStatuses.0.ready: true } }
    xray: { part: kubelet, about: "pods/default/{pod}" }
    subjects: [restarts, "container:nginx"]

  - break: the-whole-pod
    chapter: control
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    offer:
      - { text: delete-it, kubectl: "delete pod {pod} --wait=false" }
    subjects: ["pods/default/{pod}", "field:metadata.ownerReferences.0.kind", "pod-field:status.podIP"]

  - say: a-new-pod
    until: { object: "pods/default/shop-*", has: { status.phase: Pending } }
    names: { new: metadata.name }
    xray: { part: kube-controller-manager, about: "controller:replicaset" }
    subjects: [desired, actual, write]

  - check: how-often-restarted
    choose: [0, 2, 3]
    answer: { field: status.containerStatuses.0.restartCount, of: "pods/default/{new}", at: begins-at-zero }
    wrong: { "2": not-the-same, "3": not-the-same }
    subjects: ["pods/default/{new}", "pods/default/{pod}"]

  - say: begins-at-zero
    chapter: start
    until: { object: "pods/default/{new}", has: { status.phase: Running } }
    subjects: ["pods/default/{new}", "field:status.containerStatuses.0.restartCount", "pod-field:status.podIP"]

  - end: two-levels
