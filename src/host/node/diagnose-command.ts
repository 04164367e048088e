/** The `diagnose` command. The engine loads only for a scenario. */
import { statSync } from 'node:fs';
import { SHELLS } from '../../scheduling/remedies/shells.ts';
import { looksLikeSnapshot } from '../../snapshot/detect.ts';
import { SNIFFED_LENGTH, startOf } from '../../snapshot/read/sniff.ts';
import { DIAGNOSE_COMMAND } from './cli-commands.ts';
import { FileError, parseCommandLine, reportFailure } from './command-line.ts';
import { streamOf } from './text-file.ts';

/** API objects, a table from kubectl, an error from kubectl, or an archive. */
const FROM_A_CLUSTER = /^(?:items:|apiVersion:|NAME|Name:|[Ee]rror\b|PK)|"(?:items|apiVersion|metadata)" *:/m;

/** A short, broken file that shows no sign of a dump gets a scenario's error messages. */
async function isScenario(path: string, isOnlyFile: boolean): Promise<boolean> {
  if (path === '-') return false;
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined || stats.isDirectory()) return stats === undefined;
  const start = await startOf(streamOf(path));
  if (start.trim() === '' && isOnlyFile && /\.ya?ml$/.test(path))
    throw new FileError(
      `${path}:1: error: the file is empty. If it is a snapshot, check that kubectl succeeded. ` +
        'A scenario has the keys preset, until and steps.',
    );
  if (start.trim() === '') return false;
  if (/^steps:|"steps" *:/m.test(start)) return !looksLikeSnapshot(start);
  return start.length < SNIFFED_LENGTH && !looksLikeSnapshot(start) && !FROM_A_CLUSTER.test(start);
}

/** `name` is how the user invoked it, for help and error messages. */
export async function runDiagnose(args: readonly string[], name: string): Promise<void> {
  const command = { ...DIAGNOSE_COMMAND, name };
  // `| head` closes the pipe early.
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
  });
  try {
    const { values, positionals } = parseCommandLine(command, args);
    const [first] = positionals;
    if (first === undefined) throw new Error('name a scenario file or a snapshot, or - for standard input.');
    if (!['text', 'json'].includes(values.format))
      throw new Error(`--format is "${values.format}"; use text or json.`);
    const shell = SHELLS.find((one) => one === values.shell);
    if (shell === undefined) throw new Error(`--shell is "${values.shell}"; use posix or powershell.`);
    if (await isScenario(first, positionals.length === 1)) {
      const { diagnoseScenario } = await import('./diagnose-scenario.ts');
      const report = diagnoseScenario(first, values);
      if (values.format !== 'text' || values.pod !== undefined || shell !== 'posix')
        throw new Error('--format json, --pod and --shell need a snapshot, not a scenario.');
      process.stdout.write(report);
    } else {
      if (values.until !== undefined)
        throw new Error('--until needs a scenario. A snapshot is not simulated.');
      const { diagnoseSnapshot } = await import('./diagnose-snapshot.ts');
      process.stdout.write(await diagnoseSnapshot(positionals, { ...values, shell }));
    }
  } catch (error) {
    reportFailure(command, error);
  }
}
