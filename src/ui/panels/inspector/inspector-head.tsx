import { Crosshair, Pin, PinOff, X } from 'lucide-react';
import { IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { PartIcon } from '../../kit/part-icon.tsx';
import { formatClock } from '../../kit/template.ts';
import { nameInKey } from '../../narration/event-text.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import type { Selection } from '../../session/state.ts';
import { usePartNames } from '../../session/use-part-names.ts';
import { isOnNetwork } from '../../inside/node-kernel/connections.ts';
import { hopStatusAt } from './hop-status.ts';
import css from './inspector.module.css';
import { MessageName, MessageStatus } from './message-view.tsx';
import { ObjectTile } from './object-title.tsx';
import type { InspectorSubject } from './subject.ts';

interface HeadProps {
  readonly selection: Selection;
  readonly subject: InspectorSubject;
  readonly us: number;
  /** Called before the selection is pinned or unpinned. */
  readonly onPin: () => void;
}

/** The title row of the inspector. */
export function InspectorHead({ selection, subject, us, onPin }: HeadProps) {
  const t = useText();
  const session = useSession();
  const names = usePartNames();
  const pinned = useSessionState((state) => state.pinned);
  const ghost = useGhost(subject, us);
  const title = titleOf(subject, names.nameOf);
  const togglePin = () => {
    onPin();
    session.set({ pinned: !pinned });
  };
  return (
    <div className={css.head}>
      {subject.kind === 'part' && <PartIcon kind={names.kindOf(subject.part)} coloured />}
      {subject.kind === 'object' && <ObjectTile id={subject.key} />}
      {subject.kind === 'message' && (
        <span className={css.headline}>
          <MessageName hop={subject.hop} />
          <MessageStatus hop={subject.hop} />
        </span>
      )}
      <h2
        className={subject.kind === 'message' ? `type-title ${css.sideOnly}` : 'type-title'}
        title={selection.id}
      >
        {typeof title === 'string' ? <bdi>{title}</bdi> : t.say(title)}
      </h2>
      {ghost !== null && <span className={css.ghost}>{t.say(ghost)}</span>}
      <IconButton
        icon={Crosshair}
        label={t('inspector.follow')}
        keyName="F"
        onClick={() => session.view('follow')}
      />
      <IconButton
        icon={pinned ? PinOff : Pin}
        label={t(pinned ? 'inspector.unpin' : 'inspector.pin')}
        pressed={pinned}
        onClick={() => togglePin()}
      />
      <IconButton icon={X} label={t('shell.close')} keyName="Esc" onClick={() => session.select(null)} />
    </div>
  );
}

function titleOf(subject: InspectorSubject, nameOf: (part: string) => string) {
  switch (subject.kind) {
    case 'message':
      return {
        code: isOnNetwork(subject.hop) ? 'inspector.title.road' : `inspector.title.${subject.hop.role}`,
      };
    case 'event':
      return subject.event.kind === 'log' && subject.event.stream === 'prompt'
        ? subject.event.text
        : { code: `inspector.title.${subject.event.kind}` };
    case 'part':
      return nameOf(subject.part);
    case 'object':
      return nameInKey(subject.key);
    case 'edge':
      return { code: 'inspector.title.edge' };
    case 'unknown':
      return { code: 'shell.inspector' };
  }
}

/** The label of a message that has already arrived or is not sent yet. */
function useGhost(subject: InspectorSubject, us: number) {
  const { trace } = useSession();
  // The request path shows the state of the whole request.
  if (subject.kind !== 'message' || isOnNetwork(subject.hop)) return null;
  const status = hopStatusAt(trace, subject.hop, us);
  if (status.kind === 'later') return { code: 'inspector.later' };
  if (status.kind === 'arrived' || status.kind === 'answered')
    return { code: 'inspector.ghost.arrived', params: { clock: formatClock(subject.hop.dueAtUs) } };
  return null;
}
