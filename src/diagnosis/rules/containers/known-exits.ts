/** Errors in a container's log whose cause the message does not give. */
import { restartsAfter } from '../../../kube/pods/pod-status.ts';
import { causeAt } from '../../findings.ts';
import { mountedFilesOf } from '../../mounted-files.ts';
import { jsonPatch, pointerOf, titleOf } from '../../objects.ts';
import { templateFix } from '../../pod-rule.ts';
import type { Finding } from '../../rule.ts';
import { text } from '../../texts.ts';
import { blame, commandLineOf, type ContainerCase, programOf } from './container-case.ts';

type Explanation = Omit<Finding, 'links'>;

/** The file exists, or runc would have refused to start it. What is missing is its interpreter. */
const NO_INTERPRETER = /^exec (\S+): no such file or directory/;
const SHELL_ERROR = /not found|no such file|syntax error|illegal option|invalid option/i;

/** A script that was saved on Windows. */
export function explainScript(
  container: ContainerCase,
  exitCode: number,
  line: string,
): Explanation | undefined {
  if (exitCode === 0 || !SHELL_ERROR.test(line)) return undefined;
  const { pod, spec } = container;
  const words = commandLineOf(spec).split(/[\s;&|'"]+/);
  const file = mountedFilesOf(pod.object, spec, pod.snapshot).find(
    ({ path, text: script }) => words.includes(path) && script?.includes('\r\n'),
  );
  const configMap = file && pod.snapshot.objects.get(file.source);
  if (file === undefined || configMap === undefined) {
    const script = NO_INTERPRETER.exec(line)?.[1];
    return script === undefined
      ? undefined
      : { rootCause: blame(container, 'cause.no-interpreter', ...programOf(spec), { script }) };
  }
  const params = {
    object: titleOf(configMap),
    field: `data[${file.key}]`,
    value: file.key,
    script: file.path,
  };
  const rootCause = causeAt(file.source, text('cause.crlf', params));
  if (!restartsAfter(spec, pod.object.spec, 1)) return { rootCause };
  const patch = {
    op: 'replace',
    path: `/data/${file.key}`,
    value: file.text?.replaceAll('\r\n', '\n'),
  } as const;
  return {
    rootCause,
    fix: { title: text('fix.line-ends', params), actions: [jsonPatch(configMap, [patch])] },
  };
}

/** PostgreSQL's data directory is the root of a volume, which has other entries. */
export function explainDataDirectory(
  container: ContainerCase,
  log: readonly string[],
): Explanation | undefined {
  const directory = /initdb: (?:error: )?directory "(.+)" exists but is not empty/.exec(log.join('\n'))?.[1];
  if (directory === undefined) return undefined;
  const { env } = container.spec;
  const variable = { name: 'PGDATA', value: `${directory}/pgdata` };
  const index = env?.findIndex(({ name }) => name === variable.name) ?? -1;
  const list = pointerOf(`${container.path}.env`);
  return {
    rootCause: blame(container, 'cause.data-directory', 'env', directory, { meant: variable.value }),
    ...templateFix(
      container.pod,
      text('fix.set', { field: variable.name, value: variable.value }),
      index >= 0
        ? { op: 'replace', path: `${list}/${index}`, value: variable }
        : {
            op: 'add',
            ...(env ? { path: `${list}/-`, value: variable } : { path: list, value: [variable] }),
          },
    ),
  };
}
