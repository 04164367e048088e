const ONLY_PASSES_TIME = /^(?:sleep \d+|kubectl wait .*--timeout=\S+.*)$/;

/** A lesson's command line, without the commands that only let time pass, and without the mark of a correct answer. */
export function shownCommandOf(line: string): string {
  // A quoted script keeps its own commands.
  const commands = line.replace(/ # solution$/, '').match(/(?:'[^']*'|"[^"]*"|[^;])+/g) ?? [];
  return commands
    .filter((command) => !ONLY_PASSES_TIME.test(command.trim()))
    .join(';')
    .trim();
}
