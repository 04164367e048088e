import { useSessionState } from '../../session/hooks.ts';

/** What the current lesson step is about; empty outside lessons. A view must not fold these away. */
export const useSubjects = (): readonly string[] => useSessionState((state) => state.subjects);
