import { lazy, Suspense } from 'react';
import { useSessionState } from '../../session/hooks.ts';

const SelectionSheet = lazy(async () => ({
  default: (await import('./selection-sheet.tsx')).SelectionSheet,
}));

/** What can be done with the selected part, node, Pod or wire, in sight of everyone: what it is for, look inside, break it. */
export function SelectionBar({ isDocked = false }: { readonly isDocked?: boolean }) {
  const selection = useSessionState((state) => state.selection);
  if (selection === null) return null;
  return (
    <Suspense fallback={null}>
      <SelectionSheet key={`${selection.kind} ${selection.id}`} selection={selection} isDocked={isDocked} />
    </Suspense>
  );
}
