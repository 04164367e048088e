/** Turns a write to an API object into a kubectl command that repeats it in another run. */
import { stringify } from 'yaml';
import type { JsonObject, KubeObject } from '../../../kube/json/value.ts';
import { createMergePatch } from '../../../kube/patch/merge-patch.ts';

const shellQuote = (text: string): string =>
  /^[\w./:=@-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;

function withInput(command: string, text: string): string {
  let end = 'EOF';
  while (text.split('\n').includes(end)) end += '_';
  return `${command} <<'${end}'\n${text.replace(/\n$/, '')}\n${end}`;
}

function inFolder(path: string, command: string): string {
  const folder = path.slice(0, Math.max(0, path.lastIndexOf('/')));
  return `${folder === '' ? '' : `mkdir -p ${shellQuote(folder)} && `}${command} ${shellQuote(path)}`;
}

/** Gives a file its name and size, without its contents. */
export const blankFileCommand = (path: string, sizeInBytes: number): string =>
  inFolder(path, `truncate -s ${sizeInBytes}`);

/** Writes a file, on another machine if `host` is not empty. */
export function fileCommand(path: string, text: string, host = ''): string {
  const write = inFolder(path, 'cat >');
  return withInput(host === '' ? write : `ssh ${host} ${shellQuote(write)}`, text);
}

/** An object without the fields that the server maintains. */
export function declaredFields(object: KubeObject): JsonObject {
  const { status: _status, metadata, ...fields } = object;
  const { name, namespace, labels, annotations, finalizers } = metadata;
  const { apiVersion, kind, ...rest } = fields;
  const declared = {
    apiVersion,
    kind,
    metadata: { name, namespace, labels, annotations, finalizers },
    ...rest,
  };
  return JSON.parse(JSON.stringify(declared)) as JsonObject;
}

export function objectCommand(key: string, before?: KubeObject, after?: KubeObject): string {
  const [resource = '', ...path] = key.split('/');
  const target = `${resource} ${path.at(-1)}${path.length > 1 ? ` -n ${path[0]}` : ''}`;
  if (after === undefined || (after.metadata.deletionTimestamp && !before?.metadata.deletionTimestamp))
    return `kubectl delete ${target}`;
  if (before === undefined) return withInput('kubectl create -f -', stringify(declaredFields(after)));
  const patch = createMergePatch(declaredFields(before), declaredFields(after));
  return `kubectl patch ${target} --type=merge -p ${shellQuote(JSON.stringify(patch))}`;
}
