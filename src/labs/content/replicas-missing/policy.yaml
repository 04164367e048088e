apiVersion: v1
kind: ResourceQuota
metadata: { name: compute }
spec:
  hard: { requests.cpu: '1', requests.memory: 2Gi }
---
apiVersion: v1
kind: LimitRange
metadata: { name: defaults }
spec:
  limits:
    - type: Container
      defaultRequest: { cpu: 250m, memory: 128Mi }
      default: { memory: 256Mi }
      max: { memory: 512Mi }
