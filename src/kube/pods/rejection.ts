/** A kubelet that does not admit a Pod says so only in the status message. The reason may be any, even Evicted. */
import type { Pod } from '../types/pod.ts';

const REJECTED = 'Pod was rejected';

export const rejectionMessage = (why: string): string => `${REJECTED}: ${why}`;

export const isRejected = ({ status }: Pod): boolean => status?.message?.startsWith(REJECTED) === true;
