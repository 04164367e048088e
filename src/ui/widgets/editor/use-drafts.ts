import { use } from 'react';
import { useStore } from 'zustand';
import { useSession } from '../../session/hooks.ts';
import { draftsOf } from '../../session/session-drafts.ts';
import type { Drafts } from '../../storage/drafts.ts';
import { records } from '../../storage/record-store.ts';

/** The session's drafts, and whether storage currently refuses them. Suspends until they are loaded. */
export function useDrafts(): { readonly drafts: Drafts; readonly isFailing: boolean } {
  const drafts = draftsOf(useSession());
  if (!drafts.isLoaded) use(drafts.loaded);
  const isFailing = useStore(records.failures, (failures) =>
    [...failures.keys()].some((key) => key.startsWith(drafts.prefix)),
  );
  return { drafts, isFailing };
}
