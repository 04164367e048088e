/** `npm run diagnose -- FILE`, for a scenario or a snapshot. */
import { runDiagnose } from './diagnose-command.ts';

await runDiagnose(process.argv.slice(2), 'npm run diagnose --');
