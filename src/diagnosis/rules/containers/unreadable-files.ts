/** Files in ConfigMap and Secret volumes that a web server may not read. */
import { causeAt } from '../../findings.ts';
import { mountedFilesOf } from '../../mounted-files.ts';
import { specField, templateFix } from '../../pod-rule.ts';
import type { Finding } from '../../rule.ts';
import { text } from '../../texts.ts';
import type { ContainerCase } from './container-case.ts';

const READABLE_BY_OTHERS = 0o004;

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
  const file = mountedFilesOf(pod.object, spec, pod.snapshot).find(
    ({ path, mode }) => path.endsWith(ending) && (mode & READABLE_BY_OTHERS) === 0,
  );
  if (file === undefined) return undefined;
  const params = {
    ...specField(pod.source, 'securityContext.fsGroup', '<unset>'),
    path: file.path,
    volume: file.volume,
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
