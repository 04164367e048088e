/** Why a kubelet has rejected a Pod, or has evicted it for a reason other than node pressure. */
import { hostPortFieldOf, hostPortsConflict, hostPortsOf } from '../../../kube/pods/host-ports.ts';
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { RootCause } from '../../chain.ts';
import { pointerOf, titleOf } from '../../objects.ts';
import { type PodCase, templateFix } from '../../pod-rule.ts';
import type { Finding } from '../../rule.ts';
import { text } from '../../texts.ts';
import { blameSpec, containersOf } from './pod-fields.ts';

type Explanation = Omit<Finding, 'links'>;

const removal = (pod: PodCase, field: string) =>
  templateFix(pod, text('fix.remove-field', { field }), { op: 'remove', path: pointerOf(field) });

function forbiddenSysctl(pod: PodCase, message: string): Explanation {
  const sysctls = (pod.object.spec.securityContext?.['sysctls'] ?? []) as readonly {
    readonly name: string;
  }[];
  const i = Math.max(
    0,
    sysctls.findIndex(({ name }) => message.includes(`"${name.replaceAll('/', '.')}"`)),
  );
  const field = `securityContext.sysctls[${i}]`;
  return {
    rootCause: blameSpec(pod, 'cause.unsafe-sysctl', `${field}.name`, sysctls[i]?.name ?? ''),
    ...removal(pod, field),
  };
}

function takenHostPort(pod: PodCase): RootCause | undefined {
  const { object, snapshot } = pod;
  for (const { object: other } of snapshot.objects.list<Pod>('pods')) {
    if (other.spec.nodeName !== object.spec.nodeName || !isPodActive(other)) continue;
    const taken = hostPortsOf(object).find((port) =>
      hostPortsOf(other).some((used) => hostPortsConflict(port, used)),
    );
    if (taken === undefined) continue;
    const number = Number(taken.split('/')[2]);
    for (const { path, container } of containersOf(pod)) {
      const i = container.ports?.findIndex(({ hostPort }) => hostPort === number) ?? -1;
      if (i >= 0)
        return blameSpec(
          pod,
          'cause.host-port-taken',
          `${path}.ports[${i}].${hostPortFieldOf(object.spec)}`,
          number,
          {
            other: titleOf(other),
          },
        );
    }
  }
  return undefined;
}

function storageLimit(pod: PodCase, message: string): RootCause | undefined {
  const [, volume, size] = /EmptyDir volume "(.*)" exceeds the limit "(.*)"/.exec(message) ?? [];
  const i = pod.object.spec.volumes?.findIndex(({ name }) => name === volume) ?? -1;
  if (size !== undefined)
    return blameSpec(pod, 'cause.empty-dir-limit', `volumes[${i}].emptyDir.sizeLimit`, size);
  if (!/ephemeral (local )?storage (usage|limit)/.test(message)) return undefined;
  const limited = containersOf(pod).filter(
    ({ container }) => container.resources?.limits?.['ephemeral-storage'],
  );
  const own =
    limited.find(({ container }) => message.startsWith(`Container ${container.name} `)) ?? limited[0];
  const limit = own?.container.resources?.limits?.['ephemeral-storage'] ?? '';
  return (
    own && blameSpec(pod, 'cause.storage-limit', `${own.path}.resources.limits.ephemeral-storage`, limit)
  );
}

/** Undefined if the status reason is none of these. */
export function explainRejection(pod: PodCase): Explanation | undefined {
  const { spec, status } = pod.object;
  const { reason, message = '' } = status ?? {};
  const cause = (rootCause: RootCause | undefined) => rootCause && { rootCause };
  switch (reason) {
    case 'PodOSNotSupported':
      return { rootCause: blameSpec(pod, 'cause.pod-os', 'os.name', 'windows'), ...removal(pod, 'os') };
    case 'PodOSSelectorNodeLabelDoesNotMatch': {
      const value = pod.object.metadata.labels?.['kubernetes.io/os'] ?? '';
      return {
        rootCause: {
          subject: pod.source.key,
          value,
          text: text('cause.os-label', { object: pod.source.title, value }),
        },
      };
    }
    case 'SysctlForbidden':
      return forbiddenSysctl(pod, message);
    case 'NodePorts':
      return cause(takenHostPort(pod));
    case 'NodeAffinity':
      return cause(
        blameSpec(pod, 'cause.node-labels', spec.nodeSelector ? 'nodeSelector' : 'affinity.nodeAffinity', ''),
      );
    case 'TaintToleration':
      return cause(blameSpec(pod, 'cause.no-execute', 'tolerations', ''));
    case 'Preempting':
      return cause(blameSpec(pod, 'cause.preempted', 'priority', spec.priority ?? 0));
    case 'Evicted':
      return cause(storageLimit(pod, message));
    default:
      return undefined;
  }
}
