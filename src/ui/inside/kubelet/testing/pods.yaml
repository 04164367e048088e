apiVersion: v1
kind: ConfigMap
metadata: { name: shop }
data: { price: "5" }
---
apiVersion: v1
kind: Pod
metadata: { name: shop }
spec:
  nodeName: node-1
  initContainers:
    - { name: migrate, image: "busybox:1.36", command: [sh, -c, "sleep 5"] }
    - name: log-shipper
      image: busybox:1.36
      restartPolicy: Always
      command: [sh, -c, "sleep 3600"]
      volumeMounts: [{ name: logs, mountPath: /logs }]
  containers:
    - name: web
      image: nginx:1.27
      ports: [{ containerPort: 80 }]
      env: [{ name: PRICE, valueFrom: { configMapKeyRef: { name: shop, key: price } } }]
      volumeMounts: [{ name: settings, mountPath: /etc/shop }, { name: logs, mountPath: /var/log/shop }]
      lifecycle: { preStop: { sleep: { seconds: 5 } } }
      readinessProbe: { periodSeconds: 2, httpGet: { path: /index.html, port: 80 } }
  volumes:
    - { name: settings, configMap: { name: shop } }
    - { name: logs, emptyDir: {} }
---
apiVersion: v1
kind: Pod
metadata: { name: hangs }
spec:
  nodeName: node-1
  terminationGracePeriodSeconds: 2
  containers:
    - name: app
      image: busybox:1.36
      command: [sh, -c, "sleep 4; touch /tmp/healthy; sleep 16; rm /tmp/healthy; sleep 3600"]
      startupProbe: { periodSeconds: 2, failureThreshold: 10, exec: { command: [cat, /tmp/healthy] } }
      livenessProbe: { periodSeconds: 5, exec: { command: [cat, /tmp/healthy] } }
      readinessProbe: { periodSeconds: 2, exec: { command: [cat, /tmp/healthy] } }
---
apiVersion: v1
kind: Pod
metadata: { name: leaks }
spec:
  nodeName: node-1
  containers:
    - name: app
      image: polinux/stress
      command: [stress, --vm, "1", --vm-bytes, 250M]
      resources: { requests: { memory: 50Mi }, limits: { memory: 100Mi } }
---
apiVersion: v1
kind: Pod
metadata: { name: cache }
spec:
  nodeName: node-1
  containers:
    - name: app
      image: polinux/stress
      command: [stress, --vm, "1", --vm-bytes, 2G]
      resources: { requests: { memory: 1Gi }, limits: { memory: 3Gi } }
---
apiVersion: v1
kind: Pod
metadata: { name: typo }
spec:
  nodeName: node-1
  containers: [{ name: web, image: "nginx:1.82" }]
