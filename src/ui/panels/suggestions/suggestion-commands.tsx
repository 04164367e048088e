/** The commands behind the suggestions, listed under their titles. */
import { useText } from '../../kit/i18n.ts';
import { CommandButton } from '../../widgets/kubectl/command-button.tsx';
import type { Suggestion } from './suggestions.ts';
import { commandsOf } from '../../widgets/kubectl/command.ts';

/** The lines behind the things to try, under their titles. */
export function SuggestionCommands({
  tries,
  size,
}: {
  readonly tries: readonly Suggestion[];
  readonly size?: 'small';
}) {
  const t = useText();
  const commands = tries.flatMap(({ acts, then, title }) =>
    commandsOf([...acts, then?.action], t.say(title)),
  );
  return <CommandButton size={size} commands={commands} />;
}
