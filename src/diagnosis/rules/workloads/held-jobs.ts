/** A Job whose work is done, but whose Pod has another container that never exits. */
import { controllerOf } from '../../../kube/api/owner-references.ts';
import type { Container } from '../../../kube/types/pod.ts';
import { causeAt, linkTo } from '../../findings.ts';
import { codeList, secondsSince } from '../../objects.ts';
import { podRule, specField } from '../../pod-rule.ts';
import type { Rule } from '../../rule.ts';
import { text } from '../../texts.ts';
import { commandLineOf, isEndless } from '../containers/container-case.ts';

/** A helper that watches the main container needs a moment to notice that it has exited. */
const GRACE_IN_SECONDS = 30;
const HELPER = /proxy|sidecar|envoy|fluent|filebeat|exporter/;

const looksLongLived = (container: Container): boolean =>
  container.ports !== undefined ||
  isEndless(commandLineOf(container)) ||
  HELPER.test(`${container.name} ${container.image}`);

export const heldJobRule: Rule = podRule(
  (pod) => pod.status?.phase === 'Running' && controllerOf(pod)?.kind === 'Job',
  (pod) => {
    const { object, snapshot, source } = pod;
    const statuses = object.status?.containerStatuses ?? [];
    const running = new Set(statuses.filter(({ state }) => state?.running).map(({ name }) => name));
    const others = statuses.filter(({ name }) => !running.has(name));
    const isDone = others.every(
      ({ state: { terminated } = {} }) =>
        terminated?.exitCode === 0 && secondsSince(terminated.finishedAt, snapshot) > GRACE_IN_SECONDS,
    );
    const left = object.spec.containers.filter(({ name }) => running.has(name));
    const [first] = left;
    if (first === undefined || others.length === 0 || !isDone) return undefined;
    // A container that may still be working is no fault. Open ports are known only for the whole Pod.
    const isServer = left.length === 1 && (snapshot.trace?.listeningPorts(pod.key)?.length ?? 0) > 0;
    if (!isServer && !left.every(looksLongLived)) return undefined;
    const params = {
      ...specField(source, `containers[${object.spec.containers.indexOf(first)}]`, first.name),
      done: codeList(others.map(({ name }) => name)),
    };
    return {
      links: [linkTo(pod, text('pod.held', { ...params, object: pod.title }))],
      rootCause: causeAt(source.key, text('cause.job-sidecar', params)),
    };
  },
);
