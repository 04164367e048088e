/** Some checks run real programs that Windows lacks. They fail with this message there, before they start one. */
export function requirePosix(check: string, programs: string): void {
  if (process.platform === 'win32')
    throw new Error(`${check} did NOT run: it needs ${programs} on Linux or macOS. On Windows, use WSL.`);
}
