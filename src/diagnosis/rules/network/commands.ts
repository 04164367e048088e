/** Leads from a terminal command that failed to the requests that it made. */
import { excerpt, linkAt } from '../../findings.ts';
import { nameOf } from '../../objects.ts';
import type { Rule } from '../../rule.ts';
import type { Snapshot, TerminalCommand } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import { attemptsIn } from './attempts.ts';

/** `subjectsOf` finds the failed requests of a command. */
export function commandRule(
  subjectsOf: (command: TerminalCommand, snapshot: Snapshot) => readonly string[],
): Rule {
  const failed = ({ trace }: Snapshot) => (trace?.commands ?? []).filter(({ exit }) => exit?.code !== 0);
  return {
    resource: 'commands',
    subjects: (snapshot) => failed(snapshot).map(({ key }) => key),
    check: (key, snapshot) => {
      const command = failed(snapshot).find((one) => one.key === key);
      if (command === undefined) return undefined;
      const claim = text(command.exit ? 'request.command' : 'request.command.waiting', {
        line: excerpt(command.line, 60),
      });
      return { links: [linkAt(key, claim, command.line)], next: subjectsOf(command, snapshot) };
    },
  };
}

/** The requests that a Pod named in the command made while the command ran. `deploy/shop` names `shop-…`. */
export const execRule: Rule = commandRule(({ line, startedAtUs, exit }, snapshot) => {
  const words = /\b(exec|run)\b/.test(line) ? (line.split(' -- ')[0] ?? '').split(/[\s/]+/) : [];
  return [...attemptsIn(snapshot)].flatMap(([subject, { from, atUs }]) => {
    const pod = from.pod === undefined ? '' : nameOf(from.pod);
    const isNamed = pod !== '' && words.some((word) => `${pod}-`.startsWith(`${word}-`));
    return isNamed && atUs >= startedAtUs && atUs <= (exit?.atUs ?? atUs) ? [subject] : [];
  });
});
