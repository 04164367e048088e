minutes: 2
number: 26
topic: workloads
exams: [cka/workloads, ckad/design]
after: [first-pod]
asks: [how-many-retries, pods-stay]
keywords: Job backoffLimit CrashLoopBackOff restartPolicy
terms: [term-job, term-limit, term-backoff, term-restart]
commands:
  - kubectl create job hello --image=busybox:1.36 -- echo hello
  - kubectl get jobs,pods
  - kubectl logs job/hello
  - kubectl delete job hello
docs: https://kubernetes.io/docs/concepts/workloads/controllers/job/
goal:
  - { object: jobs.batch/default/report, has: { status.failed: 3 } }
  - { object: jobs.batch/default/hello, has: { status.succeeded: 1 } }
setup:
  - do:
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
    until: { object: "pods/default/report-*", has: { spec.nodeName: "*" } }
steps:
  - question: how-long-does-it-try
    replaces: [asked-for]
    subjects: ["jobs:jobs.batch/default/report", "hide:retries"]

  - say: first-failed
    chapter: start
    until: { object: "pods/default/report-*", has: { status.phase: Failed } }
    subjects: ["jobs:jobs.batch/default/report", "hide:retries"]

  - predict: how-many-in-all
    choose: [1, 2, 3]
    answer: { count: "pods/default/report-*", at: given-up }
    wrong: { "1": no-retry, "2": first-counts }
    subjects: ["jobs:jobs.batch/default/report", "hide:retries"]

  - say: second-try
    chapter: control
    until: { object: "pods/default/report-*", has: { status.phase: Pending } }
    subjects: ["jobs:jobs.batch/default/report"]

  - say: third-try
    replaces: [second-failed]
    chapter: control
    until: { object: "pods/default/report-*", count: 3 }
    subjects: ["jobs:jobs.batch/default/report"]

  - say: given-up
    until:
      object: jobs.batch/default/report
      has: { status.conditions.1.type: Failed, status.conditions.1.reason: BackoffLimitExceeded }
    wait: 3s
    subjects: ["jobs:jobs.batch/default/report"]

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
    subjects: ["jobs:jobs.batch/default/report"]

  - say: complete
    chapter: start
    until: { object: jobs.batch/default/hello, has: { status.conditions.1.type: Complete } }
    subjects: ["jobs:jobs.batch/default/report", jobs.batch/default/hello]

  - check: what-is-left
    choose: [0, 1, 4]
    answer: { count: "pods/default/*" }
    wrong: { "0": kept, "1": kept }
    subjects: ["jobs:jobs.batch/default/report", jobs.batch/default/hello, "hide:pods"]

  - say: logs-remain
    numbered: no
    subjects: ["jobs:jobs.batch/default/report", jobs.batch/default/hello, "with:logs"]

  - end: a-job-ends
    subjects: ["jobs:jobs.batch/default/report"]

dial:
  values: [0, 1, 2, 3, 4]
  start: 3
  run:
    - kubectl: apply -f report.yaml
      files:
        report.yaml: |
          apiVersion: batch/v1
          kind: Job
          metadata: { name: report }
          spec:
            backoffLimit: {value}
            template:
              spec:
                restartPolicy: Never
                containers: [{ name: report, image: "busybox:1.36", command: [sh, -c, "echo no data; exit 1"] }]
    - wait: 180s
  subjects: ["jobs:jobs.batch/default/report"]
