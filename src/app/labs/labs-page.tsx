/** The page in Labs mode. It replaces Learn and the Playground, whose session waits meanwhile. */
import { LabsMode } from '../../ui/labs/player/labs-mode.tsx';
import { connectEngine } from '../connect.ts';
import { Sheets } from '../sheets.tsx';
import css from '../shell.module.css';
import { Workspace } from './workspace.tsx';

export { openLabsFromUrl } from '../../ui/labs/player/labs-url.ts';
export { whenLabSettles } from '../../ui/labs/player/when-lab-settles.ts';

export function LabsPage() {
  return (
    <div className={css.page}>
      <LabsMode connect={connectEngine} workspace={<Workspace />} />
      <Sheets />
    </div>
  );
}
