/** Errors of a recent command whose message does not say what to change. */
import type { Pod } from '../../../kube/types/pod.ts';
import type { Service } from '../../../kube/types/service.ts';
import type { Text } from '../../../protocol/text.ts';
import type { Conflict } from '../../chain.ts';
import { causeAt, excerpt, linkAt } from '../../findings.ts';
import {
  codeList,
  containerNamedIn,
  nameOf,
  namespaceOf,
  namespaceOfCommand,
  podNamedIn,
  titleOf,
} from '../../objects.ts';
import { adviceFor } from '../../refusals/advice.ts';
import { isExplainedByRefusal } from '../../refusals/refusal-rule.ts';
import { servingPortsOf } from '../../relations.ts';
import type { Rule } from '../../rule.ts';
import { perSnapshot, type Snapshot, type TerminalCommand } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import { failedCommandFinding, isUnsettled } from './failed-commands.ts';

type Explanation = Text | { readonly text: Text; readonly conflict: Conflict };
type Explain = (
  groups: readonly string[],
  command: TerminalCommand,
  snapshot: Snapshot,
) => Explanation | undefined;

const NAMED_LIKE_PODS = ['deployments.apps', 'statefulsets.apps', 'daemonsets.apps', 'jobs.batch'];

const KIND_SUFFIX = /-(?:pod|deploy(?:ment)?|svc|service|config(?:map)?|cm|secret|pvc?|job|ingress)$/;

/** An object that is simply gone, or a typo, needs no diagnosis. */
const explainNotFound: Explain = ([resource = '', name = ''], command, snapshot) => {
  const { objects } = snapshot;
  const own = namespaceOfCommand(command);
  if (resource === 'namespaces')
    return /\b(?:apply|create|run)\b/.test(command.line) ? text('advice.no-namespace', { name }) : undefined;
  if (objects.list(resource, own).some((one) => nameOf(one) === name)) return undefined;
  const elsewhere = objects.list(resource).find((one) => nameOf(one) === name);
  if (elsewhere !== undefined) {
    const other = namespaceOf(elsewhere);
    return {
      text: text('cause.other-namespace', { object: titleOf(elsewhere.object), own, other }),
      conflict: { kind: 'namespace', has: own, wants: other },
    };
  }
  const [workload] = NAMED_LIKE_PODS.flatMap((one) => objects.get(`${one}/${own}/${name}`) ?? []);
  if (resource === 'pods' && workload !== undefined)
    return text('cause.not-a-pod', { object: titleOf(workload), name, kind: workload.kind.toLowerCase() });
  const longer = objects
    .list(resource, own)
    .find((one) => nameOf(one).replace(KIND_SUFFIX, '') === name.replace(KIND_SUFFIX, ''));
  return (
    longer && {
      text: text('cause.other-name', { name, object: titleOf(longer.object) }),
      conflict: { kind: 'name', has: name, wants: nameOf(longer) },
    }
  );
};

const explainMissingProgram: Explain = ([program = ''], command, snapshot) => {
  if (program.includes(' ')) return text('cause.exec-one-word', { program: excerpt(program) });
  const pod = podNamedIn(command, snapshot)?.object;
  const image = pod?.spec.containers.find(({ name }) => name === containerNamedIn(command, pod))?.image;
  if (image === undefined) return undefined;
  const params = { program, images: codeList([image]) };
  return text(program.endsWith('bash') ? 'cause.exec-no-bash' : 'cause.exec-no-program', params);
};

function missingPortOf(service: Service, port: string): Explanation | undefined {
  const ports = service.spec.ports?.map((one) => String(one.port)) ?? [];
  if (ports.length === 0 || ports.includes(port)) return undefined;
  return {
    text: text('request.no-port.cause', { service: titleOf(service), port, ports: codeList(ports) }),
    conflict: { kind: 'service-port', has: port, wants: ports.join(', ') },
  };
}

const explainServicePort: Explain = ([name = '', port = ''], command, snapshot) => {
  const service = snapshot.objects.get<Service>(`services/${namespaceOfCommand(command)}/${name}`);
  return service && missingPortOf(service, port);
};

/** A node's own requests are not recorded, so only the error says where they went. */
const explainNodeRequest: Explain = ([address, port = ''], { calls }, snapshot) => {
  if (calls.every(({ machine }) => machine === undefined)) return undefined;
  const { objects } = snapshot;
  const service = objects.list<Service>('services').find(({ object }) => object.spec.clusterIP === address);
  if (service !== undefined) return missingPortOf(service.object, port);
  const pod = objects
    .list<Pod>('pods')
    .find(({ object }) => object.status?.podIP === address && !object.spec.hostNetwork);
  const open = ((pod && servingPortsOf(pod.key, snapshot)) ?? []).map(String);
  if (pod === undefined || open.length === 0 || open.includes(port)) return undefined;
  const params = { workload: titleOf(pod.object), target: port, n: open.length, open: codeList(open) };
  return {
    text: text('request.not-listening.cause', params),
    conflict: { kind: 'pod-port', has: port, wants: open.join(', ') },
  };
};

/** Only the terminal's own curl: inside a Pod, the name would have resolved. */
const explainHost: Explain = ([host = ''], { line }, { objects }) => {
  if (/\b(?:kubectl|ssh)\b/.test(line)) return undefined;
  const service = objects
    .list('services')
    .find((one) => `${nameOf(one)}.${namespaceOf(one)}.svc.cluster.local.`.startsWith(`${host}.`));
  const ingress = objects
    .list('ingresses.networking.k8s.io')
    .find(({ object }) => JSON.stringify(object['spec']).includes(`"host":"${host}"`));
  if (ingress !== undefined) return text('cause.ingress-host', { host, object: titleOf(ingress.object) });
  return service && text('cause.name-outside', { host, object: titleOf(service.object) });
};

const explainLocalhost: Explain = ([port = ''], { line, stderr }, { objects }) => {
  // A port mapping did take the request to a node.
  if (stderr.some((one) => one.includes(`localhost:${port} leads to `))) return undefined;
  const service = objects
    .list<Service>('services')
    .find(({ object }) => object.spec.ports?.some(({ nodePort }) => String(nodePort) === port));
  return /\b(?:kubectl|ssh)\b/.test(line) || service === undefined
    ? undefined
    : text('cause.localhost-node-port', { port, object: titleOf(service.object) });
};

/** The API server's proxy answers with a Status, so curl prints the error and succeeds. */
const PROXY_REFUSED = /error trying to reach service: dial tcp ([\d.]+):(\d+): connect: connection refused/;

const explainProxyPort: Explain = ([address, port = ''], _command, snapshot) => {
  const pod = snapshot.objects.list<Pod>('pods').find(({ object }) => object.status?.podIP === address);
  const [open] = (pod && servingPortsOf(pod.key, snapshot)) ?? [];
  if (pod === undefined || open === undefined || String(open) === port) return undefined;
  return text('cause.proxy-port', {
    object: titleOf(pod.object),
    name: nameOf(pod),
    port,
    open: String(open),
  });
};

const explainExisting: Explain = ([resource = '', name = ''], command, snapshot) => {
  const { objects } = snapshot;
  const object =
    objects.get(`${resource}/${namespaceOfCommand(command)}/${name}`) ?? objects.get(`${resource}/${name}`);
  if (object === undefined) return undefined;
  const params = { object: titleOf(object) };
  if (!command.calls.some((call) => call.command === 'kubectl create' && 'filename' in call.flags))
    return text('cause.name-taken', params);
  return {
    text: text('cause.created-twice', params),
    conflict: { kind: 'flag', has: 'create', wants: 'apply' },
  };
};

const ERRORS: readonly (readonly [RegExp, Explain])[] = [
  [/ ([\w.]+) "([^"]+)" not found/, explainNotFound],
  [/\(AlreadyExists\).* ([\w.]+) "([^"]+)" already exists/, explainExisting],
  [PROXY_REFUSED, explainProxyPort],
  [/exec: "([^"]+)": (?:executable file not found|stat )/, explainMissingProgram],
  [/Service (\S+) does not have a service port (\d+)/, explainServicePort],
  [
    /Metrics API not available/,
    (_groups, _command, { objects }) =>
      objects.list('deployments.apps').some((one) => nameOf(one) === 'metrics-server')
        ? undefined
        : text('cause.top-no-metrics'),
  ],
  [/Could not resolve host: (\S+)/, explainHost],
  [/Failed to connect to (?:localhost|127\.0\.0\.1) port (\d+)/, explainLocalhost],
  [/Failed to connect to ([\d.]+) port (\d+)/, explainNodeRequest],
  [/SSL routines:.*wrong version number/, () => text('cause.tls-to-http')],
];

const errorsOf = ({ exit, stdout, stderr }: TerminalCommand): readonly string[] =>
  exit?.code ? stderr : stdout.filter((line) => PROXY_REFUSED.test(line));

const failedCommands = perSnapshot((snapshot): readonly TerminalCommand[] =>
  (snapshot.trace?.commands ?? []).filter(
    (one) => errorsOf(one).length > 0 && isUnsettled(one, snapshot) && !isExplainedByRefusal(one, snapshot),
  ),
);

function explanationOf(
  command: TerminalCommand,
  snapshot: Snapshot,
): readonly [quote: string, cause: Explanation] | undefined {
  const errors = errorsOf(command);
  for (const [pattern, explain] of ERRORS) {
    const quote = errors.find((line) => pattern.test(line)) ?? '';
    const match = pattern.exec(quote);
    const cause = match && explain(match.slice(1), command, snapshot);
    if (cause) return [quote, cause];
  }
  // The terminal keeps no refusal of a dry run.
  for (const quote of errors) {
    const advice = adviceFor(quote);
    if (advice !== undefined) return [quote, advice.text];
  }
  return undefined;
}

export const commandErrorRule: Rule = {
  resource: 'commands',
  isFallback: true,
  subjects: (snapshot) => failedCommands(snapshot).map(({ key }) => key),
  check: (key, snapshot) => {
    const command = failedCommands(snapshot).find((one) => one.key === key);
    if (command === undefined) return undefined;
    const [quote = '', cause] = explanationOf(command, snapshot) ?? [];
    if (cause === undefined) return failedCommandFinding(command);
    const claim = text('request.command', { line: excerpt(command.line, 44) });
    return {
      links: [linkAt(key, claim, command.line, { label: 'Error', quote })],
      rootCause:
        'code' in cause ? causeAt(key, cause) : { ...causeAt(key, cause.text), conflict: cause.conflict },
    };
  },
};
