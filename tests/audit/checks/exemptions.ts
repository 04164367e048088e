/** What the audit reports although the picture is true. Each entry says why the check cannot tell. */
import type { CheckName } from './input.ts';

interface Exemption {
  readonly check: CheckName;
  /** Matches the key of the step's caption, a space, and the ID of the item or the wire. */
  readonly pattern: RegExp;
  readonly reason: string;
}

export const EXEMPTIONS: readonly Exemption[] = [
  {
    check: 'values',
    pattern: / kubeconfig$/,
    reason: 'The card shows the kubeconfig that every cluster starts with, which the trace does not record.',
  },
  {
    check: 'captions',
    pattern: / replay\.read\.unset\.what \{field\}$/,
    reason: 'The caption names a field that the cited object lacks.',
  },
  {
    check: 'captions',
    pattern: / replay\.catalog\.moved\.why \{served\}$/,
    reason:
      "A built-in kind's API version is in the body of a discovery response, which the trace does not record.",
  },
];
