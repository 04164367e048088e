apiVersion: ops.example.com/v1
kind: Database
metadata: { name: main, namespace: default, finalizers: [ops.example.com/backup] }
spec: { engine: postgres }
---
apiVersion: ops.example.com/v1
kind: Database
metadata: { name: <<name>>, namespace: <<ns>> }
spec: { engine: postgres }
