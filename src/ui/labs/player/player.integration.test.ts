import { describe, expect, it } from 'vitest';
import { recordOf } from '../../../labs/attempt.ts';
import { splitLabFile } from '../../../labs/format/lab-file.ts';
import { readLab } from '../../../labs/format/read-lab.ts';
import type { Update } from '../../../protocol/update.ts';
import { realEngine } from '../../session/testing/real-engine.ts';
import { TraceWindow } from '../../trace/trace-window.ts';
import { withoutSetup, withStudentJournals } from './hide-setup.ts';
import { causeOfPassing } from './passing-commands.ts';

const FILE = `setup:
  - kubectl create configmap app --from-literal=color=original-value
  - kubectl patch configmap app -p '{"data":{"color":"planted-value"}}'
checks:
  done: { expect: { object: namespaces/demo } }
solutions: [kubectl create namespace demo]
--- en
# Title
## task
Task
## check.done
Done
`;

describe('hiding the setup', () => {
  it('leaves the state at the start, but no command, earlier version or undo step', async () => {
    const { lab } = readLab(splitLabFile('a.lab', FILE).source, 1);
    if (lab === undefined) throw new Error('the lab has errors');
    const updates: Update[] = [];
    const engine = realEngine();
    await new Promise<void>((resolve) => {
      engine.onUpdate((update) => {
        updates.push(update);
        if (update.kind === 'trace') resolve();
      });
      engine.post({ kind: 'start', id: 1, record: recordOf(lab), untilUs: lab.startUs });
    });
    const hidden = updates.map((one) => withStudentJournals(withoutSetup(one, lab.startUs), lab.startUs));
    const trace = new TraceWindow();
    for (const update of hidden) if (update.kind === 'trace') trace.apply(update);
    // Views read a part's state only at the playhead, which cannot go before the start.
    const reachable = JSON.stringify([
      hidden.map((update) => ({ ...update, viewStates: [] })),
      trace.viewStateAt('kubectl', lab.startUs),
    ]);
    for (const secret of ['original-value', 'patch configmap', '"canUndo":true']) {
      expect(JSON.stringify(updates).includes(secret), secret).toBe(true);
      expect(reachable.includes(secret), secret).toBe(false);
    }
    expect(reachable.includes('planted-value')).toBe(true);
  });
});

describe('the command that made a check pass', () => {
  /** The lines are entered at 1, 2 and so on, and the check needs the one at `neededUs`. */
  const causeOf = (lines: readonly string[], neededUs: number, sinceUs = 10) => {
    const actions = lines.map((line, i) => ({
      atUs: i + 1,
      action: { kind: 'kubectl', session: 't1', line } as const,
    }));
    return causeOfPassing(actions, sinceUs, (atUs) => Promise.resolve(atUs >= neededUs));
  };

  it('is a change, not a later command that only reads', async () => {
    const reads = ['kubectl -n a get pods | grep web', 'kubectl rollout status deploy/web', 'ls'];
    expect(await causeOf(['kubectl label pod a b=c', 'kubectl edit svc web', ...reads], 2)).toBe(2);
  });

  it('is not a later change that the check does not need', async () => {
    expect(await causeOf(['kubectl run cache --image=redis', 'kubectl create ns web'], 1)).toBe(1);
  });

  it('can have been entered at the instant of the check', async () => {
    expect(await causeOf(['kubectl label pod a b=c', 'kubectl edit svc web'], 2, 2)).toBe(2);
  });

  it('can be a pipeline that starts with a read', async () => {
    expect(await causeOf(['kubectl get svc web -o yaml | kubectl replace -f -'], 1)).toBe(1);
  });
});
