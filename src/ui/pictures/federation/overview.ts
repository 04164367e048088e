/** Everything that the overview draws at one instant, as plain data. */
import { etcdCallOf } from '../../cluster-model/objects/write-messages.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Observed } from '../../../protocol/evidence.ts';
import { localName, nameIn } from '../../../protocol/cluster-id.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { colourOfName } from '../../widgets/objects/app-colour.ts';
import { type ClusterView, clusterView, type WorldParts } from './cluster-view.ts';
import { isTemplateKey, karmadaInputsOf, type ObjectSummary, subjectObjectsOf } from './object-summaries.ts';
import {
  lastCallOf,
  type MemberClusterStatus,
  memberClusterStatus,
  placementsOf,
  type TemplatePlacement,
} from './placement.ts';

export type Coloured<T> = T & { readonly colour: string };

export interface Member extends ClusterView {
  /** What Karmada knows of it. */
  readonly status: MemberClusterStatus | null;
  /** Karmada's latest write to one of its copies of a template. */
  readonly push: Observed | undefined;
  /** Its copies of the resource templates, and the step's subjects. */
  readonly objects: readonly Coloured<ObjectSummary>[];
}

export interface Overview {
  readonly karmada: ClusterView;
  readonly inputs: readonly Coloured<ObjectSummary>[];
  readonly placements: readonly Coloured<TemplatePlacement>[];
  readonly members: readonly Member[];
}

export interface Federation {
  readonly world: WorldParts;
  /** Karmada, then its members. */
  readonly names: readonly string[];
}

/** A write counts from when it is stored, as its effect on the copy does. */
function lastPushOf(trace: TraceWindow, karmada: string, member: string, us: number): Observed | undefined {
  const storedUsOf = (request: HopEvent) =>
    trace.answerOf(etcdCallOf(trace, request)?.id ?? request.id)?.dueAtUs ?? Infinity;
  const isPush = (hop: HopEvent) => hop.verb !== 'GET' && isTemplateKey(hop.subject) && storedUsOf(hop) <= us;
  return lastCallOf(trace, karmada, member, us, isPush);
}

export function overviewAt(
  trace: TraceWindow,
  us: number,
  { world, names: [karmada = '', ...members] }: Federation,
  subjects: readonly string[],
): Overview {
  const coloured = <T extends { readonly name: string; readonly replicas?: number | null }>(one: T) => ({
    ...one,
    colour: (typeof one.replicas === 'number' && colourOfName(trace, one.name)) || 'var(--t2)',
  });
  const inputs = karmadaInputsOf(trace, us, karmada, subjects);
  const copiesIn = (member: string) =>
    inputs.flatMap(({ key, isTemplate }) => (isTemplate ? [nameIn(member, localName(key))] : []));
  return {
    karmada: clusterView(trace, us, world, karmada),
    inputs: inputs.map(coloured),
    placements: placementsOf(trace, us, karmada, members)
      .toSorted((a, b) => (a.key < b.key ? -1 : 1))
      .map(coloured),
    members: members.map((name) => ({
      ...clusterView(trace, us, world, name),
      status: memberClusterStatus(trace, us, karmada, name),
      push: lastPushOf(trace, karmada, name, us),
      objects: subjectObjectsOf(trace, us, name, [...new Set([...copiesIn(name), ...subjects])]).map(
        coloured,
      ),
    })),
  };
}
