/** Sandboxes and containers that the runtime cannot start. */
import { valueOf } from '../../../kube/notation/quantity.ts';
import { containerStatusOf, isPodActive } from '../../../kube/pods/pod-status.ts';
import type { RuntimeClass } from '../../../kube/types/administration.ts';
import type { RootCause } from '../../chain.ts';
import { linkTo } from '../../findings.ts';
import { lastEvent, pointerOf, quote } from '../../objects.ts';
import { type PodCase, podRule, templateFix } from '../../pod-rule.ts';
import type { Finding, Rule } from '../../rule.ts';
import { text } from '../../texts.ts';
import { blameSpec, containersOf } from './pod-fields.ts';

type Explanation = Omit<Finding, 'links'>;

/** Blames the smallest memory limit. `128m`, which is 0.128 bytes, is nearly always a typo for `128Mi`. */
function tinyMemoryLimit(pod: PodCase): Explanation | undefined {
  const holders = [
    ...containersOf(pod).map(({ path, container }) => [`${path}.resources`, container.resources] as const),
    ['resources', pod.object.spec.resources] as const,
  ];
  const [smallest] = holders
    .flatMap(([path, resources]) => {
      const limit = resources?.limits?.['memory'];
      return valueOf(limit) > 0 ? { field: `${path}.limits.memory`, limit: limit ?? '' } : [];
    })
    .sort((a, b) => valueOf(a.limit) - valueOf(b.limit));
  if (smallest === undefined) return undefined;
  const { field, limit } = smallest;
  if (!limit.endsWith('m')) return { rootCause: blameSpec(pod, 'cause.tiny-memory', field, limit) };
  const value = limit.replace('m', 'Mi');
  return {
    rootCause: blameSpec(pod, 'cause.millibytes', field, limit, { meant: value }),
    ...templateFix(pod, text('fix.set', { field: 'memory', value }), {
      op: 'replace',
      path: pointerOf(field),
      value,
    }),
  };
}

function mountTypeMismatch(pod: PodCase, name: string, target: string): RootCause | undefined {
  const own = containersOf(pod).find(({ container }) => container.name === name);
  const i =
    own?.container.volumeMounts?.findIndex(({ mountPath }) => mountPath.replace(/\/$/, '') === target) ?? -1;
  return i < 0
    ? undefined
    : blameSpec(pod, 'cause.mount-type', `${own?.path}.volumeMounts[${i}].mountPath`, target);
}

/** Explains runc's error for a container, if a limit or a mount caused it. */
export function explainRuncError(pod: PodCase, container: string, message: string): Explanation | undefined {
  if (message.includes('memory limit too low')) return tinyMemoryLimit(pod);
  const target = /to rootfs at "(.*?)".*not a directory/.exec(message)?.[1];
  const rootCause = target === undefined ? undefined : mountTypeMismatch(pod, container, target);
  return rootCause && { rootCause };
}

function explainSandbox(pod: PodCase, message: string): Explanation | undefined {
  const { runtimeClassName = '' } = pod.object.spec;
  if (/no runtime for|runtimeclass.* not found/.test(message)) {
    const found = pod.snapshot.objects.get<RuntimeClass>(`runtimeclasses.node.k8s.io/${runtimeClassName}`);
    const code = found ? 'cause.runtime-handler' : 'cause.runtime-class-deleted';
    const field = 'runtimeClassName';
    return {
      rootCause: blameSpec(pod, code, field, runtimeClassName, { handler: found?.handler ?? '' }),
      ...templateFix(pod, text('fix.remove-field', { field }), { op: 'remove', path: `/${field}` }),
    };
  }
  if (message.includes('failed to construct FQDN'))
    return { rootCause: blameSpec(pod, 'cause.long-fqdn', 'setHostnameAsFQDN', 'true') };
  return explainRuncError(pod, '', message);
}

const failedSandbox = podRule(
  ({ status }) => status?.phase === 'Pending' && status.podIP === undefined,
  (pod) => {
    const event = lastEvent(pod.object, pod.snapshot, 'FailedCreatePodSandBox');
    const explanation = event && explainSandbox(pod, event.message ?? '');
    const claim = text('pod.no-sandbox', { object: pod.title });
    return explanation && { links: [linkTo(pod, claim, quote(event))], ...explanation };
  },
);

const missingProfile = podRule(isPodActive, (pod) =>
  containersOf(pod).flatMap(({ path, container }) => {
    const waiting = containerStatusOf(pod.object, container.name)?.state?.waiting;
    const kind = /cannot load (seccomp) profile|(apparmor) profile not found/.exec(waiting?.message ?? '');
    if (kind === null) return [];
    const name = kind[1] ? 'seccompProfile' : 'appArmorProfile';
    const own = container.securityContext?.[name];
    const profile = (own ?? pod.object.spec.securityContext?.[name]) as
      | { readonly localhostProfile?: string }
      | undefined;
    const field = `${own ? `${path}.` : ''}securityContext.${name}.localhostProfile`;
    const code = kind[1] ? 'cause.seccomp-profile' : 'cause.apparmor-profile';
    return {
      links: [linkTo(pod, text('pod.cannot-start', { object: pod.title }), quote(waiting))],
      rootCause: blameSpec(pod, code, field, profile?.localhostProfile ?? ''),
    };
  }),
);

export const startRules: readonly Rule[] = [failedSandbox, missingProfile];
