import { PartIcon } from '../../kit/part-icon.tsx';
import { useSession } from '../../session/hooks.ts';
import { highlightHandlers } from '../../session/highlight.ts';
import css from './inspector.module.css';
import { usePanel } from './panel-context.ts';
import { usePartNames } from '../../session/use-part-names.ts';

/** A part's icon and name; shows the part when pressed and lights it on the map while pointed at. */
export function PartLink({ part }: { readonly part: string }) {
  const session = useSession();
  const { selection, show, isReadOnly } = usePanel();
  const names = usePartNames();
  return (
    <button
      type="button"
      className={css.partLink}
      disabled={isReadOnly}
      onClick={() => show({ kind: 'part', id: part, from: selection })}
      {...highlightHandlers(session, [part])}
    >
      <PartIcon kind={names.kindOf(part)} size={14} coloured />
      {names.nameOf(part)}
    </button>
  );
}
