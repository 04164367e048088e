minutes: 3
number: 7
exams: [cka/workloads, cka/troubleshooting]
after: [it-comes-back]
asks: [restart-count, what-crash-loop-means]
keywords: CrashLoopBackOff RESTARTS restart restartPolicy kubelet crash
goal:
  - { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
steps:
  - question: who-mends-what

  - say: three-run
    do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 3 }
    names: { pod: metadata.name }
    lights: ["pods/default/shop-*"]

  - predict: same-or-new
    chapter: start
    choose:
      - { value: "1", text: same-pod }
      - { value: "0", text: new-pod }
    answer: { count: "pods/default/{pod}", at: runs-again }
    wrong: { "0": M10 }
    lights: ["pods/default/{pod}"]

  - say: it-has-ended
    do: { kubectl: "exec {pod} -- sh -c 'kill 1'" }
    until: { state: Exited, chart: container, about: "*default/{pod}/*" }

  - say: runs-again
    until: { object: "pods/default/{pod}", has: { status.containerStatuses.0.restartCount: 1, status.containerStatuses.0.ready: true } }

  - say: it-waits-now
    do: { kubectl: "exec {pod} -- sh -c 'kill 1'" }
    until: { object: "pods/default/{pod}", has: { status.containerStatuses.0.state.waiting.reason: CrashLoopBackOff } }

  - say: third-start
    until: { object: "pods/default/{pod}", has: { status.containerStatuses.0.restartCount: 2, status.containerStatuses.0.ready: true } }

  - break: the-whole-pod
    chapter: control
    offer:
      - { text: delete-it, kubectl: "delete pod {pod} --wait=false" }

  - say: a-new-pod
    until: { object: "pods/default/shop-*", has: { status.phase: Pending } }
    names: { new: metadata.name }
    lights: ["kube-controller-manager/cp-1"]

  - check: how-often-restarted
    choose: [0, 2, 3]
    answer: { field: status.containerStatuses.0.restartCount, of: "pods/default/{new}", at: begins-at-zero }
    wrong: { "2": not-the-same, "3": not-the-same }
    lights: ["pods/default/{new}"]

  - say: begins-at-zero
    chapter: start
    until: { object: "pods/default/{new}", has: { status.phase: Running } }

  - end: two-levels
