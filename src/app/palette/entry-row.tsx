import { Command } from 'cmdk';
import { BookOpen, Boxes, ChevronRight, FlaskConical, GraduationCap, TriangleAlert } from 'lucide-react';
import { useText } from '../../ui/kit/i18n.ts';
import { PartIcon } from '../../ui/kit/part-icon.tsx';
import { lessonNumberLabel } from '../../ui/lesson-state/lesson-label.ts';
import { needsCluster } from '../../ui/panels/commands/commands.ts';
import { useSession } from '../../ui/session/hooks.ts';
import { ensureCluster } from '../../ui/session/places/navigator.ts';
import { KindIcon } from '../../ui/widgets/objects/kind-icon.tsx';
import { type Entry, entryKey } from './entry.ts';
import css from './palette.module.css';

const ICONS = {
  problem: TriangleAlert,
  command: ChevronRight,
  preset: Boxes,
  lesson: GraduationCap,
  lab: FlaskConical,
  term: BookOpen,
};

function EntryIcon({ entry: { type, icon = '' } }: { readonly entry: Entry }) {
  if (type === 'object' || type === 'kind') return <KindIcon kind={icon} />;
  if (type === 'component') return <PartIcon kind={icon} size={16} />;
  if (type === 'fault' || type === 'kubectl') return <PartIcon kind={type} size={16} />;
  const Icon = ICONS[type];
  return <Icon size={16} strokeWidth={1.75} aria-hidden />;
}

const worksOnCluster = ({ type, id }: Entry): boolean =>
  type === 'command' ? needsCluster(id) : type !== 'lesson' && type !== 'lab' && type !== 'term';

export function EntryRow({ entry }: { readonly entry: Entry }) {
  const t = useText();
  const session = useSession();
  const { type, status, keys } = entry;
  const detail = [entry.detail?.(t), status?.word].filter(Boolean).join(' · ');
  const number = type === 'lesson' ? lessonNumberLabel(t, entry.id) : undefined;
  const choose = () => {
    session.set({ overlay: null });
    if (worksOnCluster(entry)) ensureCluster(session);
    entry.run(session);
  };
  return (
    <Command.Item className={css.item} data-type={type} value={entryKey(entry)} onSelect={choose}>
      <EntryIcon entry={entry} />
      <span className={css.text}>
        {entry.title(t)} {detail !== '' && <small>{detail}</small>}
      </span>
      {type === 'command' ? (
        <kbd>{keys}</kbd>
      ) : (
        <span className={css.type}>{number ?? t(`search.type.${type}`)}</span>
      )}
    </Command.Item>
  );
}
