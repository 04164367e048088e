/** Files in ConfigMap and Secret volumes that a web server may not read. */
import type { Volume } from '../../../kube/types/pod.ts';
import { causeAt } from '../../findings.ts';
import { type PodCase, specField, templateFix } from '../../pod-rule.ts';
import type { Finding } from '../../rule.ts';
import { text } from '../../texts.ts';
import type { ContainerCase } from './container-case.ts';

interface FileSource {
  readonly name?: string;
  readonly secretName?: string;
  readonly defaultMode?: number;
  readonly items?: readonly { readonly path: string; readonly mode?: number }[];
}

interface VolumeFile {
  readonly path: string;
  readonly mode: number;
}

const DEFAULT_MODE = 0o644;
const READABLE_BY_OTHERS = 0o004;
const RESOURCES = { configMap: 'configmaps', secret: 'secrets' };

/** The files of a ConfigMap, Secret or projected volume, with paths relative to the volume. */
function filesOf(volume: Volume, { object, snapshot }: PodCase): readonly VolumeFile[] {
  const projected = volume['projected'] as { defaultMode?: number; sources?: Volume[] } | undefined;
  return (projected?.sources ?? [volume]).flatMap((one) =>
    Object.entries(RESOURCES).flatMap(([type, resource]) => {
      const source = one[type] as FileSource | undefined;
      if (source === undefined) return [];
      const key = `${resource}/${object.metadata.namespace}/${source.secretName ?? source.name}`;
      const keys = Object.keys(snapshot.objects.get(key)?.['data'] ?? {});
      const mode = source.defaultMode ?? projected?.defaultMode ?? DEFAULT_MODE;
      return (source.items ?? keys.map((path) => ({ path }))).map((item) => ({ mode, ...item }));
    }),
  );
}

function mountedFilesOf({ pod, spec }: ContainerCase): readonly (VolumeFile & { readonly volume: string })[] {
  return (spec.volumeMounts ?? []).flatMap(({ name, mountPath, subPath }) => {
    const volume = pod.object.spec.volumes?.find((one) => one.name === name);
    const prefix = subPath ? `${subPath}/` : '';
    return (volume ? filesOf(volume, pod) : [])
      .filter(({ path }) => `${path}/`.startsWith(prefix))
      .map(({ path, mode }) => ({
        volume: name,
        mode,
        path: `${mountPath}/${path.slice(prefix.length)}`.replace(/\/+/g, '/').replace(/\/$/, ''),
      }));
  });
}

/** Explains an HTTP 403 for `urlPath` if the file behind it is readable only by root. */
export function explainUnreadableFile(
  container: ContainerCase,
  urlPath: string,
): Omit<Finding, 'links'> | undefined {
  const { pod, spec } = container;
  const context = pod.object.spec.securityContext;
  if (context?.['fsGroup'] !== undefined) return undefined;
  // The document root is not known, so any mounted file whose path ends in the URL's path counts.
  const ending = `/${urlPath.split('?')[0]}`.replace(/\/+/g, '/').replace(/\/$/, '/index.html');
  const file = mountedFilesOf(container).find(
    ({ path, mode }) => path.endsWith(ending) && (mode & READABLE_BY_OTHERS) === 0,
  );
  if (file === undefined) return undefined;
  const params = {
    ...specField(pod.source, 'securityContext.fsGroup', '<unset>'),
    ...file,
    mode: file.mode.toString(8).padStart(4, '0'),
    container: spec.name,
  };
  const rootCause = causeAt(pod.source.key, text('cause.no-fs-group', params));
  const fsGroup = Number(spec.securityContext?.['runAsUser'] ?? context?.['runAsUser']);
  // A server that starts as root switches to a user and group that the spec does not show.
  if (!fsGroup) return { rootCause };
  const patch = { op: 'add', path: '/securityContext', value: { ...context, fsGroup } } as const;
  return { rootCause, ...templateFix(pod, text('fix.set', { field: 'fsGroup', value: fsGroup }), patch) };
}
