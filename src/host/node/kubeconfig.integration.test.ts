import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { formatShellLines, kubeconfigLines } from './kubeconfig.ts';

test.each(['linux', 'darwin'] as const)('%s gets a single command for sh', (platform) => {
  const printed = (path: string) => formatShellLines(kubeconfigLines(path, platform));
  expect(printed('/tmp/kube-orrery-x/config')).toBe('export KUBECONFIG=/tmp/kube-orrery-x/config\n');
  expect(printed("/Ann's files/config")).toBe("export KUBECONFIG='/Ann'\\''s files/config'\n");
});

test.runIf(process.platform !== 'win32')('sh reads the path back unchanged', () => {
  const path = '/a b/it\'s/"$HOME"/`pwd`/\\;&*~/config';
  const script = `${formatShellLines(kubeconfigLines(path))}printf %s "$KUBECONFIG"`;
  expect(execFileSync('sh', ['-c', script], { encoding: 'utf8' })).toBe(path);
});

test('Windows gets a labelled command for each shell', () => {
  expect(formatShellLines(kubeconfigLines(String.raw`C:\Users\O'Neil & $on\config`, 'win32'))).toBe(
    String.raw`PowerShell:
  $env:KUBECONFIG = 'C:\Users\O''Neil & $on\config'
cmd:
  set "KUBECONFIG=C:\Users\O'Neil & $on\config"
Git Bash:
  export KUBECONFIG='C:\Users\O'\''Neil & $on\config'
`,
  );
});

test('typographic quotes are escaped for PowerShell, and percent signs for cmd', () => {
  const [powerShell, cmd] = kubeconfigLines('C:\\O’Neil\\%OS% & co', 'win32');
  expect(powerShell?.line).toBe("$env:KUBECONFIG = 'C:\\O’’Neil\\%OS% & co'");
  expect(cmd?.line).toBe('set KUBECONFIG=C:\\O’Neil\\^%OS^% ^& co');
});
