/** Every form has a pin: this compares one step of each. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readLessonFolder } from '../../scripts/build/lesson-files.ts';
import { type FormName, FORMS } from '../../src/ui/forms/catalog.ts';
import { FORM_ID } from '../../src/ui/shapes/sketch.ts';
import { pinLesson } from './lesson-pin.ts';
import { expectSections, readPin, sectionsOf } from './pin-file.ts';
import { QUICK_CASES } from './replay-checks.ts';

const LESSONS = join(import.meta.dirname, '../../src/lessons/content');

/** For each form that no quick replay draws: a step that is cheap to reach, and in which it has content. */
const SAMPLES: readonly (readonly [form: FormName, lesson: string, step: string])[] = [
  ['access', 'who-are-you-may-you', 'forbidden'],
  ['admission', 'admission-webhooks', 'configuration'],
  ['alert', 'who-wakes-you', 'it-asks'],
  ['app', 'it-comes-back', 'your-app'],
  ['budget', 'drain-and-budget', 'closed'],
  ['components', 'power-on', 'refused'],
  ['config', 'when-changes-arrive', 'seven-is-stored'],
  ['conflict', 'who-may-write', 'refused'],
  ['connection', 'how-kubectl-works', 'discovery'],
  ['controller', 'write-a-controller', 'queued'],
  ['dashboard', 'just-a-client', 'signed-in'],
  ['dns', 'name-of-another-namespace', 'the-baker-finds-it'],
  ['endpoints', 'typo-in-a-selector', 'three-endpoints'],
  ['entrance', 'service-types', 'intro'],
  ['finalizers', 'finalizers', 'only-marked'],
  ['gate', 'between-you-and-etcd', 'more-than-you-wrote'],
  ['gateway', 'gateway-api', 'gateway'],
  ['jobs', 'job-fails', 'second-try'],
  ['keepalive', 'one-long-connection', 'how-many-get-requests'],
  ['kinds', 'custom-resources', 'rejected'],
  ['leader', 'one-scheduler-works', 'why-not-placed-twice'],
  ['log', 'where-logs-live', 'also-sent'],
  ['manifest', 'it-comes-back', 'from-a-file'],
  ['ordinals', 'what-stays-the-same', 'one-by-one'],
  ['owners', 'why-three-objects', 'they-run'],
  ['placement', 'let-in-not-drawn-in', 'closed-to-others'],
  ['policy', 'default-denied', 'who-may-come'],
  ['ports', 'ping-a-service', 'a-page'],
  ['probes', 'two-probes', 'not-ready'],
  ['processes', 'what-a-container-is', 'pause-first'],
  ['pull', 'image-pull-back-off', 'there-is-none'],
  ['quota', 'created-but-not-there', 'refused'],
  ['raft', 'etcd-loses-members', 'one-goes'],
  ['resolver', 'an-outside-name', 'no-such-name'],
  ['rollout', 'rolling-update', 'one-more'],
  ['routing', 'an-ingress-and-nobody', 'refused'],
  ['runtimes', 'is-docker-gone', 'translated'],
  ['selector', 'which-pods-are-mine', 'how-many-run-then'],
  ['static', 'static-pods', 'only-a-mirror'],
  ['storage', 'persistent-volumes', 'waits-for-a-pod'],
  ['stream', 'logs-the-other-way', 'turned-round'],
  ['targets', 'monitor-without-targets', 'operator-writes'],
  ['termination', 'rolling-update-loses-requests', 'is-any-lost'],
  ['watches', 'how-everyone-knows', 'it-is-told'],
];

test.each(SAMPLES)('the form %s matches the pin of %s, up to the step %s', async (form, id, until) => {
  const { run, pin, pictures } = await pinLesson(readLessonFolder(join(LESSONS, id)).lesson, { until });
  expect(run.isOver).toBe(true);
  const drawn = pictures.at(-1)?.frame.items.find((item) => item.id === FORM_ID);
  expect(drawn?.target?.id.split(':')[0]).toBe(form);
  const [name, sections] = [`lessons/${id}`, sectionsOf(pin)];
  expectSections(name, sections, sectionsOf(readPin(name)).slice(0, sections.length));
});

test('each form is in a sample above, or in a pin that the quick replays compare', () => {
  const replayed = [
    ...QUICK_CASES.map((name) => `replays/${name}`),
    'forms/usage',
    'forms/autoscaler',
    'forms/balancer',
  ]
    .flatMap((name) => [...readPin(name).matchAll(/^#form <group (\S+)/gm)])
    .map(([, subject = '']) => subject.split(':')[0]);
  const covered = new Set<string | undefined>([...replayed, ...SAMPLES.map(([form]) => form)]);
  expect(FORMS.map(({ name }) => name).filter((name) => !covered.has(name))).toEqual([]);
});
