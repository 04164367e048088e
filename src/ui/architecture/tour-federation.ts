/** The tour's cluster is not a member of a federation, so that picture comes from a run of its own. */
import type { Translate } from '../kit/i18n.ts';
import type { Layout } from '../pictures/clip.ts';
import type { DisposableEngine } from '../session/engine-port.ts';
import { SideRun } from '../session/side-run.ts';
import { clusterOf } from '../../protocol/cluster-id.ts';
import { federationClipOf } from '../pictures/federation/drawing.ts';
import { overviewAt } from '../pictures/federation/overview.ts';
import { applyAction, FEDERATED_APP } from './sample-app.ts';

const DEPLOYED_IN_US = 6_000_000;

export async function runFederation(engine: Pick<DisposableEngine, 'post' | 'onUpdate'>): Promise<SideRun> {
  const run = new SideRun(engine);
  await run.start('federation');
  await run.act(applyAction('web.yaml', FEDERATED_APP));
  await run.wait(DEPLOYED_IN_US);
  return run;
}

export function federationLayoutOf({ trace, roster, us }: SideRun, t: Translate): Layout {
  const members = [
    ...new Set(roster.flatMap(({ id, kind }) => (kind === 'kubelet' ? [clusterOf(id)] : []))),
  ].sort();
  const read = (at: number) =>
    overviewAt(trace, at, { names: ['karmada', ...members], world: { roster, links: [] } }, []);
  return federationClipOf(
    { now: read(us), before: read(us - DEPLOYED_IN_US), subjects: [], hasButtons: false },
    t,
  ).frameOn;
}
