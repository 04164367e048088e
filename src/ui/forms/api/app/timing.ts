/** The order of the motion: the file is sent, what is new is stored, the kubelets see it, and users reach the Pods. */
import { spanOf } from '../../../shapes/timing.ts';

export const SPANS = {
  send: spanOf(0, 4),
  store: spanOf(1, 4),
  watch: spanOf(2, 4),
  traffic: spanOf(3, 4),
} as const;
