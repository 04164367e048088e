apiVersion: batch/v1
kind: CronJob
metadata: { name: <<app>> }
spec:
  schedule: '<<schedule>>'
  suspend: <<suspend>>
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      activeDeadlineSeconds: <<deadline>>
      template:
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 2
          containers:
            - name: report
              image: busybox:1.37
              command: [sh, -c, 'echo "Collecting data"; sleep 30; echo "Report sent"']
