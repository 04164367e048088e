import { expect, test } from 'vitest';
import { verifyLab } from '../../../../scripts/check/labs/verify-lab.ts';
import type { Lab } from '../../../labs/format/lab.ts';
import type { Action } from '../../../protocol/action.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { runActionAt } from '../../session/run-action-at.ts';
import { Session } from '../../session/session.ts';
import { realEngine } from '../../session/testing/real-engine.ts';
import { memoryJournal } from '../../storage/journal.ts';
import { clusterStatesOf, readLabText, recordingOf, rolesOf, testLab } from './recording.ts';
import { suggestChecks } from './suggest-checks.ts';
import './texts.ts';
import { type LabDraft, writeLab } from './write-lab.ts';

async function openSession(): Promise<Session> {
  const frames = { nowInMs: () => 0, request: () => () => undefined };
  const session = new Session({
    port: realEngine(),
    frames,
    journal: memoryJournal(),
    seed: 1,
    preset: 'nodes-1',
  });
  await session.start();
  await expect.poll(() => session.state.engine).toBe('ready');
  return session;
}

async function act(session: Session, action: Action): Promise<void> {
  const atUs = Math.floor(session.playhead.us);
  await runActionAt(session, atUs, action);
  await session.waitForFrontier(atUs + 10_000_000);
  session.playhead.seek(atUs + 10_000_000);
}

const type = (session: Session, line: string) =>
  act(session, { kind: 'kubectl', session: 't1', line, hasEditor: true });

async function edit(session: Session, line: string, change: (text: string) => string): Promise<void> {
  await type(session, line);
  const detail = session.trace.viewStateAt('kubectl', session.playhead.us)?.detail;
  const { path = '', text = '' } =
    (detail?.kind === 'kubectl' ? detail.sessions[0]?.editor : undefined) ?? {};
  await act(session, { kind: 'editor', session: 't1', save: { path, text: change(text) }, closes: true });
}

test('a Playground session becomes a lab that fails at the start and passes after the repair', async () => {
  const session = await openSession();
  await type(session, 'kubectl create deployment web --image=nginx:1.27 --replicas=2');
  await edit(session, 'vi note.txt', () => "it's\nEOF\n--- en\n");
  await type(session, 'kubectl expose deployment web --port=80');
  await edit(session, 'kubectl edit service web', (text) => text.replace(/(selector:\s+app: )web/, '$1wbe'));
  await type(session, 'kubectl get pods');
  await type(session, 'kubectl descibe');
  const headers = [['content-type', 'application/merge-patch+json']] as const;
  const [uri, body] = ['/api/v1/namespaces/default/services/web', '{"spec":{"selector":{"app":"web"}}}'];
  await act(session, { kind: 'http', request: { id: 1, method: 'PATCH', uri, headers, body } });

  const { record: world, steps, endUs } = await recordingOf(session);
  const changes = steps.filter(({ isChange, hasFailed }) => isChange && !hasFailed);
  expect(changes.map(({ label }) => label).slice(1)).toEqual([
    'vi /root/note.txt',
    'kubectl expose deployment web --port=80',
    `kubectl patch services web -n default --type=merge -p '{"spec":{"selector":{"app":"wbe"}}}'`,
    `kubectl patch services web -n default --type=merge -p '${body}'`,
  ]);

  const repairUs = changes.at(-1)?.atUs ?? 0;
  const suggested = suggestChecks(clusterStatesOf(session, repairUs, endUs), translatorFor('en'));
  const roles = await rolesOf(session, suggested, repairUs, endUs);
  expect(suggested.map(({ label }, i) => `${roles[i]}: ${label}`)).toEqual([
    'guard: Deployment `web` is ready',
    'guard: `web` recovers after its Pods are deleted',
    'goal: Service `web` has 2 ready endpoints',
    'goal: `spec.selector.app` of `web` is `web`',
  ]);

  const [task, code] = ['## Fix <<it>>\n--- zh-CN', '# a comment\n---\n## b'];
  const draft: LabDraft = {
    world,
    setup: changes.slice(0, -1),
    solution: changes.slice(-1),
    login: '',
    endUs,
    checks: suggested.map((check, i) => ({ ...check, isGuard: roles[i] === 'guard' })),
    locale: 'en',
    texts: {
      title: 'No endpoints',
      task,
      'hint-1': `\`\`\`\n${code}\n--- en\n\`\`\``,
      'hint-2': '',
      explanation: '',
    },
  };
  const labOf = (change: Partial<LabDraft>) =>
    readLabText('my.lab', writeLab({ ...draft, ...change })).lab as Lab;
  const lab = labOf({});
  expect(lab.task.en).toEqual([{ kind: 'paragraph', text: task.replace('\n', ' ') }]);
  expect(lab.problems[0]?.hints[0].en).toEqual([{ kind: 'code', text: `${code}\n --- en` }]);
  expect(verifyLab(lab)).toEqual([]);
  expect(await testLab(session, lab, draft.solution)).toEqual({ passesUntouched: false, failures: [] });
  const unbroken = labOf({ setup: changes.slice(0, -2) });
  expect(await testLab(session, unbroken, draft.solution)).toMatchObject({ passesUntouched: true });
});

test('a command is a change unless each of its programs only reads', async () => {
  const session = await openSession();
  const request = 'kubectl run t --image=busybox --restart=Never --rm -it -- wget -qO- -T 2 web';
  const expected = {
    [request]: false,
    [request.replace(' --rm -it', '')]: true,
    'kubectl --context=x get pods; kubectl version 2>/dev/null': false,
    'kubectl get pods -o name | xargs kubectl delete --wait=false': true,
    'kubectl get pods > pods.txt': true,
    'kubectl exec t -- cat /etc/hosts': false,
    'kubectl exec t -- rm cat': true,
  };
  for (const line of Object.keys(expected)) await type(session, line);
  const { steps } = await recordingOf(session);
  expect(Object.fromEntries(steps.map(({ label, isChange }) => [label, isChange]))).toEqual(expected);
});
