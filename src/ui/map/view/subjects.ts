/** Decides which wires and messages of the map a lesson step is about. */
import type { EventId, PartId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { subjectWires } from '../../widgets/subjects/subject-keys.ts';
import type { GraphEdge } from '../graph/graph-edge.ts';
import type { Graph } from '../graph/model.ts';
import { CLIENTS_CARD_ID, SERVICE_CARD_ID } from '../graph/request-path-graph.ts';
import { componentOf, mapElementOf } from '../../scene/cluster/model/map-element.ts';

/** A process is drawn as its Pod. */
export const drawnKeyOf = (key: string): string => (key.startsWith('process/') ? mapElementOf(key) : key);

const NODES = 'nodes/';

function cardOf(graph: Graph, key: string): string {
  return key.startsWith(NODES) ? `machine/${key.slice(NODES.length)}` : (graph.anchorOf.get(key) ?? key);
}

/** The wire subjects that an edge draws. A Pod has no edges of its own: see `subject-links.tsx`. */
export function subjectsOnEdge(
  graph: Graph,
  edge: GraphEdge,
  subjects: readonly string[],
): readonly string[] {
  const isEntry = edge.a === CLIENTS_CARD_ID && edge.b === SERVICE_CARD_ID;
  const isAt = (key: string, anchor: string) => cardOf(graph, key) === anchor || key === componentOf(anchor);
  const joins = (a: string, b: string): boolean =>
    (isEntry && a === CLIENTS_CARD_ID) ||
    (edge.a !== edge.b && isAt(a, edge.a) && isAt(b, edge.b)) ||
    edge.pairs.some(([one, other]) => one === a && other === b);
  return subjectWires(subjects)
    .filter(([a, b]) => joins(a, b) || joins(b, a))
    .map((wire) => wire.join('~'));
}

export interface StepFocus {
  /** Whether the step is about a message: its own, or one between its subjects. */
  readonly isAbout: (hop: HopEvent) => boolean;
  /** Whether the step is about what two parts send each other. */
  readonly isBetween: (from: PartId, to: PartId) => boolean;
  /** Whether a wire subject joins two parts, and so is drawn already. */
  readonly hasWire: (from: PartId, to: PartId) => boolean;
}

export function stepFocusOf(graph: Graph, subjects: readonly string[], ownHop: EventId): StepFocus {
  const wires = subjectWires(subjects);
  const standsFor = (subject: string, part: PartId): boolean =>
    drawnKeyOf(subject) === drawnKeyOf(part) ||
    subject === componentOf(part) ||
    // kube-apiserver stands for its load balancer, and a Node for its components.
    (graph.anchorOf.has(part) &&
      (subject.startsWith(NODES) || part.startsWith('load-balancer')) &&
      cardOf(graph, subject) === cardOf(graph, part));
  const hasWire = (from: PartId, to: PartId): boolean =>
    wires.some(
      ([a, b]) => (standsFor(a, from) && standsFor(b, to)) || (standsFor(a, to) && standsFor(b, from)),
    );
  const isBetween = (from: PartId, to: PartId): boolean =>
    hasWire(from, to) || [from, to].every((part) => subjects.some((subject) => standsFor(subject, part)));
  return { hasWire, isBetween, isAbout: (hop) => hop.id === ownHop || isBetween(hop.from, hop.to) };
}
