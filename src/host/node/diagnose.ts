/** `npm run diagnose -- scenario.yaml [--seed 42] [--until 30s]`. */
import { diagnoseScenario } from './diagnose-scenario.ts';

diagnoseScenario(process.argv.slice(2), 'npm run diagnose --');
