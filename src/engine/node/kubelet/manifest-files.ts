/** Reads the static Pod manifests from the machine's disk. Models config/file.go and config/common.go. */
import { fieldErrorText } from '../../../kube/api/field-error.ts';
import { isObject } from '../../../kube/json/value.ts';
import { applyDefaults } from '../../../kube/schema/defaults/defaults.ts';
import { decodeReport } from '../../../kube/schema/validation/decode.ts';
import { validateCreate } from '../../../kube/schema/validation/validation.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { MachineProblem } from '../../../protocol/machine-problem.ts';
import { orUndefined } from '../../os/files/open.ts';
import { prefixOf } from '../../os/files/paths.ts';
import { decodeYaml } from '../../os/kubeconfig-file.ts';
import { readOnlyView } from '../../os/machine-disk.ts';
import type { MachineDisk } from '../../wires/machine.ts';
import type { Manifest, ManifestFiles } from './types.ts';

/** The first kind of API object that a Pod refers to. Static Pods must run without the API server. */
function referencedResource({ spec }: Pod): string | undefined {
  if (spec.serviceAccountName) return 'serviceaccounts';
  const text = JSON.stringify(spec);
  if (/"(?:configMap|configMapRef|configMapKeyRef)":\{/.test(text)) return 'configmaps';
  if (/"(?:secret|secretRef|secretKeyRef)":\{|"imagePullSecrets":\[\{/.test(text)) return 'secrets';
  return text.includes('"persistentVolumeClaim":{') ? 'persistentvolumeclaims' : undefined;
}

/** The Pod in a file, or the kubelet's error. */
function podIn(file: string, text: string): Pod | string {
  const notPod = (why: string) => `${file}: couldn't parse as pod(${why}), please check config file`;
  const decoded = decodeYaml(text);
  if ('error' in decoded) return notPod(decoded.error);
  const { value } = decoded;
  const { apiVersion, kind } = value;
  if (typeof kind !== 'string') return notPod("Object 'Kind' is missing");
  if (typeof apiVersion !== 'string') return notPod("Object 'apiVersion' is missing");
  if (apiVersion !== 'v1' || kind !== 'Pod')
    return notPod(`no kind "${kind}" is registered for version "${apiVersion}"`);
  const { error } = decodeReport(value, 'v1', 'Pod');
  if (error !== undefined) return notPod(error);
  if (!isObject(value['spec'])) return 'invalid pod: [spec.containers: Required value]';
  const pod = value as unknown as Pod;
  const errors = validateCreate(
    applyDefaults({ ...pod, metadata: { namespace: 'default', ...pod.metadata } }),
  );
  if (errors.length > 0) return `invalid pod: [${errors.map(fieldErrorText).join(', ')}]`;
  const resource = referencedResource(pod);
  return resource === undefined ? pod : `static pods may not reference ${resource}`;
}

/** `standard` are the manifests that the machine began with, which need no parsing while they are unchanged. */
export function readManifestFiles(
  disk: MachineDisk,
  path: string,
  standard: readonly Manifest[],
): ManifestFiles {
  const files = readOnlyView(disk);
  const type = files.stat(path)?.type;
  const paths =
    type === 'directory'
      ? files.list(path).flatMap((name) => (name.startsWith('.') ? [] : [prefixOf(path) + name]))
      : [path];
  const byName = new Map<string, Manifest>();
  const problems: MachineProblem[] = [];
  for (const file of paths) {
    const text = orUndefined(() => files.read(file));
    if (text === undefined) continue;
    const known = disk.layer.has(file) ? undefined : standard.find((manifest) => manifest.file === file);
    const pod = known?.pod ?? podIn(file, text);
    if (typeof pod === 'string') {
      problems.push({ kind: 'manifest', file, message: pod });
      continue;
    }
    // The last file wins, which is why a backup copy must not stay in the directory.
    const name = `${pod.metadata.namespace ?? 'default'}/${pod.metadata.name}`;
    const hidden = byName.get(name);
    if (hidden) problems.push({ kind: 'duplicate-manifest', file, message: hidden.file });
    byName.set(name, known ?? { file, pod });
  }
  return { manifests: [...byName.values()], problems, isPathMissing: type === undefined };
}
