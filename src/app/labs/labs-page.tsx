/** The places of Labs. The page's own session waits meanwhile. */
import { LabsMode } from '../../ui/labs/player/labs-mode.tsx';
import { followLabs, prepareLabs } from '../../ui/labs/player/labs-url.ts';
import { useSession, useSessionState } from '../../ui/session/hooks.ts';
import type { PlaceOf } from '../../ui/session/place.ts';
import type { PlaceDefinition } from '../../ui/session/places/navigator.ts';
import type { Session } from '../../ui/session/session.ts';
import { connectEngine } from '../connect.ts';
import { useShortcuts } from '../palette/shortcut-listener.ts';
import { Sheets } from '../sheets.tsx';
import css from '../shell.module.css';
import { Workspace } from './workspace.tsx';

export { whenLabSettles } from '../../ui/labs/player/when-lab-settles.ts';

function LabsPage() {
  const session = useSession();
  const openIfPageFile = async (file: File) =>
    (await import('../open-dropped.ts')).openIfPageFile(session, [file], file);
  // In a lab, the workspace listens with the lab's session.
  useShortcuts(useSessionState(({ place }) => place.kind === 'labs'));
  return (
    <div className={css.page}>
      <LabsMode connect={connectEngine} workspace={<Workspace />} openIfPageFile={openIfPageFile} />
      <Sheets />
    </div>
  );
}

export const labsPlace = (
  session: Session,
): PlaceDefinition<PlaceOf<'labs' | 'lab'>> & { readonly View: typeof LabsPage } => ({
  View: LabsPage,
  prepare: prepareLabs,
  activate: ({ kind }) => followLabs(session, kind),
});
