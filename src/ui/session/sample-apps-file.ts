import type { SessionState } from './state.ts';

export const SAMPLE_APPS_FILE = 'sample-apps.yaml';

/** Whether the current branch began with the first page's cluster. */
export function hasSampleApps({ branches, branch }: SessionState): boolean {
  const first = branches.find(({ id }) => id === branch)?.journal[0]?.action;
  return first?.kind === 'kubectl' && first.files?.[SAMPLE_APPS_FILE] !== undefined;
}
