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
setup:
  - do: { kubectl: "create deployment shop --image=nginx:1.27 --replicas=3" }
    until: { object: "pods/default/shop-*", has: { status.phase: Running }, count: 3 }
    names: { pod: metadata.name }
    wait: 10s
steps:
  - question: who-mends-what
    replaces: [three-run]
    subjects: ["pod:pods/default/{pod}", "with:restarts", "hide:policy", "if:run:*=stopped"]

  - predict: same-or-new
    chapter: start
    choose:
      - { value: "1", text: same-pod }
      - { value: "0", text: new-pod }
    answer: { count: "pods/default/{pod}", at: runs-again }
    wrong: { "0": M10 }
    subjects: ["pod:pods/default/{pod}", "with:restarts", "hide:policy", "if:run:*=kill 1"]

  - say: it-has-ended
    do: { kubectl: "exec {pod} -- sh -c 'kill 1'" }
    until: { message: CreateContainer, about: "pods/default/{pod}" }
    subjects: ["pod:pods/default/{pod}", "with:restarts", "hide:policy"]

  - say: runs-again
    replaces: [{ step: restart-policy, numbered: no }]
    until: { object: "pods/default/{pod}", has: { status.containerStatuses.0.restartCount: 1, status.containerStatuses.0.ready: true } }
    wait: 10s
    subjects: ["pod:pods/default/{pod}", "with:restarts"]

  - say: it-waits-now
    do: { kubectl: "exec {pod} -- sh -c 'kill 1'" }
    until: { state: Exited, chart: container, about: "*default/{pod}/*" }
    wait: 7s
    subjects: ["pod:pods/default/{pod}", "with:restarts"]

  - say: third-start
    until: { object: "pods/default/{pod}", has: { status.containerStatuses.0.restartCount: 2, status.containerStatuses.0.ready: true } }
    wait: 8s
    subjects: ["pod:pods/default/{pod}", "with:restarts"]

  - break: the-whole-pod
    chapter: control
    until: { object: deployments.apps/default/shop, has: { status.readyReplicas: 3 } }
    offer:
      - { text: delete-it, kubectl: "delete pod {pod} --wait=false" }
    subjects: ["pod:pods/default/{pod}", "with:restarts", "if:pods/default/{pod}=deleted"]

  - check: how-often-restarted
    replaces: [a-new-pod]
    until: { object: "pods/default/shop-*", has: { status.phase: Pending } }
    names: { new: metadata.name }
    choose: [0, 2, 3]
    answer: { field: status.containerStatuses.0.restartCount, of: "pods/default/{new}", at: begins-at-zero }
    wrong: { "2": not-the-same, "3": not-the-same }
    subjects: ["pod:pods/default/{pod}", "with:restarts", "pods/default/{new}", "hide:restarts", "hide:policy", "hide:restarter"]

  - say: begins-at-zero
    chapter: start
    until: { object: "pods/default/{new}", has: { status.phase: Running } }
    wait: 1s
    subjects: ["pod:pods/default/{pod}", "with:restarts", "pods/default/{new}", "hide:policy", "hide:restarter"]

  - end: two-levels
    subjects: ["pod:pods/default/{pod}", "with:restarts", "pods/default/{new}", "hide:policy"]
