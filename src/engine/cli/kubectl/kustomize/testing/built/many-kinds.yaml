apiVersion: v1
data:
  A: "1"
  B: two words
kind: ConfigMap
metadata:
  annotations:
    note: hi
  labels:
    l: "1"
  name: a-one
---
apiVersion: v1
data:
  html: <a>&b
  q: quoted
kind: ConfigMap
metadata:
  annotations:
    note: hi
  name: a-two-cd2gbbcgdd
---
apiVersion: v1
kind: Service
metadata:
  name: a-db
spec:
  clusterIP: None
  ports:
  - port: 5432
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: a-db
spec:
  selector:
    matchLabels:
      app: db
  serviceName: a-db
  template:
    metadata:
      labels:
        app: db
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: db
            topologyKey: x
      containers:
      - image: postgres
        name: c
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: a-tick
spec:
  jobTemplate:
    spec:
      template:
        spec:
          containers:
          - envFrom:
            - configMapRef:
                name: a-one
            image: reg.io:5000/busybox:1@sha256:abc
            name: c
          restartPolicy: Never
          volumes:
          - name: v
            projected:
              sources:
              - configMap:
                  name: a-two-cd2gbbcgdd
              - configMap:
                  name: other
  schedule: '* * * * *'
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: a-db
spec:
  maxReplicas: 3
  scaleTargetRef:
    apiVersion: apps/v1
    kind: StatefulSet
    name: a-db
---
apiVersion: example.com/v1
kind: Gadget
metadata:
  name: a-g
spec:
  deep:
    containers:
    - image: postgres
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: a-np
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app: web
  podSelector:
    matchLabels:
      app: db
