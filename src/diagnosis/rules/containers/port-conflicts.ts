/** A server that exits because its port is taken. */
import { excerpt } from '../../findings.ts';
import { codeList } from '../../objects.ts';
import type { Finding } from '../../rule.ts';
import { blame, type ContainerCase, programOf } from './container-case.ts';

export function explainPortConflict(
  container: ContainerCase,
  log: readonly string[],
): Omit<Finding, 'links'> | undefined {
  const found = log.findLast((one) => /address already in use/i.test(one));
  if (found === undefined) return undefined;
  const { pod, spec } = container;
  const line = excerpt(found);
  const others = pod.object.spec.containers.filter(({ name }) => name !== spec.name);
  if (!pod.object.spec.hostNetwork) {
    const more = { line, others: codeList(others.map(({ name }) => name)) };
    return others.length === 0
      ? undefined
      : { rootCause: blame(container, 'cause.port-in-use', ...programOf(spec), more) };
  }
  const node = pod.object.spec.nodeName ?? '';
  return { rootCause: blame(container, 'cause.node-port-in-use', ...programOf(spec), { line, node }) };
}
