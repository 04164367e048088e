/** The Export dialog: figures first, and the other exports behind a button. */
import { lazy, Suspense, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { FigureDialog } from '../../ui/panels/export/figure/figure-dialog.tsx';
import { SessionProvider, useSession } from '../../ui/session/hooks.ts';
import { ExportContents } from '../../ui/widgets/export-contents/export-contents.tsx';
import { firstPageStore } from '../first-page/follow-first-page.ts';
import { useBranchExport } from './use-branch-export.ts';
import { useExportedSession } from './use-exported-session.ts';
import { useSharedMoment } from './use-shared-moment.ts';

const OtherExports = lazy(async () => ({
  default: (await import('../../ui/panels/export/other-exports.tsx')).OtherExports,
}));

export function ExportSheet() {
  const page = useSession();
  const firstPage = useStore(firstPageStore);
  return (
    <SessionProvider session={firstPage ?? page}>
      <Exports onClose={() => page.set({ overlay: null })} />
    </SessionProvider>
  );
}

function Exports({ onClose }: { readonly onClose: () => void }) {
  const session = useSession();
  const [showsOthers, setShowsOthers] = useState(false);
  // An export would miss what plays behind the dialog.
  useEffect(() => session.playhead.pause(), [session]);
  const state = useBranchExport();
  const { exported } = state;
  const shared = useSharedMoment(exported);
  const address = shared?.isOutdated ? undefined : shared?.address;
  const { value: drawn, error } = useExportedSession(session, exported);
  const run = useMemo(() => exported && drawn && { exported, session: drawn }, [exported, drawn]);
  return showsOthers && run ? (
    <SessionProvider session={run.session}>
      <Suspense fallback={null}>
        <OtherExports exported={run.exported} onClose={onClose} onBack={() => setShowsOthers(false)} />
      </Suspense>
    </SessionProvider>
  ) : (
    <FigureDialog run={run} onClose={onClose} shareLink={address} onOthers={() => setShowsOthers(true)}>
      <ExportContents isFolded {...state} error={state.error ?? error} />
    </FigureDialog>
  );
}
