/** The ephemeral container that `kubectl debug` adds. It has no part in its Pod's phase or readiness. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { allContainersOf, type PodContainer, waitingReasonOf } from '../../trace/pod-containers.ts';

export interface Ephemeral {
  readonly name: string;
  readonly image: string;
  readonly phase: 'starting' | 'running' | 'exited' | 'failing';
  /** In Kubernetes' own words, such as ErrImagePull. */
  readonly reason: string;
  readonly message: string;
}

/** The runtime could not start its command. */
const UNSTARTED = /^(?:StartError|ContainerCannotRun)$/;

function stateOf(container: PodContainer): Pick<Ephemeral, 'phase' | 'reason' | 'message'> {
  const { running, terminated, waiting } = container.status?.state ?? {};
  const { reason = 'Waiting', message = '' } = terminated ?? waiting ?? {};
  if (running) return { phase: 'running', reason: 'Running', message };
  if (waitingReasonOf(container) !== '' || UNSTARTED.test(reason))
    return { phase: 'failing', reason, message };
  return { phase: terminated ? 'exited' : 'starting', reason, message };
}

/** The latest one, since none is ever removed. */
export function ephemeralOf(object: KubeObject | undefined): Ephemeral | undefined {
  const container = object?.kind === 'Pod' ? allContainersOf(object).at(-1) : undefined;
  return container?.role === 'ephemeral'
    ? { name: container.spec.name, image: container.spec.image ?? '', ...stateOf(container) }
    : undefined;
}

export const addsEphemeral = ({
  before,
  after,
}: Readonly<Record<'before' | 'after', KubeObject | undefined>>): boolean =>
  after !== undefined && ephemeralOf(before)?.name !== ephemeralOf(after)?.name;
