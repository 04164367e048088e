/** Mistakes in the values that a failing container or probe was given. */
import type { RootCause } from '../../chain.ts';
import { excerpt, linkTo } from '../../findings.ts';
import type { Finding } from '../../rule.ts';
import { text } from '../../texts.ts';
import { blame, commandLineOf, type ContainerCase } from '../containers/container-case.ts';
import { type Environment, environmentOf, explainStrayCharacter } from './environment.ts';
import { explainLogin } from './logins.ts';
import {
  causeOf,
  cleaned,
  type Expansion,
  type Mistake,
  strayCharacterIn,
  unexpandedVariableIn,
} from './mistakes.ts';

const environmentIn = ({ pod, spec }: ContainerCase): Environment => environmentOf(pod, spec, pod.snapshot);

const causeIn = ({ pod: { source }, path }: ContainerCase, field: string, mistake: Mistake): RootCause =>
  causeOf(mistake, {
    subject: source.key,
    object: source.title,
    field: `${source.specPath}.${path}.${field}`,
  });

const hasShellIn = (words: readonly string[]): boolean =>
  words.some((word) => /(?:^|\/)(?:ba|da|a|z)?sh$/.test(word));

/** A variable in a field that the kubelet never expands, or a stray character. */
export function explainLiteral(
  container: ContainerCase,
  field: string,
  value: string,
): RootCause | undefined {
  const defined = [...environmentIn(container).keys()];
  const mistake = unexpandedVariableIn(value, { defined }) ?? strayCharacterIn(value);
  return mistake && causeIn(container, field, mistake);
}

/** `message` has the output of the probe's command. */
export function explainProbeCommand(
  container: ContainerCase,
  field: string,
  words: readonly string[],
  message: string,
): RootCause | undefined {
  const environment = environmentIn(container);
  const line = words.join(' ');
  const mistake = unexpandedVariableIn(line, {
    defined: [...environment.keys()],
    // As in the kubelet's ExpandContainerCommandOnlyStatic.
    expanded: (container.spec.env ?? []).filter(({ valueFrom }) => !valueFrom).map(({ name }) => name),
    hasShell: hasShellIn(words),
  });
  return mistake
    ? causeIn(container, field, mistake)
    : explainLogin(message, line, environment, container.pod.snapshot);
}

/** `program` was not found. Undefined if its name looks right, so that the image lacks it. */
export function explainProgramName(
  container: ContainerCase,
  field: string,
  words: readonly string[],
  program: string,
): Finding | undefined {
  const isEscaped = program.startsWith(' ') && words.some((word) => word.includes('\\ '));
  const mistake = isEscaped ? ({ code: 'mistake.escaped-space' } as const) : strayCharacterIn(program);
  if (mistake === undefined)
    return program === words[0] && program.includes(' ')
      ? { links: [], rootCause: blame(container, 'cause.one-word', field, excerpt(program)) }
      : undefined;
  const claim = text('program.misread', {
    given: JSON.stringify(program).replaceAll('`', "'"),
    meant: excerpt(cleaned(program)),
  });
  return { links: [linkTo(container.pod, claim)], rootCause: causeIn(container, field, mistake) };
}

const COMPLAINT = /\b(?:bad|invalid|unknown|not found|no such|can't|cannot|could not|error|illegal)\b/i;

const mentions = (line: string, word: string): boolean =>
  word !== '' && line.split(/[\s:,/]+/).some((one) => one.replace(/^['"‘]|['"’]$/g, '') === word);

/** A mistake in an argument or a variable that the container's error message shows. */
export function explainLoggedValue(container: ContainerCase, line: string): RootCause | undefined {
  const { spec, pod } = container;
  const environment = environmentIn(container);
  const login = explainLogin(line, commandLineOf(spec), environment, pod.snapshot);
  if (login !== undefined || !COMPLAINT.test(line)) return login;
  const isLogged = (mistake: Mistake | undefined): mistake is Mistake =>
    mistake !== undefined && line.includes(String(mistake.params?.['reference']));
  for (const setting of environment.values())
    if (isLogged(setting.unexpanded)) return causeOf(setting.unexpanded, setting);
  const defined = [...environment.keys()];
  const expansion: Expansion = { defined, expanded: defined, hasShell: hasShellIn(spec.command ?? []) };
  for (const list of ['command', 'args'] as const)
    for (const [i, word] of (spec[list] ?? []).entries()) {
      const mistake = unexpandedVariableIn(word, expansion);
      if (isLogged(mistake)) return causeIn(container, `${list}[${i}]`, mistake);
    }
  return explainStrayCharacter(pod, (value) => mentions(line, value), pod.snapshot);
}
