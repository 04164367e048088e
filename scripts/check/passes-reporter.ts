/** A vitest reporter that lists the files in which every test ran and passed. The JSON report omits unhandled errors. */
import { writeFileSync } from 'node:fs';
import type { Reporter, TestModule, TestRunEndReason } from 'vitest/node';

export default class PassesReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], errors: readonly unknown[], reason: TestRunEndReason): void {
    const path = process.env['TEST_PASSES_FILE'];
    // Files share a worker, so any of them may have caused an unhandled error.
    if (path === undefined || errors.length > 0 || reason === 'interrupted') return;
    const passes = modules.flatMap((module) => {
      const states = [...module.children.allTests()].map((test) => test.result().state);
      const isClean = [module.state(), ...states].every((state) => state === 'passed');
      return isClean ? [[module.relativeModuleId, states.length] as const] : [];
    });
    writeFileSync(path, JSON.stringify(Object.fromEntries(passes)));
  }
}
