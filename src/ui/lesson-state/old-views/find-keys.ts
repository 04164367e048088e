/** Finds in the run what an old step's `about` names: the newest match of a wildcard, or "the latest". */
import { matchesWildcard } from '../../../base/wildcard.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { schedulingCyclesOf } from '../../narration/decision/cycles.ts';
import { claimNameOf } from '../../cluster-model/pods/volumes.ts';
import { linesOfPod } from '../../forms/parts/log-journey.ts';
import { stagesOf } from '../../story/poses/decision.ts';
import { parseAbout } from '../../trace/api-requests/about.ts';
import { requestAt } from '../../trace/api-requests/requests.ts';
import { formOfReconciled, objectKeyOf } from '../../trace/reconciles/controller-kinds.ts';
import { matchingRuns, pickRun } from '../../trace/reconciles/pick-run.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { askingPodsAt, lookupAt } from '../../trace/traffic/dns-lookup.ts';

/** An old step at its hold, with its variables filled in. */
export interface OldStep {
  readonly trace: TraceWindow;
  readonly us: number;
  readonly part: string;
  readonly about: string;
  readonly subjects: readonly string[];
}

/** The values of a picture's variables. `following` is the ID of the request or log line to show. */
export type Finder = (step: OldStep) => Readonly<Record<string, string | undefined>> | undefined;

const isSystemKey = (key: string): boolean => key.includes('/kube-system/');

/** The newest Pod that `about` or a subject names, even if it is deleted. Otherwise, the one that changed last. */
export function podOf({ trace, us, part, about, subjects }: OldStep): readonly [string, Pod] | undefined {
  const pattern = [about, ...subjects].find((one) => one.startsWith('pods/'));
  const nodeName = [part, ...subjects].map((one) => /^[a-z-]+\/([^/*]+)$/.exec(one)?.[1]).find(Boolean);
  const writes = trace.objectWrites.filter(
    ({ atUs, key, object }) => atUs <= us && object !== null && matchesWildcard(key, pattern ?? 'pods/*'),
  );
  const onNode = writes.filter(({ object }) => !nodeName || (object as Pod).spec.nodeName === nodeName);
  const key = pattern
    ? [...new Set(writes.map((write) => write.key))].at(-1)
    : (onNode.findLast((write) => !isSystemKey(write.key)) ?? onNode.at(-1))?.key;
  const last = writes.findLast((write) => write.key === key);
  return last && [last.key, last.object as Pod];
}

const podWhere =
  (suits: (pod: Pod) => boolean): Finder =>
  (step) => {
    const [key, found] = podOf(step) ?? [];
    if (key === undefined || found === undefined || !suits(found)) return undefined;
    const { nodeName = '', initContainers = [], containers } = found.spec;
    return {
      pod: key,
      name: key.slice('pods/'.length),
      node: nodeName,
      init: initContainers.find(({ restartPolicy }) => restartPolicy !== 'Always')?.name ?? '',
      sidecar: initContainers.find(({ restartPolicy }) => restartPolicy === 'Always')?.name ?? '',
      app: containers[0]?.name ?? '',
    };
  };

export const pod = podWhere(() => true);

export const failingPull = podWhere(({ status }) =>
  (status?.containerStatuses ?? []).some(({ state }) => state?.waiting?.reason?.includes('ImagePull')),
);

export const podWithConfigMap = podWhere(
  ({ spec: { volumes = [], containers } }) =>
    volumes.some((volume) => 'configMap' in volume) ||
    /"configMap(?:Key)?Ref"/.test(JSON.stringify(containers)),
);

export const claim: Finder = (step) => {
  const [key = '', found] = podOf(step) ?? [];
  const name = found?.spec.volumes?.map(claimNameOf).find(Boolean);
  return name ? { pod: key, key: `persistentvolumeclaims/${found?.metadata.namespace}/${name}` } : undefined;
};

export const node: Finder = (step) => pod(step) ?? { node: step.part.split('/')[1] ?? '' };

export const request: Finder = ({ trace, us, about }) => ({
  following: String(requestAt(trace, parseAbout(about), us)?.id ?? 0),
});

function lastWritten({ trace, us }: OldStep, suits: (key: string) => boolean): string | undefined {
  const writes = trace.objectWrites.filter(({ atUs, key }) => atUs <= us && suits(key));
  return (writes.findLast(({ key }) => !isSystemKey(key)) ?? writes.at(-1))?.key;
}

export const watched: Finder = (step) => {
  const resource = step.about || 'pods';
  const named = step.subjects.find((one) => one.startsWith(resource)) ?? `${resource}*`;
  return { key: lastWritten(step, (key) => matchesWildcard(key, named)) ?? `${resource}/default/` };
};

export const written: Finder = (step) => ({
  key:
    lastWritten(step, (key) =>
      step.about === '' ? !/^(?:leases|events)\b/.test(key) : matchesWildcard(key, step.about),
    ) ?? '',
});

export const reconciled: Finder = ({ trace, us, about }) => {
  const terms = parseAbout(about);
  const run = pickRun(matchingRuns(trace, terms, us), terms);
  const key = run ? objectKeyOf(run) : '';
  const form = formOfReconciled(key);
  return form === undefined ? undefined : { form, key };
};

/** The latest scheduling decision, for the named Pod if there is one. */
export const decision: Finder = ({ trace, us, about, subjects }) => {
  const named = [about, ...subjects].find((one) => one.startsWith('pods/')) ?? 'pods/*';
  const key = trace
    .parts()
    .flatMap((part) => (part.startsWith('kube-scheduler') ? trace.phasesOf(part) : []))
    .filter(({ atUs, to, subject }) => atUs <= us && to === 'PreFilter' && matchesWildcard(subject, named))
    .toSorted((a, b) => a.atUs - b.atUs)
    .at(-1)?.subject;
  const cycle = schedulingCyclesOf(trace, key ?? '').findLast((one) => one.decision.startedAtUs <= us);
  return key && cycle ? { pod: key, stage: stagesOf(cycle.decision).at(-1) ?? 'filter' } : undefined;
};

export const askingPod: Finder = (step) => {
  const { trace, us, about } = step;
  const key = about === '' ? askingPodsAt(trace, us)[0] : podOf(step)?.[0];
  if (key === undefined) return undefined;
  const last = lookupAt(trace, us, key)?.rungs.findLastIndex(({ outcome }) => outcome !== 'untried') ?? 0;
  return { pod: key, answered: String(Math.max(0, last)) };
};

/** A node's kubelet or a Pod that `about` names. Otherwise, a kubelet that is down, or else the first. */
export const scraped: Finder = ({ trace, us, about }) => {
  const words = about.split(' ').flatMap((word) => word.split('/').at(-1) || []);
  const kubelets = trace.parts().filter((part) => part.startsWith('kubelet/'));
  const named = [...kubelets, ...trace.objectsAt(us, 'pods/').map(({ key }) => key)].find((key) =>
    words.some((word) => `${key.split('/').at(-1)}-`.startsWith(`${word}-`)),
  );
  const key =
    named ?? kubelets.find((part) => trace.viewStateAt(part, us)?.status === 'stopped') ?? kubelets[0];
  return key === undefined ? undefined : { key };
};

export const monitor: Finder = ({ trace, us, about }) => {
  const found = trace
    .objectsAt(us, 'servicemonitors.monitoring.coreos.com/')
    .find(({ key }) => about === '' || key.endsWith(`/${about}`));
  return found && { key: found.key };
};

/** `about` is a Pod's key, perhaps followed by `#5` or `#last`. */
export const logLine: Finder = (step) => {
  const { trace, us } = step;
  const [about = '', position] = step.about.split('#');
  const first = trace
    .logSources()
    .find((one) => one.startsWith('pods/default/') && trace.logCount(one, us) > 0);
  const key = about.startsWith('pods/') ? podOf({ ...step, about })?.[0] : first?.replace(/\/[^/]*$/, '');
  if (key === undefined) return undefined;
  const line = position && linesOfPod(trace, key, us).at(position === 'last' ? -1 : Number(position) - 1);
  return line ? { pod: key, following: String(line.id) } : { pod: key };
};

export const terminated: Finder = (step) => ({ key: (step.about && podOf(step)?.[0]) || 'clients' });
