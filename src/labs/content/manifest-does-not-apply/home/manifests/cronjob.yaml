apiVersion: <<cronjob-api>>
kind: CronJob
metadata:
  name: reindex
spec:
  schedule: 30 2 * * *
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: reindex
              image: busybox:1.37
              command: [echo, reindexed]
