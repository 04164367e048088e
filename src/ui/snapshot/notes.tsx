import { snapshotNotesOf } from '../../snapshot/report.ts';
import type { ClusterSnapshot } from '../../snapshot/snapshot.ts';
import { CodeText } from '../widgets/diagnosis/code-text.tsx';
import css from './snapshot.module.css';

/** What the snapshot leaves out. */
export function SnapshotNotes({ snapshot }: { readonly snapshot: ClusterSnapshot }) {
  const notes = snapshotNotesOf(snapshot);
  return (
    notes.length > 0 && (
      <p className={css.note}>
        {notes.map((note) => (
          <span key={note.code}>
            <CodeText text={note} />{' '}
          </span>
        ))}
      </p>
    )
  );
}
