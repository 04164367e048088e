/** Plays one random run on the page's session. It is built into a release, so it imports only what 0.3.0 has. */
import { streamSeed, WordStream, type RandomStream } from '../../../src/base/hashing/random-stream.ts';
import { engineIdle, openSession } from '../../../src/host/testing/whole-session.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';
import { seedFor } from '../../../src/labs/assignment.ts';
import { gradeOf, recordOf } from '../../../src/labs/attempt.ts';
import { splitLabFile } from '../../../src/labs/format/lab-file.ts';
import { LAB_REVISION } from '../../../src/labs/format/lab.ts';
import { type SessionRecord, stepsOf } from '../../../src/protocol/action.ts';
import { BOOT_UNTIL_US } from '../../../src/protocol/default-world.ts';
import { RELEASE } from '../../../src/protocol/release.ts';
import { assignmentEnvelope } from '../../../src/ui/labs/assignments/assignment-format.ts';
import { encodeFile } from '../../../src/ui/labs/assignments/envelope.ts';
import { encodeHandInFile, handInEnvelope } from '../../../src/ui/labs/assignments/hand-in-format.ts';
import { loadAssignment, variantOf } from '../../../src/ui/labs/assignments/load-assignment.ts';
import { checkLab } from '../../../src/ui/labs/state/check-lab.ts';
import { currentMomentRecord } from '../../../src/ui/session/current-moment.ts';
import { runActionAt } from '../../../src/ui/session/run-action-at.ts';
import type { Session } from '../../../src/ui/session/session.ts';
import { memoryJournal } from '../../../src/ui/storage/journal.ts';
import { encodeMomentHash } from '../../../src/ui/storage/link/url-hash.ts';
import { APPS, CREATE_SETTINGS, deployLine, randomAction } from './random-actions.ts';
import { outcomeOf, type RecordedRun } from './recorded-run.ts';

const SECOND_IN_US = 1_000_000;

async function open(record: SessionRecord, playheadUs: number): Promise<Session> {
  const place = { seed: record.seed, preset: record.preset, playheadUs, playedTo: {}, bookmarks: [] };
  const session = await openSession(memoryJournal(), { saved: { steps: stepsOf(record), place }, view: {} });
  do await engineIdle(session);
  while (session.state.engine !== 'ready');
  return session;
}

/** Returns the instant at which the run ends. */
async function play(session: Session, random: RandomStream, hasFaults: boolean): Promise<number> {
  let us = Math.floor(session.playhead.us);
  for (let left = random.between(8, 14); left > 0; left -= 1) {
    us += random.between(SECOND_IN_US, 6 * SECOND_IN_US);
    await session.waitForFrontier(us);
    const pods = session.trace.objectsAt(us, 'pods/default/').map(({ object }) => object as Pod);
    await runActionAt(session, us, randomAction(random, pods, hasFaults));
  }
  us += 10 * SECOND_IN_US;
  await session.waitForFrontier(us);
  session.playhead.seek(us);
  return us;
}

async function recordLink(seed: number, random: RandomStream): Promise<RecordedRun> {
  const preset = random.pick(['standard', 'standard', 'standard', 'standard+dns', 'ha']);
  const action = { kind: 'kubectl', session: 't1', line: CREATE_SETTINGS } as const;
  const session = await open(
    { version: 1, seed, preset, journal: [{ atUs: BOOT_UNTIL_US, action }] },
    BOOT_UNTIL_US,
  );
  const endUs = await play(session, random, true);
  const link = await encodeMomentHash(await currentMomentRecord(session));
  const outcome = outcomeOf(session, endUs);
  session.leave();
  return { seed, link, outcome };
}

/** Its checks tell apart which Pods were marked, deleted and restarted. */
function labText(random: RandomStream): string {
  const setup = [CREATE_SETTINGS, deployLine('web', 2), deployLine(random.pick(APPS.slice(1)), 2)];
  const checks = Object.entries({
    'marked-a': 'labels: { mark: a }, ready: true',
    'marked-b': 'labels: { mark: b }',
    'marked-on-1': "where: { metadata.labels.mark: '*', spec.nodeName: node-1 }",
    'marked-on-2': "where: { metadata.labels.mark: '*', spec.nodeName: node-2 }",
    restarted: "where: { 'status.containerStatuses[0].restartCount': '>= 1' }",
    many: "count: '>= 6'",
  });
  return [
    'world: standard',
    `setup: ${JSON.stringify(setup)}`,
    'starts-after: 10s',
    'checks:',
    ...checks.map(([id, terms]) => `  ${id}: { within: 1s, expect: { object: pods/default/*, ${terms} } }`),
    'solutions: [kubectl get pods]',
    '--- en\n# Mark Pods\n## task\nMark some Pods.',
    ...checks.map(([id]) => `## check.${id}\n${id}`),
  ].join('\n');
}

async function recordHandIn(seed: number, random: RandomStream): Promise<RecordedRun> {
  const { source } = splitLabFile('mark.lab', labText(random));
  const labs = [{ id: 'mark', source }];
  const assignment = { title: 'Pods', mode: 'practice', limitInSeconds: null, dueInMs: null, labs } as const;
  const student = `Student ${seed}`;
  const lab = variantOf(source, seedFor(student, 'mark'));
  const { checks, startUs } = lab;
  const session = await open(recordOf(lab), startUs);
  const endUs = await play(session, random, false);
  const outcome = outcomeOf(session, endUs);
  const results = await checkLab(session, { checks, startUs, atUs: endUs, isFinal: true });
  const attempt = {
    id: 'mark',
    seed: seedFor(student, 'mark'),
    actions: session.state.branches[0]?.journal.slice(lab.setup.length) ?? [],
    endUs,
    hints: 0,
    spentInSeconds: 60,
    isSubmitted: true,
    revision: LAB_REVISION,
  };
  session.leave();
  const { outline } = await loadAssignment(assignment);
  const work = { release: RELEASE, student, madeInMs: 0, assignment: outline, attempts: [attempt] };
  const handIn = {
    assignment: encodeFile(assignmentEnvelope(assignment)),
    file: await encodeHandInFile(handInEnvelope(work)),
    score: gradeOf(lab, results, 0).score,
    passedChecks: results.filter(({ passed }) => passed).map(({ id }) => id),
  };
  return { seed, handIn, outcome };
}

/** Every third seed gives a hand-in, and the others a link. */
export function recordRun(seed: number): Promise<RecordedRun> {
  const random = new WordStream(Int32Array.from(streamSeed(seed, 'recorded run')), 0);
  return seed % 3 === 0 ? recordHandIn(seed, random) : recordLink(seed, random);
}
