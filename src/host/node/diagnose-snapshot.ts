/** `kube-orrery diagnose` for the dump of a real cluster. */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { getSystemErrorMap } from 'node:util';
import { escapeForJson } from '../../base/encoding/json-escape.ts';
import { sanitizeTerminalText } from '../../base/encoding/terminal-text.ts';
import { LIMITS } from '../../base/limits.ts';
import { keyOf } from '../../kube/json/value.ts';
import type { Shell } from '../../scheduling/remedies/shells.ts';
import { formatReport } from '../../snapshot/format-report.ts';
import type { Replicas } from '../../snapshot/pending.ts';
import { SnapshotError } from '../../snapshot/read/error.ts';
import { readSnapshot, type SnapshotFile } from '../../snapshot/read/read.ts';
import { isDataFile } from '../../snapshot/read/sniff.ts';
import { reportOf } from '../../snapshot/report.ts';
import type { ClusterSnapshot } from '../../snapshot/snapshot.ts';
import { inEnglish } from '../../snapshot/texts.ts';
import { FileError } from './command-line.ts';
import { streamOf } from './text-file.ts';

/** JSON.stringify escapes only the C0 controls, but a terminal also obeys C1 controls and bidirectional overrides. */
const CONTROLS = /(?!\n)[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

function filesAt(name: string): readonly SnapshotFile[] {
  if (name === '-') return [{ name: 'standard input', sizeInBytes: 0, open: () => process.stdin }];
  const stats = statSync(name);
  if (!stats.isDirectory()) return [{ name, sizeInBytes: stats.size, open: () => streamOf(name) }];
  const all = readdirSync(name, { recursive: true, encoding: 'utf8' })
    .map((path) => join(name, path))
    .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile());
  return (all.some(isDataFile) ? all.filter(isDataFile) : all).flatMap(filesAt);
}

async function read(paths: readonly string[]): Promise<ClusterSnapshot> {
  try {
    return await readSnapshot(paths.flatMap(filesAt), {
      bytesMax: LIMITS.snapshotInBytes,
      objectsMax: LIMITS.snapshotObjects,
    });
  } catch (cause) {
    const all = paths.map((path) => (path === '-' ? 'standard input' : path)).join(', ');
    if (cause instanceof SnapshotError)
      throw new FileError(sanitizeTerminalText(`${cause.place || all}: error: ${inEnglish(cause.text)}`));
    const { errno = 0, path = all } = cause as NodeJS.ErrnoException;
    const reason = getSystemErrorMap().get(errno)?.[1];
    throw reason === undefined ? cause : new FileError(`cannot read ${path}: ${reason}`, { cause });
  }
}

function podsNamed({ cluster }: ClusterSnapshot, name: string): readonly Replicas[] {
  const pods = cluster.pending.filter((pod) => [keyOf(pod), pod.metadata.name].includes(name));
  if (pods.length === 0)
    throw new FileError(`--pod is "${name}", but the snapshot has no unscheduled Pod of that name.`);
  return pods.map((pod) => [pod]);
}

export async function diagnoseSnapshot(
  paths: readonly string[],
  {
    format,
    pod,
    shell,
  }: { readonly format: string; readonly pod: string | undefined; readonly shell: Shell },
): Promise<string> {
  const snapshot = await read(paths);
  const report = reportOf(snapshot, pod === undefined ? undefined : podsNamed(snapshot, pod), shell);
  return format === 'json'
    ? `${escapeForJson(JSON.stringify(report, null, 2), CONTROLS)}\n`
    : formatReport(report);
}
