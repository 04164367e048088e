/** Compares the simulated shell with a real one. */
import { type RealShell, runInRealShell } from '../../scripts/check/shells.ts';
import type { Dialect } from '../../src/engine/shell/host.ts';
import { play, TEST_ENV } from '../../src/engine/shell/testing/play.ts';

const REAL_SHELLS: Readonly<Record<Dialect, RealShell>> = { bash: 'bash', ash: 'busybox', dash: 'dash' };

/** The scripts whose stdout or exit code differs. `bash` and `dash` run GNU tools, and `ash` those of BusyBox. */
export function differences(dialect: Dialect, scripts: readonly string[]): readonly object[] {
  return runInRealShell(REAL_SHELLS[dialect], scripts, TEST_ENV).flatMap((real, i) => {
    const script = scripts[i] as string;
    const { stdout, stderr, exitCode } = play(script, dialect);
    const isSame = stdout === real.stdout && exitCode === real.exitCode;
    return isSame ? [] : [{ script, real, simulated: { stdout, exitCode, stderr } }];
  });
}
