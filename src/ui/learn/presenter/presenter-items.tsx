/** The presenter commands in the command palette. */
import { Command } from 'cmdk';
import { useText } from '../../kit/i18n.ts';
import type { Session } from '../../session/session.ts';
import { findPresenterController } from './presenter-controller.ts';
import { type PresenterCommand, presenterCommands } from './presenter-commands.ts';
import { useKeyLabel } from './presenter-keys.ts';

interface PresenterItemsProps {
  readonly session: Session;
  readonly close: (run: () => void) => () => void;
  readonly className: string | undefined;
}

/** In the palette: everything that a speaker can do, while a class is watching. */
export function PresenterItems({ session, close, className }: PresenterItemsProps) {
  const shownKey = useKeyLabel();
  const t = useText();
  const controller = findPresenterController(session);
  if (controller === undefined) return null;
  return (
    <Command.Group heading={t('presenter.keys')}>
      {Object.values(presenterCommands).map((command: PresenterCommand) => (
        <Command.Item
          key={command.id}
          className={className}
          value={`${t(command.name)} presenter ${command.id}`}
          onSelect={close(() => command.run(controller))}
        >
          {t(command.name)}
          <kbd>{shownKey(command)}</kbd>
        </Command.Item>
      ))}
    </Command.Group>
  );
}
