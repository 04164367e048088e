/** What `restricted` asks for beyond `baseline`: a Pod that has given up what it does not need. Models k8s.io/pod-security-admission/policy. */
import type { Container, PodSpec, Volume } from '../../../../kube/types/pod.ts';
import {
  CAPABILITIES,
  HOST_PATH_VOLUMES,
  maskedProc,
  PROC_MOUNT,
  SECCOMP_PROFILE,
  seccompConfined,
} from './baseline.ts';
import {
  type Check,
  containersOf,
  containerNamesWhere,
  securityContextOf,
  distinct,
  exceptUserNamespaces,
  exceptWindows,
  formatContainerNames,
  plural,
  quoted,
  type SecurityContext,
  formatOffendingSetters,
  type StandardCheck,
} from './check.ts';

const noEscalation: Check = ({ spec }) => {
  const names = containerNamesWhere(
    spec,
    (container) => securityContextOf(container).allowPrivilegeEscalation !== false,
  );
  return names.length === 0
    ? undefined
    : {
        reason: 'allowPrivilegeEscalation != false',
        detail: `${formatContainerNames('container', names)} must set securityContext.allowPrivilegeEscalation=false`,
      };
};

const addedBeyond = (container: Container) =>
  (securityContextOf(container).capabilities?.add ?? []).filter((name) => name !== 'NET_BIND_SERVICE');

const noCapabilities: Check = ({ spec }) => {
  const keeping = containerNamesWhere(
    spec,
    (container) => securityContextOf(container).capabilities?.drop?.includes('ALL') !== true,
  );
  const adding = containerNamesWhere(spec, (container) => addedBeyond(container).length > 0);
  const added = distinct(containersOf(spec).flatMap(addedBeyond));
  const complaints = [
    ...(keeping.length > 0
      ? [`${formatContainerNames('container', keeping)} must set securityContext.capabilities.drop=["ALL"]`]
      : []),
    ...(adding.length > 0
      ? [
          `${formatContainerNames('container', adding)} must not include ${quoted(added)} in securityContext.capabilities.add`,
        ]
      : []),
  ];
  return complaints.length === 0
    ? undefined
    : { reason: 'unrestricted capabilities', detail: complaints.join('; ') };
};

const ALLOWED_VOLUMES = [
  'configMap',
  'csi',
  'downwardAPI',
  'emptyDir',
  'ephemeral',
  'image',
  'persistentVolumeClaim',
  'projected',
  'secret',
];

/** The source of a volume is the one field beside its name. */
const sourceOf = (volume: Volume) =>
  Object.keys(volume).find((key) => key !== 'name' && volume[key]) ?? 'unknown';

const volumeTypes: Check = ({ spec }) => {
  const bad = (spec.volumes ?? []).filter((volume) => !ALLOWED_VOLUMES.some((source) => volume[source]));
  if (bad.length === 0) return undefined;
  const names = bad.map(({ name }) => name);
  const types = distinct(bad.map(sourceOf));
  const use = plural(bad.length, 'uses', 'use');
  return {
    reason: 'restricted volume types',
    detail: `${formatContainerNames('volume', names)} ${use} ${formatContainerNames('restricted volume type', types)}`,
  };
};

/** Containers that leave open what their Pod does not settle for them either. */
const silentContainers = (spec: PodSpec, says: (context: SecurityContext) => boolean) =>
  says(securityContextOf(spec))
    ? []
    : containerNamesWhere(spec, (container) => !says(securityContextOf(container)));

const nonRoot: Check = ({ spec }) => {
  const reason = 'runAsNonRoot != true';
  const setters = formatOffendingSetters(spec, ({ runAsNonRoot }) => runAsNonRoot === false);
  if (setters !== '') return { reason, detail: `${setters} must not set securityContext.runAsNonRoot=false` };
  const silent = silentContainers(spec, ({ runAsNonRoot }) => runAsNonRoot === true);
  return silent.length === 0
    ? undefined
    : {
        reason,
        detail: `pod or ${formatContainerNames('container', silent)} must set securityContext.runAsNonRoot=true`,
      };
};

const nonRootUser: Check = ({ spec }) => {
  const setters = formatOffendingSetters(spec, ({ runAsUser }) => runAsUser === 0);
  return setters === ''
    ? undefined
    : { reason: 'runAsUser=0', detail: `${setters} must not set runAsUser=0` };
};

const seccompRequired: Check = (pod) => {
  const silent = silentContainers(pod.spec, ({ seccompProfile }) => seccompProfile !== undefined);
  return (
    seccompConfined(pod) ??
    (silent.length === 0
      ? undefined
      : {
          reason: 'seccompProfile',
          detail: `pod or ${formatContainerNames('container', silent)} must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"`,
        })
  );
};

/** In the order of upstream's names for them, in which violations are listed. */
export const RESTRICTED: readonly StandardCheck[] = [
  {
    versions: [
      [8, noEscalation],
      [25, exceptWindows(noEscalation)],
    ],
  },
  {
    versions: [
      [22, noCapabilities],
      [25, exceptWindows(noCapabilities)],
    ],
    instead: CAPABILITIES,
  },
  { versions: [[35, maskedProc]], instead: PROC_MOUNT },
  { versions: [[0, volumeTypes]], instead: HOST_PATH_VOLUMES },
  {
    versions: [
      [0, nonRoot],
      [35, exceptUserNamespaces(nonRoot)],
    ],
  },
  {
    versions: [
      [23, nonRootUser],
      [35, exceptUserNamespaces(nonRootUser)],
    ],
  },
  {
    versions: [
      [19, seccompRequired],
      [25, exceptWindows(seccompRequired)],
    ],
    instead: SECCOMP_PROFILE,
  },
];
