import { useAtPlayhead } from '../../session/hooks.ts';

/** Set if a command without `-n` may not mean the default namespace. */
export const useContextNamespace = (): string | undefined =>
  useAtPlayhead((trace, us) => {
    const detail = trace.viewStateAt('kubectl', us)?.detail;
    return detail?.kind === 'kubectl' ? detail.contextNamespace : undefined;
  });
