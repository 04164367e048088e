kind: build
level: intermediate
topic: workloads
minutes: 12
competencies: [ckad/design/workloads]
lesson: cronjob-schedule
world: nodes-1

vars:
  ns: [batch, finance, analytics]
  job: [import, reindex, backfill]
  cron: [cleanup, sync, digest]
  completions: { from: 4, to: 6 }
  parallelism: { from: 2, to: 3 }
  retries: { from: 1, to: 3 }
  every: [2, 3]
  deadline: [30, 40, 45]

setup:
  - kubectl create namespace <<ns>>
starts-after: 5s

checks:
  job-settings:
    expect:
      object: jobs.batch/<<ns>>/<<job>>
      has:
        spec.template.spec.containers[*].image: '*busybox:1.37'
        spec.backoffLimit: <<retries>>
        spec.parallelism: <<parallelism>>
  job-complete:
    within: 1m
    expect:
      - { object: jobs.batch/<<ns>>/<<job>>, has: { status.succeeded: <<completions>> }, ready: true }
      - { run: kubectl -n <<ns>> logs job/<<job>>, prints: done }
  cron-settings:
    expect:
      object: cronjobs.batch/<<ns>>/<<cron>>
      has:
        spec.jobTemplate.spec.template.spec.containers[*].image: '*busybox:1.37'
        spec.successfulJobsHistoryLimit: 1
        spec.concurrencyPolicy: Forbid
  schedule:
    experiment:
      - |
        kubectl -n <<ns>> patch cronjob <<cron>> -p '{"spec":{"successfulJobsHistoryLimit":10}}'
      - kubectl -n <<ns>> delete jobs --all
      - wait: <<every>>m
      - wait: <<every>>m
    expect:
      - { object: jobs.batch/<<ns>>/<<cron>>-*, count: 2 }
      - { run: kubectl -n <<ns>> logs -l job-name, prints: done }
      - { object: jobs.batch/<<ns>>/<<cron>>-*, count: 2 }
  deadline:
    experiment:
      - |
        kubectl -n <<ns>> create job hanging --from=cronjob/<<cron>> --dry-run=client -o json |
          jq '.spec.template.spec.containers[0] |= (.command = ["sleep", "600"] | del(.args))
            | .spec.template.spec.terminationGracePeriodSeconds = 1 | del(.metadata.ownerReferences)' |
          kubectl -n <<ns>> create -f -
      - sleep $((<<deadline>> - 5))
      - kubectl -n <<ns>> wait job/hanging --for=jsonpath='{.status.active}'=1 --timeout=1s
    within: 15s
    expect: { object: jobs.batch/<<ns>>/hanging, has: { 'status.conditions[*].type': Failed } }

solutions:
  - |
    kubectl -n <<ns>> apply -f - <<EOF
    apiVersion: batch/v1
    kind: Job
    metadata:
      name: <<job>>
    spec:
      completions: <<completions>>
      parallelism: <<parallelism>>
      backoffLimit: <<retries>>
      template:
        spec:
          restartPolicy: Never
          containers:
            - { name: main, image: "busybox:1.37", command: [echo, done] }
    ---
    apiVersion: batch/v1
    kind: CronJob
    metadata:
      name: <<cron>>
    spec:
      schedule: "*/<<every>> * * * *"
      concurrencyPolicy: Forbid
      successfulJobsHistoryLimit: 1
      jobTemplate:
        spec:
          activeDeadlineSeconds: <<deadline>>
          template:
            spec:
              restartPolicy: Never
              containers:
                - { name: main, image: "busybox:1.37", command: [echo, done] }
    EOF
  - - &job |
      kubectl -n <<ns>> create job <<job>> --image=busybox:1.37 --dry-run=client -o json -- sh -c 'echo done' |
        jq '.spec += {completions: <<completions>>, parallelism: <<parallelism>>, backoffLimit: <<retries>>}' |
        kubectl -n <<ns>> create -f -
    - &cron |
      kubectl -n <<ns>> create cronjob <<cron>> --image=busybox:1.37 --schedule='1-59/<<every>> * * * *' -- echo done
      kubectl -n <<ns>> patch cronjob <<cron>> -p '{"spec":{"concurrencyPolicy":"Forbid","successfulJobsHistoryLimit":1}}'
    - |
      kubectl -n <<ns>> patch cronjob <<cron>> -p '{"spec":{"jobTemplate":{"spec":{"activeDeadlineSeconds":<<deadline>>}}}}'
cheats:
  - - *job
    - *cron
    - |
      kubectl -n <<ns>> patch cronjob <<cron>> -p '{"spec":{"startingDeadlineSeconds":<<deadline>>}}'
