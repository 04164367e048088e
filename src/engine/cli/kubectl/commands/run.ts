/** Models kubectl pkg/cmd/run. */
import { runPod } from '../generators.ts';
import { parseDurationUs } from '../../../../base/go/duration.ts';
import { parseImageReference } from '../../../../kube/notation/image-reference.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { isOn, namespaceOf, valueOfFlag, type CommandLine } from '../command-line.ts';
import { dryRunOf } from '../output.ts';
import { overridden } from '../overrides.ts';
import { missingArgument, raise } from '../results.ts';
import { discover, fail, JSON_OR_ANY } from '../script.ts';
import { failureOf } from '../status-text.ts';
import type { Script, Shell } from '../types.ts';
import { afterDetach } from './after-detach.ts';
import { attachTo } from './attach.ts';
import { PODS } from './pods-of-object.ts';
import { postObject } from './post.ts';
import { watchUntil } from './watch-until.ts';

const HELP = "\nSee 'kubectl run -h' for help and examples";

/** `a=1,b=2` → labels; the complaint otherwise. */
function readLabels(text: string): Readonly<Record<string, string>> | string {
  const out: Record<string, string> = {};
  for (const pair of text.split(',')) {
    const equals = pair.indexOf('=');
    if (equals < 1) return `unexpected label spec: ${pair}`;
    out[pair.slice(0, equals)] = pair.slice(equals + 1);
  }
  return out;
}

function readEnv(
  values: readonly string[],
): readonly { readonly name: string; readonly value: string }[] | string {
  const wrong = values.find((pair) => pair.indexOf('=') < 1);
  return wrong === undefined
    ? values.map((pair) => {
        const equals = pair.indexOf('=');
        return { name: pair.slice(0, equals), value: pair.slice(equals + 1) };
      })
    : `invalid env: ${wrong}`;
}

const RESTARTS = ['Always', 'OnFailure', 'Never'] as const;

function nameOrImageError(line: CommandLine): string | undefined {
  const image = valueOfFlag(line, 'image');
  if (line.args.length === 0) return missingArgument(`NAME is required for run${HELP}`);
  if (image === '') return missingArgument('--image is required', '--image');
  if (line.args[0] === '') return missingArgument('Parameter: name is required');
  if (typeof parseImageReference(image) === 'string')
    return `Invalid image name ${JSON.stringify(image)}: invalid reference format`;
  return undefined;
}

function lineError(line: CommandLine): string | undefined {
  const invalid = nameOrImageError(line);
  if (invalid !== undefined) return invalid;
  const restart = valueOfFlag(line, 'restart') || 'Always';
  if (!RESTARTS.includes(restart as 'Always')) return `invalid restart policy: ${restart}${HELP}`;
  const port = valueOfFlag(line, 'port');
  if (isOn(line, 'tty') && !isOn(line, 'stdin'))
    return `-i/--stdin is required for containers with -t/--tty=true${HELP}`;
  if (isOn(line, 'expose') && port === '') return `--port must be set when exposing a service${HELP}`;
  if (isOn(line, 'rm') && !isAttaching(line))
    return `--rm should only be used for attached containers${HELP}`;
  if (isAttaching(line) && dryRunOf(line) !== 'none')
    return `--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)${HELP}`;
  return port === '' || /^\d+$/.test(port)
    ? undefined
    : `strconv.Atoi: parsing ${JSON.stringify(port)}: invalid syntax`;
}

/** The Pod of `kubectl run`, or what is wrong with the line. */
function podOfLine(line: CommandLine): KubeObject | string {
  const wrong = lineError(line);
  if (wrong !== undefined) return wrong;
  const [name = '', ...extra] = line.args;
  const labels = valueOfFlag(line, 'labels') === '' ? undefined : readLabels(valueOfFlag(line, 'labels'));
  if (typeof labels === 'string') return labels;
  const annotations = line.flags.has('annotations')
    ? readLabels((line.flags.get('annotations') ?? []).join(','))
    : undefined;
  if (typeof annotations === 'string') return annotations.replace('label', 'annotation');
  const env = readEnv(line.flags.get('env') ?? []);
  if (typeof env === 'string') return env;
  const port = valueOfFlag(line, 'port');
  const imagePullPolicy = valueOfFlag(line, 'image-pull-policy');
  const pod = runPod({
    name,
    image: valueOfFlag(line, 'image'),
    restart: (valueOfFlag(line, 'restart') || 'Always') as 'Always',
    args: [...extra, ...line.rest],
    command: isOn(line, 'command'),
    stdin: isOn(line, 'stdin'),
    tty: isOn(line, 'tty'),
    privileged: isOn(line, 'privileged'),
    env,
    ...(labels ? { labels } : {}),
    ...(annotations ? { annotations } : {}),
    ...(port === '' ? {} : { port: Number(port) }),
    ...(imagePullPolicy ? { imagePullPolicy } : {}),
  });
  return overridden(pod, line);
}

/** The Service that `--expose` puts in front of the Pod. */
function serviceFor(line: CommandLine, pod: KubeObject): KubeObject {
  const port = Number(valueOfFlag(line, 'port'));
  const { name = '', labels = {} } = pod.metadata;
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, ...(line.flags.has('labels') ? { labels } : {}) },
    spec: { ports: [{ port, protocol: 'TCP', targetPort: port }], selector: labels },
    status: { loadBalancer: {} },
  };
}

const isAttaching = (line: CommandLine) => isOn(line, 'attach', isOn(line, 'stdin'));

/** `--pod-running-timeout` */
const PATIENCE_IN_US = 60_000_000;

/** Makes the Pod, stays with it until its end, and says nothing of its own about it. Models handleAttachPod. */
function* runAttached(line: CommandLine, shell: Shell, object: KubeObject): Script {
  const posting = { manager: 'kubectl-run', accept: JSON_OR_ANY, done: 'created', object, isSilent: true };
  const refusal = yield* postObject(line, posting);
  if (refusal !== undefined) return yield* fail(refusal);
  const [name = '', namespace] = [object.metadata.name, namespaceOf(line)];
  const afterwards = {
    deletes: isOn(line, 'rm'),
    waitsForEnd: !isOn(line, 'leave-stdin-open') && (valueOfFlag(line, 'restart') || 'Always') !== 'Always',
    isQuiet: isOn(line, 'quiet'),
  };
  const patience = parseDurationUs(valueOfFlag(line, 'pod-running-timeout')) ?? PATIENCE_IN_US;
  const started = yield* watchUntil(
    { resource: PODS, namespace, name },
    { kind: 'condition', condition: { kind: 'started' }, seen: false },
    shell.startedAtUs + patience,
  );
  if (started.kind === 'followed' && started.object) {
    const pod = started.object as Pod;
    const container = pod.spec.containers[0]?.name ?? '';
    return yield* attachTo(line, shell, { pod, container, afterwards, fromStart: true });
  }
  const attached = {
    namespace,
    pod: name,
    container: name,
    afterwards: { ...afterwards, waitsForEnd: false },
  };
  yield* afterDetach(attached, false);
  return yield* fail(
    failureOf(started) ?? raise({ kind: 'timeout' }, 'error: timed out waiting for the condition'),
  );
}

/** kubectl run. */
export function* run(line: CommandLine, shell: Shell): Script {
  const pod = podOfLine(line);
  if (typeof pod === 'string') return yield* fail(`error: ${pod}`);
  if (dryRunOf(line) !== 'client') {
    const down = yield* discover(shell.discovered);
    if (down) return yield* fail(failureOf(down) ?? '');
  }
  const posting = { manager: 'kubectl-run', accept: JSON_OR_ANY, done: 'created' };
  if (isOn(line, 'expose')) {
    const error = yield* postObject(line, { ...posting, object: serviceFor(line, pod) });
    if (error !== undefined) return yield* fail(error);
  }
  if (isAttaching(line)) return yield* runAttached(line, shell, pod);
  const error = yield* postObject(line, { ...posting, object: pod });
  return error === undefined ? 0 : yield* fail(error);
}
