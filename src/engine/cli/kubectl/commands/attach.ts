/** Models kubectl pkg/cmd/attach. What a container prints comes as its log does. */
import { containerStatusOf } from '../../../../kube/pods/pod-status.ts';
import type { Container, Pod } from '../../../../kube/types/pod.ts';
import { clientPromptOf } from '../../../os/clients/prompts.ts';
import { CTRL_C, NO_STDIN_READER } from '../../../wires/cri.ts';
import { isOn, type CommandLine } from '../command-line.ts';
import { pathOf, subjectOf } from '../resource-args.ts';
import { runRemotely } from '../remote-command.ts';
import { missingArgument } from '../results.ts';
import { discover, fail, followStream, JSON_OR_ANY, print, printExact, printNotice } from '../script.ts';
import { failureOf } from '../status-text.ts';
import { enterClient } from '../terminal/client-prompt.ts';
import type { AfterDetachOptions, CommandRequest, Script, Shell, Step } from '../types.ts';
import { afterDetach, type Attached } from './after-detach.ts';
import { attachableContainer, attachablePod, streamRequest } from './attachable-pod.ts';
import { completedPodError } from './exec.ts';
import { PODS } from './pods-of-object.ts';

const WELCOME =
  "All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.\nIf you don't see a command prompt, try pressing enter.";

const INPUT_NOT_SIMULATED =
  "kube-orrery: piped input to this container's program is not simulated. It works for shells, their tools and database clients.";

interface Place {
  readonly pod: Pod;
  readonly container: string;
  readonly afterwards: AfterDetachOptions;
  /** What the container has said before is told too. */
  readonly fromStart: boolean;
}

/** What a container prints, until it ends or, on a terminal, until Ctrl-C. */
function* showOutput({ pod, container, fromStart }: Place, isTty = false): Step<'interrupted' | 'ended'> {
  const { namespace = '', name = '' } = pod.metadata;
  const query: [string, string][] = [
    ['container', container],
    ['follow', 'true'],
  ];
  if (!fromStart) query.push(['tailLines', '0']);
  const path = pathOf({ resource: PODS, name }, namespace, 'log');
  const log = {
    method: 'GET' as const,
    path,
    query,
    accept: JSON_OR_ANY,
    subject: subjectOf(PODS, namespace, name),
  };
  const answer = yield* followStream(log, { kind: 'log', open: '', isTty });
  if (answer.kind === 'interrupted') return 'interrupted';
  yield* print(failureOf(answer) ?? '', 'stderr');
  return 'ended';
}

/** With a TTY, the first Ctrl-C goes to the container. If it survives that, a second one ends kubectl. */
function* showSession(
  place: Place,
  request: CommandRequest,
  { isForeground }: Shell,
  tty: boolean,
): Step<void> {
  if ((yield* showOutput(place, tty && isForeground)) === 'ended') return;
  yield* runRemotely(request, CTRL_C);
  yield* showOutput({ ...place, fromStart: false });
}

function* welcome(container: string, lacksTty: boolean): Step<void> {
  if (lacksTty)
    yield* print(`error: Unable to use a TTY - container ${container} did not allocate one`, 'stderr');
  yield* printNotice(WELCOME);
}

const specOf = ({ pod: { spec }, container }: Place): Partial<Container> =>
  [...spec.containers, ...(spec.ephemeralContainers ?? [])].find(({ name }) => name === container) ?? {};

const clientPromptIn = ({ command = [], args = [] }: Partial<Container>) =>
  clientPromptOf([...command, ...args]);

/** Sends piped input and its end. A waiting shell responds with its output; other programs write to the log. */
function* pipeInto(place: Place, attached: Attached, input: string): Script {
  const request = streamRequest('attach', place.pod, place.container, {
    command: [],
    stdin: true,
    tty: false,
  });
  const hasPrompt = (yield* runRemotely(request, '')).hasRun;
  const { stdout, stderr, error, hasRun } = yield* runRemotely(
    { ...request, closesStdin: true, streams: 'separate' },
    input,
  );
  const isUnread = error.includes(NO_STDIN_READER);
  const hasExited = /CONTAINER_EXITED|container not found/.test(error);
  if (isUnread ? input !== '' : !hasRun && !hasExited) {
    yield* afterDetach({ ...attached, afterwards: { ...attached.afterwards, waitsForEnd: false } }, false);
    return yield* fail(isUnread ? INPUT_NOT_SIMULATED : error);
  }
  yield* printExact(stdout);
  yield* print(stderr, 'stderr');
  if (!hasPrompt) yield* showOutput({ ...place, fromStart: true });
  return yield* afterDetach(attached, false);
}

/** Talks to the shell that waits in a container; of anything else it shows what it prints, until it ends. */
export function* attachTo(line: CommandLine, shell: Shell, place: Place): Script {
  const { pod, container, afterwards } = place;
  const attached = {
    namespace: pod.metadata.namespace ?? '',
    pod: pod.metadata.name ?? '',
    container,
    afterwards,
  };
  const hasEnded = containerStatusOf(pod, container)?.state?.terminated !== undefined;
  if (completedPodError(pod, 'attach') !== undefined || (hasEnded && place.fromStart)) {
    yield* showOutput(place);
    return yield* afterDetach(attached, false);
  }
  return yield* attachToRunning(line, shell, place, attached);
}

function* attachToRunning(line: CommandLine, shell: Shell, place: Place, attached: Attached): Script {
  const { pod, container, afterwards } = place;
  const spec = specOf(place);
  const piped = shell.files['-'];
  const hasTty = spec['tty'] === true;
  const stdin = isOn(line, 'stdin') && piped === undefined;
  const tty = stdin && hasTty;
  if (!afterwards.isQuiet) yield* welcome(container, isOn(line, 'tty') && !hasTty);
  if (piped !== undefined && isOn(line, 'stdin') && spec['stdin'] === true)
    return yield* pipeInto(place, attached, piped);
  const request = streamRequest('attach', pod, container, { command: [], stdin, tty });
  const inside = { ...attached, ask: request, isAttached: true, isBash: false, cwd: '/' };
  const client = tty ? clientPromptIn(spec) : undefined;
  if (client !== undefined) return yield* enterClient(inside, client);
  if (stdin && (yield* runRemotely(request, '')).hasRun) {
    yield { do: 'enter', inside };
    return 0;
  }
  yield* showSession(place, request, shell, tty);
  return yield* afterDetach(attached, tty);
}

/** kubectl attach. */
export function* attach(line: CommandLine, shell: Shell): Script {
  const { args } = line;
  if (args.length === 0)
    return yield* fail(missingArgument('error: at least 1 argument is required for attach'));
  if (args.length > 2)
    return yield* fail(
      `error: expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw ${args.length}: [${args.join(' ')}]`,
    );
  const down = yield* discover(shell.discovered);
  if (down) return yield* fail(failureOf(down) ?? '');
  const pod = yield* attachablePod(line, args);
  if (typeof pod === 'string') return yield* fail(pod);
  const over = completedPodError(pod, 'attach');
  if (over !== undefined) return yield* fail(over);
  const chosen = yield* attachableContainer(line, pod);
  if ('error' in chosen)
    return yield* fail(`error: cannot attach to the container: ${chosen.error.slice(7)}`);
  const afterwards = { deletes: false, waitsForEnd: false, isQuiet: isOn(line, 'quiet') };
  return yield* attachTo(line, shell, { pod, container: chosen.container, afterwards, fromStart: false });
}
