import type { SupportRow } from './support.ts';

const CONTAINER = {
  modelled: `args command env envFrom image imagePullPolicy lifecycle livenessProbe name ports readinessProbe
    resizePolicy resources restartPolicy restartPolicyRules securityContext startupProbe stdin stdinOnce
    terminationMessagePath terminationMessagePolicy tty volumeMounts workingDir`,
  notModelled: 'volumeDevices',
} as const;

const POD_AFFINITY = {
  modelled: 'preferredDuringSchedulingIgnoredDuringExecution requiredDuringSchedulingIgnoredDuringExecution',
} as const;

/** The Pod spec without its volumes, by schema name. */
export const POD_FIELDS: Readonly<Record<string, SupportRow>> = {
  'core/v1.Pod': { modelled: 'spec' },
  'core/v1.PodTemplateSpec': { modelled: 'spec' },
  'core/v1.PodSpec': {
    modelled: `activeDeadlineSeconds affinity automountServiceAccountToken containers dnsConfig dnsPolicy
      enableServiceLinks ephemeralContainers hostAliases hostNetwork hostUsers hostname hostnameOverride
      initContainers nodeName nodeSelector os overhead preemptionPolicy priority priorityClassName
      readinessGates resources restartPolicy runtimeClassName schedulerName schedulingGates securityContext
      serviceAccount serviceAccountName setHostnameAsFQDN subdomain terminationGracePeriodSeconds tolerations
      topologySpreadConstraints volumes`,
    noEffect: 'hostIPC schedulingGroup',
    notModelled: 'hostPID imagePullSecrets resourceClaims shareProcessNamespace',
    exceptValues: { hostUsers: [false] },
  },
  'core/v1.PodOS': { modelled: 'name' },
  'core/v1.HostAlias': { modelled: 'hostnames ip' },
  'core/v1.PodDNSConfig': { modelled: 'nameservers options searches' },
  'core/v1.PodDNSConfigOption': { modelled: 'name value' },
  'core/v1.PodReadinessGate': { modelled: 'conditionType' },
  'core/v1.PodSecurityContext': {
    modelled: `appArmorProfile fsGroup fsGroupChangePolicy runAsGroup runAsNonRoot runAsUser seccompProfile
      supplementalGroups supplementalGroupsPolicy sysctls`,
    noEffect: 'seLinuxChangePolicy seLinuxOptions windowsOptions',
  },
  'core/v1.Sysctl': { modelled: 'name value' },

  'core/v1.Container': CONTAINER,
  'core/v1.EphemeralContainer': {
    ...CONTAINER,
    notModelled: `${CONTAINER.notModelled} targetContainerName`,
  },
  'core/v1.ContainerPort': {
    modelled: 'containerPort hostIP hostPort name protocol',
    exceptValues: { protocol: ['SCTP'] },
  },
  'core/v1.ContainerResizePolicy': { modelled: 'resourceName restartPolicy' },
  'core/v1.ContainerRestartRule': {
    modelled: 'action exitCodes',
    exceptValues: { action: ['RestartAllContainers'] },
  },
  'core/v1.ContainerRestartRuleOnExitCodes': { modelled: 'operator values' },
  'core/v1.ResourceRequirements': { modelled: 'limits requests', notModelled: 'claims' },
  'core/v1.SecurityContext': {
    modelled: `appArmorProfile capabilities privileged readOnlyRootFilesystem runAsGroup runAsNonRoot runAsUser
      seccompProfile`,
    noEffect: 'allowPrivilegeEscalation procMount seLinuxOptions windowsOptions',
  },
  'core/v1.Capabilities': { modelled: 'add drop' },
  'core/v1.SeccompProfile': { noEffect: 'type', notModelled: 'localhostProfile' },
  'core/v1.AppArmorProfile': { noEffect: 'type', notModelled: 'localhostProfile' },

  'core/v1.EnvVar': { modelled: 'name value valueFrom' },
  'core/v1.EnvVarSource': {
    modelled: 'configMapKeyRef fieldRef resourceFieldRef secretKeyRef',
    notModelled: 'fileKeyRef',
  },
  'core/v1.ConfigMapKeySelector': { modelled: 'key name optional' },
  'core/v1.SecretKeySelector': { modelled: 'key name optional' },
  'core/v1.ObjectFieldSelector': { modelled: 'apiVersion fieldPath' },
  'core/v1.ResourceFieldSelector': { modelled: 'containerName divisor resource' },
  'core/v1.EnvFromSource': { modelled: 'configMapRef prefix secretRef' },
  'core/v1.ConfigMapEnvSource': { modelled: 'name optional' },
  'core/v1.SecretEnvSource': { modelled: 'name optional' },

  'core/v1.Probe': {
    modelled: `exec failureThreshold grpc httpGet initialDelaySeconds periodSeconds successThreshold tcpSocket
      terminationGracePeriodSeconds timeoutSeconds`,
  },
  'core/v1.Lifecycle': { modelled: 'postStart preStop', noEffect: 'stopSignal' },
  'core/v1.LifecycleHandler': { modelled: 'exec httpGet sleep', notModelled: 'tcpSocket' },
  'core/v1.ExecAction': { modelled: 'command' },
  'core/v1.GRPCAction': { modelled: 'port', notModelled: 'service' },
  'core/v1.HTTPGetAction': { modelled: 'host httpHeaders path port scheme' },
  'core/v1.HTTPHeader': { modelled: 'name value' },
  'core/v1.SleepAction': { modelled: 'seconds' },
  'core/v1.TCPSocketAction': { modelled: 'host port' },

  'core/v1.Affinity': { modelled: 'nodeAffinity podAffinity podAntiAffinity' },
  'core/v1.NodeAffinity': POD_AFFINITY,
  'core/v1.PodAffinity': POD_AFFINITY,
  'core/v1.PodAntiAffinity': POD_AFFINITY,
  'core/v1.PreferredSchedulingTerm': { modelled: 'preference weight' },
  'core/v1.NodeSelector': { modelled: 'nodeSelectorTerms' },
  'core/v1.NodeSelectorTerm': { modelled: 'matchExpressions matchFields' },
  'core/v1.NodeSelectorRequirement': { modelled: 'key operator values' },
  'core/v1.WeightedPodAffinityTerm': { modelled: 'podAffinityTerm weight' },
  'core/v1.PodAffinityTerm': {
    modelled: 'labelSelector matchLabelKeys mismatchLabelKeys namespaceSelector namespaces topologyKey',
  },
  'core/v1.PodSchedulingGate': { modelled: 'name' },
  'core/v1.Toleration': { modelled: 'effect key operator tolerationSeconds value' },
  'core/v1.TopologySpreadConstraint': {
    modelled: `labelSelector matchLabelKeys maxSkew minDomains nodeAffinityPolicy nodeTaintsPolicy topologyKey
      whenUnsatisfiable`,
  },
  'meta/v1.LabelSelector': { modelled: 'matchExpressions matchLabels' },
  'meta/v1.LabelSelectorRequirement': { modelled: 'key operator values' },
};
