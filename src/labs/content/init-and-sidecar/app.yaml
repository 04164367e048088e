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
          image: busybox:1.37
          command:
            - sh
            - -c
            - |
              mkdir -p /data
              region=$(cat /data/region 2>/dev/null || echo unknown)
              while true; do
                echo "$(date +%T) processed a batch in $region" >> /data/app.log
                sleep 5
              done
