/** Karmada divides a Deployment among its members. It reads the trace of all clusters. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { appOf } from '../../../kube/relations/app.ts';
import { evidenceAt } from '../../trace/evidence-at.ts';
import { countOf, fact } from '../../../protocol/cited-text.ts';
import { clusterOf, localName } from '../../../protocol/cluster-id.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { isWrite, lastHop, lastSegmentOf, nextHop } from '../../trace/hop-search.ts';
import { type StorylineReader, stepOf } from './step.ts';

const replicasOf = (trace: TraceWindow, key: string, us: number): number =>
  (trace.objectAt(key, us)?.object as { spec?: { replicas?: number } } | undefined)?.spec?.replicas ?? 0;

function isPodOf(trace: TraceWindow, key: string, app: string): boolean {
  const object = trace.objectHistory(key)[0]?.object as KubeObject | undefined;
  return object?.kind === 'Pod' && appOf(object).name === app;
}

export const federationStoryline =
  (members: readonly string[]): StorylineReader =>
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
    const template = evidenceAt(trace, command.subject, nowUs);
    const copies = shares.map(({ write }) => evidenceAt(trace, write.subject, nowUs));
    const split = shares.map((share) => share.n).join(' + ');
    const variables = {
      name: fact(name, template),
      n: fact(replicasOf(trace, command.subject, nowUs), template),
      split: fact(split, { kind: 'all', of: copies }),
      members: countOf(copies),
    };
    const storedUs = (subject: string) =>
      trace.objectHistory(subject).find(({ atUs }) => atUs >= command.atUs)?.atUs ?? nowUs;
    const [first] = shares.map(({ write }) => write).sort((a, b) => a.atUs - b.atUs);
    const works = shares.flatMap(
      ({ member }) =>
        nextHop(
          trace,
          divided,
          nowUs,
          (hop) => isWrite(hop) && hop.subject.includes(`works.work.karmada.io/karmada-es-${member}/`),
        ) ?? [],
    );
    const assigned = nextHop(
      trace,
      first,
      nowUs,
      ({ verb, to, subject }) =>
        verb === 'ADDED' && to.includes(':kubelet/') && isPodOf(trace, subject, name),
    );
    const own = { variables, stops: ['karmada'] };
    return [
      ...stepOf(command, 'join', {
        variables,
        stops: ['karmada', 'kube-apiserver'],
        at: 'karmada',
        isIntroduction: true,
        heldUs: command.atUs,
      }),
      ...stepOf(command, 'template', { ...own, heldUs: storedUs(command.subject) }),
      ...stepOf(divided, 'divide', { ...own, heldUs: divided && trace.answerOf(divided.id)?.atUs }),
      ...stepOf(works[0], 'work', {
        ...own,
        heldUs: Math.max(...works.map(({ subject }) => storedUs(subject))),
      }),
      ...stepOf(first, 'propagate', {
        ...own,
        heldUs: Math.max(...shares.map(({ write }) => storedUs(write.subject))),
      }),
      ...stepOf(assigned, 'run', { ...own, isLast: true }),
    ];
  };
