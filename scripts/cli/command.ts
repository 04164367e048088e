/** Entry point of the installed `kube-orrery` command. The engine loads only for subcommands that need it. */
import {
  DIAGNOSE_COMMAND,
  FIGURE_COMMAND,
  ROOT_COMMAND,
  SERVE_COMMAND,
  SIM_COMMAND,
} from '../../src/host/node/cli-commands.ts';
import { parseCommandLine } from '../../src/host/node/command-line.ts';

const args = process.argv.slice(2);
const subcommand = ROOT_COMMAND.subcommands.find(({ name }) => name.endsWith(` ${args[0]}`));
// Answers --help and a mistyped flag before the engine loads.
if (subcommand !== undefined) parseCommandLine(subcommand, args.slice(1));

if (args[0] === 'sim') {
  const { simulate } = await import('../../src/host/node/simulate.ts');
  simulate(args.slice(1), SIM_COMMAND.name);
} else if (args[0] === 'diagnose') {
  const { runDiagnose } = await import('../../src/host/node/diagnose-command.ts');
  await runDiagnose(args.slice(1), DIAGNOSE_COMMAND.name);
} else if (args[0] === 'serve') {
  const { serveCluster } = await import('../../src/host/node/serve.ts');
  await serveCluster(args.slice(1), SERVE_COMMAND.name);
} else if (args[0] === 'figure') {
  const { runFigure } = await import('./figure/figure-command.ts');
  process.exitCode = await runFigure(parseCommandLine(FIGURE_COMMAND, args.slice(1)), process.cwd(), console);
} else {
  // The dynamic import also keeps serve.ts out of the entry chunk, where it would act as `npm start`.
  const { startPage } = await import('./serve.ts');
  await startPage(ROOT_COMMAND, args);
}
