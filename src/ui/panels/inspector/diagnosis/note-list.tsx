import { Info } from 'lucide-react';
import type { Note } from '../../../../diagnosis/notes/note.ts';
import { withDefaultNamespace } from '../../../../kube/cli/default-namespace.ts';
import { useText } from '../../../kit/i18n.ts';
import { useContextNamespace } from '../../../widgets/kubectl/use-context-namespace.ts';
import { CommandLine } from './command-line.tsx';
import css from './diagnosis.module.css';
import { Sentence } from './sentence.tsx';

interface NoteListProps {
  readonly notes: readonly Note[];
  /** Beside a chain they start folded, because the problem comes first. */
  readonly isOpen: boolean;
}

/** Doubts about something that has not failed. */
export function NoteList({ notes, isOpen }: NoteListProps) {
  const t = useText();
  const contextNamespace = useContextNamespace();
  if (notes.length === 0) return null;
  return (
    <details className={css.notes} open={isOpen}>
      <summary>{t('object.diagnosis.notes', { n: notes.length })}</summary>
      {notes.map((note, i) => (
        <div key={i} role="note">
          <Info size={16} strokeWidth={1.75} aria-hidden />
          <p>
            <Sentence text={note.text} />
          </p>
          <CommandLine line={withDefaultNamespace(note.command, contextNamespace)} />
        </div>
      ))}
    </details>
  );
}
