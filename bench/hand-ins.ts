/** How long the page takes to grade thirty hand-ins of three labs. The goal is about two minutes. */
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { openPageHarness } from '../scripts/browser/page.ts';
import { LABS, labSourceAt, variantOf } from '../scripts/build/lab-files.ts';
import { type AssignmentOutline, labDigest, seedFor } from '../src/labs/assignment.ts';
import type { LabSource } from '../src/labs/format/lab.ts';
import type { HandIn } from '../src/labs/hand-in.ts';
import { RELEASE } from '../src/protocol/release.ts';
import { encodeHandInFile, handInEnvelope } from '../src/ui/labs/assignments/hand-in-format.ts';

const STUDENTS = 30;
const LAB_IDS = ['first-deployment', 'service-unreachable', 'containers-restart'];
const LOOKS = ['pods -A', 'deployments -A', 'services -A', 'events -A', 'pods -A -o wide', 'nodes'];
const PAUSE_IN_US = 40_000_000;
const TIMEOUT_IN_MS = 1_800_000;

/** The student looks around and then types the reference solution, with a pause after each command. */
function attemptOf(source: LabSource, student: string): HandIn['attempts'][number] {
  const { id, seed, startUs, problems } = variantOf(source, seedFor(student, source.id));
  const steps = problems.flatMap(({ solutions }) => solutions[0] ?? []);
  const commands = [
    ...LOOKS.map((what) => ({ line: `kubectl get ${what}` })),
    ...steps.flatMap((step) => (step.kind === 'run' ? [{ line: step.line, files: step.files }] : [])),
  ];
  const actions = commands.map((command, i) => ({
    atUs: startUs + (i + 1) * PAUSE_IN_US + seed,
    action: { kind: 'kubectl', session: 't1', ...command } as const,
  }));
  const spentInUs = (actions.length + 1) * PAUSE_IN_US;
  const spentInSeconds = spentInUs / 1_000_000;
  return { id, seed, actions, endUs: startUs + spentInUs, hints: 0, spentInSeconds, isSubmitted: true };
}

function handInOf(sources: readonly LabSource[], student: string): HandIn {
  const labs = sources.map((source) => ({ id: source.id, isCustom: false, digest: labDigest(source) }));
  const assignment: AssignmentOutline = {
    title: 'Bench',
    mode: 'exam',
    limitInSeconds: null,
    dueInMs: null,
    labs,
  };
  const attempts = sources.map((source) => attemptOf(source, student));
  return { release: RELEASE, student, madeInMs: 0, assignment, attempts };
}

/** Of all the browser's processes. Unlike the elapsed time, it hardly depends on the machine's other work. */
async function processorSeconds(page: Page): Promise<number> {
  const session = await page.context().browser()?.newBrowserCDPSession();
  const processes = (await session?.send('SystemInfo.getProcessInfo'))?.processInfo ?? [];
  return processes.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

export async function run(): Promise<void> {
  const sources = LAB_IDS.map((id) => labSourceAt(join(LABS, id)));
  const handIns = Array.from({ length: STUDENTS }, (_, i) => handInOf(sources, `Student ${i + 1}`));
  const files = await Promise.all(
    handIns.map(async (handIn) => ({
      name: `${handIn.student}.json`,
      mimeType: 'application/json',
      buffer: Buffer.from(await encodeHandInFile(handInEnvelope(handIn))),
    })),
  );
  const harness = await openPageHarness();
  try {
    const page = await harness.open({}, undefined, '/?mode=labs&page=grading');
    await page.getByText('Drop hand-ins here').waitFor({ timeout: TIMEOUT_IN_MS });
    const usedBefore = await processorSeconds(page);
    const startInMs = performance.now();
    await page.locator('main input[type="file"]').setInputFiles(files);
    // Checked once a second, so that waiting takes no time from the workers.
    await page.waitForFunction(() => document.body.textContent.includes('Grading finished'), undefined, {
      polling: 1_000,
      timeout: TIMEOUT_IN_MS,
    });
    const seconds = Math.round((performance.now() - startInMs) / 1_000);
    const attempts = handIns.flatMap((handIn) => handIn.attempts);
    const result = {
      bench: 'hand-ins',
      hand_ins: STUDENTS,
      attempts: attempts.length,
      passed: await page.getByRole('button', { name: /^100 points/ }).count(),
      simulated_minutes: Math.round(attempts.reduce((sum, { endUs }) => sum + endUs, 0) / 60_000_000),
      largest_file_bytes: Math.max(...files.map(({ buffer }) => buffer.length)),
      seconds,
      processor_seconds: Math.round((await processorSeconds(page)) - usedBefore),
    };
    process.stdout.write(`${JSON.stringify(result)}\n`);
  } finally {
    await harness.close();
  }
}
