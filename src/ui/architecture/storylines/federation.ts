/** Karmada divides a Deployment among its members. It reads the trace of all clusters. */
import { clusterOf, localName } from '../../../protocol/cluster-id.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { isWrite, lastHop, lastSegmentOf, nextHop, type StorylineReader, stepOf } from './step.ts';

const replicasOf = (trace: TraceWindow, key: string, us: number): number =>
  (trace.objectAt(key, us)?.object as { spec?: { replicas?: number } } | undefined)?.spec?.replicas ?? 0;

/** `shown` is the member that is drawn in full. */
export const federationStoryline =
  (members: readonly string[], shown: string): StorylineReader =>
  (trace, beginUs, nowUs) => {
    const command = lastHop(
      { hops: trace.foreground.filter((event) => event.kind === 'hop') },
      beginUs,
      Infinity,
      (hop) => hop.from === 'kubectl' && isWrite(hop) && hop.subject.startsWith('karmada:deployments'),
    );
    if (command === undefined) return [];
    const key = localName(command.subject);
    const name = lastSegmentOf(key);
    const divided = nextHop(
      trace,
      command,
      nowUs,
      (hop) =>
        hop.from.includes('karmada-scheduler') && isWrite(hop) && hop.subject.includes('resourcebindings'),
    );
    const shares = members.flatMap((member) => {
      const write = nextHop(
        trace,
        command,
        nowUs,
        (hop) => clusterOf(hop.from) === 'karmada' && isWrite(hop) && hop.subject === `${member}:${key}`,
      );
      return write === undefined ? [] : [{ member, write, n: replicasOf(trace, write.subject, nowUs) }];
    });
    const assigned = nextHop(
      trace,
      shares.find(({ member }) => member === shown)?.write,
      nowUs,
      ({ verb, to, subject }) =>
        verb === 'ADDED' && to.startsWith(`${shown}:kubelet/`) && subject.includes(name),
    );
    const params = { name, n: replicasOf(trace, command.subject, nowUs), member: shown };
    return [
      ...stepOf(command, 'template', `${name} ×${params.n}`, { params, stops: ['kubectl', 'karmada'] }),
      ...stepOf(divided, 'divide', shares.map(({ n }) => n).join(' + ') || name, {
        params,
        stops: ['karmada'],
      }),
      ...shares.flatMap(({ member, write, n }) =>
        stepOf(write, 'propagate', `${name} ×${n}`, {
          params: { name, n, member },
          stops: ['karmada', member === shown ? localName(write.to) : `cluster/${member}`],
        }),
      ),
      ...stepOf(assigned, 'run', 'ADDED Pod', {
        params,
        about: trace
          .objectsAt(nowUs, `${shown}:pods/${key.split('/')[1]}/${name}-`)
          .map((pod) => localName(pod.key)),
        stops: [assigned?.from ?? '', assigned?.to ?? ''].map(localName),
      }),
    ];
  };
