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
    subjects: [jobs.batch/default/report, "field:spec.backoffLimit", "field:spec.template.spec.restartPolicy"]

  - say: first-failed
    chapter: start
    until: { object: "pods/default/report-*", has: { status.phase: Failed } }
    names: { first: metadata.name }
    subjects: [jobs.batch/default/report, "field:spec.backoffLimit", "field:spec.template.spec.restartPolicy", "pods/default/report-*"]

  - predict: how-many-in-all
    choose: [1, 2, 3]
    answer: { count: "pods/default/report-*", at: given-up }
    wrong: { "1": no-retry, "2": first-counts }
    subjects: [jobs.batch/default/report, "field:spec.backoffLimit", "field:spec.template.spec.restartPolicy", "pods/default/report-*"]

  - say: second-try
    chapter: control
    until: { object: "pods/default/report-*", has: { status.phase: Pending } }
    subjects: [jobs.batch/default/report, "field:spec.backoffLimit", "field:status.failed", "pods/default/report-*", "time:jobs.batch/default/report"]

  - say: third-try
    replaces: [second-failed]
    chapter: control
    until: { object: "pods/default/report-*", count: 3 }
    subjects: [jobs.batch/default/report, "field:spec.backoffLimit", "field:status.failed", "pods/default/report-*", "time:jobs.batch/default/report"]

  - say: given-up
    until:
      object: jobs.batch/default/report
      has: { status.conditions.1.type: Failed, status.conditions.1.reason: BackoffLimitExceeded }
    subjects: [jobs.batch/default/report, "field:spec.backoffLimit", "field:status.failed", "field:status.conditions.1.reason", "pods/default/report-*", "time:jobs.batch/default/report"]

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
    subjects: [jobs.batch/default/report, "field:spec.backoffLimit", "field:status.failed", "field:status.conditions.1.reason", "pods/default/report-*", "time:jobs.batch/default/report"]

  - say: complete
    chapter: start
    until: { object: jobs.batch/default/hello, has: { status.conditions.1.type: Complete } }
    subjects: [jobs.batch/default/hello, "field:status", "field:status.succeeded", "pods/default/hello-*"]

  - check: what-is-left
    choose: [0, 1, 4]
    answer: { count: "pods/default/*" }
    wrong: { "0": kept, "1": kept }
    subjects: ["jobs.batch/default/*"]

  - say: logs-remain
    numbered: no
    show: { logs: "pods/default/{first}", mark: [no data] }
    subjects: ["pods/default/*"]

  - end: a-job-ends

dial:
  values: [0, 1, 2, 3, 4, 5]
  start: 2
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
                containers: [{ name: report, image: "busybox:1.36", command: [sh, -c, "exit 1"] }]
    - wait: 360s
  every: 6s
  plot:
    - { text: failed, color: failed, count: { objects: pods/default/*, has: { status.phase: Failed } } }
  figure:
    measure: seconds-until
    count: { objects: jobs.batch/default/report, has: { "status.conditions[*].type": Failed } }
