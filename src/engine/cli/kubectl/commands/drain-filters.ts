/** Which Pods `kubectl drain` takes off a node, and why not the others. Models kubectl pkg/drain/filters.go. */
import { isPodTerminal } from '../../../../kube/pods/pod-status.ts';
import { controllerOf } from '../../../../kube/api/owner-references.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { isOn, type CommandLine } from '../command-line.ts';

type Verdict =
  | { readonly kind: 'evict' | 'skip' }
  | { readonly kind: 'warn'; readonly evict: boolean; readonly why: string }
  | { readonly kind: 'refuse'; readonly why: string };

const EVICT: Verdict = { kind: 'evict' };

export function isOfDaemonSet(pod: Pod): boolean {
  const owner = controllerOf(pod);
  return owner?.kind === 'DaemonSet' && owner.apiVersion === 'apps/v1';
}

/** `lostSet`: what the server said about the DaemonSet of the Pod, if that is gone. */
function verdictsOn(line: CommandLine, pod: Pod, lostSet: string | undefined): readonly Verdict[] {
  const isOver = isPodTerminal(pod);
  const ofSet = isOfDaemonSet(pod) && !isOver;
  const isMirror = pod.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;
  const hasLocal = (pod.spec.volumes ?? []).some((volume) => volume.emptyDir) && !isOver;
  const isAlone = !controllerOf(pod) && !isOver;
  const out: Verdict[] = [];
  if (ofSet && lostSet !== undefined)
    out.push(
      isOn(line, 'force') ? { kind: 'warn', evict: true, why: lostSet } : { kind: 'refuse', why: lostSet },
    );
  else if (ofSet)
    out.push(
      isOn(line, 'ignore-daemonsets')
        ? { kind: 'warn', evict: false, why: 'ignoring DaemonSet-managed Pods' }
        : { kind: 'refuse', why: 'DaemonSet-managed Pods (use --ignore-daemonsets to ignore)' },
    );
  if (isMirror) out.push({ kind: 'skip' });
  if (hasLocal)
    out.push(
      isOn(line, 'delete-emptydir-data')
        ? { kind: 'warn', evict: true, why: 'deleting Pods with local storage' }
        : { kind: 'refuse', why: 'Pods with local storage (use --delete-emptydir-data to override)' },
    );
  if (isAlone)
    out.push(
      isOn(line, 'force')
        ? { kind: 'warn', evict: true, why: 'deleting Pods that declare no controller' }
        : { kind: 'refuse', why: 'Pods that declare no controller (use --force to override)' },
    );
  else out.push(EVICT);
  return out;
}

/** The first filter that keeps a Pod ends it; else the last one speaks. */
function verdictOn(line: CommandLine, pod: Pod, lostSet: string | undefined): Verdict {
  const all = verdictsOn(line, pod, lostSet);
  return (
    all.find((one) => one.kind !== 'evict' && !(one.kind === 'warn' && one.evict)) ?? all.at(-1) ?? EVICT
  );
}

export interface DrainChoice {
  readonly pods: readonly Pod[];
  /** One sentence, or nothing. */
  readonly warning: string;
  readonly errors: readonly string[];
}

function grouped(reasons: readonly { readonly why: string; readonly pod: Pod }[]): readonly string[] {
  const names = new Map<string, string[]>();
  for (const { why, pod } of reasons)
    names.set(why, [...(names.get(why) ?? []), `${pod.metadata.namespace ?? ''}/${pod.metadata.name ?? ''}`]);
  return [...names].map(([why, pods]) => `${why}: ${pods.join(', ')}`);
}

/** Sorts the Pods of a node. */
export function choosePods(
  line: CommandLine,
  pods: readonly Pod[],
  lostSets: ReadonlyMap<Pod, string>,
): DrainChoice {
  const verdicts = pods.map((pod) => ({ pod, verdict: verdictOn(line, pod, lostSets.get(pod)) }));
  const told = (kind: 'warn' | 'refuse') =>
    verdicts.flatMap(({ pod, verdict }) => (verdict.kind === kind ? [{ pod, why: verdict.why }] : []));
  return {
    pods: verdicts.flatMap(({ pod, verdict }) =>
      verdict.kind === 'evict' || (verdict.kind === 'warn' && verdict.evict) ? [pod] : [],
    ),
    warning: grouped(told('warn')).join('; '),
    errors: grouped(told('refuse')).map((text) => `cannot delete ${text}`),
  };
}
