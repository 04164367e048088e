apiVersion: apps/v1
kind: Deployment
metadata: { name: <<app>> }
spec:
  selector: { matchLabels: { app: <<app>> } }
  template:
    metadata: { labels: { app: <<app>> } }
    spec:
      containers:
        - name: app
          image: registry.k8s.io/hpa-example
          resources: <<resources>>
---
apiVersion: v1
kind: Service
metadata: { name: <<app>> }
spec:
  type: NodePort
  selector: { app: <<app>> }
  ports: [{ port: 80, nodePort: 30080 }]
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: <<app>> }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: <<target>> }
  minReplicas: 1
  maxReplicas: 4
  metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }]
