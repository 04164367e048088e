/** Containers that exit, or that the kubelet or the kernel kills. */
import { editDistance } from '../../../base/edit-distance.ts';
import { valueOf } from '../../../kube/notation/quantity.ts';
import { restartsAfter } from '../../../kube/pods/pod-status.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { ContainerStateTerminated } from '../../../kube/types/pod.ts';
import type { Link, Quote, RootCause } from '../../chain.ts';
import { GAP, lastErrorIn } from '../../evidence/log-quote.ts';
import { excerpt, linkTo, withConflict } from '../../findings.ts';
import { pointerOf, quote } from '../../objects.ts';
import { templateFix } from '../../pod-rule.ts';
import { ETCD, lacksLocalEtcd } from '../../outages.ts';
import type { Finding, Rule } from '../../rule.ts';
import { imageNameOf } from '../../served-paths.ts';
import { text } from '../../texts.ts';
import { denialsOfPod } from '../access/denials.ts';
import { explainEtcdExit } from '../cluster/etcd.ts';
import { expiredCertificateOf } from '../kubeadm/certificates.ts';
import { blameSpec } from '../kubelet/pod-fields.ts';
import { explainRuncError } from '../kubelet/starts.ts';
import { requestsOfPod } from '../network/attempts.ts';
import { explainLoggedValue, explainProgramName } from '../values/container-values.ts';
import { environmentOf } from '../values/environment.ts';
import { amountText } from '../../../scheduling/requests.ts';
import {
  blame,
  type ContainerCase,
  containerEvent,
  containerRule,
  logLink,
  logOf,
  programOf,
  unknownIn,
} from './container-case.ts';
import { explainCommandLine, explainUnsetVariable } from './command-lines.ts';
import { explainFileError, explainMissingFile } from './missing-files.ts';
import { explainDependency } from './dependencies.ts';
import { exitCountOf, killingProbeOf, unrecoveredExit } from './exits.ts';
import { explainDataDirectory, explainScript } from './known-exits.ts';
import {
  explainPlannedExit,
  explainRejectedSetting,
  explainServiceLink,
  NETWORK_ERROR,
} from './logged-settings.ts';
import { explainPortConflict } from './port-conflicts.ts';
import { explainPermission } from './permissions.ts';
import { explainProbe, probeFailureOf } from './probes.ts';

const PUBLIC_HOST = /\b[\w-]+\.(com|org|net|io|ch|cn)\b/;

const startErrorOf = (container: ContainerCase, { reason, message }: ContainerStateTerminated) =>
  message ?? (reason === 'StartError' ? containerEvent(container, 'Failed', 'Error: ')?.message : undefined);

function outOfMemory(container: ContainerCase): Omit<Finding, 'links'> {
  const { pod, spec } = container;
  const limit = spec.resources?.limits?.['memory'];
  const shared = pod.object.spec.resources?.limits?.['memory'];
  if (limit === undefined && shared !== undefined)
    return {
      rootCause: blameSpec(pod, 'cause.oom-pod-limit', 'resources.limits.memory', shared, {
        container: spec.name,
      }),
    };
  const node = pod.snapshot.objects.get<Node>(`nodes/${pod.object.spec.nodeName}`);
  const nodeInBytes = valueOf(node?.status?.allocatable?.['memory']);
  const code = limit === undefined || valueOf(limit) > nodeInBytes ? 'cause.oom-node' : 'cause.oom-limit';
  const more = { memory: amountText('memory', nodeInBytes) };
  return { rootCause: blame(container, code, 'resources.limits.memory', limit ?? '<unset>', more) };
}

/** A variable that the log asks for and that the container does not set. */
function missingVariable({ spec }: ContainerCase, log: readonly string[]): string | undefined {
  const start = log.findIndex((line) =>
    /specif|not set|unset|required|missing|must|unbound variable/i.test(line),
  );
  const names =
    start < 0
      ? []
      : (log
          .slice(start)
          .join('\n')
          .match(/\b[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+\b/g) ?? []);
  return names.find((name) => !spec.env?.some((one) => one.name === name && (one.value || one.valueFrom)));
}

const lettersOf = (name: string): string => name.split('').sort().join('');

/** Two replaced letters are no typo: `DB_HOST` and `DB_PORT` are different variables. */
function isTypoOf(written: string, name: string): boolean {
  const isReplaced = written.length === name.length && lettersOf(written) !== lettersOf(name);
  return editDistance(written, name) <= (isReplaced ? 1 : 2);
}

function explainMissingVariable(container: ContainerCase, log: readonly string[]): RootCause | undefined {
  const name = missingVariable(container, log);
  if (name === undefined) return undefined;
  const names = (container.spec.env ?? []).map((one) => one.name);
  const i = names.findIndex((one) => one !== name && isTypoOf(one.toUpperCase(), name));
  if (i >= 0) {
    const cause = blame(container, 'cause.misspelt-env', `env[${i}].name`, names[i] ?? '', { name });
    return withConflict(cause, 'variable', names[i], name);
  }
  const { pod, spec } = container;
  const imported = [...environmentOf(pod, spec, pod.snapshot).keys()].filter((one) => !names.includes(one));
  const key = imported.find((one) => one !== name && name.endsWith(one.toUpperCase().replace(/[-.]/g, '_')));
  if (key !== undefined)
    return withConflict(
      blame(container, 'cause.env-from-key', 'envFrom', key, { name }),
      'variable',
      key,
      name,
    );
  const cause = blame(container, 'cause.missing-env', 'env', name);
  return names.includes(name) ? cause : withConflict(cause, 'unset', [...names, ...imported], name);
}

function completed(container: ContainerCase): Omit<Finding, 'links'> {
  const [field, value] = programOf(container.spec);
  if (field !== 'image') return { rootCause: blame(container, 'cause.completes', field, value) };
  const sleep = {
    op: 'add',
    path: pointerOf(`${container.path}.command`),
    value: ['sleep', 'infinity'],
  } as const;
  const hasShell = /^(busybox|alpine|ubuntu|debian|python|node|golang|centos|fedora)\b/.test(
    imageNameOf(container.spec),
  );
  return {
    rootCause: blame(container, 'cause.no-command', 'command', value),
    ...(hasShell && templateFix(container.pod, text('fix.sleep'), sleep)),
  };
}

/** runc or a shell has not found a program. */
function explainMissingProgram(
  container: ContainerCase,
  startError: string,
  line: string,
): Partial<Finding> | undefined {
  const { command = [], args = [], image = '' } = container.spec;
  const ofRunc = /exec: "([^"]+)"/.exec(startError)?.[1];
  const program = ofRunc ?? /(?:^|: )([^:]+): (?:command )?not found/.exec(line)?.[1];
  if (program === undefined) return undefined;
  const [field, value] = programOf(container.spec);
  // runc's message escapes invisible characters.
  const name = ofRunc?.includes('\\') ? (command[0] ?? program) : program;
  return (
    explainProgramName(container, field, [...command, ...args], name) ?? {
      rootCause:
        explainLoggedValue(container, startError || line) ??
        explainMissingFile(container, program) ??
        blame(container, 'cause.no-executable', field, value, { program, image }),
    }
  );
}

function explainFailedStart(
  container: ContainerCase,
  exit: ContainerStateTerminated,
  line: string,
): Partial<Finding> | undefined {
  if (containerEvent(container, 'FailedPostStartHook')) {
    const hook = container.spec.lifecycle?.postStart;
    return {
      rootCause: blame(
        container,
        'cause.post-start',
        'lifecycle.postStart',
        excerpt(hook?.exec?.command?.join(' ') ?? JSON.stringify(hook)),
      ),
    };
  }
  const startError = startErrorOf(container, exit) ?? '';
  const permission = explainPermission(container, /exec: .*: permission denied/.exec(startError));
  if (permission) return { rootCause: permission };
  const script = explainScript(container, exit.exitCode, line);
  if (script) return script;
  return (
    explainMissingProgram(container, startError, exit.exitCode === 127 ? line : '') ??
    explainRuncError(container.pod, container.spec.name, startError)
  );
}

const explainLog = (container: ContainerCase, log: readonly string[], line: string): RootCause | undefined =>
  explainFileError(container, log.slice(-2).join(' ')) ??
  explainPermission(container, log) ??
  explainLoggedValue(container, line) ??
  explainMissingVariable(container, log) ??
  explainUnsetVariable(container);

function explainExit(
  container: ContainerCase,
  exit: ContainerStateTerminated,
  log: readonly string[],
  error: Quote | undefined,
): Partial<Finding> {
  const line = error?.quote ?? '';
  const [field, value] = programOf(container.spec);
  const { exitCode } = exit;
  if (exit.reason === 'OOMKilled') return outOfMemory(container);
  const forAnyCode = explainEtcdExit(container.pod.key, log) ?? explainCommandLine(container, exitCode);
  if (forAnyCode !== undefined) return { rootCause: forAnyCode };
  const failedStart = explainFailedStart(container, exit, line) ?? explainPortConflict(container, log);
  if (failedStart !== undefined) return failedStart;
  if (exitCode === 0) return completed(container);
  if (GAP.test(line)) return { rootCause: blame(container, 'cause.exit-gap', field, value) };
  return explainFailure(container, exitCode, log, error);
}

function explainFailure(
  container: ContainerCase,
  exitCode: number,
  log: readonly string[],
  error: Quote | undefined,
): Partial<Finding> {
  const line = error?.quote ?? '';
  const injected = explainServiceLink(container, line);
  if (injected !== undefined) return injected;
  const known = explainLog(container, log, line) ?? (error && explainRejectedSetting(container, error));
  if (known !== undefined) return { rootCause: known };
  const rootCause =
    explainPlannedExit(container, exitCode) ??
    unknownIn(container, error ? 'cause.exit-logged' : 'cause.exit', { exitCode, line: excerpt(line) });
  if (log.some((one) => /forbidden|\b403\b/i.test(one)))
    return { rootCause, next: denialsOfPod(container.pod.key, container.pod.snapshot) };
  if (NETWORK_ERROR.test(line)) {
    const dependency = explainDependency(container, log, line);
    if (dependency !== undefined) return { rootCause, ...dependency };
    const requests = requestsOfPod(container.pod.key, container.pod.snapshot);
    if (requests.length > 0) return { rootCause, next: requests };
  }
  return { rootCause };
}

function exitLinks(
  container: ContainerCase,
  exit: ContainerStateTerminated,
  error: Quote | undefined,
): readonly Link[] {
  const { pod, spec, status, names } = container;
  const label = exit.reason ?? 'Terminated';
  const evidence = [{ label, quote: startErrorOf(container, exit) ?? `exit code ${exit.exitCode}` }];
  const code = restartsAfter(spec, pod.object.spec, exit.exitCode)
    ? 'container.restarts'
    : 'container.failed';
  const claim = text(code, { ...names, exits: exitCountOf(container) });
  const exited = { ...linkTo(pod, claim, evidence), container: spec.name };
  if (error === undefined || exit.reason === 'OOMKilled') return [exited];
  const isOutbound = NETWORK_ERROR.test(error.quote) && PUBLIC_HOST.test(error.quote);
  const notes = isOutbound ? [{ text: text('container.no-internet') }] : [];
  const flags = status.state?.running === undefined ? '' : ' --previous';
  return [exited, logLink(container, text('container.log', names), [error, ...notes], flags)];
}

const crash = containerRule((container) => {
  const exit = unrecoveredExit(container);
  const { pod, names } = container;
  // The kubelet ended the whole Pod; failed-pods.ts explains that.
  if (exit === undefined || pod.object.status?.reason !== undefined) return undefined;
  const probe = killingProbeOf(container, exit);
  if (probe !== undefined) {
    const failure = probeFailureOf(container, probe);
    const isFinal = pod.object.spec.restartPolicy === 'Never';
    const link = linkTo(
      pod,
      text(isFinal ? 'container.stopped-by-probe' : 'container.killed-by-probe', {
        ...names,
        probe: `${probe}Probe`,
      }),
      quote(failure),
    );
    return { links: [link], ...explainProbe(container, probe, failure?.message ?? '', exit) };
  }
  const log = logOf(container, exit.startedAt, exit.finishedAt);
  const error = lastErrorIn(log);
  const links = exitLinks(container, exit, error);
  const { name } = container.spec;
  const part = `${name}/${pod.object.spec.nodeName}`;
  if (pod.key === `pods/kube-system/${name}-${pod.object.spec.nodeName}`) {
    if (expiredCertificateOf(part, pod.snapshot)) return { links, next: [`components/${name}`] };
    if (lacksLocalEtcd(part, pod.snapshot)) return { links, next: [ETCD] };
  }
  const explanation: Partial<Finding> =
    explainDataDirectory(container, log) ?? explainExit(container, exit, log, error);
  return { ...explanation, links: [...links, ...(explanation.links ?? [])] };
});

export const crashRules: readonly Rule[] = [crash];
