import { useText } from '../../kit/i18n.ts';
import { CommandButton, commandsOf } from '../../parts/kubectl/command-button.tsx';
import type { Try } from './tries.ts';

/** The lines behind the things to try, under their titles. */
export function TryCommands({ tries, size }: { readonly tries: readonly Try[]; readonly size?: 'small' }) {
  const t = useText();
  const commands = tries.flatMap(({ acts, then, title }) =>
    commandsOf([...acts, then?.action], t.say(title)),
  );
  return <CommandButton size={size} commands={commands} />;
}
