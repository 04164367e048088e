kind: troubleshoot
level: intermediate
topic: workloads
minutes: 8
competencies: [ckad/design/workloads, ckad/observability/debugging]
lesson: cronjob-schedule
world: nodes-1

vars:
  ns: [reports, finance, analytics]
  app: [sales-report, usage-export, stock-report]
  schedule: '*/2 * * * *'
  suspend: 'false'
  deadline: 90

setup:
  - kubectl create namespace <<ns>>
  - kubectl -n <<ns>> apply -f app.yaml
starts-after: 5m

checks:
  result:
    within: 3m
    expect: { object: jobs.batch/<<ns>>/<<app>>-*, where: { status.succeeded: 1 } }
  work-kept:
    guard: true
    expect:
      object: cronjobs.batch/<<ns>>/<<app>>
      has: { spec.concurrencyPolicy: [Forbid, Replace], spec.jobTemplate.spec.activeDeadlineSeconds: '<= 120' }
      unchanged: ['spec.jobTemplate.spec.template.spec.containers[0].command']
  regular:
    weight: 2
    experiment:
      - |
        kubectl -n <<ns>> patch cronjob <<app>> -p '{"spec":{"successfulJobsHistoryLimit":10}}'
      - kubectl -n <<ns>> delete jobs --all
      - wait: 12m
    expect: { object: jobs.batch/<<ns>>/<<app>>-*, where: { status.succeeded: 1 }, count: [5, 6] }

cheats:
  - kubectl -n <<ns>> create job <<app>>-manual --from=cronjob/<<app>>
  - |
    kubectl -n <<ns>> patch cronjob <<app>> -p '{"spec":{"schedule":"*/3 * * * *"}}'

faults:
  suspended:
    set: { suspend: 'true' }
    fixed: { object: cronjobs.batch/<<ns>>/<<app>>, lacks: { spec.suspend: true } }
    clue: { run: kubectl -n <<ns>> get cronjobs, prints: [<<app>>, 'True'] }
    solutions:
      - |
        kubectl -n <<ns>> patch cronjob <<app>> -p '{"spec":{"suspend":false}}'
      - kubectl -n <<ns>> get cronjob <<app>> -o json | jq 'del(.spec.suspend)' | kubectl replace --force -f -
  schedule:
    set: { schedule: ['0 */2 * * *', '* 2 * * *'] }
    fixed: { object: cronjobs.batch/<<ns>>/<<app>>, lacks: { spec.schedule: '<<schedule>>' } }
    clue: { run: kubectl -n <<ns>> get cronjobs, prints: '<<schedule>>' }
    solutions:
      - |
        kubectl -n <<ns>> patch cronjob <<app>> -p '{"spec":{"schedule":"*/2 * * * *"}}'
      - |
        kubectl -n <<ns>> patch cronjob <<app>> -p '{"spec":{"schedule":"1-59/2 * * * *"}}'
    cheats:
      - |
        kubectl -n <<ns>> patch cronjob <<app>> -p '{"spec":{"schedule":"* * * * *"}}'
  deadline:
    set: { deadline: [10, 15] }
    fixed: { object: cronjobs.batch/<<ns>>/<<app>>, has: { spec.jobTemplate.spec.activeDeadlineSeconds: '> 30' } }
    lesson: job-fails
    clue: { run: kubectl -n <<ns>> describe jobs, prints: DeadlineExceeded }
    solutions:
      - |
        kubectl -n <<ns>> patch cronjob <<app>> -p '{"spec":{"jobTemplate":{"spec":{"activeDeadlineSeconds":90}}}}'
      - |
        kubectl -n <<ns>> get cronjob <<app>> -o json | jq '.spec.jobTemplate.spec.activeDeadlineSeconds = 120' | kubectl replace -f -
