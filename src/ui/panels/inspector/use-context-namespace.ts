import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import { useAtPlayhead } from '../../session/hooks.ts';

/** Set if a command without `-n` may not mean the default namespace. */
export const useContextNamespace = (): string | undefined =>
  useAtPlayhead(
    (trace, us) => viewStateDetailOf(trace.viewStateAt('kubectl', us), 'kubectl')?.contextNamespace,
  );
