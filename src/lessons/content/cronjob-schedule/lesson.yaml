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
setup:
  - do:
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
steps:
  - question: on-a-schedule
    replaces: [created, who-owns-the-pod]
    subjects: ["jobs:cronjobs.batch/default/backup", "hide:history", "hide:policy"]

  - say: first-job
    replaces: [first-run]
    chapter: control
    until: { object: "jobs.batch/default/backup-*", has: { status.succeeded: 1 } }
    names: { first: metadata.name }
    wait: 10s
    subjects: ["jobs:cronjobs.batch/default/backup", "hide:history", "hide:policy"]

  - predict: how-many-kept
    choose: [1, 3, 4]
    answer: { count: "jobs.batch/default/backup-*", at: history }
    wrong: { "1": new-job-each-time, "4": not-all }
    subjects: ["jobs:cronjobs.batch/default/backup", "hide:history", "hide:policy"]

  - say: history
    until: { gone: "pods/default/{first}-*" }
    wait: 25s
    subjects: ["jobs:cronjobs.batch/default/backup", "hide:policy"]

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
    subjects: ["jobs:cronjobs.batch/default/backup", "hide:history", "hide:policy", "if:cronjobs.batch/default/backup=sleep 300"]

  - predict: how-many-at-once
    chapter: start
    until: { object: "pods/default/backup-*", has: { status.phase: Running, spec.containers.0.command.0: sleep } }
    wait: 30s
    choose: [1, 2]
    answer: { running: "default/backup-*", at: overlap }
    wrong: { "1": does-not-wait }
    subjects: ["jobs:cronjobs.batch/default/backup", "hide:history", "hide:policy"]

  - say: overlap
    until: { object: "pods/default/backup-*", has: { status.phase: Running }, count: 2 }
    wait: 30s
    subjects: ["jobs:cronjobs.batch/default/backup", "hide:history"]

  - try: forbid-it
    chapter: control
    hints: 3
    solution: { kubectl: "patch cronjob backup -p '{\"spec\":{\"concurrencyPolicy\":\"Forbid\"}}'" }
    subjects: ["jobs:cronjobs.batch/default/backup", "hide:history"]

  - check: how-many-now
    until: { object: cronjobs.batch/default/backup, has: { spec.concurrencyPolicy: Forbid } }
    choose: [1, 2, 3]
    answer: { running: "default/backup-*", at: skipped }
    wrong: { "1": stops-nothing, "3": no-new-job }
    subjects: ["jobs:cronjobs.batch/default/backup", "hide:history"]

  - say: skipped
    until: { object: "events/default/backup.*", has: { reason: JobAlreadyActive } }
    wait: 30s
    subjects: ["jobs:cronjobs.batch/default/backup", "hide:history"]

  - end: summary
    subjects: ["recall:overlap"]
