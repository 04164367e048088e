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
    tier: data
  name: a-one-b
  namespace: shop
---
apiVersion: v1
data:
  z: "1"
kind: ConfigMap
metadata:
  annotations:
    note: hi
  labels:
    tier: data
  name: a-two-b-527hd2cc4c
  namespace: shop
---
apiVersion: v1
kind: Service
metadata:
  labels:
    tier: data
  name: a-db-b
  namespace: shop
spec:
  clusterIP: None
  ports:
  - port: 5432
  selector:
    tier: data
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    p: q
  labels:
    tier: data
  name: a-db-b
  namespace: shop
spec:
  replicas: 2
  selector:
    matchLabels:
      app: db
      tier: data
  serviceName: a-db-b
  template:
    metadata:
      labels:
        app: db
        tier: data
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - labelSelector:
              matchLabels:
                app: db
                tier: data
            topologyKey: x
      containers:
      - image: busybox
        name: sidecar
      - env:
        - name: A
          value: b
        image: my/postgres:17
        name: c
  volumeClaimTemplates:
  - metadata:
      labels:
        tier: data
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
  annotations:
    p: q
  labels:
    tier: data
  name: a-tick-b
  namespace: shop
spec:
  jobTemplate:
    metadata:
      labels:
        tier: data
    spec:
      template:
        metadata:
          labels:
            tier: data
        spec:
          containers:
          - envFrom:
            - configMapRef:
                name: a-one-b
            image: reg.io:5000/busybox@sha256:def
            name: c
          restartPolicy: Never
          volumes:
          - name: v
            projected:
              sources:
              - configMap:
                  name: a-two-b-527hd2cc4c
              - configMap:
                  name: other
  schedule: '* * * * *'
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  labels:
    tier: data
  name: a-db-b
  namespace: shop
spec:
  maxReplicas: 3
  scaleTargetRef:
    apiVersion: apps/v1
    kind: StatefulSet
    name: a-db-b
---
apiVersion: example.com/v1
kind: Gadget
metadata:
  labels:
    tier: data
  name: a-g-b
  namespace: shop
spec:
  deep:
    containers:
    - image: my/postgres:17
