minutes: 4
number: 26b
topic: workloads
exams: [cka/workloads, ckad/design]
after: [job-fails]
asks: [run-every-night, runs-overlap, old-jobs-vanish]
keywords: CronJob cron crontab schedule concurrencyPolicy Forbid successfulJobsHistoryLimit timeZone 定时任务
terms: [term-cronjob, term-schedule, term-concurrency, term-history]
commands:
  - kubectl create cronjob hi --image=busybox --schedule=@daily -- id
  - kubectl create job hi-now --from=cronjob/hi
  - kubectl get cronjobs,jobs,pods
  - kubectl delete cronjob hi
docs: https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/
goal:
  - { object: cronjobs.batch/default/backup, has: { spec.concurrencyPolicy: Forbid } }
steps:
  - question: on-a-schedule

  - say: created
    do:
      kubectl: apply -f backup.yaml
      files:
        backup.yaml: |
          apiVersion: batch/v1
          kind: CronJob
          metadata: { name: backup }
          spec:
            schedule: "* * * * *"
            jobTemplate:
              spec:
                template:
                  spec:
                    restartPolicy: Never
                    containers:
                      - name: backup
                        image: busybox:1.36
                        command: [echo, backup done]
    until: { object: cronjobs.batch/default/backup }
    subjects: [cronjobs.batch/default/backup, "field:spec.schedule", "field:status.lastScheduleTime"]

  - predict: who-owns-the-pod
    choose: [CronJob, Job]
    answer: { field: metadata.ownerReferences.0.kind, of: "pods/default/{pod}", at: first-run }
    wrong: { CronJob: only-jobs }
    subjects: [cronjobs.batch/default/backup, "field:spec.schedule", "field:status.lastScheduleTime"]

  - say: first-job
    chapter: control
    until: { object: "jobs.batch/default/backup-*" }
    names: { first: metadata.name }
    subjects: [cronjobs.batch/default/backup, "jobs.batch/default/{first}", kube-controller-manager]

  - say: first-run
    chapter: start
    until: { object: "pods/default/{first}-*", has: { spec.nodeName: "*" } }
    names: { pod: metadata.name }
    subjects: ["pods/default/{pod}", "field:metadata.ownerReferences.0.kind", "field:spec.nodeName", kube-controller-manager]

  - predict: how-many-kept
    chapter: control
    until: { object: "jobs.batch/default/{first}", has: { status.succeeded: 1 } }
    choose: [1, 3, 4]
    answer: { count: "jobs.batch/default/backup-*", at: history }
    wrong: { "1": new-job-each-time, "4": not-all }
    subjects: [cronjobs.batch/default/backup, "field:spec.schedule", "field:status.lastScheduleTime", "pods/default/backup-*"]

  - say: history
    until: { gone: "pods/default/{pod}" }
    subjects: [cronjobs.batch/default/backup, "field:spec.successfulJobsHistoryLimit", "field:spec.failedJobsHistoryLimit", "pods/default/backup-*"]

  - break: slow-down
    offer:
      - text: apply-slow
        kubectl: apply -f backup-slow.yaml
        files:
          backup-slow.yaml: |
            apiVersion: batch/v1
            kind: CronJob
            metadata: { name: backup }
            spec:
              schedule: "* * * * *"
              jobTemplate:
                spec:
                  template:
                    spec:
                      restartPolicy: Never
                      containers:
                        - name: backup
                          image: busybox:1.36
                          command: [sleep, "300"]
    subjects: [cronjobs.batch/default/backup, "field:spec.schedule", "field:spec.jobTemplate.spec.template.spec.containers.0.command", "pods/default/backup-*"]

  - predict: how-many-at-once
    chapter: start
    until: { object: "pods/default/backup-*", has: { status.phase: Running, spec.containers.0.command.0: sleep } }
    choose: [1, 2]
    answer: { running: "default/backup-*", at: overlap }
    wrong: { "1": does-not-wait }
    subjects: [cronjobs.batch/default/backup, "field:spec.schedule", "field:spec.jobTemplate.spec.template.spec.containers.0.command", "pods/default/backup-*"]

  - say: overlap
    until: { object: "pods/default/backup-*", has: { status.phase: Running }, count: 2 }
    subjects: [cronjobs.batch/default/backup, "field:spec.schedule", "field:spec.concurrencyPolicy", "field:status.lastScheduleTime", "pods/default/backup-*"]

  - try: forbid-it
    chapter: control
    hints: 3
    solution: { kubectl: "patch cronjob backup -p '{\"spec\":{\"concurrencyPolicy\":\"Forbid\"}}'" }
    subjects: [cronjobs.batch/default/backup, "field:spec.schedule", "field:spec.concurrencyPolicy"]

  - check: how-many-now
    until: { object: cronjobs.batch/default/backup, has: { spec.concurrencyPolicy: Forbid } }
    choose: [1, 2, 3]
    answer: { running: "default/backup-*", at: skipped }
    wrong: { "1": stops-nothing, "3": no-new-job }
    subjects: [cronjobs.batch/default/backup, "field:spec.schedule", "field:spec.concurrencyPolicy", "field:status.lastScheduleTime", "pods/default/backup-*"]

  - say: skipped
    until: { object: "events/default/backup.*", has: { reason: JobAlreadyActive } }
    show: { events: cronjobs.batch/default/backup, mark: [JobAlreadyActive] }
    subjects: ["pods/default/backup-*"]

  - end: summary
