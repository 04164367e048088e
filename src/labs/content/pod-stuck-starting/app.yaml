apiVersion: apps/v1
kind: Deployment
metadata: { name: <<app>>, namespace: <<ns>> }
spec:
  selector: { matchLabels: { app: <<app>> } }
  template:
    metadata: { labels: { app: <<app>> } }
    spec:
      terminationGracePeriodSeconds: 2
      volumes: [{ name: settings, configMap: { name: <<app>>-settings } }]
      initContainers:
        - name: wait-for-cache
          image: busybox:1.37
          env: [{ name: CACHE_HOST, value: <<host>> }]
          command: [sh, -c, 'until nc -z -w 2 $CACHE_HOST 6379; do echo "Waiting for $CACHE_HOST"; sleep 5; done']
      containers:
        - name: app
          image: nginx:1.27
          env:
            - name: CACHE_PASSWORD
              valueFrom: { secretKeyRef: { name: cache-auth, key: <<key>> } }
          volumeMounts: [{ name: settings, mountPath: /etc/app }]
