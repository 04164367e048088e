minutes: 2
number: 26
exams: [cka/workloads, ckad/design]
after: [first-pod]
asks: [how-many-retries, pods-stay]
keywords: Job backoffLimit CrashLoopBackOff restartPolicy
goal:
  - { object: jobs.batch/default/report, has: { status.failed: 3 } }
  - { object: jobs.batch/default/hello, has: { status.succeeded: 1 } }
steps:
  - question: how-long-does-it-try

  - say: asked-for
    do:
      kubectl: apply -f report.yaml
      files:
        report.yaml: |
          apiVersion: batch/v1
          kind: Job
          metadata: { name: report }
          spec:
            backoffLimit: 2
            template:
              spec:
                restartPolicy: Never
                containers:
                  - name: report
                    image: busybox:1.36
                    command: [sh, -c, "echo no data; exit 1"]
    until: { object: jobs.batch/default/report }
    lights: [kubectl]

  - say: first-failed
    chapter: start
    until: { object: "pods/default/report-*", has: { status.phase: Failed } }
    names: { first: metadata.name }

  - predict: how-many-in-all
    choose: [1, 2, 3]
    answer: { count: "pods/default/report-*", at: given-up }
    wrong: { "1": no-retry, "2": first-counts }
    lights: ["pods/default/{first}"]

  - say: second-try
    chapter: control
    until: { object: "pods/default/report-*", has: { status.phase: Pending } }
    names: { second: metadata.name }
    lights: ["kube-controller-manager/cp-1"]

  - say: second-failed
    chapter: start
    until: { object: "pods/default/{second}", has: { status.phase: Failed } }

  - say: third-try
    chapter: control
    until: { object: "pods/default/report-*", has: { status.phase: Pending } }
    lights: ["kube-controller-manager/cp-1"]

  - say: given-up
    until:
      object: jobs.batch/default/report
      has: { status.conditions.1.type: Failed, status.conditions.1.reason: BackoffLimitExceeded }
    lights: ["kube-controller-manager/cp-1"]

  - break: one-that-works
    chapter: ask
    offer:
      - text: run-hello
        kubectl: apply -f hello.yaml
        files:
          hello.yaml: |
            apiVersion: batch/v1
            kind: Job
            metadata: { name: hello }
            spec:
              template:
                spec:
                  restartPolicy: Never
                  containers:
                    - name: hello
                      image: busybox:1.36
                      command: [echo, hello]

  - say: complete
    chapter: start
    until: { object: jobs.batch/default/hello, has: { status.conditions.1.type: Complete } }
    lights: ["pods/default/hello-*"]

  - check: what-is-left
    choose: [0, 1, 4]
    answer: { count: "pods/default/*" }
    wrong: { "0": kept, "1": kept }

  - end: a-job-ends
