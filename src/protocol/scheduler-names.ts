/** Values of a Pod's `spec.schedulerName`. */
import type { Pod } from '../kube/types/pod.ts';

export const DEFAULT_SCHEDULER = 'default-scheduler';

export const schedulerNameOf = ({ spec }: Pod): string => spec.schedulerName || DEFAULT_SCHEDULER;

/** A second profile of the built-in kube-scheduler, which prefers the fullest node. kubeadm clusters lack it. */
export const PACKING_SCHEDULER = 'bin-packing';

/** No scheduler serves this name, so the Pod waits for a Binding from the user. */
export const BY_HAND_SCHEDULER = 'by-hand';
