/** The Export dialog: figures first, and the other exports behind a button. */
import { lazy, Suspense, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { FigureDialog } from '../../ui/panels/export/figure/figure-dialog.tsx';
import { SessionProvider, useSession } from '../../ui/session/hooks.ts';
import { firstPageStore } from '../first-page/follow-first-page.ts';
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
  const address = useSharedMoment()?.address;
  return showsOthers ? (
    <Suspense fallback={null}>
      <OtherExports onClose={onClose} onBack={() => setShowsOthers(false)} />
    </Suspense>
  ) : (
    <FigureDialog onClose={onClose} shareLink={address} onOthers={() => setShowsOthers(true)} />
  );
}
