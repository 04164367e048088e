import { describe, expect, it, vi } from 'vitest';
import type { Chain, Fix } from '../../../../diagnosis/chain.ts';
import { diagnosisAt, loadDiagnosis } from '../../../narration/diagnosis-at.ts';
import type { Session } from '../../../session/session.ts';
import { TimedSession } from '../../../session/testing/timed-session.ts';
import { resolveSelection } from '../subject.ts';
import { diagnosisTargetOf } from './subjects.ts';
import { fixTrialStoreOf, tryFix } from './try-fix.ts';

const SERVICE = 'services/default/web';

const chainsOf = ({ trace, playhead }: Session) => diagnosisAt(trace, playhead.us)?.chainsOf(SERVICE) ?? [];

async function run(page: TimedSession, line: string, seconds: number) {
  const prompt = await page.type(line);
  const us = page.session.playhead.us + seconds * 1_000_000;
  page.session.playhead.pause();
  await page.session.waitForFrontier(us);
  page.session.playhead.seek(us);
  return prompt;
}

/** A running app whose Service has a typo in its selector. */
async function brokenApp(targetPort = 80): Promise<TimedSession> {
  await loadDiagnosis();
  const page = await TimedSession.open();
  await run(page, 'kubectl create deployment web --image=nginx:1.27', 10);
  await run(
    page,
    `kubectl expose deployment web --port=80 --target-port=${targetPort} --selector=app=wbe`,
    30,
  );
  return page;
}

async function outcomeOf({ session }: TimedSession, line?: string) {
  const chain = chainsOf(session)[0] as Chain;
  const actions = line === undefined ? {} : { actions: [{ kind: 'kubectl', session: 't1', line }] as const };
  await tryFix(session, chain, { ...(chain.fix as Fix), ...actions }, 'fix web');
  return fixTrialStoreOf(session).getState()?.outcome;
}

describe('trying a fix', () => {
  it('fixes a new branch and leaves the original one broken, also from inside a shell', async () => {
    const page = await brokenApp();
    await run(page, 'kubectl exec -it deployment/web -- sh', 2);
    const { session } = page;
    const original = session.state.branch;
    expect(await outcomeOf(page)).toBe('fixed');
    expect(session.state.branches.map(({ name }) => name)).toEqual(['main', 'fix web']);
    expect(chainsOf(session)).toEqual([]);
    session.switchBranch(original);
    await vi.waitUntil(() => session.state.branch === original, 60_000);
    expect(chainsOf(session)).toHaveLength(1);
  });

  it('reports a second problem that the first one was hiding', async () => {
    expect(await outcomeOf(await brokenApp(8080))).toBe('otherProblem');
  });

  it('reports a fix that does not help', async () => {
    expect(await outcomeOf(await brokenApp(), 'kubectl label service web fixed=no')).toBe('unchanged');
  });

  it('reports a command that fails', async () => {
    expect(await outcomeOf(await brokenApp(), 'kubectl delete service other')).toBe('commandFailed');
  });
});

it('traces a failed request and its command to the Service', async () => {
  const page = await brokenApp();
  const { trace, playhead } = page.session;
  const service = trace.objectAt(SERVICE, playhead.us)?.object as { spec: { clusterIP: string } };
  const prompt = await run(page, `kubectl exec deployment/web -- curl ${service.spec.clusterIP}`, 5);
  const refusal = trace.hops.findLast(({ verb }) => verb === 'ECONNREFUSED');
  for (const id of [prompt.id, refusal?.id, refusal?.exchange]) {
    const selected = resolveSelection(trace, { kind: 'event', id: String(id) });
    const { subjects, progress } = diagnosisTargetOf(trace, selected, playhead.us);
    const chains = subjects.flatMap((subject) => diagnosisAt(trace, playhead.us)?.chainsOf(subject) ?? []);
    expect([progress, chains[0]?.rootCause.subject]).toEqual(['failed', SERVICE]);
  }
});
