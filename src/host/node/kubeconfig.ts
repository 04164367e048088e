import { mkdtempSync, rmSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ShellLine } from '../../protocol/external-client.ts';
import type { Access } from './access/guard.ts';
import { writeFiles } from './write-files.ts';

/** Writes a temporary kubeconfig that only its owner can read. It is deleted when the process exits. */
export function writeKubeconfig({ url, tls }: Access): string {
  const directory = mkdtempSync(join(tmpdir(), 'kube-orrery-'));
  const path = join(directory, 'config');
  const name = 'kube-orrery';
  const trust = tls && {
    'certificate-authority-data': Buffer.from(tls.authority).toString('base64'),
    'tls-server-name': tls.serverName,
  };
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': name,
    clusters: [{ name, cluster: { server: url, ...trust } }],
    users: [{ name: 'kubernetes-admin', user: tls ? { token: tls.adminToken } : {} }],
    contexts: [{ name, context: { cluster: name, user: 'kubernetes-admin' } }],
  };
  process.on('exit', () => rmSync(directory, { recursive: true, force: true }));
  writeFiles([{ path, content: `${JSON.stringify(config, null, 2)}\n`, mode: 0o600 }]);
  // Node does not emit `exit` when a signal ends the process.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.once(signal, () => process.exit(128 + constants.signals[signal]));
  return path;
}

/** The commands that set KUBECONFIG. Windows gets one per shell, because the user's shell cannot be detected. */
export function kubeconfigLines(
  path: string,
  platform: NodeJS.Platform = process.platform,
): readonly ShellLine[] {
  const sh = `export KUBECONFIG=${quoteForSh(path)}`;
  if (platform !== 'win32') return [{ shell: 'sh', line: sh }];
  return [
    // PowerShell also treats typographic single quotes as string delimiters.
    { shell: 'PowerShell', line: `$env:KUBECONFIG = '${path.replaceAll(/['\u2018-\u201B]/g, '$&$&')}'` },
    { shell: 'cmd', line: setForCmd(`KUBECONFIG=${path}`) },
    { shell: 'Git Bash', line: sh },
  ];
}

/** A plain path stays unquoted, so scripts that cut it out of the line keep working. */
function quoteForSh(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

/** cmd expands %NAME% even inside quotes, so a value with a percent sign is escaped with carets instead. */
function setForCmd(assignment: string): string {
  return assignment.includes('%')
    ? `set ${assignment.replaceAll(/[%^&|<>()]/g, '^$&')}`
    : `set "${assignment}"`;
}

/** The commands as they are printed. A single command has no label, so it can be passed to `eval`. */
export function formatShellLines(lines: readonly ShellLine[]): string {
  return lines
    .map(({ shell, line }) => (lines.length === 1 ? `${line}\n` : `${shell}:\n  ${line}\n`))
    .join('');
}
