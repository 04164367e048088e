apiVersion: apps/v1
kind: Deployment
metadata: { name: <<app>>, namespace: <<ns>> }
spec:
  selector: { matchLabels: { app: <<app>> } }
  template:
    metadata: { labels: { app: <<app>> } }
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: app
          image: polinux/stress
          command:
            - sh
            - -c
            - |
              touch /tmp/healthy
              sleep 100
              echo "Loading <<size>> MiB of data"
              exec stress --vm 1 --vm-bytes <<size>>M
          resources: { requests: { memory: 64Mi }, limits: { memory: <<limit>> } }
          livenessProbe:
            exec: { command: [sh, -c, 'sleep 2; cat <<file>>'] }
            periodSeconds: 40
            timeoutSeconds: <<timeout>>
