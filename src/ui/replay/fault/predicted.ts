/** Requests that nobody has sent: what their fate follows from, and the commands that would send them. */
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Evidence, type Inferred, inferred, observed } from '../../../protocol/evidence.ts';
import { faultTargetOf } from '../../../protocol/fault.ts';
import type { NoteEvent, TraceEvent } from '../../../protocol/trace.ts';
import type { Focus } from './incident.ts';
import { partsWith } from '../parts/roles.ts';

type Story = Pick<Focus, 'trace' | 'action'>;

const SERVER_IMAGE = '--image=nginx:1.27';
const POLICY =
  '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: test}, spec: {podSelector: {matchLabels: {run: test}}}}';

/** By the kind of object that they create. */
export const CREATE_COMMANDS = {
  ConfigMap: 'kubectl create configmap test',
  Pod: `kubectl run test ${SERVER_IMAGE}`,
  Deployment: `kubectl create deployment test ${SERVER_IMAGE}`,
  Service: 'kubectl expose service kubernetes --name=test --selector=run=test',
  NetworkPolicy: `echo '${POLICY}' | kubectl create -f -`,
} as const;

export type TrialKind = keyof typeof CREATE_COMMANDS;

const placementOf = (node: string | undefined): string =>
  node === undefined ? '' : ` --overrides='{"spec":{"nodeName":"${node}"}}'`;

/** A new Pod is placed on `node`. */
export const createCommandOf = (kind: TrialKind, node?: string): string =>
  CREATE_COMMANDS[kind] + placementOf(kind === 'Pod' ? node : undefined);

/** Runs a program in a temporary Pod. */
export const clientCommandOf = (program: string, node?: string): string =>
  `kubectl run test --image=busybox:1.36 --restart=Never --rm -i${placementOf(node)} -- ${program}`;

export const requestProgramOf = ({ spec, status }: Pod): string =>
  `wget -qO- -T 5 ${status?.podIP}:${spec.containers[0]?.ports?.[0]?.containerPort ?? 80}`;

/** Pings a Pod on a node, or the node itself if it has none. */
export function pingProgramOf({ trace }: Story, us: number, node: string): string {
  const pod = trace
    .objectsAt(us, 'pods/')
    .map(({ object }) => object as Pod)
    .find(({ spec, status }) => spec.nodeName === node && status?.phase === 'Running' && status.podIP);
  const record = trace.objectAt(`nodes/${node}`, us)?.object as Node | undefined;
  return `ping -c 3 ${pod?.status?.podIP ?? record?.status?.addresses?.[0]?.address ?? node}`;
}

/** The notes of the faults that are active. */
const faultNotesAt = ({ trace }: Story, us: number): readonly NoteEvent[] =>
  trace.faultsAt(us).flatMap(({ fault, sinceUs }) => {
    const isOwn = ({ code, atUs, params: { fault: kind, part = 'links', healed } }: NoteEvent) =>
      code === 'root.fault' &&
      atUs === sinceUs &&
      healed === undefined &&
      kind === fault.kind &&
      part === faultTargetOf(fault);
    return trace.notes.find(isOwn) ?? [];
  });

/** Who has lost or won a leadership since the action: the latest change of each member and each process. */
function leaderChangesOf({ trace, action }: Story, us: number): readonly TraceEvent[] {
  const isSince = ({ atUs }: TraceEvent) => atUs >= action.atUs && atUs <= us;
  const changes = [
    ...partsWith(trace, 'etcd')
      .flatMap((member) => trace.phasesOf(member))
      .filter((phase) => phase.chart === 'raft-role' && isSince(phase)),
    ...trace.notes.filter((note) => note.code.startsWith('leader.') && isSince(note)),
  ];
  return [...new Map(changes.map((change) => [change.part, change])).values()];
}

export function predicted(story: Story, us: number, test: string, ...more: readonly Evidence[]): Inferred {
  const events = new Set([story.action, ...faultNotesAt(story, us), ...leaderChangesOf(story, us)]);
  return inferred('would-send', [...[...events].map((event) => observed(event)), ...more], test);
}
