apiVersion: v1
kind: Secret
metadata: { name: site }
stringData: { index.html: members-only }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: <<app>> }
spec:
  selector: { matchLabels: { app: <<app>> } }
  template:
    metadata: { labels: { app: <<app>> } }
    spec:
      securityContext: { runAsNonRoot: true, runAsUser: <<user>>, fsGroup: <<fs-group>> }
      containers:
        - name: nginx
          image: nginxinc/nginx-unprivileged:1.27
          readinessProbe: { httpGet: { path: /, port: 8080 }, periodSeconds: 5 }
          securityContext: { readOnlyRootFilesystem: true }
          volumeMounts:
            - { name: site, mountPath: /usr/share/nginx/html }
            - { name: scratch, mountPath: <<scratch>> }
      volumes:
        - { name: site, secret: { secretName: site, defaultMode: 288 } } # 0440
        - { name: scratch, emptyDir: {} }
