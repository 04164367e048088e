import type { Session } from '../session/session.ts';

/** `openArchitecture` for code in the first load. The view's code downloads while the cluster boots. */
export function showFullArchitecture(session: Session): void {
  void import('./open-architecture.ts').then(({ openArchitecture }) => openArchitecture(session));
}
