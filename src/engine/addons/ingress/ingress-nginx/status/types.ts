/** What the controller has to do with kube-apiserver besides watching. */
import type { Ingress } from '../../../../../kube/types/network.ts';
import type { Pod } from '../../../../../kube/types/pod.ts';
import type { BalancerIngress } from '../../../../../kube/types/service.ts';
import type { ClientState } from '../../../../client-go/client.ts';
import type { RecorderState } from '../../../../client-go/event-recorder.ts';
import type { Flags } from '../flags.ts';

/** A look at all Ingresses that is under way. */
export interface Round {
  /** Answers to requests of an earlier round are passed over. */
  readonly id: number;
  /** Nobody will be there any more: addresses are taken away, unless another Pod goes on. */
  readonly isLeaving: boolean;
  readonly waitsFor: number;
  readonly addresses: readonly string[];
}

export interface Reporting {
  readonly client: ClientState;
  readonly recorder: RecorderState;
  /** Its own Pod as it was when the process began; null until it is known. */
  readonly pod: Pod | null;
  readonly round: Round | null;
  /** Where the controller is reached, as the last round found out; null before the first. */
  readonly places: readonly BalancerIngress[] | null;
}

export interface ReportingEnv {
  readonly flags: Flags;
  readonly namespace: string;
  readonly podName: string;
  /** Ingresses of this controller. */
  readonly ingresses: () => readonly Ingress[];
  /** For the container's log. */
  readonly say: (text: string) => void;
}
