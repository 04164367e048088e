import { Command } from 'cmdk';
import { useText } from '../../kit/i18n.ts';
import type { Session } from '../../session/session.ts';
import { knownDesk } from './desk.ts';
import { type DeskCommand, deskCommands } from './desk-commands.ts';
import { useShownKey } from './desk-keys.ts';

interface DeskItemsProps {
  readonly session: Session;
  readonly close: (run: () => void) => () => void;
  readonly className: string | undefined;
}

/** In the palette: everything that a speaker can do, while a class is watching. */
export function DeskItems({ session, close, className }: DeskItemsProps) {
  const shownKey = useShownKey();
  const t = useText();
  const desk = knownDesk(session);
  if (desk === undefined) return null;
  return (
    <Command.Group heading={t('presenter.keys')}>
      {Object.values(deskCommands).map((command: DeskCommand) => (
        <Command.Item
          key={command.id}
          className={className}
          value={`${t(command.name)} presenter ${command.id}`}
          onSelect={close(() => command.run(desk))}
        >
          {t(command.name)}
          <kbd>{shownKey(command)}</kbd>
        </Command.Item>
      ))}
    </Command.Group>
  );
}
