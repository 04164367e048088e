apiVersion: v1
kind: ServiceAccount
metadata: { name: <<app>> }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: <<app>> }
rules: [{ apiGroups: ['<<group>>'], resources: [deployments], verbs: [<<verbs>>] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: <<app>> }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: <<app>> }
subjects: [{ kind: ServiceAccount, name: <<app>>, namespace: <<subject-ns>> }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: <<app>> }
spec:
  selector: { matchLabels: { app: <<app>> } }
  template:
    metadata: { labels: { app: <<app>> } }
    spec:
      serviceAccountName: <<account>>
      terminationGracePeriodSeconds: 1
      containers:
        - name: app
          image: curlimages/curl:8.10.1
          command:
            - sh
            - -c
            - |
              cd /var/run/secrets/kubernetes.io/serviceaccount
              while true; do
                curl -sS --cacert ca.crt -H "Authorization: Bearer $(cat token)" \
                  https://$KUBERNETES_SERVICE_HOST/apis/apps/v1/namespaces/<<ns>>/deployments | head -n 12
                sleep 15
              done
