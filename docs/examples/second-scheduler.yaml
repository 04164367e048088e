# A second kube-scheduler in a Pod. See docs/guide/scheduler-profiles.md.
apiVersion: v1
kind: ServiceAccount
metadata: {name: packer, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: packer}
subjects: [{kind: ServiceAccount, name: packer, namespace: kube-system}]
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:kube-scheduler"}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: packer-volumes}
subjects: [{kind: ServiceAccount, name: packer, namespace: kube-system}]
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:volume-scheduler"}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: packer, namespace: kube-system}
data:
  config.yaml: |
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    leaderElection: {leaderElect: false}
    profiles:
      - schedulerName: packer
        pluginConfig:
          - name: NodeResourcesFit
            args: {scoringStrategy: {type: MostAllocated}}
          - name: PodTopologySpread
            args: {defaultingType: List}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: packer, namespace: kube-system}
spec:
  selector: {matchLabels: {app: packer}}
  template:
    metadata: {labels: {app: packer}}
    spec:
      serviceAccountName: packer
      volumes: [{name: config, configMap: {name: packer}}]
      containers:
        - name: scheduler
          image: registry.k8s.io/kube-scheduler:v1.36.3
          command: [kube-scheduler, --config=/config/config.yaml]
          volumeMounts: [{name: config, mountPath: /config}]
          readinessProbe: {httpGet: {path: /healthz, port: 10259, scheme: HTTPS}}
